/** Streams and their partitions as rows: where each begins and ends, and how what waits for an offset is given one. */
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
  /** Its number among those of all streams. */
  readonly part: number
  readonly partition: number
  readonly first: number
  readonly last: number
  /** 1: transactions of callers have published to it, and nobody has given offsets to that. */
  readonly waiting: number
}

/** In their order. */
export const listParts = (streamIds: readonly number[]): Plan<readonly PartRow[]> =>
  read<PartRow>(
    'part_list',
    streamIds.map((stream_id) => ({ stream_id })),
  )

/**
 * The same after all that is there to be seen has its offset. Not in a transaction that locks something else: whoever publishes would wait for all of it,
 * or in a circle.
 */
export function* placedParts(streamIds: readonly number[]): Plan<readonly PartRow[]> {
  const parts = yield* listParts(streamIds)
  const waiting = parts.flatMap(({ part, waiting }) => (waiting === 0 ? [] : [part]))
  if (waiting.length === 0) return parts
  yield* assignOffsets(waiting)
  return yield* listParts(streamIds)
}

/** Gives offsets to all that was committed in these partitions before this was called. On SQLite nothing ever waits for one. */
export function* assignOffsets(parts: readonly number[]): Plan<void> {
  let left = parts
  while (left.length > 0) {
    const rows = yield* read<{ part: number }>(
      'event_place',
      left.map((part) => ({ part })),
    )
    left = rows.map(({ part }) => part)
  }
}
