/** Publishing on SQLite. The write lock makes it safe to assign offsets immediately, even in a caller's transaction. */
import type { NewEvent, Reply, Request } from '../../protocol/index.ts'
import { PUBLISH_DEDUP_MS } from '../../rules.ts'
import { change, groupBy, type Plan, read } from '../../sql/plan.ts'
import type { StreamRow } from '../../sql/streams/partition.ts'
import { type FirstOffsets, offsetsFrom, parseFirstOffsets } from '../../sql/streams/publish-receipts.ts'

/** Returns null offsets if the stream or a partition does not exist. A resend returns the original offsets. */
export function* publish({ stream, nonce, resend, events }: Request<'stream.publish'>): Plan<Reply<'stream.publish'>> {
  const [streamRow] = yield* read<StreamRow>('stream_find', [{ stream }])
  if (streamRow === undefined || events.some(({ partition }) => partition >= streamRow.partitions))
    return { offsets: null }
  const { stream_id } = streamRow
  const [receipt] = resend ? yield* read<{ first_offsets: string }>('publish_receipt_find', [{ stream_id, nonce }]) : []
  if (receipt !== undefined) return { offsets: offsetsFrom(parseFirstOffsets(receipt.first_offsets, stream), events) }
  const firstOffsets = yield* append(stream_id, events)
  yield* change('publish_receipt_add', [
    { stream_id, nonce, first_offsets: JSON.stringify([...firstOffsets]), keep_ms: PUBLISH_DEDUP_MS },
  ])
  return { offsets: offsetsFrom(firstOffsets, events) }
}

/** Appends events, and returns the first new offset of each partition. The partitions must exist. */
export function* append(stream_id: number, events: readonly NewEvent[]): Plan<FirstOffsets> {
  const firstOffsets = new Map<number, number>()
  for (const [partition, batch] of groupBy(events, (event) => event.partition)) {
    const parameters = { stream_id, partition, events: batch.length }
    const [reserved] = yield* read<{ partition_id: number; before: number }>('event_reserve_offsets', [parameters])
    const { partition_id, before: lastOffset } = reserved ?? { partition_id: 0, before: 0 }
    firstOffsets.set(partition, lastOffset + 1)
    const rows = batch.map(({ type, key, payload, trace = null }, index) => {
      return { partition_id, event_offset: lastOffset + 1 + index, type, key, payload, trace }
    })
    yield* change('event_add', rows)
  }
  return firstOffsets
}
