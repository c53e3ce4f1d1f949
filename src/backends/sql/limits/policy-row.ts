/**
 * Row types for queue policies, and their conversion. A `QueueRow` holds the pause and the claim limits. A `EnqueueRateRow`
 * (named after its table) holds the enqueue rate limit and, for a topic, the partition count.
 */

import type { QueueLimits, QueuePolicy, RateLimit } from '../../protocol/index.ts'
import { type Bucket, NO_LIMITS } from '../../shared/limits.ts'
import type { Row } from '../plan.ts'

export interface QueueRow {
  readonly lane: string
  readonly paused: number
  readonly max_in_flight: number | null
  readonly rate_limit: number | null
  readonly rate_per_ms: number | null
  readonly rate_burst: number | null
  readonly rate_debt: number
  readonly rate_at: number
  readonly max_per_key: number | null
  readonly limited: number
  readonly parked_after: string
  /** Null if the queue is not paused or was paused by release 0.1.0. */
  readonly pause_since: number | null
  readonly pause_by: string | null
  readonly pause_reason: string | null
  /** Only in `queue_list`: 1 if the row is a placeholder for a topic. The topic's policy, if any, is a separate row. */
  readonly is_topic?: number
  readonly now: number
}

export interface EnqueueRateRow {
  readonly lane: string
  readonly rate_limit: number
  readonly rate_per_ms: number
  readonly rate_debt: number
  readonly rate_at: number
  /** Null unless the queue is a topic. */
  readonly partitions: number | null
  /** The previous partition count. Null once the old partitions have drained. */
  readonly partitions_before: number | null
  readonly first_line: number | null
  readonly now: number
}

export const bucketOf = (row: Pick<EnqueueRateRow, 'rate_debt' | 'rate_at'>): Bucket => ({
  debt: row.rate_debt,
  at: row.rate_at,
})

/** Returns the enqueue rate limit, or null for a topic that has none. */
export const enqueueRateOf = ({ rate_limit: limit, rate_per_ms: perMs }: EnqueueRateRow): RateLimit | null =>
  limit === 0 ? null : { limit, perMs, burst: limit }

/** Returns the parameters of `gate_set`, or of `topic_rate` for a topic. */
export function enqueueRateRow(queue: string, rate: RateLimit | null, bucket: Bucket): Row {
  const { limit, perMs } = rate ?? { limit: 0, perMs: 1 }
  return { queue, rate_limit: limit, rate_per_ms: perMs, rate_debt: bucket.debt, rate_at: bucket.at }
}

export function limitsOf(row: QueueRow | undefined, rateRow: EnqueueRateRow | undefined): QueueLimits {
  const enqueueRate = rateRow === undefined ? null : enqueueRateOf(rateRow)
  if (row === undefined) return { ...NO_LIMITS, enqueueRate }
  const { rate_limit: limit, rate_per_ms: perMs, rate_burst: burst } = row
  const rate = limit === null || perMs === null || burst === null ? null : { limit, perMs, burst }
  return { maxInFlight: row.max_in_flight, rate, maxPerKey: row.max_per_key, enqueueRate }
}

/** Returns who paused the queue, why and when. Returns null if it is not paused or these details were not stored. */
export function pauseOf(row: QueueRow | undefined): NonNullable<QueuePolicy['pause']> | null {
  if (row === undefined || row.paused === 0 || row.pause_since === null) return null
  return { by: row.pause_by, reason: row.pause_reason, since: row.pause_since }
}

/** Returns the parameters of `queue_set`. */
export function queueRow({ queue, paused, pause, maxInFlight, rate, maxPerKey }: QueuePolicy, bucket: Bucket): Row {
  return {
    queue,
    paused: paused ? 1 : 0,
    max_in_flight: maxInFlight,
    rate_limit: rate?.limit ?? null,
    rate_per_ms: rate?.perMs ?? null,
    rate_burst: rate?.burst ?? null,
    rate_debt: bucket.debt,
    rate_at: bucket.at,
    max_per_key: maxPerKey,
    pause_since: pause?.since ?? null,
    pause_by: pause?.by ?? null,
    pause_reason: pause?.reason ?? null,
  }
}
