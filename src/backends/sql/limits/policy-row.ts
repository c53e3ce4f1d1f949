/** The rows in which policies are kept, and what they say. */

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
  /** null: it is not paused, or was by an earlier release. */
  readonly pause_since: number | null
  readonly pause_by: string | null
  readonly pause_reason: string | null
  /** Only in lists: the row stands for a topic, and the policy of its queue has another one. */
  readonly is_topic?: number
  readonly now: number
}

export interface GateRow {
  readonly lane: string
  readonly rate_limit: number
  readonly rate_per_ms: number
  readonly rate_debt: number
  readonly rate_at: number
  /** null: an ordinary queue. */
  readonly partitions: number | null
  /** null: nothing is left of another number. */
  readonly partitions_before: number | null
  readonly first_line: number | null
  readonly now: number
}

export const bucketOf = (row: Pick<GateRow, 'rate_debt' | 'rate_at'>): Bucket => ({
  debt: row.rate_debt,
  at: row.rate_at,
})

/** null: a topic that takes all. */
export const gateRateOf = ({ rate_limit: limit, rate_per_ms: perMs }: GateRow): RateLimit | null =>
  limit === 0 ? null : { limit, perMs, burst: limit }

/** What `gate_set` is given, and `topic_rate` of a topic. */
export function gateRow(queue: string, rate: RateLimit | null, bucket: Bucket): Row {
  const { limit, perMs } = rate ?? { limit: 0, perMs: 1 }
  return { queue, rate_limit: limit, rate_per_ms: perMs, rate_debt: bucket.debt, rate_at: bucket.at }
}

export function limitsOf(row: QueueRow | undefined, gate: GateRow | undefined): QueueLimits {
  const enqueueRate = gate === undefined ? null : gateRateOf(gate)
  if (row === undefined) return { ...NO_LIMITS, enqueueRate }
  const { rate_limit: limit, rate_per_ms: perMs, rate_burst: burst } = row
  const rate = limit === null || perMs === null || burst === null ? null : { limit, perMs, burst }
  return { maxInFlight: row.max_in_flight, rate, maxPerKey: row.max_per_key, enqueueRate }
}

/** Who paused the queue; null: nobody has, or nobody knows. */
export function pauseOf(row: QueueRow | undefined): NonNullable<QueuePolicy['pause']> | null {
  if (row === undefined || row.paused === 0 || row.pause_since === null) return null
  return { by: row.pause_by, reason: row.pause_reason, since: row.pause_since }
}

/** What `queue_set` is given. */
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
