/** What a store is told of retention, resolved for one of its queues. Pure. */
import type { KeepCounts, KeepDead, StateCounts } from '../protocol/index.ts'

/** How long a dead letter of the queue is kept. */
export function keepDeadIn({ keepDeadMs, keepDeadMsOf }: KeepDead, queue: string): number | null {
  if (keepDeadMsOf === undefined || !Object.hasOwn(keepDeadMsOf, queue)) return keepDeadMs
  return keepDeadMsOf[queue] ?? null
}

/** The most of each state that the queue keeps; null: nothing is limited. */
export function countsIn(counts: KeepCounts | undefined, queue: string): StateCounts | null {
  if (counts === undefined) return null
  return Object.hasOwn(counts.queues, queue) ? (counts.queues[queue] ?? null) : counts.all
}

/** The queue that an id begins with. */
export const queueOf = (id: string): string => id.slice(0, id.indexOf('/'))
