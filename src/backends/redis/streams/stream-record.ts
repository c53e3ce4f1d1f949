/**
 * What is known of the streams of a namespace, in its own slot: how many partitions each has, what it keeps, and which groups read it. The number of
 * partitions never changes, and a group is asked for anew wherever a partition does not know it: so both are remembered here.
 */
import type { GroupStart, StreamChange, StreamKeep } from '../../protocol/index.ts'
import type { RedisReply } from '../connection/servers.ts'
import { streamsKey } from '../key.ts'
import { listOf, optionalText, textOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'

/** A group as it joined: places of an earlier time, which a partition may still have, are not its own. */
export interface Member {
  readonly group: string
  /** Which join of the stream it was. */
  readonly join: number
  readonly from: GroupStart
}

export interface StreamRecord {
  readonly partitions: number
  readonly keep: StreamKeep
  /** How many groups have ever joined. */
  readonly joins: number
  readonly members: readonly Member[]
}

const numberOrNull = (word = '-'): number | null => (word === '-' ? null : Number(word))

/** As `stream_make` and `stream_join` write it. */
function readRecord(text: string): StreamRecord {
  const [head = '', ...lines] = text.split('\n').slice(0, -1)
  const [partitions, ageMs, events, joins] = head.split(' ')
  return {
    partitions: Number(partitions),
    keep: { ageMs: numberOrNull(ageMs), events: numberOrNull(events) },
    joins: Number(joins),
    members: lines.map((line): Member => {
      const [, join, from, group = ''] = /^(\d+) ([se]) (.*)$/.exec(line) ?? []
      return { group, join: Number(join), from: from === 's' ? 'start' : 'end' }
    }),
  }
}

export class StreamRecords {
  private readonly session: RedisSession
  private readonly key: string
  private readonly known = new Map<string, StreamRecord>()

  constructor(session: RedisSession) {
    this.session = session
    this.key = streamsKey(session.namespace)
  }

  /** As it was last seen; null: there is no such stream. */
  async find(stream: string): Promise<StreamRecord | null> {
    return this.known.get(stream) ?? this.read(stream)
  }

  /** Without asking. */
  remembered(stream: string): StreamRecord | undefined {
    return this.known.get(stream)
  }

  async read(stream: string): Promise<StreamRecord | null> {
    return this.take(stream, await this.session.servers.command('HGET', this.key, [this.key, stream]))
  }

  async named(names: readonly string[]): Promise<ReadonlyMap<string, StreamRecord>> {
    const found = await Promise.all(names.map(async (name) => [name, await this.read(name)] as const))
    return new Map(found.flatMap(([name, record]) => (record === null ? [] : [[name, record]])))
  }

  /** By name. */
  async all(): Promise<ReadonlyMap<string, StreamRecord>> {
    const reply = listOf(await this.session.servers.command('HGETALL', this.key, [this.key]))
    const found: (readonly [string, StreamRecord])[] = []
    for (let at = 0; at + 1 < reply.length; at += 2) {
      const name = textOf(reply[at])
      const record = this.take(name, reply[at + 1])
      if (record !== null) found.push([name, record])
    }
    return new Map(found.sort(([a], [b]) => (a < b ? -1 : 1)))
  }

  async make({ stream, partitions, keep }: StreamChange): Promise<void> {
    const kept = keep === null ? '' : `${keep.ageMs ?? '-'} ${keep.events ?? '-'}`
    this.take(stream, await this.session.runShared('stream_make', [stream, partitions ?? 1, kept]))
  }

  /** Nothing happens to a group that is there already. */
  async join(stream: string, group: string, from: GroupStart): Promise<StreamRecord | null> {
    const letter = from === 'start' ? 's' : 'e'
    return this.take(stream, await this.session.runShared('stream_join', [stream, group, letter]))
  }

  async drop(stream: string, group: string): Promise<StreamRecord | null> {
    return this.take(stream, await this.session.runShared('stream_join', [stream, group, '']))
  }

  /** Another server may know others. */
  forget(): void {
    this.known.clear()
  }

  private take(stream: string, reply: RedisReply | undefined): StreamRecord | null {
    const text = optionalText(reply)
    if (text === null) {
      this.known.delete(stream)
      return null
    }
    const record = readRecord(text)
    this.known.set(stream, record)
    return record
  }
}
