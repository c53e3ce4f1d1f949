/** Warns when `runUntilEmpty` returns while topic jobs wait for a job that another worker has claimed. */
import type { ActorServices } from '../kernel/backend-actor.ts'

/** Never rejects, because the jobs of the caller have already run. */
export async function warnOfBlockedPartitions(
  names: readonly string[],
  { backend, warn }: Pick<ActorServices, 'backend' | 'warn'>,
): Promise<void> {
  if (names.length === 0) return
  const { topics } = await backend.ask('topic.describe', { changes: [], backlogs: names }).catch(() => ({ topics: [] }))
  const blocked = topics.flatMap(({ topic, backlogs = [] }) =>
    backlogs.flatMap(({ head, depth }) => (head.state === 'running' && depth > 1 ? [{ topic, jobs: depth - 1 }] : [])),
  )
  if (blocked.length === 0) return
  const jobs = blocked.reduce((sum, partition) => sum + partition.jobs, 0)
  warn(
    { code: 'TOPIC_NOT_EMPTY', topics: [...new Set(blocked.map(({ topic }) => topic))], jobs },
    'runUntilEmpty left topic jobs that wait for jobs of another worker. If that worker has stopped, run it again after the lease has expired',
  )
}
