/** Moves streams, with their events and the positions of their consumer groups. */
import { FeedSetting, Key, StreamMeta } from '../../../lua/key-map/keys.ts'
import { GroupPosition, StartFrom } from '../../../lua/key-map/records.ts'
import { FEED, type MovedStream, type StoredEvent } from '../../protocol/index.ts'
import { listOf, textOf } from '../reply.ts'
import { packEvent } from '../streams/stream-partition.ts'
import type { Streams } from '../streams/streams.ts'
import { timeText } from './format.ts'
import type { Slot } from './slot.ts'

export async function* exportStreams(
  streams: Streams,
  shared: Slot,
  isClosed: boolean,
): AsyncGenerator<readonly MovedStream[]> {
  const settings = listOf(await shared.read('ZRANGE', isClosed ? Key.closed_feed : Key.feed, 0, -1)).map(textOf)
  const mode = settings.includes(FeedSetting.ALL_CHANGES) ? 'all' : 'finished'
  for (const [stream, record] of await streams.groups.records.all()) {
    const described = await streams.describeStream(stream, record)
    const groups = described.groups.map(({ group, positions }) => ({
      group,
      positions: positions.map(({ holder: _holder, leaseRemainingMs: _remaining, ...position }) => position),
    }))
    yield [{ ...described, groups, feed: stream === FEED && settings.includes(FeedSetting.ENABLED) ? mode : 'off' }]
  }
}

/** Renumbers the groups. Each gets a position in every partition, so its `StartFrom` no longer matters. */
export function importStream(shared: Slot, record: MovedStream, slotOf: (partition: number) => Slot): void {
  const { stream, keep, feed, partitions, groups } = record
  const head = `${partitions.length} ${keep.ageMs ?? '-'} ${keep.events ?? '-'} ${groups.length}\n`
  const lines = groups.map(({ group }, index) => `${index + 1} ${StartFrom.START} ${group}\n`)
  shared.set(Key.closed_streams, stream, head + lines.join(''))
  if (feed !== 'off') shared.add(Key.closed_feed, 0, FeedSetting.ENABLED)
  if (feed === 'all') shared.add(Key.closed_feed, 0, FeedSetting.ALL_CHANGES)
  for (const [partition, { end }] of partitions.entries()) {
    slotOf(partition).set(Key.meta, StreamMeta.LAST_OFFSET, end)
    slotOf(partition).set(Key.meta, StreamMeta.LATEST_JOIN, groups.length)
  }
  for (const [index, { group, positions }] of groups.entries())
    for (const [partition, { offset, epoch, crashRecord }] of positions.entries()) {
      const slot = slotOf(partition)
      slot.set(Key.positions, group, `${index + 1} ${offset} ${epoch} 0 `)
      if (crashRecord) slot.set(Key.positions, group + GroupPosition.CRASHES_SUFFIX, `${index + 1} ${crashRecord}`)
    }
}

export function importEvent(slot: Slot, event: StoredEvent): void {
  const [header, payload = ''] = packEvent(event)
  const trace = event.trace === undefined ? [] : ['trace', event.trace]
  slot.write('XADD', slot.key(Key.events), `${event.offset}-0`, `${timeText(event.at)} ${header}`, payload, ...trace)
}
