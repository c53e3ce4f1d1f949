/**
 * Publishes events. One statement reserves offsets from the partition counters and inserts the events. A resend first
 * waits for the previous try, which may still be running.
 */
import type { Clock } from '../../../core/clock.ts'
import type { NewEvent, Reply, Request } from '../../protocol/index.ts'
import { PUBLISH_DEDUP_MS } from '../../rules.ts'
import { atomically, change, type Plan, read } from '../../sql/plan.ts'
import { assignOffsets } from '../../sql/streams/partition.ts'
import { offsetsFrom, parseFirstOffsets } from '../../sql/streams/publish-receipts.ts'

type Publish = Request<'stream.publish'>
type Published = Reply<'stream.publish'>

/** The interval between deletions of expired receipts, the records that make a resent publish idempotent. */
const TRIM_INTERVAL_MS = 10_000
const TRIM_MAX = 10_000

/** Returns the handler of `stream.publish`. Its `offsets` are null if the stream or a partition does not exist. */
export function publishing(clock: Pick<Clock, 'monotonic'>): (request: Publish) => Plan<Published> {
  let nextTrimAt = Number.NEGATIVE_INFINITY
  return function* publish(request) {
    const published = request.resend ? yield* atomically(() => publishResend(request)) : yield* publishNow(request)
    if (clock.monotonic() < nextTrimAt) return published
    nextTrimAt = clock.monotonic() + TRIM_INTERVAL_MS
    const trimmed = yield* change('publish_receipt_trim', [{ keep_ms: PUBLISH_DEDUP_MS, limit: TRIM_MAX }])
    if (trimmed === TRIM_MAX) nextTrimAt = Number.NEGATIVE_INFINITY
    return published
  }
}

function* publishResend(request: Publish): Plan<Published> {
  const { stream, nonce, events } = request
  const rows = [...new Set(events.map(({ partition }) => partition))].map((partition) => ({ partition }))
  const [locked] = yield* read<{ stream_id: number }>('partition_lock', rows, { stream })
  if (locked === undefined) return { offsets: null }
  const [receipt] = yield* read<{ first_offsets: string }>('publish_receipt_find', [
    { stream_id: locked.stream_id, nonce },
  ])
  return receipt === undefined
    ? yield* publishNow(request)
    : { offsets: offsetsFrom(parseFirstOffsets(receipt.first_offsets, stream), events) }
}

interface ReservationRow {
  readonly partition_id: number
  readonly partition: number
  /** True if events from an application's transaction still need their offsets, and must get them first. */
  readonly is_waiting: boolean
  /** The partition's last offset before this publish, or null if nothing was written. */
  readonly before: number | null
}

function* publishNow({ stream, nonce, events }: Publish): Plan<Published> {
  const rows = eventRows(events)
  let reservations = yield* read<ReservationRow>('event_publish', rows, { stream, nonce, force: 0 })
  const partsNeedingOffsets = reservations.flatMap(({ partition_id, is_waiting }) => (is_waiting ? [partition_id] : []))
  if (partsNeedingOffsets.length > 0) {
    yield* assignOffsets(partsNeedingOffsets)
    // Force the write. Any events that became pending since are concurrent with this call, so they can follow it.
    reservations = yield* read<ReservationRow>('event_publish', rows, { stream, nonce, force: 1 })
  }
  // Nothing is reserved if the stream was deleted while the statement waited for its partitions.
  if (reservations.every(({ before }) => before === null)) return { offsets: null }
  const firstOffsets = new Map(reservations.map(({ partition, before }) => [partition, (before ?? 0) + 1]))
  return { offsets: offsetsFrom(firstOffsets, events) }
}

/** Numbers each event within its partition, starting at 1. */
function eventRows(events: readonly NewEvent[]) {
  const counts = new Map<number, number>()
  return events.map(({ partition, type, key, payload, trace = null }) => {
    const nth = (counts.get(partition) ?? 0) + 1
    counts.set(partition, nth)
    return { partition, nth, type, key, payload, trace }
  })
}
