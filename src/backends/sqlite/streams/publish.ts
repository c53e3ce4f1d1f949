/** Publishing on SQLite. The write lock makes it safe to assign offsets immediately, even in a caller's transaction. */
import type { NewEvent, Reply, Request } from '../../protocol/index.ts'
import { PUBLISH_DEDUP_MS } from '../../rules.ts'
import { change, groupBy, type Plan, read } from '../../sql/plan.ts'
import type { StreamRow } from '../../sql/streams/partition.ts'
import { type FirstOffsets, offsetsFrom, parseFirstOffsets } from '../../sql/streams/publish-receipts.ts'

export function* publish({ stream, nonce, resend, events }: Request<'stream.publish'>): Plan<Reply<'stream.publish'>> {
  const [found] = yield* read<StreamRow>('stream_find', [{ stream }])
  if (found === undefined || events.some(({ partition }) => partition >= found.partitions)) return { offsets: null }
  const { stream_id } = found
  const [sent] = resend ? yield* read<{ firsts: string }>('sent_find', [{ stream_id, nonce }]) : []
  if (sent !== undefined) return { offsets: offsetsFrom(parseFirstOffsets(sent.firsts, stream), events) }
  const firstOffsets = yield* append(stream_id, events)
  yield* change('sent_add', [
    { stream_id, nonce, firsts: JSON.stringify([...firstOffsets]), keep_ms: PUBLISH_DEDUP_MS },
  ])
  return { offsets: offsetsFrom(firstOffsets, events) }
}

/** Appends events. Their partitions must exist. */
export function* append(stream_id: number, events: readonly NewEvent[]): Plan<FirstOffsets> {
  const firstOffsets = new Map<number, number>()
  for (const [partition, some] of groupBy(events, (event) => event.partition)) {
    const parameters = { stream_id, partition, events: some.length }
    const [taken] = yield* read<{ part: number; before: number }>('event_take', [parameters])
    const { part, before } = taken ?? { part: 0, before: 0 }
    firstOffsets.set(partition, before + 1)
    yield* change(
      'event_add',
      some.map(({ type, key, payload, trace = null }, index) => ({
        part,
        place: before + 1 + index,
        type,
        key,
        payload,
        trace,
      })),
    )
  }
  return firstOffsets
}
