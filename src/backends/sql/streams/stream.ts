/** Creates, describes and reads streams. Publishing, which assigns offsets, is implemented by each dialect. */
import type { EventPage, EventRead, Reply, Request, StoredEvent, Stream, StreamChange } from '../../protocol/index.ts'
import { readPayload } from '../jobs/row.ts'
import type { Fence } from '../limits/policy.ts'
import { atomically, change, defer, type Plan, read } from '../plan.ts'
import { readGroups } from './group.ts'
import { assignOffsets, listParts, listPartsWithOffsets, type StreamRow } from './partition.ts'

export function* describeStreams(
  { changes, names }: Request<'stream.describe'>,
  fence: Fence,
): Plan<Reply<'stream.describe'>> {
  for (const streamChange of changes) {
    yield* createOrUpdate(streamChange)
    if (streamChange.isFeedEnabled !== undefined) yield* configureFeed(streamChange, fence)
  }
  const parameters = names === null ? [{}] : names.map((stream) => ({ stream }))
  const rows = yield* read<StreamRow>(names === null ? 'stream_list' : 'stream_find', parameters)
  const ids = [...new Set(rows.map(({ stream_id }) => stream_id))]
  // Read the groups before the partitions, so that no acknowledged offset appears to be past the end of its partition.
  const groups = yield* readGroups(ids)
  const parts = yield* listPartsWithOffsets(ids)
  const streams = rows.map(({ stream_id, stream, keep_ms, keep_events, now }): Stream => {
    const isOfStream = (row: { readonly stream_id: number }): boolean => row.stream_id === stream_id
    return {
      stream,
      keep: { ageMs: keep_ms, events: keep_events },
      partitions: parts.filter(isOfStream).map(({ first, last }) => ({ first, end: last })),
      groups: groups.filter(isOfStream).map((group) => group.describeAt(now)),
    }
  })
  return { streams: names === null ? streams : inRequestedOrder(streams, names), nowMs: rows[0]?.now ?? 0 }
}

function inRequestedOrder(streams: readonly Stream[], names: readonly string[]): readonly Stream[] {
  const byName = new Map(streams.map((described) => [described.stream, described]))
  return names.flatMap((name) => byName.get(name) ?? [])
}

function* createOrUpdate({ stream, partitions, keep }: StreamChange): Plan<void> {
  const retention = { keep_ms: keep?.ageMs ?? null, keep_events: keep?.events ?? null }
  const added = yield* change('stream_add', [{ stream, partitions: partitions ?? 1, ...retention }])
  if (added === 0 && keep !== null) yield* change('stream_set_retention', [{ stream, ...retention }])
}

/**
 * Turns the job event feed on or off. The switch holds the fence, a lock that blocks claims and acks, so
 * each job either finishes before it or sees the new setting. Other state changes ("moves") are written by triggers.
 * Creating or dropping a trigger waits for the job table, whose writers may be waiting for the fence, so that happens
 * without the fence.
 */
function* configureFeed({ stream, isFeedEnabled = false, reportsAllChanges }: StreamChange, fence: Fence): Plan<void> {
  const [stored] = yield* read<{ has_all_changes: number }>('feed_find', [{}])
  const reportedAllChanges = stored?.has_all_changes === 1
  const wantsAllChanges = isFeedEnabled && (reportsAllChanges ?? reportedAllChanges)
  if (reportedAllChanges && !wantsAllChanges) yield* change('feed_set_all_changes', [{ stream, has_all_changes: 0 }])
  if ((stored !== undefined) !== isFeedEnabled)
    yield* atomically(function* () {
      if (fence !== null) yield* defer(fence())
      yield* defer(change('feed_set_enabled', [{ stream, is_feed_enabled: isFeedEnabled ? 1 : 0 }]))
    })
  if (wantsAllChanges && !reportedAllChanges) yield* change('feed_set_all_changes', [{ stream, has_all_changes: 1 }])
}

/** The columns of `event_list`. The first row of each read has no event and carries the partition's bounds. */
type EventRow = readonly [
  readIndex: number,
  offset: number | null,
  at: number,
  type: string,
  key: string | null,
  payload: unknown,
  first: number,
  last: number,
  /** The partition's id if it has events that still need offsets, and otherwise 0. */
  waitingPart: number,
  trace: string | null,
]
const OFFSET = 1
const WAITING_PART = 8

export function* readEvents({ reads }: Request<'stream.read'>): Plan<Reply<'stream.read'>> {
  const parameters = reads.map(({ stream, partition, after, limit, bytes = null }, i) => {
    return { i, stream, partition, limit, after: Math.max(0, after), bytes }
  })
  const rows = yield* read<EventRow>('event_list', parameters)
  const waiting = rows.filter((row) => row[OFFSET] === null && row[WAITING_PART] > 0).map((row) => row[WAITING_PART])
  if (waiting.length === 0) return { pages: groupByRead(reads, rows) }
  yield* assignOffsets(waiting)
  return { pages: groupByRead(reads, yield* read<EventRow>('event_list', parameters)) }
}

function groupByRead(reads: readonly EventRead[], rows: readonly EventRow[]): readonly (EventPage | null)[] {
  const parts: ((EventPage & { readonly events: StoredEvent[] }) | null)[] = reads.map(() => null)
  for (const [readIndex, offset, at, type, key, payload, first, last, , trace] of rows) {
    if (offset === null) parts[readIndex] = { events: [], first, end: last }
    else {
      const partition = reads[readIndex]?.partition ?? 0
      const event = { partition, type, key, payload: readPayload(payload, `${type} ${offset}`, 'payload'), offset, at }
      parts[readIndex]?.events.push(trace === null ? event : { ...event, trace })
    }
  }
  return parts
}

/** Deletes a stream whose events have been pruned. `more` means that publish receipts remain for another call. */
export const deleteStream = (request: Request<'stream.delete'>): Plan<Reply<'stream.delete'>> =>
  atomically(() => deleteLocked(request))

function* deleteLocked({ stream, limit }: Request<'stream.delete'>): Plan<Reply<'stream.delete'>> {
  const [locked] = yield* read<StreamRow>('stream_lock', [{ stream }])
  if (locked === undefined) return { more: false }
  const { stream_id } = locked
  // The offsets do not change. The write locks the partitions, which waits for running publishes and blocks new ones.
  const firstOffsets = (yield* listParts([stream_id])).map(({ partition_id, first }) => ({ partition_id, first }))
  yield* defer(change('partition_set_first_offset', firstOffsets))
  if ((yield* change('publish_receipt_drop', [{ stream_id, limit }])) === limit) return { more: true }
  yield* defer(change('stream_drop', [{ stream_id }]))
  return { more: false }
}
