/** Reads and writes the keys under one hash tag: those of a queue, a stream partition or the namespace. */
import { batchesOf, chunksOf } from '../../../core/values/chunks.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { MOVE_PAGE, moveTakenOver } from '../../mover.ts'
import { toMap } from '../archive/buckets.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { namespaceKey, QueueKeys } from '../key.ts'
import { listOf, numberOf, optionalText, textOf } from '../reply.ts'
import { BATCH, type RedisSession } from '../session.ts'

interface Write {
  readonly command: 'HSET' | 'ZADD' | 'ZREM' | 'RPUSH' | 'XADD' | 'SET' | 'UNLINK'
  readonly key: string
  readonly args: RedisArgument[]
  bytes: number
}

/** The cost of an argument in bytes of payload. It limits a call to about 2,000 arguments. */
const ARGUMENT_BYTES = 256
const VARIADIC: readonly Write['command'][] = ['HSET', 'ZADD', 'RPUSH']

export class Slot {
  private readonly writes: Write[] = []
  private readonly lastWrites = new Map<string, Write>()

  /** The namespace has the empty name. */
  constructor(
    readonly session: RedisSession,
    readonly name = '',
  ) {}

  key(role: string): string {
    return this.name === '' ? this.plainKey(role) : this.session.keys(this.name).key(role)
  }

  /** Ignores that the queue may be a topic. */
  plainKey(role: string): string {
    const { namespace } = this.session
    return this.name === '' ? namespaceKey(namespace, role) : new QueueKeys(namespace, this.name).key(role)
  }

  fullId(idInQueue: string): string {
    return `${this.name}/${idInQueue}`
  }

  idInQueue(id: string): string {
    return id.slice(this.name.length + 1)
  }

  read(command: string, role: string, ...args: readonly RedisArgument[]): Promise<RedisReply> {
    const key = this.key(role)
    return this.session.servers.command(command, key, [key, ...args])
  }

  async count(command: string, role: string, ...args: readonly RedisArgument[]): Promise<number> {
    return numberOf(await this.read(command, role, ...args))
  }

  async fields(role: string, names: readonly string[]): Promise<readonly RedisReply[]> {
    const values: RedisReply[] = []
    for (const batch of batchesOf(names, MOVE_PAGE.records))
      values.push(...listOf(await this.read('HMGET', role, ...batch)))
    return values
  }

  async texts(role: string, names: readonly string[]): Promise<readonly (string | null)[]> {
    return (await this.fields(role, names)).map(optionalText)
  }

  /** Yields the members of a sorted set with their scores. */
  async *members(role: string, limit: number = BATCH.leases): AsyncGenerator<readonly (readonly [string, number])[]> {
    for (let rank = 0; ; rank += limit) {
      const page = toMap(listOf(await this.read('ZRANGE', role, rank, rank + limit - 1, 'WITHSCORES')))
      if (page.size > 0) yield [...page].map(([member, score]) => [member, numberOf(score)])
      if (page.size < limit) return
    }
  }

  /** Yields the fields of a hash with their values. HSCAN repeats a field only if the hash shrinks meanwhile. */
  async *entries(role: string): AsyncGenerator<readonly (readonly [string, string])[]> {
    let cursor = '0'
    do {
      const [next, pairs] = listOf(await this.read('HSCAN', role, cursor, 'COUNT', BATCH.claimJobs))
      cursor = textOf(next)
      yield [...toMap(listOf(pairs))].map(([field, value]) => [field, textOf(value)])
    } while (cursor !== '0')
  }

  /** Buffers a write until `save`. */
  write(command: Write['command'], key: string, ...args: readonly RedisArgument[]): void {
    let write = this.lastWrites.get(key)
    if (write?.command !== command || !VARIADIC.includes(command) || write.bytes >= BATCH.bytes / 2) {
      write = { command, key, args: [], bytes: 2 * ARGUMENT_BYTES }
      this.writes.push(write)
      this.lastWrites.set(key, write)
    }
    write.args.push(...args)
    for (const arg of args) write.bytes += ARGUMENT_BYTES + (typeof arg === 'number' ? 0 : arg.length)
  }

  set(role: string, field: string, value: RedisArgument): void {
    this.write('HSET', this.key(role), field, value)
  }

  add(role: string, score: number | string, member: string): void {
    this.write('ZADD', this.key(role), score, member)
  }

  async save(fence: string, script = this.session.scripts.move_write): Promise<void> {
    this.lastWrites.clear()
    for (const writes of chunksOf(this.writes.splice(0), ({ bytes }) => bytes, { size: BATCH.bytes })) {
      const keys = [this.plainKey(Key.closed), ...writes.map(({ key }) => key)]
      const values: RedisArgument[] = [fence]
      for (const { command, args } of writes) values.push(command, args.length, ...args)
      if ((await this.session.servers.run(script, keys, values)) !== 1) throw moveTakenOver()
    }
  }
}
