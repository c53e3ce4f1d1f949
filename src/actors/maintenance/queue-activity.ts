/**
 * Detects that no job of a queue has finished, without reading its history. If the newest job is still the same, no
 * stored job is new. A job that has finished would then have lowered the number of unfinished jobs.
 *
 * A transaction that commits after a newer enqueue is an exception, so a caller must not rely on a mark forever.
 */
import { isTerminal, JOB_STATES } from '../../core/job.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'

const COUNT_MAX = 10_000
const UNFINISHED_STATES = JOB_STATES.filter((state) => !isTerminal(state))

/** Returns a text per queue that changes when a job finishes. A queue with too many unfinished jobs has none. */
export async function readActivityMarks(
  backend: BackendActor,
  queues: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const marks = new Map<string, string>()
  const stats = await backend.ask('queue.stats', { queues, atMost: COUNT_MAX, withoutFinished: true })
  for (const { queue, counts } of stats.queues) {
    const unfinishedCount = UNFINISHED_STATES.reduce((sum, state) => sum + counts[state], 0)
    if (unfinishedCount > COUNT_MAX) continue
    const { jobs } = await backend.ask('job.list', { queue, states: null, type: null, limit: 1, cursor: null })
    marks.set(queue, `${unfinishedCount} ${jobs[0]?.id}`)
  }
  return marks
}
