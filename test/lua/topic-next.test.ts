/** The fast path of ack-and-claim on a topic must reply and write exactly as the general script would. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { QueueKeys } from '#dist/src/backends/redis/key.js'
import { loadCatalog, loadTopicCatalog } from '#dist/src/lua/catalog.js'
import type { LuaScript } from '#dist/src/lua/script.js'
import { Dumper } from '../redis/dump.ts'
import { ServerClock } from '../support/clock/server-clock.ts'
import { type Argument, other, Queue, type ScriptReply } from './queue.ts'

const NOW = Date.UTC(2026, 5, 1)
const HOUR = 3_600_000
const STEPS = 120
const PARTITIONS = 5
const topic = new QueueKeys('lua', 'default', true)
const ackAndClaim = loadTopicCatalog().get('job_ack_and_claim') as LuaScript
const slow: LuaScript = {
  ...ackAndClaim,
  source: ackAndClaim.source.replace('local reply = try_fast_path()', 'local reply = nil'),
}

let clock: ServerClock
let queue: Queue
let dumper: Dumper
beforeAll(async () => {
  clock = await ServerClock.make()
  queue = await Queue.open(clock.env)
  dumper = new Dumper(queue.server.port)
})
afterAll(async () => {
  dumper.close()
  await queue.close()
  await clock.remove()
})

/** A seeded random number generator. */
function dice(seed: number): (sides: number) => number {
  let state = seed
  return (sides) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return Math.floor((state / 2 ** 32) * sides)
  }
}

const run = async (script: LuaScript, args: readonly Argument[]): Promise<readonly ScriptReply[]> => {
  const keys = topic.of(script)
  const reply = (await queue.redis.call('EVAL', script.source, keys.length, ...keys, ...args)) as ScriptReply
  return Array.isArray(reply) ? reply : [reply]
}

/** Strips the ordinals from tokens, because the order of jobs within one claim is not specified. */
const withoutPlaces = (text: string): string => text.replace(/(:n\d+\.)\d+/g, '$1')

/** Returns whether the call took the fast path, which skips the type check of every key. */
async function isQuick(work: () => Promise<unknown>): Promise<boolean> {
  await queue.redis.config('RESETSTAT')
  await work()
  return !(await queue.redis.info('commandstats')).includes('cmdstat_llen')
}

/**
 * Runs a random workload on five partitions. Returns the replies, the final data, and the number of fast-path calls.
 */
async function play(seed: number, script: LuaScript) {
  const roll = dice(seed)
  const replies: unknown[] = []
  const running = new Map<string, string>()
  let quick = 0
  await queue.redis.flushall()
  await queue.redis.hset(topic.key('meta'), 'partitions', `a${PARTITIONS}`)
  for (let step = 0; step < STEPS; step += 1) {
    clock.freeze(NOW + step * 1_000)
    if (step % 10 === 0) {
      const ids = Array.from({ length: 12 }, (_, index) => `s${step}j${index}`)
      // Occasionally a job has a delay, an idempotency key, a concurrency key or a deadline.
      const specs = ['0  4000  ', '0    name', '@3 key 0    ', `0   ${NOW + (step + 6) * 1_000} `]
      const jobs = ids.flatMap((id) => [
        id,
        roll(40) === 0 ? (specs[roll(4)] ?? '') : '',
        `t${roll(30) === 0 ? 2 : 1}\n\nj1`,
      ])
      await run(loadCatalog().topic_enqueue, [...jobs, ...ids.flatMap(() => [roll(PARTITIONS), ''])])
    }
    const ended = [...running.keys()].sort().filter(() => roll(4) > 0)
    const failing = roll(12) === 0 ? ended.splice(0, 1) : []
    const named = Array.from({ length: PARTITIONS }, (_, number) => number).filter(() => roll(25) > 0)
    const limit = `${roll(10) === 0 ? 1 : PARTITIONS}${named.map((number) => `,0${number}`).join('')}${roll(3) === 0 ? '' : '\nt1'}`
    const token = (id: string): string => (roll(60) === 0 ? 'stale' : (running.get(id) ?? ''))
    // Completed jobs are not retained, retained for an hour, or retained forever.
    const keep = [[], [HOUR, ''], ['', HOUR]][roll(3)] ?? []
    const isRetained = keep.length > 0 && ended.length > 0
    const output = (): string => ['', '=j1', '=u'][roll(3)] ?? ''
    const acked = [
      ...(isRetained ? [...keep, ended.length, ...ended.flatMap((id) => [id, token(id), 5, output()])] : []),
      ...(isRetained ? [] : ended.flatMap((id) => [id, token(id)])),
      ...failing.flatMap((id) => other('retry', id, running.get(id) ?? '', { extra: 3_000 })),
    ]
    const counts = [0, isRetained ? 0 : ended.length, isRetained ? 1 : 0, failing.length]
    let reply: readonly ScriptReply[] = []
    const isWithoutAll = await isQuick(async () => {
      reply = await run(script, [limit, 'w', `n${step}`, 60_000, 0, ...counts, ...acked])
    })
    if (isWithoutAll) quick += 1
    const [ackResults, , flags, due, ids, definitions] = reply as readonly [string, ...ScriptReply[]]
    const started = (ids as readonly string[]).map((id, index) => `${id} ${(definitions as readonly string[])[index]}`)
    replies.push([ackResults, flags, due, started.sort()])
    const records = await queue.redis.hgetall(topic.key('run'))
    running.clear()
    for (const [id, text] of Object.entries(records))
      if (text.startsWith('R')) running.set(id, text.slice(1, text.indexOf('|')))
  }
  return { replies, left: withoutPlaces(JSON.stringify([...(await dumper.dump('lua'))].map(plain))), quick }
}

const plain = ([name, column]: readonly [string, object]) => [
  name,
  Object.values(column).map((part) => (part instanceof Map ? [...part].sort() : part)),
]

test.each([1, 2, 3, 4])('gives the same replies and data as the general script, seed %i', async (seed) => {
  const [usual, whole] = [await play(seed, ackAndClaim), await play(seed, slow)]
  expect(usual.replies).toEqual(whole.replies)
  expect(usual.left).toBe(whole.left)
  expect(whole.quick).toBe(0)
  expect(usual.quick).toBeGreaterThan(5)
})

const UNUSED = [
  'entities',
  'entity_index',
  'outbox',
  'sequences',
  'sequence_positions',
  'key_expiry',
  'key_order',
  'key_state',
  'stepped',
  'fifo',
  'ready',
  'idempotency',
  'cancelled',
  'dlq',
]
const BESIDE = ['keyed', 'failures', 'terms', 'history', 'progress', 'logs', 'concurrency']
test.each([
  ['is not retained', [0, 1, 0, 0], [], ['completed', 'keep', 'keep_outputs']],
  ['is retained', [0, 0, 1, 0], [HOUR, HOUR, 1], BESIDE],
])(
  'writes all or nothing with a key of the wrong type, when the completed job %s',
  async (_name, counts, kept, unused) => {
    clock.freeze(NOW)
    const harmless: string[] = []
    for (const role of ackAndClaim.keys) {
      await queue.redis.flushall()
      await queue.redis.hset(topic.key('meta'), 'partitions', 'a1')
      await run(loadCatalog().topic_enqueue, [...['a', '', 't\n\nu', 'b', '', 't\n\nu'], ...[0, '', 0, '']])
      await run(ackAndClaim, ['1,00', 'w', 'n1', 60_000, 0, 0, 0, 0, 0])
      const token = (await queue.redis.hget(topic.key('run'), 'a'))?.slice(1).split('|')[0] ?? ''
      await queue.redis.set(topic.key(role), 'damaged')
      const before = await queue.digest()
      const acked = [...kept, 'a', token, ...(kept.length > 0 ? [5, '=j1'] : [])]
      const isDone = await run(ackAndClaim, ['1,00', 'w', 'n2', 60_000, 0, ...counts, ...acked]).then(
        () => true,
        () => false,
      )
      if (isDone) harmless.push(role)
      else expect(await queue.digest(), role).toBe(before)
    }
    // These are the keys that the fast path does not touch.
    expect(harmless.sort()).toEqual([...UNUSED, ...unused].sort())
  },
)
