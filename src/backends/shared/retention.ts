/** Pure functions that resolve the retention settings of a request for one queue. */
import type { KeepCounts, KeepDead, StateCounts } from '../protocol/index.ts'

/** Returns the retention period for the queue's dead-lettered jobs. */
export function keepDeadIn({ keepDeadMs, keepDeadMsOf }: KeepDead, queue: string): number | null {
  if (keepDeadMsOf === undefined || !Object.hasOwn(keepDeadMsOf, queue)) return keepDeadMs
  return keepDeadMsOf[queue] ?? null
}

/** Returns the queue's maximum job count for each terminal state, or null if there is no limit. */
export function countsIn(counts: KeepCounts | undefined, queue: string): StateCounts | null {
  if (counts === undefined) return null
  return Object.hasOwn(counts.queues, queue) ? (counts.queues[queue] ?? null) : counts.all
}

/** Returns the queue of a job id, which is the part before the slash. */
export const queueOf = (id: string): string => id.slice(0, id.indexOf('/'))
