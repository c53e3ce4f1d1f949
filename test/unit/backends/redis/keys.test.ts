/** Flow control per key on Redis: the key index against a simple model, its batches, and the stored format. */
import { Redis } from 'ioredis'
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest'
import type { ClaimedJob, KeyChange, PolicyChange } from '#dist/src/backends/protocol/index.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { Dumper } from '../../../support/redis/dump.ts'
import { recount } from '../../../support/redis/recount/recount.ts'
import { claim, job } from '../../../support/redis/support.ts'
import { seed } from '../../../support/seeds.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { openSubject, type RedisSubject } from './model-subject.ts'

let clock: ServerClock
let server: RedisServer
let dumper: Dumper
let redis: Redis
let store: RedisSubject
let serial = 0

beforeAll(async () => {
  clock = await ServerClock.make()
  server = await RedisServer.start({ env: clock.env })
  dumper = new Dumper(server.port)
  redis = new Redis(server.port, '127.0.0.1', { retryStrategy: null, protocol: 2 })
})
afterAll(async () => {
  dumper.close()
  redis.disconnect()
  await server.stop()
  await clock.remove()
})
beforeEach(async () => {
  store = await openSubject(server.url, clock)
})
afterEach(() => store.close())

const HOUR = 3_600_000
const keyNamed = (role: string): string => `hf:{${store.namespace}:mail}:${role}`
const faults = async (): Promise<readonly string[]> => recount(await dumper.dump(store.namespace), store.namespace)
const changeKeys = (...changes: KeyChange[]) => store.call('key.change', { queue: 'mail', changes })
const maintain = () => store.call('store.maintain', { limit: 1_000, deadRetentionMs: 0 })
const keyOf = ({ id }: { readonly id: string }): string => id.slice('mail/'.length, id.indexOf('-'))
const listed = async (keys: readonly string[] | null) =>
  (await store.call('key.list', { queue: 'mail', keys, limit: 1_000, cursor: null })).keys

async function setPolicy(change: Omit<PolicyChange, 'queue'>): Promise<void> {
  const request = { changes: [{ queue: 'mail', ...change }] }
  while ((await store.call('queue.policy', request)).isIndexing);
}

/** The id starts with the key. The key `none` stands for no key. */
function jobOf(key: string, overrides: Partial<JobDefinition> = {}): JobDefinition {
  serial += 1
  return job(`${key}-${serial}`, { concurrencyKey: key === 'none' ? null : key, ...overrides })
}

const enqueue = (key: string, count: number, overrides: Partial<JobDefinition> = {}) =>
  store.call('job.enqueue', { jobs: Array.from({ length: count }, () => jobOf(key, overrides)) })

async function take(limit: number, types?: readonly string[]) {
  serial += 1
  const claims = [{ ...claim(limit, 24 * HOUR), nonce: `n${serial}`, ...(types && { types }) }]
  const [result] = (await store.call('job.ackAndClaim', { acks: [], claims, resend: false })).claimResults
  if (result === undefined) throw new Error('the claim has no result')
  return result
}

const takeKeys = async (limit: number, types?: readonly string[]) => (await take(limit, types)).jobs.map(keyOf)

function finish(jobs: readonly ClaimedJob[], kind: 'complete' | 'release' = 'complete') {
  const rest = { durationMs: 0, retentionMs: 0, output: null, outputRetentionMs: null, started: false }
  const acks = jobs.map(({ id, token }) => ({ id, token, kind, ...rest }))
  return store.call('job.ackAndClaim', { acks, claims: [], resend: false })
}

/** The rules of flow control without any index. A rate limit allows `burst` starts, and refills within an hour. */
class Model {
  waiting: JobDefinition[] = []
  running: ClaimedJob[] = []
  readonly started = new Map<string, number>()
  readonly pausedUntil = new Map<string, number>()
  readonly maxOf = new Map<string, number | null>()
  maxPerKey: number | null = null
  burst: number | null = null
  isFair = false

  /** Returns the jobs that may start, in the order of a queue that is not fair. */
  startable(): readonly JobDefinition[] {
    const numberOf = ({ id }: JobDefinition): number => Number(id.slice(id.indexOf('-') + 1))
    const mayStart = (key: string): boolean =>
      (this.pausedUntil.get(key) ?? 0) <= clock.now() &&
      this.running.filter((each) => keyOf(each) === key).length < (this.maxOf.get(key) ?? this.maxPerKey ?? Infinity) &&
      (this.started.get(key) ?? 0) < (this.burst ?? Infinity)
    return this.waiting
      .filter(({ concurrencyKey }) => concurrencyKey === null || mayStart(concurrencyKey))
      .sort((a, b) => b.priority - a.priority || numberOf(a) - numberOf(b))
  }

  start(claimed: ClaimedJob): void {
    const key = keyOf(claimed)
    expect(claimed.id).toBe(this.startable().find((each) => !this.isFair || keyOf(each) === key)?.id)
    this.waiting = this.waiting.filter(({ id }) => id !== claimed.id)
    this.running.push(claimed)
    this.started.set(key, (this.started.get(key) ?? 0) + 1)
  }
}

function randomSteps(model: Model, below: (count: number) => number): readonly (() => Promise<unknown>)[] {
  const all = new Map<string, JobDefinition>()
  const anyKey = (): string => `k${below(5)}`
  const limit = (): number | null => below(4) || null
  const expireStarts = (): void => {
    clock.advance(1.02 * HOUR)
    model.started.clear()
  }
  const add = async () => {
    const make = () => jobOf(below(6) === 0 ? 'none' : anyKey(), { priority: below(4) === 0 ? below(3) - 1 : 0 })
    const jobs = Array.from({ length: 1 + below(12) }, make)
    for (const each of jobs) all.set(each.id, each)
    model.waiting.push(...jobs)
    await store.call('job.enqueue', { jobs })
  }
  const start = async () => {
    const count = 1 + below(9)
    const { jobs } = await take(count)
    for (const each of jobs) model.start(each)
    if (jobs.length < count) expect(model.startable()).toEqual([])
  }
  return [
    ...[add, add, start, start, start, start],
    () => finish(model.running.splice(0, below(20))),
    () => {
      const released = model.running.splice(0, below(4))
      model.waiting.push(...released.flatMap(({ id }) => all.get(id) ?? []))
      return finish(released, 'release')
    },
    () => {
      const ids = model.waiting.splice(below(model.waiting.length + 1), 3).map(({ id }) => id)
      return store.call('job.cancel', { ids, force: false, retentionMs: 0 })
    },
    () => {
      const [key, paused, hours] = [anyKey(), below(2) === 0, below(2)]
      const until = Math.max(model.pausedUntil.get(key) ?? 0, clock.now() + (hours * HOUR || Infinity))
      model.pausedUntil.set(key, paused ? until : 0)
      return changeKeys({ key, paused, pause: { by: null, reason: null, ...(hours > 0 && { forMs: HOUR }) } })
    },
    () => {
      const change = { key: anyKey(), maxInFlight: limit(), weight: limit() }
      model.maxOf.set(change.key, change.maxInFlight)
      return changeKeys(change)
    },
    () => {
      const burst = below(2) === 0 ? model.burst : limit()
      // Starts that precede a time without a rate limit may or may not count.
      if (model.burst === null && burst !== null) expireStarts()
      Object.assign(model, { burst, maxPerKey: limit(), isFair: below(2) === 0 })
      const ratePerKey = burst === null ? null : { limit: burst, perMs: HOUR, burst }
      return setPolicy({ fair: model.isFair, maxPerKey: model.maxPerKey, ratePerKey })
    },
    async () => {
      expireStarts()
      if (below(2) === 0) await maintain()
    },
    async () => {
      const counts = (await listed(null)).flatMap(({ key, waiting }) => Array<string>(waiting).fill(key))
      expect(counts.sort()).toEqual(model.waiting.flatMap(({ concurrencyKey }) => concurrencyKey ?? []).sort())
      expect(await faults()).toEqual([])
    },
  ]
}

test(`claims agree with a model while policies change, seed ${seed}`, async () => {
  let state = seed % 2_147_483_647 || 1 // The generator never leaves the state 0.
  const below = (count: number): number => {
    state = (state * 48_271) % 2_147_483_647
    return Math.floor((state / 2_147_483_647) * count)
  }
  const model = new Model()
  const steps = randomSteps(model, below)
  for (let count = 0; count < Number(process.env.HOLDFAST_FUZZ_RUNS ?? 600); count += 1) {
    await steps[below(steps.length)]?.()
    // Released jobs keep their run time, so this keeps the order of arrival.
    clock.advance(1)
  }
  expect(await faults()).toEqual([])
})

test('a backlog is indexed in batches, and keeps its order when the queue stops being fair', async () => {
  await setPolicy({ maxPerKey: 1 })
  await enqueue('a', 6_000)
  const held = (await take(1)).jobs
  await enqueue('b', 2)
  await enqueue('none', 2)
  const first = await store.call('queue.policy', { changes: [{ queue: 'mail', fair: true, maxPerKey: null }] })
  expect(first.isIndexing).toBe(true)
  await setPolicy({ fair: true })
  expect(await listed(['a'])).toMatchObject([{ waiting: 5_999, running: held.length }])
  expect(await takeKeys(3)).toEqual(['a', 'b', 'none'])
  await setPolicy({ fair: false })
  await enqueue('c', 1)
  expect(await takeKeys(6_100)).toEqual([...Array(5_998).fill('a'), 'b', 'none', 'c'])
  expect(await redis.hexists(keyNamed('meta'), 'limits')).toBe(0)
})

test('a weight holds when each claim takes one job', async () => {
  await setPolicy({ fair: true })
  await changeKeys({ key: 'a', weight: 3 })
  await enqueue('a', 9)
  await enqueue('b', 9)
  const order: string[] = []
  for (let count = 0; count < 8; count += 1) order.push(...(await takeKeys(1)))
  expect(order.join('')).toBe('aaabaaab')
})

test('keys stay fair for a worker whose jobs another worker has skipped', async () => {
  await setPolicy({ fair: true })
  await enqueue('a', 600, { type: 'video' })
  await enqueue('b', 2, { type: 'video' })
  expect(await takeKeys(1, ['send'])).toEqual([])
  expect((await maintain()).deferred).toEqual([{ queue: 'mail', type: 'video' }])
  expect((await listed(null)).map(({ key, waiting }) => `${key} ${waiting}`).sort()).toEqual(['a 600', 'b 2'])
  const order: string[] = []
  for (let count = 0; count < 8; count += 1) {
    order.push(...(await takeKeys(1, ['video'])))
    await take(1, ['send'])
  }
  expect(order.filter((key) => key === 'b')).toHaveLength(2)
  await finish((await take(1_000)).jobs)
  expect(await faults()).toEqual([])
  expect(await redis.exists(keyNamed('parked'))).toBe(0)
})

test('a claim that is limited by bytes uses only the turns and tokens of the jobs that it returns', async () => {
  await setPolicy({ fair: true, ratePerKey: { limit: 5, perMs: HOUR, burst: 5 } })
  for (const key of ['a', 'b', 'c']) await enqueue(key, 6, { payload: JSON.stringify('x'.repeat(200_000)) })
  const { jobs, throttled } = await take(20)
  expect(jobs.map(keyOf).join('')).toBe('abc'.repeat(5))
  expect(throttled).toEqual([{ queue: 'mail', reason: 'KEY_LIMIT_EXCEEDED', inMs: HOUR + 3_000 }])
})

test('a shorter pause does not replace a longer one', async () => {
  const pause = (forMs: number) => ({ key: 'a', paused: true, pause: { by: null, reason: null, forMs } })
  await changeKeys(pause(9_000))
  await changeKeys(pause(10))
  expect(await listed(['a'])).toMatchObject([{ blockedBy: 'paused', blockedForMs: 9_000 }])
})

test('maintenance removes idle key state, and restores the format that earlier releases read', async () => {
  await setPolicy({ maxInFlight: 9, ratePerKey: { limit: 1, perMs: 1_000, burst: 1 } })
  await changeKeys({ key: 'b', paused: true, pause: { by: null, reason: null, forMs: 500 } })
  await enqueue('a', 1)
  await finish((await take(1)).jobs)
  await maintain()
  expect((await redis.hkeys(keyNamed('key_state'))).sort()).toEqual(['a', 'b'])
  clock.advance(1_020)
  await maintain()
  expect(await redis.keys(keyNamed('*'))).toEqual([keyNamed('meta')])
  await setPolicy({ ratePerKey: null })
  expect(await redis.hgetall(keyNamed('meta'))).toEqual({ sequence: '1', limits: '9    ' })
})

test.each(['key_order', 'key_state', 'key_expiry'])(
  'a %s of the wrong type fails a claim before any write',
  async (role) => {
    await setPolicy({ fair: true, ratePerKey: { limit: 9, perMs: 1_000, burst: 9 } })
    await enqueue('a', 1)
    await enqueue('none', 1)
    await redis.set(keyNamed(role), 'text')
    await expect(take(2)).rejects.toMatchObject({ code: 'STORE_CORRUPT' })
    expect([await redis.llen(keyNamed('fifo')), await redis.exists(keyNamed('run'))]).toEqual([1, 0])
  },
)
