/** Row types for streams and their partitions, and the assignment of offsets to events that do not have one yet. */
import { type Plan, read } from '../plan.ts'

export interface StreamRow {
  readonly stream_id: number
  readonly stream: string
  readonly partitions: number
  readonly keep_ms: number | null
  readonly keep_events: number | null
  readonly now: number
}

export interface PartRow {
  readonly stream_id: number
  /** The partition's id, unique across all streams. */
  readonly partition_id: number
  readonly partition: number
  /** `first` is the offset of the oldest retained event, and `last` is the newest offset that was assigned. */
  readonly first: number
  readonly last: number
  /** 1 if the partition has events without an offset, which were published inside a caller's transaction. */
  readonly waiting: number
}

/** Returns the partitions of these streams, in order. */
export const listParts = (streamIds: readonly number[]): Plan<readonly PartRow[]> =>
  read<PartRow>(
    'partition_list',
    streamIds.map((stream_id) => ({ stream_id })),
  )

/**
 * Like `listParts`, but first assigns offsets to all committed events. Do not call it in a transaction that holds other
 * locks: publishers would wait for the whole transaction, or deadlock with it.
 */
export function* listPartsWithOffsets(streamIds: readonly number[]): Plan<readonly PartRow[]> {
  const parts = yield* listParts(streamIds)
  const waiting = parts.flatMap(({ partition_id, waiting }) => (waiting === 0 ? [] : [partition_id]))
  if (waiting.length === 0) return parts
  yield* assignOffsets(waiting)
  return yield* listParts(streamIds)
}

/**
 * Assigns offsets to all events committed to these partitions before the call. On SQLite every event already has one.
 */
export function* assignOffsets(parts: readonly number[]): Plan<void> {
  let remainingParts = parts
  while (remainingParts.length > 0) {
    const partRows = remainingParts.map((partition_id) => ({ partition_id }))
    const rows = yield* read<{ partition_id: number }>('event_assign_offsets', partRows)
    remainingParts = rows.map(({ partition_id }) => partition_id)
  }
}
