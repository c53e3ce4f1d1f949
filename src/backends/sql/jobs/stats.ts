/** Queue statistics: the number of jobs in each state, and how long the oldest ready job has been waiting. */
import { JOB_STATES, type JobState } from '../../../core/job.ts'
import { replayedField } from '../../../core/replayed.ts'
import type { DueCounts, QueueStats, Reply, Request } from '../../protocol/index.ts'
import { dueField } from '../../shared/due-counts.ts'
import { type Plan, read, together } from '../plan.ts'
import type { HeadRow } from '../topics/heads.ts'
import { allHeads } from '../topics/topic.ts'
import { readState } from './row.ts'

const noJobs = (): Record<JobState, number> =>
  Object.fromEntries(JOB_STATES.map((state) => [state, 0])) as Record<JobState, number>

const canStart = ({ state, run_at, now }: HeadRow): boolean =>
  state === 'queued' || ((state === 'scheduled' || state === 'retry_wait') && run_at <= now)

export function* stats({ queues, atMost, withoutFinished }: Request<'queue.stats'>): Plan<Reply<'queue.stats'>> {
  const policies = yield* read<{ queue: string; paused: number }>('queue_list', [{}])
  const paused = new Set(policies.filter((policy) => policy.paused === 1).map(({ queue }) => queue))
  const countsByQueue = new Map((queues ?? policies.map(({ queue }) => queue)).map((queue) => [queue, noJobs()]))
  // A count of `atMost + 1` tells the caller that there are more than `atMost` jobs.
  const maxCount = atMost === undefined ? Number.MAX_SAFE_INTEGER : atMost + 1
  const oldestAgeByQueue = new Map<string, number>()
  const dueByQueue = new Map<string, DueCounts>()
  const replayedByQueue = new Map<string, number>()
  for (const { queue, state, jobs, oldest_ms, due } of yield* countRows(queues, maxCount, withoutFinished)) {
    if (state === 'replayed') {
      replayedByQueue.set(queue, jobs)
      continue
    }
    const stateCounts = countsByQueue.get(queue) ?? noJobs()
    countsByQueue.set(queue, stateCounts)
    stateCounts[readState(state, queue)] += jobs
    if (due > 0) dueByQueue.set(queue, { scheduled: 0, retry_wait: 0, ...dueByQueue.get(queue), [state]: due })
    if (oldest_ms !== null) oldestAgeByQueue.set(queue, Math.max(oldest_ms, oldestAgeByQueue.get(queue) ?? oldest_ms))
  }
  // Queued jobs and waiting jobs are each counted in two indexes, so their sums may exceed the cap.
  for (const stateCounts of countsByQueue.values())
    for (const state of ['queued', 'waiting'] as const) stateCounts[state] = Math.min(stateCounts[state], maxCount)
  // In a topic only the partition heads can start, and `stats_count` does not report their age.
  const withoutAge = [...countsByQueue]
    .filter(([queue, { queued }]) => (queued > 0 || dueByQueue.has(queue)) && !oldestAgeByQueue.has(queue))
    .map(([queue]) => queue)
  const heads = yield* together(withoutAge.map((queue) => allHeads(queue)))
  for (const [index, queue] of withoutAge.entries()) {
    const ages = (heads[index] ?? []).filter(canStart).map(({ now, run_at }) => now - run_at)
    if (ages.length > 0) oldestAgeByQueue.set(queue, Math.max(...ages))
  }
  const queueStats = [...countsByQueue].map(([queue, stateCounts]): QueueStats => {
    const oldestReadyMs = oldestAgeByQueue.get(queue) ?? null
    return {
      queue,
      paused: paused.has(queue),
      counts: stateCounts,
      ...dueField(dueByQueue.get(queue)),
      ...replayedField(replayedByQueue.get(queue)),
      oldestReadyMs,
    }
  })
  return { queues: queueStats.sort((a, b) => (a.queue < b.queue ? -1 : 1)) }
}

interface CountRow {
  readonly queue: string
  readonly state: string
  readonly jobs: number
  readonly oldest_ms: number | null
  readonly due: number
}

/** One state may have several rows. Counts that need a scan stop at `maxCount` per row. */
export const countRows = (
  queues: readonly string[] | null,
  maxCount: number,
  withoutFinished = false,
): Plan<readonly CountRow[]> =>
  read<CountRow>('stats_count', [
    {
      queues_json: queues === null ? null : JSON.stringify([...new Set(queues)]),
      limit: maxCount,
      without_finished: Number(withoutFinished),
    },
  ])
