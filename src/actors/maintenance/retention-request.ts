/** Converts retention settings into the fields of store requests. This module is pure. */
import type {
  DeadRetention,
  Heartbeat,
  PublishedAges,
  RetentionCounts,
  StateCounts,
} from '../../backends/protocol/index.ts'
import { EVENTS_QUEUE } from '../../core/event-names.ts'
import type { QueueRetention, Retention } from '../../definitions/retention.ts'

/** Returns how long dead letters are retained. Only the queues that differ from the default are listed. */
export function deadRetentionOf({ deadMs, queues }: Retention): DeadRetention {
  const overrides = [...queues].filter(([, queue]) => queue.deadMs !== deadMs)
  if (overrides.length === 0) return { deadRetentionMs: deadMs }
  const deadRetentionMsByQueue = Object.fromEntries(overrides.map(([name, queue]) => [name, queue.deadMs]))
  return { deadRetentionMs: deadMs, deadRetentionMsByQueue }
}

/** Returns how many finished jobs to retain, or undefined if nothing is limited, so that the store skips the check. */
export function retentionCountsOf(retention: Retention): RetentionCounts | undefined {
  const all = countLimitsOf(retention)
  const queues = [...retention.queues].map(([name, queue]): [string, StateCounts] => [name, countLimitsOf(queue)])
  if (![all, ...queues.map(([, counts]) => counts)].some(isLimited)) return undefined
  // Delivered events are stored as cancelled jobs, and only their `keep` may end them.
  if (all.cancelled !== null) queues.push([EVENTS_QUEUE, { ...all, cancelled: null }])
  return { all, queues: Object.fromEntries(queues) }
}

const countLimitsOf = ({ completedCount, cancelledCount, deadCount }: QueueRetention): StateCounts => ({
  completed: completedCount,
  cancelled: cancelledCount,
  dlq: deadCount,
})

export const isLimited = (counts: StateCounts): boolean => Object.values(counts).some((count) => count !== null)

/** Returns the heartbeat field with the counts of a worker of these queues. */
export function publishCounts(retention: Retention, queues: readonly string[]): Pick<Heartbeat, 'retentionCounts'> {
  const counts = retentionCountsOf(retention)
  if (counts === undefined) return {}
  const overrides = Object.entries(counts.queues).filter(([queue]) => queues.includes(queue))
  return { retentionCounts: { all: counts.all, queues: Object.fromEntries(overrides) } }
}

/** Returns the ages that a worker of these queues reports in its heartbeat. */
export function publishAges(retention: Retention, queues: readonly string[]): readonly PublishedAges[] {
  const overrides = [...retention.queues].filter(([queue]) => queues.includes(queue))
  return [agesOf(retention), ...overrides.map(([queue, own]) => ({ queue, ...agesOf(own) }))]
}

const agesOf = ({ completedMs, cancelledMs, deadMs }: QueueRetention): PublishedAges => ({
  completed: completedMs,
  cancelled: cancelledMs,
  dlq: deadMs,
})
