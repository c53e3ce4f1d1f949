/**
 * Reads one partition of a stream. Each partition has its own slot, and is a native Redis stream whose entry ids are
 * the offsets, so the server itself rejects a duplicate offset. Payloads pass through Lua only when they are appended.
 */

import { Key } from '../../../lua/key-map/keys.ts'
import {
  type EventPage,
  type EventRead,
  type GroupPosition,
  type NewEvent,
  type StoredEvent,
  type StreamPartition,
  streamHint,
} from '../../protocol/index.ts'
import { ByteLimit } from '../../shared/claim-limits.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { bufferOf, listOf, numberOf, optionalText, storedValue } from '../reply.ts'
import type { RedisSession } from '../session.ts'
import { valueArgument } from '../value-argument.ts'
import type { Member } from './stream-record.ts'

/** The pseudo-queue name used in the partition's keys. No real queue can have this name. */
export const partitionQueueName = (stream: string, partition: number): string => `${streamHint(stream)}/${partition}`

export const partitionQueueNames = (stream: string, partitions: number): readonly string[] =>
  Array.from({ length: partitions }, (_, partition) => partitionQueueName(stream, partition))

/** Encodes an event as two script arguments. */
export const packEvent = ({ type, key, payload }: NewEvent): readonly RedisArgument[] => [
  key === null ? type : `${type}\n${key}`,
  valueArgument(payload),
]

/** The arguments of `stream_publish`. A trace context is sent once for each run of events that share it. */
export const packEvents = (events: readonly NewEvent[]): readonly RedisArgument[] =>
  events.flatMap((event, index) =>
    event.trace === events[index - 1]?.trace ? packEvent(event) : ['', event.trace ?? '', ...packEvent(event)],
  )

/** The fields of a group in the `positions` hash: its position and its crash record. */
export const fieldsOf = (group: string): readonly string[] => [group, `${group}\ncrashes`]

/** An event's header is a timestamp with this many digits, a space, the type, and optionally a line with the key. */
const TIME_LENGTH = 13
const NEWLINE = 10

/** An entry's fields are the header with the payload as its value, then optionally `trace` and the trace context. */
function readEvent(entry: RedisReply, partition: number): StoredEvent {
  const [id, fields] = listOf(entry)
  const [header, value, , trace] = listOf(fields)
  const headerBytes = bufferOf(header)
  const keySeparator = headerBytes.indexOf(NEWLINE)
  const event = {
    partition,
    type: headerBytes.toString('utf8', TIME_LENGTH + 1, keySeparator === -1 ? headerBytes.length : keySeparator),
    key: keySeparator === -1 ? null : headerBytes.toString('utf8', keySeparator + 1),
    payload: storedValue(value) ?? '',
    offset: Number.parseInt(bufferOf(id).toString('latin1'), 10),
    at: Number(headerBytes.toString('latin1', 0, TIME_LENGTH)),
  }
  return trace === undefined ? event : { ...event, trace: bufferOf(trace).toString() }
}

export async function eventsAfter(
  session: RedisSession,
  { stream, partition, after, limit }: EventRead,
): Promise<readonly StoredEvent[]> {
  if (limit <= 0) return []
  const key = session.keys(partitionQueueName(stream, partition)).key(Key.events)
  const reply = await session.servers.command('XRANGE', key, [key, after + 1, '+', 'COUNT', limit])
  return listOf(reply).map((entry) => readEvent(entry, partition))
}

/** The offsets of a partition and the raw positions of groups in it, as `stream_describe` returns them. */
export interface PartitionView extends StreamPartition {
  readonly nowMs: number
  readonly positionFields: readonly (string | null)[]
}

export function readView([now, end, first, positionFields]: readonly RedisReply[]): PartitionView {
  return {
    nowMs: numberOf(now),
    end: numberOf(end),
    first: numberOf(first),
    positionFields: listOf(positionFields).map(optionalText),
  }
}

export const describePartition = async (
  session: RedisSession,
  partitionQueue: string,
  groups: readonly string[],
): Promise<PartitionView> => readView(listOf(await session.run('stream_describe', partitionQueue, groups)))

/** Decodes a group's position. If it has none, or only one from an earlier join, the group's starting point applies. */
export function positionOf(
  { join, from }: Member,
  { nowMs, first, end }: PartitionView,
  [storedPosition, crashRecord]: readonly (string | null)[],
): GroupPosition {
  const [, storedJoin, offset, epoch, leasedUntil, holder = ''] =
    /^(\d+) (\d+) (\d+) (\d+) (.*)$/s.exec(storedPosition ?? '') ?? []
  if (!(Number(storedJoin) >= join))
    return { offset: from === 'start' ? first - 1 : end, epoch: 0, holder: null, leaseRemainingMs: null }
  const leaseRemainingMs = Number(leasedUntil) - nowMs
  const isLeased = holder !== '' && leaseRemainingMs > 0
  return {
    offset: Math.min(Number(offset), end),
    epoch: Number(epoch),
    holder: isLeased ? holder : null,
    leaseRemainingMs: isLeased ? leaseRemainingMs : null,
    // A record can remain from a group that was dropped, so it names the join that it belongs to.
    ...(crashRecord?.startsWith(`${storedJoin} `) === true && {
      crashRecord: crashRecord.slice(`${storedJoin} `.length),
    }),
  }
}

/**
 * XRANGE can limit only the number of events, so a read with a byte limit fetches in growing batches. Each batch is at
 * most this many times the number of events read so far.
 */
const GROWTH = 8

async function eventsWithinByteLimit(session: RedisSession, read: EventRead): Promise<readonly StoredEvent[]> {
  if (read.bytes === undefined) return eventsAfter(session, read)
  const load = new ByteLimit(read.bytes)
  const events: StoredEvent[] = []
  while (events.length < read.limit && !load.isFull) {
    const requested = Math.min(read.limit - events.length, Math.max(1, events.length) * GROWTH)
    const limit = load.next(requested)
    const batch = await eventsAfter(session, { ...read, after: events.at(-1)?.offset ?? read.after, limit })
    for (const event of batch) {
      if (load.isFull) break
      events.push(event)
      load.add(event.payload.length)
    }
    if (batch.length < limit) break
  }
  return events
}

export async function readPartition(session: RedisSession, read: EventRead): Promise<EventPage> {
  const describing = describePartition(session, partitionQueueName(read.stream, read.partition), [])
  const [{ first, end }, events] = await Promise.all([describing, eventsWithinByteLimit(session, read)])
  // Events may have been published or pruned between the two reads, or deleted manually.
  const [next] = events
  const last = Math.max(end, events.at(-1)?.offset ?? 0)
  const isGap = next !== undefined && next.offset > Math.max(first, read.after + 1)
  return { events, first: isGap ? next.offset : first, end: last }
}
