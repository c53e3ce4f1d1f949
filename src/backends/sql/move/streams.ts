/** Exports and imports streams with their consumer groups, and imports their events. */
import { FEED, type MovedStream, type MoveRecords } from '../../protocol/index.ts'
import { groupBy } from '../plan.ts'
import type { GroupRow } from '../streams/group.ts'
import type { PartRow, StreamRow } from '../streams/partition.ts'
import { OFFSET_BITS, packed, type Reader, scan, type Writer } from './tables.ts'

interface FeedRow extends StreamRow {
  readonly is_feed_enabled: number | null
  readonly has_all_changes: number | null
}

const STREAM_ID = 'SELECT stream_id FROM holdfast.stream WHERE namespace_id = :ns AND stream = ?'

const readPartitions = (db: Reader, stream: string): Promise<readonly PartRow[]> =>
  db.query(`SELECT * FROM holdfast.stream_partition WHERE stream_id = (${STREAM_ID}) ORDER BY partition`, [stream])

/** A stream can have thousands of positions, so each is a page of its own. */
export async function* exportStreams(db: Reader): AsyncGenerator<readonly MovedStream[]> {
  for await (const rows of scan<FeedRow>(db, 'stream', ['stream']))
    for (const row of rows) yield [await toStream(db, row)]
}

async function toStream(db: Reader, row: FeedRow): Promise<MovedStream> {
  const text = 'SELECT * FROM holdfast.stream_group WHERE stream_id = ? ORDER BY name, partition'
  const groups = groupBy(await db.query<GroupRow>(text, [row.stream_id]), ({ name }) => name)
  const feed = row.has_all_changes === 1 ? 'all' : 'finished'
  return {
    stream: row.stream,
    keep: { ageMs: row.keep_ms, events: row.keep_events },
    feed: row.is_feed_enabled === 1 ? feed : 'off',
    partitions: (await readPartitions(db, row.stream)).map(({ first, last }) => ({ first, end: last })),
    groups: [...groups].map(([group, rows]) => ({
      group,
      positions: rows.map(({ acked_offset: offset, epoch, crash_record: crashRecord }) =>
        crashRecord === null ? { offset, epoch } : { offset, epoch, crashRecord },
      ),
    })),
  }
}

export async function importStreams(db: Writer, streams: readonly MovedStream[]): Promise<void> {
  for (const { stream, keep, feed, partitions, groups } of streams) {
    await db.insert('stream', [
      { stream, partitions: partitions.length, keep_ms: keep.ageMs, keep_events: keep.events },
    ])
    const stream_id = (await db.query(STREAM_ID, [stream]))[0]?.stream_id
    const partitionRows = partitions.map(({ first, end }, partition) => ({ stream_id, partition, first, last: end }))
    await db.insert('stream_partition', partitionRows)
    const groupRows = groups.flatMap(({ group: name, positions }) =>
      positions.map(({ offset, epoch, crashRecord }, partition) => ({
        stream_id,
        name,
        partition,
        acked_offset: offset,
        epoch,
        lease_expires_at: 0,
        crash_record: crashRecord,
      })),
    )
    await db.insert('stream_group', groupRows)
    if (feed !== 'off') await setFeed(db, feed)
  }
}

export async function setFeed(db: Writer, feed: MovedStream['feed']): Promise<void> {
  await db.query(
    `UPDATE holdfast.stream SET is_feed_enabled = ${feed !== 'off'}, has_all_changes = ${feed === 'all'}
    WHERE namespace_id = :ns AND stream = ?`,
    [FEED],
  )
  db.setFeedTriggers?.(feed === 'all')
}

export async function importEvents(db: Writer, records: readonly MoveRecords['event'][]): Promise<void> {
  for (const [stream, events] of groupBy(records, (event) => event.stream)) {
    const partitions = await readPartitions(db, stream)
    const rows = events.map(({ partition, offset, at, type, key, payload, trace }) => {
      const { partition_id } = partitions[partition] as PartRow
      const seq = packed(partition_id, OFFSET_BITS, offset)
      return { seq, partition_id, event_offset: offset, at, type, key, payload, trace }
    })
    await db.insert('event', rows)
  }
}
