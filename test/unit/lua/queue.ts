/** A test fixture that drives one queue on a private server through the raw scripts, with a job in every state. */
import { createHash } from 'node:crypto'
import { Redis } from 'ioredis'
import { packRule } from '#dist/src/backends/redis/deduplication/keys.js'
import { NEVER } from '#dist/src/backends/redis/jobs/definition.js'
import { QueueKeys } from '#dist/src/backends/redis/key.js'
import { loadCatalog, loadDependencyCatalog, loadEnqueue, type ScriptName } from '#dist/src/lua/catalog.js'
import type { LuaScript } from '#dist/src/lua/script.js'
import { RedisServer } from '../../support/servers/redis-server.ts'

export type Argument = string | number | Buffer
/** A reply whose strings are decoded as latin1, so that arbitrary bytes can be compared. */
export type ScriptReply = string | number | null | readonly ScriptReply[]

export const NAMESPACE = 'lua'
export const QUEUE = 'default'
const WORKER = 'w'

function decoded(reply: unknown): ScriptReply {
  if (Buffer.isBuffer(reply)) return reply.toString('latin1')
  if (Array.isArray(reply)) return reply.map(decoded)
  return typeof reply === 'number' ? reply : null
}

const FINISHED = { head: '1700000000000 00000000000001 0  \nt\n', run: 'C1:w:n.0|1|0|00000000000001|1,1,1|3' }
const digestOf = (text: string): string => createHash('sha1').update(text).digest('hex')

export class Queue {
  readonly server: RedisServer
  readonly redis: Redis
  readonly scripts = loadCatalog()
  private readonly keys = new QueueKeys(NAMESPACE, QUEUE)
  private readonly topic = new QueueKeys(NAMESPACE, QUEUE, true)
  /** A queue whose jobs have dependencies. */
  private readonly linked = new QueueKeys(NAMESPACE, 'linked')
  /** A fair queue whose backlog is not indexed yet. */
  private readonly fair = new QueueKeys(NAMESPACE, 'fair')
  /** A queue with the completed jobs `hot` and `cold`, of which the second is archived. */
  private readonly archived = new QueueKeys(NAMESPACE, 'archived')
  /** A queue that uses no feature, with the running job `a` and the waiting job `b`. */
  private readonly plain = new QueueKeys(NAMESPACE, 'plain')
  /** A partition of a stream. */
  private readonly partition = new QueueKeys(NAMESPACE, '$orders/0')

  private constructor(server: RedisServer) {
    this.server = server
    this.redis = new Redis(server.port, '127.0.0.1', { retryStrategy: null, protocol: 2 })
  }

  static async open(env: Readonly<Record<string, string>> = {}): Promise<Queue> {
    return new Queue(await RedisServer.start({ env, args: ['--enable-debug-command', 'local'] }))
  }

  async close(): Promise<void> {
    this.redis.disconnect()
    await this.server.stop()
  }

  key(role: string): string {
    return this.keys.key(role)
  }

  keysOf(name: ScriptName): readonly string[] {
    if (name === 'queue_probe')
      return ['lanes', 'meta', 'fifo', 'ready', 'scheduled', 'retrying', 'leases', 'deadlines', 'parked'].map((role) =>
        this.key(role),
      )
    // Any string can stand for the mark.
    if (name === 'move_write') return ['any_mark', 'progress'].map((role) => this.key(role))
    if (name === 'move_slot')
      return ['closed', 'move_version', 'meta', 'leases', 'stepped', 'closed_stepped'].map((role) => this.key(role))
    if (name === 'queue_stats')
      return [
        ...['meta', 'fifo', 'ready', 'scheduled', 'retrying', 'leases'],
        ...['completed', 'cancelled', 'dlq', 'parked', 'waits', 'stepped', 'closed_stepped'],
      ].map((role) => this.key(role))
    if (name === 'queue_newest')
      return ['defs', 'run', 'fifo', 'aside', 'leases', 'completed', 'cancelled', 'dlq'].map((role) => this.key(role))
    if (name === 'topic_register') {
      const free = (role: string): string => new QueueKeys(NAMESPACE, 'free').key(role)
      const named = ['meta', 'fifo', 'ready', 'scheduled', 'retrying', 'leases', 'parked', 'topic:meta']
      return [...named, 'defs', 'topic:defs'].map(free)
    }
    if (name === 'dependency_probe') return ['untold', 'leaving', 'questions'].map((role) => this.linked.key(role))
    if (this.scripts[name].keys.includes('positions') || this.scripts[name].keys.includes('events'))
      return this.partition.of(this.scripts[name])
    if (/^(archive_(?!setting)|history_)/.test(name)) return this.archived.of(this.scripts[name])
    if (name === 'job_complete') return this.plain.of(this.scripts[name])
    if (name.startsWith('key_')) return this.fair.of(this.scripts[name])
    if (name.startsWith('dependency_')) return this.linked.of(this.scripts[name])
    return (name.startsWith('topic_') ? this.topic : this.keys).of(this.scripts[name])
  }

  run(name: ScriptName, args: readonly Argument[], keys = this.keysOf(name)): Promise<ScriptReply> {
    return this.call(this.scripts[name], args, keys)
  }

  private async call(
    { source, sha1 }: LuaScript,
    args: readonly Argument[],
    keys: readonly string[],
  ): Promise<ScriptReply> {
    const rest = [String(keys.length), ...keys, ...args]
    try {
      return decoded(await this.redis.callBuffer('EVALSHA', sha1, ...rest))
    } catch (error) {
      if (!String(error).includes('NOSCRIPT')) throw error
      return decoded(await this.redis.callBuffer('EVAL', source, ...rest))
    }
  }

  /** Returns a digest of all data on the server. */
  async digest(): Promise<string> {
    return String(await this.redis.call('DEBUG', 'DIGEST'))
  }

  enqueue(...jobs: readonly (readonly [id: string, spec: string])[]): Promise<ScriptReply> {
    return this.run(
      'job_enqueue',
      jobs.flatMap(([id, spec]) => [id, spec, `type\n\nj{"n":1}`]),
    )
  }

  /** Claims jobs, and returns their tokens by id. */
  async claim(limit: number): Promise<ReadonlyMap<string, string>> {
    const reply = (await this.run('job_claim', [limit, WORKER, 'nonce', 60_000, 0])) as readonly ScriptReply[]
    const ids = reply[4] as readonly string[]
    return new Map(await Promise.all(ids.map(async (id) => [id, await this.token(id)] as const)))
  }

  async token(id: string): Promise<string> {
    const record = await this.redis.hget(this.key('run'), id)
    return record?.slice(1).split('|')[0] ?? ''
  }

  ackAndClaim(
    acks: { unretained?: Argument[]; kept?: Argument[]; others?: Argument[][] },
    limit = -1,
  ): Promise<ScriptReply> {
    const { unretained = [], kept = [], others = [] } = acks
    const counts = [0, unretained.length / 2, kept.length > 0 ? 1 : 0, others.length]
    return this.run('job_ack_and_claim', [
      ...[limit, WORKER, 'n2', 60_000, 0],
      ...counts,
      ...unretained,
      ...kept,
      ...others.flat(),
    ])
  }

  /** Creates a job in every state and key, and returns the tokens of the claimed ones. */
  async fill(): Promise<ReadonlyMap<string, string>> {
    await this.redis.flushall()
    const now = Date.now()
    await this.enqueue(...['r1', 'r2', 'r3', 'r4', 'x1', 'c1', 'k1', 'd1', 'w1'].map((id) => [id, ''] as const))
    const tokens = await this.claim(9)
    const of = (id: string): string => tokens.get(id) ?? ''
    await this.run('job_cancel', [0, '', '{}', 'x1'])
    await this.ackAndClaim({
      kept: ['3600000', '60000', 1, 'c1', of('c1'), 3, 'j"out"'],
      others: [
        other('cancel', 'k1', of('k1')),
        other('dead', 'd1', of('d1'), { extra: 'PERMANENT_ERROR' }),
        other('retry', 'w1', of('w1'), { extra: 60_000 }),
      ],
    })
    await this.run('job_update', [1, 'r1', of('r1'), 'j1', 9, 1, `${of('r1').split(':')[0]} 1 {}`])
    await this.run('job_update', [1, 'r1', of('r1'), '', 9, '0++2', '1 j[1]', '3 j[2,3]'])
    await this.run('job_signal', [9, 'r1', 'key', '"go"', 'j1'])
    await this.enqueue(
      ['f1', ''],
      ['f2', ''],
      ['p1', '5    '],
      ['s1', `0 ${now + 60_000}   `],
      ['dl', `0   ${now - 1000} `],
    )
    await this.redis.mset(this.key('keyspace'), '1', this.key('any_mark'), 'token')
    await this.redis.hset(this.key('workers'), 'gone', '{}')
    await this.redis.zadd(this.key('beats'), now, 'gone')
    await this.redis.hset(this.key('schedules'), 'known', 'r1 1 u', 'late', 'r1 2 u')
    await this.redis.zadd(this.key('schedule_ids'), 0, 'known', 0, 'late')
    await this.redis.zadd(this.key('schedule_looks'), 1, 'sknown', 2, 'slate', 3, 'jr0', 4, 'jr1')
    await this.redis.hset(this.key('schedule_jobs'), 'r0', '[]', 'r1', '[1,2]')
    await this.enqueue(['i1', '0    my key'], ['past', `-3 ${now - 5000}   `])
    await this.fillTopic()
    await this.fillDependencies()
    await this.fillStream()
    await this.fillFair()
    await this.fillArchive()
    await this.fillPlain()
    return tokens
  }

  /** After `fill`, makes `s1` own a key with the follow-up `u2`, and lets `u3` open a throttle period. */
  async fillKeys(): Promise<void> {
    await this.redis.hset(this.key('dedupe'), 's1', 'u\ntype\nkey', 'u\ntype\nkey', 's1 u  ')
    const debounce = { kind: 'debounce', key: 'key', waitMs: 0, maxWaitMs: null, sender: 'sender00' } as const
    const throttle = { kind: 'throttle', key: 'key', forMs: 60_000 } as const
    const script = loadEnqueue(false, { deduplication: true })
    const args = ['u2', packRule('type', debounce, false), 't\n\nu', 'u3', packRule('type', throttle, false), 't\n\nu']
    await this.call(script, args, this.keys.of(script))
    await this.fillSequence()
  }

  /** Makes `r1` the head of a sequence in which `q2` waits, and saves a job in the outbox. */
  private async fillSequence(): Promise<void> {
    const position = createHash('sha1').update('key').digest('hex').slice(0, 20) + '1'.padStart(14, '0')
    await this.redis.zadd(this.key('sequences'), 0, `${position}r1`)
    await this.redis.hset(this.key('sequence_positions'), 'r1', position)
    const script = loadEnqueue(false, { ordered: 'client' })
    await this.call(script, ['q2', '', 't\n\nu', 1, 'key', '', 'sender00'], this.keys.of(script))
    await this.redis.zadd(this.key('outbox'), 0, 'far 0000000000000001 []')
  }

  /** `l1` waits for jobs in other queues. `l2` to `l5` wait for `o1`, which was cancelled. `o2` is a pinned parent. */
  private async fillDependencies(): Promise<void> {
    const { enqueue, ending } = loadDependencyCatalog(false)
    const held = `0 ${NEVER}   `
    const jobs = [['o1', ''], ['o2', ''], ...['l1', 'l2', 'l3', 'l4', 'l5'].map((name) => [name, held])]
    const links = [
      ...['1 - 0 0 - ||l2 l3 l4 l5', '2 - 0 0 - ||l2', '3 c 0 0 - |far/a far/b|'],
      ...[4, 5, 6, 7].map((place) => `${place} c 0 0 - |o1|`),
    ]
    const args = jobs.flatMap(([name = '', spec = '']) => [name, spec, 't\n\nu'])
    await this.call(enqueue, [...args, ...links, links.length], this.linked.of(enqueue))
    const cancel = ending.get('job_cancel')
    if (cancel === undefined) throw new Error('job_cancel has no dependency variant')
    await this.call(cancel, [0, 0, '{}', 'o1', 'o2'], this.linked.of(cancel))
  }

  private async fillFair(): Promise<void> {
    const run = (name: ScriptName, args: readonly Argument[]) => this.run(name, args, this.fair.of(this.scripts[name]))
    await run('key_change', ['t', '-', '1 86400000 1', '-', '-', '', '', ''])
    await run('job_enqueue', ['t1', '@1 t 0    ', 't\n\nu'])
    await run('job_claim', [1, WORKER, 'nonce', 60_000, 0])
    await run('job_enqueue', ['a1', '@1 a 0    ', 't\n\nu', 'b1', '@1 b 5    ', 't\n\nu', 'n1', '', 't\n\nu'])
    await run('queue_policy', ['-', '-', '-', '-', '-', '', '', '', 1, '-', '-'])
    await run('key_change', ['b', '-', '-', '-', 1, '[null,null]', 1000, ''])
  }

  private async fillPlain(): Promise<void> {
    const key = (role: string): string => this.plain.key(role)
    const time = '1700000000000'
    await this.redis
      .pipeline()
      .hset(key('defs'), 'a', `${FINISHED.head}\nu`, 'b', `${FINISHED.head}\nu`)
      .hset(key('run'), 'a', `R1:w:n.0|1|0|00000000000001|${time},${time},${time}`)
      .zadd(key('leases'), time, 'a')
      .rpush(key('fifo'), `${time}00000000000002b`)
      .exec()
  }

  private async fillArchive(): Promise<void> {
    const key = (role: string): string => this.archived.key(role)
    await this.redis
      .pipeline()
      .hset(key('defs'), 'hot', `${FINISHED.head}\nj1`, 'cold', `${FINISHED.head}@\n`)
      .hset(key('run'), 'hot', `${FINISHED.run}|`, 'cold', `${FINISHED.run}@b1.m|`)
      .zadd(key('completed'), 1, 'hot', 2, 'cold')
      .zadd(key('keep'), 5, 'hot', 6, 'cold')
      .hset(key('meta'), 'archive_bytes', 4)
      .zadd(key('archive'), 1, 'b1')
      .hset(key('archived'), 'mcold', 'part')
      .exec()
  }

  /** Publishes four events. The group `billing` has acknowledged one, and holds the partition. */
  private async fillStream(): Promise<void> {
    await this.redis.hset(this.key('streams'), 'orders', '1 - - 2\n1 s billing\n2 e mail\n')
    await this.run('stream_publish', ['n0', 0, 1, ...['a', 'b', 'c', 'd'].flatMap((type) => [type, 'j1'])])
    // The tests advance the clock by hours, which would expire these keys.
    for (const role of ['sent_even', 'sent_odd']) await this.redis.persist(this.partition.key(role))
    await this.run('stream_group', ['billing', 1, '', 's', 'hold', '', 60_000, 'w', 'ack', '', 1, ''])
    await this.run('stream_group', [
      'billing',
      1,
      '',
      '',
      'free',
      await this.epochOf('billing'),
      '',
      '',
      'ack',
      '',
      1,
      '',
    ])
  }

  /** Returns the epoch of the group's current or last lease on the partition. */
  async epochOf(group: string): Promise<number> {
    const place = await this.redis.hget(this.partition.key('positions'), group)
    return Number(place?.split(' ')[2])
  }

  /** Creates two jobs in a partition whose head entry was deleted, and a delayed job in another partition. */
  private async fillTopic(): Promise<void> {
    await this.redis.hset(this.topic.key('meta'), 'partitions', 'a4')
    await this.run('topic_enqueue', [
      ...['t1', '', 't\n\nu', 't2', '', 't\n\nu', 't3', '0  60000  ', 't\n\nu'],
      ...[4, '', 4, '', 5, ''],
    ])
    await this.redis.zrem(this.topic.key('heads'), '00000000000001a00t1')
  }
}

/** Builds the ten arguments of an ack other than a completion. */
export function other(
  kind: string,
  id: string,
  token: string,
  { extra = '', crashes = 0, retentionMs = '' }: { extra?: Argument; crashes?: Argument; retentionMs?: Argument } = {},
): Argument[] {
  const [outcome, terms] =
    kind === 'retry' ? ['failed', '{"maxAttempts":3}'] : [kind === 'cancel' ? 'cancelled' : 'failed', '']
  return [kind, id, token, retentionMs, 5, outcome, crashes, '{"code":"X"}', terms, extra]
}

/** Returns arguments with which the script touches as much of a filled queue as possible. */
export function callOf(name: ScriptName, tokens: ReadonlyMap<string, string>): readonly Argument[] {
  const of = (id: string): string => tokens.get(id) ?? ''
  const everyId = ['f1', 'p1', 's1', 'dl', 'i1', 'past', 'w1', 'r1', 'r2', 'r3', 'r4', 'x1', 'c1', 'k1', 'd1', 'none']
  const acks = [
    other('retry', 'r3', of('r3'), { extra: 1000 }),
    other('dead', 'r4', of('r4'), { extra: 'X' }),
    other('release', 'x1', of('x1')),
  ]
  const calls: Record<ScriptName, readonly Argument[]> = {
    archive_close: [1],
    archive_drop: ['b1', 1],
    archive_probe: [0, 1, 1],
    archive_read: [0, 1000, 0, 'hot', 'cold', 'none'],
    archive_restore: ['b1', 'cold', digestOf('part'), 'i', 'j1', 'o', 'j2'],
    archive_setting: ['1', '1.1'],
    archive_swap: ['mcold', digestOf('part'), 'new part'],
    archive_write: ['b1', '', 'hot', `${FINISHED.run}|`, `${FINISHED.head}\n`, 'l,p', 'm', 'part'],
    archive_write_plain: [
      'b1',
      '',
      `${FINISHED.run}|`,
      4,
      'hot',
      `${FINISHED.run}@b1.m|`,
      `${FINISHED.head}@\n`,
      'part',
    ],
    history_delete: ['hot', 5, 'cold', 6, 'none', 0],
    history_oldest: [0, 10, 4, 1],
    entity_read: [1000, 'cart\nk', ''],
    outbox_read: ['far', 10, 1000],
    outbox_trim: ['far', 1],
    sequence_index: ['1', 'indexed', `${'0'.repeat(34)}q2`],
    sequence_maintain: [10, 1000],
    sequence_read: ['key', 10, 'q2'],
    feed_relay: [QUEUE, '1', 'completed\nmail/a', 'j{}', '2', 'dlq\nmail/b', 'j{}'],
    job_add: ['n9', 't\n\nu'],
    job_cancel: [1, '', '{}', ...everyId],
    job_claim: [5, WORKER, 'n3', 60_000, 0],
    job_complete: [1, WORKER, 'n3', 60_000, 0, 3_600_000, 0, 'a', '1:w:n.0', 3, 'j2'],
    job_edit: ['f1', 'j2', 3, '', 1000, '{"a":1}', ''],
    job_enqueue: [
      'n1',
      '',
      't\n\nu',
      'n2',
      `0 ${Date.now() + 9000}  ${Date.now() + 99_000} k2`,
      't\n\nu',
      'f1',
      '',
      'x',
    ],
    job_expire: ['completed', ...everyId],
    job_idempotency_owner: ['key'],
    job_inherit: ['n9', 2, 1, 1, '', '{}\nj1', 3, '', '{}\nu', 'key', '"go"', 'j1'],
    job_key_holders: ['u\ntype\nkey', 't\ntype\nkey'],
    job_list: [Number.MAX_SAFE_INTEGER, 0, 50, 50, 'falckd', 'q', 'type', 'newest', '', '', '', '0'],
    job_live_output: [9, 1000, ...everyId.flatMap((id) => [id, 0])],
    job_values: everyId,
    job_update: [
      ...[3, 'r1', of('r1'), 'j2', 2, '2+1+1', '7 1 {}', '7 2 {}', 1, 1, '{}\nj1', '5 j[5]'],
      ...['none', '', 'j', 0, 0],
      ...['f1', '', 'j', 9, 1, '7 1 {}'],
    ],
    job_promote: everyId,
    job_read: [1, '', ...everyId],
    job_remove: ['*', ...everyId],
    job_signal: [9, ...everyId.flatMap((id) => [id, 'other key', '"go"', 'j1'])],
    job_states: everyId,
    signal_finished: ['r1', 'other key'],
    signal_forward: ['1', 'r1', 'lane/n9'],
    signal_keep: ['1000', 'r1', 'kept', '"paid"', 'j1'],
    job_steps: [9, 1000, 0, 0, ...everyId.flatMap((id) => [id, 0])],
    job_ack_and_claim: [
      ...[5, WORKER, 'n3', 60_000, 0],
      ...[1, 1, 1, acks.length],
      ...['r2', of('r2'), '', 9, 1, '7 1 {}'],
      ...['r1', of('r1')],
      ...['3600000', '60000', 1, 'r2', of('r2'), 3, 'j2'],
      ...acks.flat(),
      ...[1, 'w', 'cart\nk', ' default/r1\n{}\nj1', 2, 'e', 'far', '[]'],
    ],
    job_set_metadata: ['r1', of('r1'), '{"a":1}', 'none', 'token', '{}'],
    key_change: ['a', 2, '5 1000 5', 3, 1, '[null,null]', 1000, '', 'b', '', '', '', 0, '[null,null]', '', ''],
    key_list: [10, '', 10_000],
    key_maintain: [],
    key_refund: ['0', 't1', 'none'],
    move_list: ['f1', 'none'],
    move_mark: ['', 'mark', 1],
    move_slot: [1, 'mark'],
    move_write: ['token', 'HSET', 2, 'id', 'ju'],
    queue_expire_deadlines: [100, '', '{}'],
    queue_drop: [],
    queue_feed: [1, 1],
    queue_finished: ['dlq', 0, 100],
    owner_queues: [60_000, 10, QUEUE],
    owner_record: [60_000, 1_000, '5 1  t'],
    type_list: [0, 10],
    type_record: [60_000, 'q/t', '{}', 'q/u', ''],
    queue_forget: [QUEUE, 0],
    queue_front: [16, 'a', 't'],
    queue_maintain: [100, Number.MAX_SAFE_INTEGER],
    queue_memory: [],
    queue_newest: ['falckd', 'newest', Date.now()],
    queue_policy: [1, 2, '10 1000 10', '', '3 1000', '[null,null]', 1000, '', 1, '5 1000 5', 60_000],
    queue_probe: [],
    queue_purge: ['a', 0, 100, 0, 0, 'qsw'],
    queue_register: [QUEUE],
    key_paused: [10, ''],
    queue_restrictions: ['a', 'none'],
    queue_stats: [],
    queue_trim: ['completed', 0, 9e15, 9e15, 0, 0, 100],
    queue_types: [100, '', 100, 60_000, 0, 'a', '', 't', '{}'],
    queue_usage: [100],
    queue_wait: [1000],
    lease_find: [`:${WORKER}:nonce.`, 0, 100],
    lease_reap: [100, acks.length, ...acks.flat()],
    lease_renew: [60_000, 'r1', of('r1'), 'x1', of('x1'), 'f1', ''],
    dependency_due: [9, 9, 9],
    dependency_forget: ['o1', 1000, 'none', 0],
    dependency_create: ['o1', 'linked/l2', 'o1', 'far/c', 'l1', 'far/c', 'none', 'far/c'],
    dependency_probe: [],
    dependency_read: [9, '', 0, 'o1', 'l1', 'none'],
    dependency_notify: [
      0,
      ...['l1', 'far/a', 'w', '', '', 'X', '{}'],
      ...['l2', 'linked/o1', 'w', '', '', 'X', '{}'],
      ...['l3', 'linked/o1', 'b', 0, '', 'X', '{}'],
      ...['l4', 'linked/o1', 'u', '', '', 'X', '{}'],
    ],
    dependency_notified: ['o1', 'linked/l2', 'none', 'far/c'],
    rights_check: ['get K', 'zadd K K K', 'flushall'],
    clock_late_job: [0, 10],
    clock_mark: [''],
    clock_repair: [-1_000_000_000_000, 9_000_000_000_000, 0],
    schedule_change: [
      ...[10_000, 'known', 'r1', 'r2', 9, 'r2 9 u', 'r2', '[]', 'other', '', 'r1', '', 'r1  u', 'r1', ''],
      ...['late', 'r1', '', '', '', 'r1 ', '[1]'],
    ],
    schedule_confirm: ['r0', '', 0, 'r1', '[1]', 1000],
    schedule_left: [10_000, 'r0', 'none'],
    schedule_list: ['d', '', 10],
    limit_change: ['api:', '{"windows":[{"limit":1,"perMs":1000}],"changes":[{"kind":"take","cost":1}]}'],
    backlog_add: [60_000, 60_000, '[]'],
    series_add: [60_000, 'mail', 'send', '1 0 2'],
    series_read: [0],
    stream_group: ['billing', 1, '', 's', 'hold', '', 60_000, 'w', 'seek', '', 'end', '', 'ack', '', 2, ''],
    stream_join: ['orders', 'billing', ''],
    stream_leave: ['billing', 9],
    stream_describe: ['billing', 'none'],
    stream_create: ['orders', 3, '1000 -'],
    stream_prune: [3, '', 0, 100, 2, 'billing', 1, 's'],
    stream_drop: [],
    stream_forget: ['orders'],
    stream_publish: ['n1', 0, 1, 'type\nkey', 'j1', 'type', 'u'],
    stream_rewrite: ['token', 1, 2, 'j1', 'j2'],
    stream_wait: [1000],
    value_swap: ['f1', '\n\n', '\n{}\n'],
    topic_change: [8],
    topic_enqueue: ['t4', '0  9000  key', 't\n\nu', 't5', '', 't\n\nu', 4, 1, 7, 0],
    topic_describe: [1],
    topic_repair: [10],
    topic_register: [4],
    topic_stats: [],
    wake_push: [1],
    worker_heartbeat: [60_000, 0, 9_500, 15_000, 60_000, '{}', 'reap poll', 'clock', 6_500, 'w1', '{}'],
    worker_members: [0, 9_500, 15_000, 60_000],
    worker_remove: ['gone', 'w2'],
    worker_list: [60_000, 10],
  }
  return calls[name]
}
