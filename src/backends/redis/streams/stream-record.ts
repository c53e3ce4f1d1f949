/**
 * Reads and caches the metadata of streams, which is stored in the namespace's slot: partition count, retention and
 * consumer groups. Caching is safe because the record is reread whenever a partition does not recognize a group, and
 * before the first publish to a partition, which detects a deleted stream.
 */
import { isHoldfastError } from '../../../core/errors.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { StartFrom } from '../../../lua/key-map/records.ts'
import type { GroupStart, StreamChange, StreamRetention } from '../../protocol/index.ts'
import { replyWordOf } from '../connection/errors.ts'
import type { RedisReply } from '../connection/servers.ts'
import { namespaceKey, streamsKey } from '../key.ts'
import { listOf, optionalText, textOf } from '../reply.ts'
import { isClosedByMove, type RedisSession } from '../session.ts'

export const START_CODES = { start: StartFrom.START, end: StartFrom.END } as const

/**
 * One membership of a group. A partition may still have a position from an earlier membership, which does not apply.
 */
export interface Member {
  readonly group: string
  /** The sequence number of this join within the stream. */
  readonly join: number
  readonly from: GroupStart
}

export interface StreamRecord {
  readonly partitions: number
  readonly keep: StreamRetention
  /** The total number of joins so far. */
  readonly joins: number
  readonly members: readonly Member[]
}

const retentionText = ({ ageMs, events }: StreamRetention): string => `${ageMs ?? '-'} ${events ?? '-'}`
const numberOrNull = (word = '-'): number | null => (word === '-' ? null : Number(word))

/**
 * Parses the format that `stream_create` and `stream_join` write: the line `<partitions> <ageMs> <events> <joins>`,
 * where `-` means no limit, and then the line `<join> <from> <group>` for each group.
 */
function parseRecord(text: string): StreamRecord {
  const [head = '', ...lines] = text.split('\n').slice(0, -1)
  const [partitions, ageMs, events, joins] = head.split(' ')
  return {
    partitions: Number(partitions),
    keep: { ageMs: numberOrNull(ageMs), events: numberOrNull(events) },
    joins: Number(joins),
    members: lines.map((line): Member => {
      const [, join, from, group = ''] = /^(\d+) ([se]) (.*)$/.exec(line) ?? []
      return { group, join: Number(join), from: from === StartFrom.START ? 'start' : 'end' }
    }),
  }
}

export class StreamRecords {
  private readonly key: string
  private readonly cache = new Map<string, StreamRecord>()

  constructor(private readonly session: RedisSession) {
    this.key = streamsKey(session.namespace)
  }

  /** Returns the cached record, or reads it. Returns null if the stream does not exist. */
  async find(stream: string): Promise<StreamRecord | null> {
    return this.cache.get(stream) ?? this.read(stream)
  }

  async read(stream: string): Promise<StreamRecord | null> {
    return this.parseAndCache(stream, await this.readHash('HGET', stream))
  }

  async readMany(names: readonly string[]): Promise<ReadonlyMap<string, StreamRecord>> {
    const records = await Promise.all(names.map(async (name) => [name, await this.read(name)] as const))
    return new Map(records.flatMap(([name, record]) => (record === null ? [] : [[name, record]])))
  }

  /** Returns all streams, sorted by name. */
  async all(): Promise<ReadonlyMap<string, StreamRecord>> {
    const reply = listOf(await this.readHash('HGETALL'))
    const records: (readonly [string, StreamRecord])[] = []
    for (let index = 0; index + 1 < reply.length; index += 2) {
      const name = textOf(reply[index])
      const record = this.parseAndCache(name, reply[index + 1])
      if (record !== null) records.push([name, record])
    }
    return new Map(records.sort(([a], [b]) => (a < b ? -1 : 1)))
  }

  async make({ stream, partitions, keep }: StreamChange): Promise<void> {
    const retention = keep === null ? '' : retentionText(keep)
    try {
      this.parseAndCache(stream, await this.session.runShared('stream_create', [stream, partitions ?? 1, retention]))
    } catch (error) {
      // Readers declare their stream too, and a store that a move has closed stays readable.
      const stored = isHoldfastError(error) && error.code === 'STORE_MOVED' ? await this.read(stream) : null
      if (stored === null || (keep !== null && retentionText(stored.keep) !== retention)) throw error
    }
  }

  /** Adds a group. An existing group is unchanged. */
  async join(stream: string, group: string, from: GroupStart): Promise<StreamRecord | null> {
    const letter = START_CODES[from]
    return this.parseAndCache(stream, await this.session.runShared('stream_join', [stream, group, letter]))
  }

  async drop(stream: string, group: string): Promise<StreamRecord | null> {
    return this.parseAndCache(stream, await this.session.runShared('stream_join', [stream, group, '']))
  }

  async delete(stream: string): Promise<void> {
    await this.session.runShared('stream_forget', [stream])
    this.cache.delete(stream)
  }

  /** Clears the cache after a server change. */
  forget(): void {
    this.cache.clear()
  }

  /** While a move has closed the namespace, the hash has another name (see blocked_keys.lua). */
  private async readHash(command: string, ...args: readonly string[]): Promise<RedisReply> {
    const { servers, namespace } = this.session
    const readAt = (key: string): Promise<RedisReply> => servers.command(command, key, [key, ...args])
    try {
      return await readAt(this.key)
    } catch (error) {
      if (replyWordOf(error) !== 'WRONGTYPE') throw error
      const reply = await readAt(namespaceKey(namespace, Key.closed_streams))
      return (await isClosedByMove(this.session)) ? reply : readAt(this.key)
    }
  }

  private parseAndCache(stream: string, reply: RedisReply | undefined): StreamRecord | null {
    const text = optionalText(reply)
    if (text === null) {
      this.cache.delete(stream)
      return null
    }
    const record = parseRecord(text)
    this.cache.set(stream, record)
    return record
  }
}
