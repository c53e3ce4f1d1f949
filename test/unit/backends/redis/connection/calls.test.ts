/**
 * Tests how the Redis store issues its calls: their order, partial failures, cached lookups and immediate rejections.
 */
import { randomBytes } from 'node:crypto'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import type { RedisReply } from '#dist/src/backends/redis/connection/servers.js'
import { RedisSession } from '#dist/src/backends/redis/session.js'
import { RedisStore } from '#dist/src/backends/redis/store.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import { ServerClock } from '../../../../support/clock/server-clock.ts'
import { eventually, gate } from '../../../../support/event.ts'
import { failureOf } from '../../../../support/failure-of.ts'
import { open } from '../../../../support/redis/opening.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'
import { claim, job } from '../../../../support/sqlite/support.ts'
import { openBackend } from '../model-subject.ts'
import { ScriptedServers, type Sent } from './scripted-servers.ts'

let clock: ServerClock
let server: RedisServer
const closers: (() => Promise<unknown>)[] = []

beforeAll(async () => {
  clock = await ServerClock.make()
  server = await RedisServer.start({ env: clock.env })
})
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
  clock.set(0)
})
afterAll(async () => {
  await server.stop()
  await clock.remove()
})

const QUEUES = { listFor: () => null, ready: () => {}, workRemains: () => {}, wakeOthers: () => {}, soon: () => {} }
const STORE = { clock: systemClock, timers: systemTimers, queues: QUEUES, onFinished: () => {} }
const fresh = (): string => `test-${randomBytes(6).toString('hex')}`

/** Creates a store whose calls the test observes and answers. */
function scripted(): { readonly servers: ScriptedServers; readonly store: RedisStore } {
  const servers = new ScriptedServers()
  return { servers, store: new RedisStore(new RedisSession(servers, 'ns'), STORE) }
}

/** Creates a scripted store that forwards to a real server, so that the test can fail single calls. */
async function faulty(namespace: string): Promise<{ readonly servers: ScriptedServers; readonly store: RedisStore }> {
  const real = await open(server.url)
  const { servers } = scripted()
  const session = new RedisSession(servers, namespace)
  servers.answer = ({ name, keys, args }) => {
    const script = Object.values(session.scripts).find((each) => each.name === name)
    return script === undefined ? real.command(name, keys[0] ?? '', [...keys, ...args]) : real.run(script, keys, args)
  }
  return { servers, store: new RedisStore(session, STORE) }
}

test('probes only the groups of queues that have jobs among 2,000 queues, and misses none', async () => {
  const { servers, store } = await faulty(fresh())
  const queues = Array.from({ length: 2_000 }, (_, index) => `l${index}`)
  await Promise.all(queues.map((queue) => store.registry.register(queue)))
  const at = (queue: string, more = {}) => job('1', { id: `${queue}/1`, queue, ...more })
  await store.handlers['job.enqueue']({
    jobs: [at('l1999'), at('l700', { priority: 3 }), at('l1200', { delayMs: 3_600_000 })],
  })
  const lookedAt = (): number =>
    servers.sent
      .splice(0)
      .reduce((sum, { name, keys }) => sum + (name === 'queue_probe' ? (keys.length - 1) / 8 : 0), 0)
  const claims = [claim({ queues, limit: 5, leaseMs: 1_000 })]
  const [grant] = (await store.handlers['job.ackAndClaim']({ acks: [], claims, resend: false })).claimResults
  expect(grant?.jobs.map(({ queue }) => queue)).toEqual(['l700', 'l1999'])
  expect(grant?.dueInMs).toBeGreaterThan(3_000_000)
  expect(lookedAt()).toBeLessThanOrEqual(4 * 32)
  clock.set(60_000)
  const { expired } = await store.handlers['lease.reap']({ decisions: [], limit: 10 })
  expect(expired.map(({ id }) => id)).toEqual(['l1999/1', 'l700/1'])
  expect(lookedAt()).toBeLessThanOrEqual(2 * 32)
})

const notDone = (): Promise<never> =>
  Promise.reject(new HoldfastError('STORE_UNAVAILABLE', 'away', { details: { outcome: 'notDone' } }))

function failing(servers: ScriptedServers, isMeant: (sent: Sent) => boolean): void {
  const { answer } = servers
  servers.answer = (sent) => (isMeant(sent) ? notDone() : answer(sent))
}

const inQueue = (queue: string, id: string) => job(id, { id: `${queue}/${id}`, queue })
const namesOf = ({ sent }: ScriptedServers): readonly string[] => sent.map(({ name }) => name)
/** The reply for adding one plain job. */
const ADDED: RedisReply = Buffer.from('q')
const STORED: RedisReply = [Buffer.from('q'), [], Buffer.from('')]
const NOTHING_DUE: RedisReply = [Buffer.from(''), Buffer.from('1'), Buffer.from(''), Buffer.from(''), [], [], [], []]

describe('a partly applied call', () => {
  test("has outcome 'unknown' if a claim fails after its first queue returned jobs", async () => {
    const { servers, store } = await faulty(fresh())
    await store.handlers['job.enqueue']({ jobs: [inQueue('a', '1'), inQueue('b', '2')] })
    const { answer } = servers
    failing(servers, ({ name, keys }) => name === 'job_claim' && keys[0]?.includes(':b}') === true)
    const request = { acks: [], claims: [claim({ queues: ['a', 'b'] })], resend: false }
    expect(await failureOf(store.handlers['job.ackAndClaim'](request))).toMatchObject({ outcome: 'unknown' })
    servers.answer = answer
    const { claimResults } = await store.handlers['job.ackAndClaim']({ ...request, resend: true })
    expect(claimResults[0]?.jobs.map(({ id }) => id)).toContain('a/1')
  })

  test("has outcome 'unknown' if an enqueue stored the jobs of only one queue", async () => {
    const { servers, store } = scripted()
    servers.answer = ({ name, keys }) =>
      keys[0]?.includes('hf:{') && keys[0].includes(':b}')
        ? notDone()
        : Promise.resolve(({ job_add: ADDED, queue_register: 0 } as Record<string, RedisReply>)[name] ?? STORED)
    const both = store.handlers['job.enqueue']({ jobs: [inQueue('a', '1'), inQueue('b', '2')] })
    expect(await failureOf(both)).toMatchObject({ outcome: 'unknown' })
    const none = store.handlers['job.enqueue']({ jobs: [inQueue('b', '3')] })
    expect(await failureOf(none)).toMatchObject({ outcome: 'notDone' })
  })

  test("has outcome 'notDone' if a claim on a single queue never reached the server", async () => {
    const { servers, store } = scripted()
    servers.answer = notDone
    const turn = store.handlers['job.ackAndClaim']({ acks: [], claims: [claim({ queues: ['a'] })], resend: false })
    expect(await failureOf(turn)).toMatchObject({ outcome: 'notDone' })
  })
})

describe('the order of calls', () => {
  test('registers a queue once, before its first job', async () => {
    const { servers, store } = scripted()
    const noted = gate()
    servers.answer = async ({ name }) => {
      if (name !== 'queue_register') return ADDED
      await noted.passed
      return 0
    }
    const first = store.handlers['job.enqueue']({ jobs: [inQueue('a', '1')] })
    await eventually(() => servers.count('queue_register') === 1, 'the note')
    expect(servers.count('job_add')).toBe(0)
    noted.open()
    await first
    await store.handlers['job.enqueue']({ jobs: [inQueue('a', '2')] })
    expect(namesOf(servers)).toEqual(['queue_register', 'job_add', 'job_add'])
  })

  test('sends no job to a queue whose registration failed', async () => {
    const { servers, store } = scripted()
    servers.answer = ({ name }) => (name === 'queue_register' ? notDone() : Promise.resolve(STORED))
    const enqueued = store.handlers['job.enqueue']({ jobs: [inQueue('a', '1')] })
    expect(await failureOf(enqueued)).toMatchObject({ outcome: 'notDone' })
    expect(servers.count('job_add')).toBe(0)
  })

  test('holds claims back during a server change, but sends acks immediately', async () => {
    const { servers, store } = scripted()
    const dealtWith = gate()
    servers.settled = () => dealtWith.passed
    servers.answer = ({ args }) =>
      Promise.resolve(args[0] === -1 ? [Buffer.from('a'), ...(NOTHING_DUE as RedisReply[]).slice(1)] : NOTHING_DUE)
    const claiming = store.handlers['job.ackAndClaim']({ acks: [], claims: [claim()], resend: false })
    const done = { kind: 'complete', id: 'mail/1', token: '1:w:n.0', durationMs: 1, output: null } as const
    const { ackResults } = await store.handlers['job.ackAndClaim']({
      acks: [{ ...done, retentionMs: 0, outputRetentionMs: null }],
      claims: [],
      resend: false,
    })
    expect(ackResults).toEqual(['applied'])
    expect(servers.count('job_ack_and_claim')).toBe(1)
    expect(servers.count('job_claim')).toBe(0)
    dealtWith.open()
    await claiming
    expect(servers.count('job_claim')).toBe(1)
  })
})

describe('a resent claim', () => {
  test('returns all of its own jobs and no others, regardless of the number of leases', async () => {
    const { store } = await faulty(fresh())
    const ids = Array.from({ length: 1_100 }, (_, number) => `${number}`)
    await store.handlers['job.enqueue']({ jobs: ids.map((id) => job(id)) })
    const ask = (nonce: string, limit: number, resend: boolean) =>
      store.handlers['job.ackAndClaim']({ acks: [], claims: [claim({ nonce, limit })], resend })
    const tokensOf = ({ claimResults }: Awaited<ReturnType<typeof ask>>) =>
      claimResults[0]?.jobs.map(({ token }) => token)
    await ask('other', 520, false)
    const first = tokensOf(await ask('mine', 530, false))
    expect(first).toHaveLength(530)
    expect(tokensOf(await ask('mine', 530, true))).toEqual(first)
    expect(tokensOf(await ask('new', 530, true))).toHaveLength(50)
  })
})

describe("the server's clock", () => {
  test.each([-3_600_000, 3_600_000])('determines delays and deadlines when it is off by %i ms', async (aheadMs) => {
    clock.set(aheadMs)
    const { store } = await faulty(fresh())
    const serverMs = Date.now() + aheadMs
    await store.handlers['job.enqueue']({
      jobs: [job('later', { delayMs: 60_000 }), job('limited', { deadlineAt: serverMs + 60_000 })],
    })
    const { jobs } = await store.handlers['job.get']({ ids: ['mail/later'] })
    expect(jobs[0]?.state).toBe('scheduled')
    expect(Math.abs((jobs[0]?.runAt ?? 0) - serverMs - 60_000)).toBeLessThan(10_000)
    const { claimResults } = await store.handlers['job.ackAndClaim']({ acks: [], claims: [claim()], resend: false })
    expect(Math.abs((claimResults[0]?.dueInMs ?? 0) - 60_000)).toBeLessThan(10_000)
    expect(Math.abs((claimResults[0]?.jobs[0]?.deadlineInMs ?? 0) - 60_000)).toBeLessThan(10_000)
  })

  test('determines when unused queues are dropped', async () => {
    const { servers, store } = await faulty(fresh())
    await store.handlers['queue.policy']({ changes: [{ queue: 'a', paused: false }] })
    const listed = () => store.registry.list()
    await store.handlers['store.maintain']({ limit: 10, deadRetentionMs: null })
    expect(await listed()).toEqual(['a'])
    clock.set(49 * 3_600_000)
    await store.handlers['store.maintain']({ limit: 10, deadRetentionMs: null })
    expect(await listed()).toEqual([])
    expect(servers.count('queue_drop')).toBe(1)
  })

  test('drops an unused queue behind any number of older queues that still have jobs', async () => {
    clock.set(0)
    const { store } = await faulty(fresh())
    const old = Array.from({ length: 120 }, (_, index) => `old-${index}`).sort()
    await store.handlers['job.enqueue']({ jobs: old.map((queue) => inQueue(queue, '1')) })
    await store.handlers['queue.policy']({ changes: [{ queue: 'unused', paused: false }] })
    clock.set(49 * 3_600_000)
    await store.handlers['store.maintain']({ limit: 10, deadRetentionMs: null })
    expect(await store.registry.list()).toEqual(old)
  })
})

describe('the check for expired leases', () => {
  test('takes one call while no queue is new, and finds a queue that another process created', async () => {
    const namespace = fresh()
    const [{ servers, store }, other] = [await faulty(namespace), await faulty(namespace)]
    const put = (queue: string) => other.store.handlers['job.enqueue']({ jobs: [inQueue(queue, '1')] })
    const take = (queue: string) =>
      other.store.handlers['job.ackAndClaim']({
        acks: [],
        claims: [claim({ queues: [queue], leaseMs: 1 })],
        resend: false,
      })
    const look = async (): Promise<readonly [calls: number, expired: readonly string[]]> => {
      const before = servers.sent.length
      const { expired } = await store.handlers['lease.reap']({ decisions: [], limit: 10 })
      return [servers.sent.length - before, expired.map(({ id }) => id)]
    }
    for (const queue of ['a', 'b']) await put(queue)
    await look()
    expect(await look()).toEqual([1, []])
    await put('c')
    await take('c')
    const seen = await eventually(async () => {
      const [, ids] = await look()
      return ids.length > 0 && ids
    }, 'the lease that ran out')
    expect(seen).toEqual(['c/1'])
    store.registry.forget()
    expect((await look())[0]).toBeGreaterThan(2)
  })
})

describe('a job list across all queues', () => {
  test('returns every job once across pages', async () => {
    const { store } = await faulty(fresh())
    const ids = ['a', 'b', 'c'].flatMap((queue) => ['1', '2', '3', '4'].map((id) => inQueue(queue, id)))
    for (const each of ids) await store.handlers['job.enqueue']({ jobs: [each] })
    const seen: string[] = []
    let cursor: string | null = null
    for (let page = 0; page < 20; page += 1) {
      const query = { queue: null, states: null, type: null, limit: 3, cursor }
      const reply: Awaited<ReturnType<(typeof store.handlers)['job.list']>> = await store.handlers['job.list'](query)
      seen.push(...reply.jobs.map(({ id }) => id))
      cursor = reply.cursor
      if (cursor === null) break
    }
    expect(seen).toHaveLength(ids.length)
    expect([...seen].sort()).toEqual(ids.map(({ id }) => id).sort())
  })
})

describe('a changed server', () => {
  test('gets the queues registered again if it lost its data', async () => {
    const own = await RedisServer.start()
    closers.push(() => own.stop())
    const store = await openBackend(own.url, 'ns')
    closers.push(() => store.close())
    await store.call('job.enqueue', { jobs: [job('1')] })
    await own.command('FLUSHALL')
    await own.kill()
    await own.restart()
    const enqueued = () => store.call('job.enqueue', { jobs: [job('2')] }).catch(() => null)
    await eventually(enqueued, 'an enqueue after the restart')
    expect(await own.command('ZRANGE', 'hf:{ns}:lanes', 0, -1)).toEqual(['mail'])
  })

  test('is rejected if its keyspace version is newer', async () => {
    const namespace = fresh()
    await server.command('SET', `hf:{${namespace}}:keyspace`, '2')
    expect(await failureOf(openBackend(server.url, namespace))).toMatchObject({
      code: 'STORE_SCHEMA_TOO_NEW',
      outcome: 'refused',
    })
  })
})
