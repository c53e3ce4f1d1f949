/** Regression tests for problems that users of other PostgreSQL job queues have reported. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { defineJob, type Holdfast, handle, isHoldfastError } from 'holdfast'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { channelOf, markOf } from '#dist/src/backends/postgres/notify/channel.js'
import type { Timers } from '#dist/src/core/clock.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { eventsOf, rejection, retryUntil } from '../../../support/event.ts'
import { firstStarts } from '../../../support/first-starts.ts'
import { miscounts } from '../../../support/postgres/dump.ts'
import { PostgresStage } from '../../../support/postgres/stage.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { claimOne, history, put, release, sendAck } from '../../../support/protocol.ts'
import { seed } from '../../../support/seeds.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'

const stage = new PostgresStage()
const task = defineJob<unknown>('task', { maxCrashes: 100 })
let server: PostgresServer
let url: string
let database: string

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off', max_connections: 200 } })
})
afterAll(() => server.stop())
beforeEach(async () => {
  database = await server.createDatabase()
  url = server.urlOf({ database })
})
afterEach(() => stage.clear())

const query = <Row>(text: string): Promise<Row[]> => server.query<Row>(text, [], { database })
const done = (hf: Holdfast, count: number): Promise<true> =>
  retryUntil(async (see) => see((await hf.stats()).counts.completed) === count, 'all jobs are completed')

// Guarantees: P7.
describe('concurrent first starts', () => {
  it('twenty processes start on an empty database, migrate once, and run every job once', async () => {
    await firstStarts(stage, url, 20)
    const applied = await query<{ times: number }>(
      'SELECT version, count(*)::integer AS times FROM holdfast.migration GROUP BY 1',
    )
    expect(applied.every(({ times }) => times === 1)).toBe(true)
  })
})

it('trims and counts thousands of attempts stored by an earlier release when the next attempt ends', async () => {
  const store = await openBackend(url, 'test')
  const { id } = await put(store)
  const job = await claimOne(store)
  await query(`INSERT INTO holdfast.attempt SELECT seq, n, n, n, 1, n, 'failed', 'w', '{"code":"X","message":"m"}'
    FROM holdfast.job, generate_series(1, 2000) AS n; UPDATE holdfast.job SET has_history = true`)
  expect(await sendAck(store, release(job))).toBe('applied')
  expect(await query('SELECT count(*)::integer AS rows FROM holdfast.attempt')).toEqual([{ rows: 60 }])
  expect((await history(store, id))[10]?.omittedBefore).toBe(1_941)
  await store.close()
})

it('frees the idempotency key of a manually deleted job', async () => {
  const hf = await stage.client(url)
  const options = { idempotencyKey: 'k' }
  const first = await hf.enqueue(task, 1, options)
  await query('DELETE FROM holdfast.job')
  const second = await hf.enqueue(task, 2, options)
  expect([second.deduplicated, (await hf.get(second.id))?.input]).toEqual([false, 2])
  expect(second.id).not.toBe(first.id)
  expect((await hf.enqueue(task, 3, options)).id).toBe(second.id)
  await hf.setPolicy('default', { enqueueRate: { limit: 5, per: '1h' } })
  await query('DELETE FROM holdfast.job')
  expect((await hf.enqueue(task, 4, options)).deduplicated).toBe(false)
})

describe('database settings', () => {
  it('standard_conforming_strings = off does not change values', async () => {
    await server.query(`ALTER DATABASE ${database} SET standard_conforming_strings = off`)
    const hf = await stage.client(url)
    const value = { at: new Date(1_700_000_000_000), bytes: Buffer.from([0, 92, 120, 255]), text: '\\x41' }
    const handler = handle(task, async (input, ctx) => {
      await ctx.progress(input)
      return input
    })
    const job = await hf.enqueue(task, value)
    await hf.worker({ handlers: [handler], poll: 50 })
    expect(await job.result()).toEqual(value)
    expect(await hf.get(job.id)).toMatchObject({ input: value, progress: value, attempts: 1 })
    expect((await hf.list()).jobs[0]).toMatchObject({ progress: value })
  })
})

describe('a running worker when a newer release migrates', () => {
  const record = (version: number, isBreaking: boolean) =>
    query(`INSERT INTO holdfast.migration (version, name, checksum, breaking, applied_at)
      VALUES (${version}, 'later', 'x', ${isBreaking}, now())`)

  it('continues after an additive migration, and stops with a clear error after a breaking one', async () => {
    const hf = await stage.client(url)
    const worker = await hf.worker({ handlers: [handle(task, () => 1)], poll: 50 })
    const errors = eventsOf(worker, 'error')
    for (let n = 0; n < 5; n += 1) await hf.enqueue(task, n)
    await query('ALTER TABLE holdfast.job ADD COLUMN later integer NOT NULL DEFAULT 7')
    await query('ALTER TABLE holdfast.archive ADD COLUMN later integer')
    await query('CREATE INDEX later ON holdfast.job (later)')
    await record(9998, false)
    for (let n = 0; n < 5; n += 1) await hf.enqueue(task, n)
    await done(hf, 10)
    await hf.maintain()
    expect(errors).toEqual([])
    await record(9999, true)
    const refusal = {
      code: 'STORE_SCHEMA_TOO_NEW',
      retryable: false,
      message: expect.stringContaining('migrated to 9999 (later) by a later release'),
    }
    expect(await rejection(hf.maintain())).toMatchObject(refusal)
    expect(await rejection(hf.enqueue(task, 1))).toMatchObject(refusal)
    await retryUntil(() => errors.length > 0, 'the worker reports the error')
    expect(errors[0]).toMatchObject(refusal)
    const before = (await query('SELECT xmin::text, id FROM holdfast.job')).length
    expect(await rejection(stage.client(url))).toMatchObject(refusal)
    expect((await query('SELECT id FROM holdfast.job')).length).toBe(before)
  })

  it('notices a breaking migration through its heartbeats, without running maintenance', async () => {
    let skippedMs = 0
    const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + skippedMs }
    const backend = await openBackend(url, stage.namespace, { clock })
    stage.defer(() => backend.close())
    const heartbeat = () =>
      backend.call('worker.heartbeat', { workers: [], stoppedWorkerIds: [], forgetAfterMs: 1_000 })
    await record(9999, true)
    skippedMs = 60_000
    const isRefused = (error: unknown) => isHoldfastError(error) && error.code === 'STORE_SCHEMA_TOO_NEW'
    await retryUntil(() => heartbeat().then(() => false, isRefused), 'the heartbeat is refused')
    expect(await rejection(put(backend))).toMatchObject({ code: 'STORE_SCHEMA_TOO_NEW' })
  })
})

describe('the LISTEN connection', () => {
  const LISTENERS =
    "SELECT pid FROM pg_stat_activity WHERE query ~ '^LISTEN|pg_listening_channels' AND datname = current_database()"
  const listeners = async (): Promise<number> =>
    (await query<{ pid: number }>(`${LISTENERS} AND pid <> pg_backend_pid()`)).length

  it('falls back to polling while it is unavailable, and reconnects afterwards', async () => {
    const proxy = await stage.proxy(server)
    const subscriber = server.urlOf({ database, port: proxy.port })
    const hf = await stage.client(server.urlOf({ database, parameters: { listen: subscriber } }))
    const other = await stage.client(url)
    const ran = new Set<string>()
    const handler = handle(task, (_, { jobId }) => {
      ran.add(jobId)
    })
    await hf.worker({ handlers: [handler], poll: 300 })
    await retryUntil(async () => (await listeners()) === 1, 'it listens')
    proxy.set('refuse')
    proxy.reset()
    await retryUntil(async (see) => see(await listeners()) === 0, 'the listener is gone')
    const { id } = await other.enqueue(task, 1)
    await retryUntil(() => ran.has(id), 'the poll has found it')
    proxy.set('pass')
    await retryUntil(async () => (await listeners()) === 1, 'it listens again')
    const late = await other.enqueue(task, 2)
    await retryUntil(() => ran.has(late.id), 'it ran')
  })
})

// Guarantees: P13.
describe('maintenance, operators and workers on the same rows', () => {
  it('no deadlock reaches a caller, and retries are counted', async () => {
    const hf = await stage.client(url, { keepCompleted: 1, keepCancelled: 1 })
    const workers = await Promise.all([1, 2, 3, 4].map(() => stage.client(url, { keepCompleted: 1, keepCancelled: 1 })))
    const errors: unknown[] = []
    for (const each of workers) {
      const worker = await each.worker({ handlers: [handle(task, () => 1)], poll: 20, reap: 50, concurrency: 8 })
      worker.on('error', (error) => errors.push(error))
    }
    const ids: string[] = []
    let isOver = false
    const again = async (act: () => Promise<unknown>): Promise<void> => {
      while (!isOver) {
        await act()
        await nextTurn()
      }
    }
    const keys = Array.from({ length: 40 }, (_, n) => `k${n}`)
    const random = new SeededRandom(seed)
    const shuffled = (): string[] =>
      keys
        .map((key) => [random.next(), key] as const)
        .sort(([a], [b]) => a - b)
        .map(([, key]) => key)
    const enqueue = async (): Promise<void> => {
      const requests = shuffled().map((key) => ({ job: task, input: 1, options: { idempotencyKey: key } }))
      ids.push(...(await hf.enqueueMany(requests)).map(({ id }) => id))
    }
    let rounds = 0
    const tasks = [
      again(enqueue),
      again(enqueue),
      again(() => hf.maintain()),
      again(async () => {
        await Promise.all(ids.slice(-30).map((id) => hf.cancel(id).catch(ignoreMissing)))
      }),
      again(async () => {
        await Promise.all(ids.slice(-10).map((id) => hf.replay(id).catch(ignoreMissing)))
        rounds += 1
      }),
    ]
    try {
      await retryUntil((see) => see(rounds) >= 30, 'enough rounds')
    } finally {
      isOver = true
      await Promise.all(tasks)
    }
    expect(errors).toEqual([])
    const details = (await hf.health()).store.details
    const [{ deadlocks } = { deadlocks: -1 }] = await query<{ deadlocks: number }>(
      'SELECT deadlocks::integer FROM pg_stat_database WHERE datname = current_database()',
    )
    console.info(`${ids.length} enqueued, ${deadlocks} deadlocks, ${details?.repeats} repeats`)
    expect(details?.repeats).toBeTypeOf('number')
    await retryUntil(async (see) => {
      const { counts } = await hf.stats()
      return see(counts.queued + counts.running + counts.scheduled + counts.retry_wait) === 0
    }, 'all jobs are finished')
    expect(await miscountsOf()).toEqual([])
  })
})

/** Ignores errors for a job that was deleted meanwhile, or that cannot be replayed from its current state. */
function ignoreMissing(error: unknown): void {
  if (!isHoldfastError(error) || (error.category !== 'caller' && error.category !== 'conflict')) throw error
}

async function miscountsOf(): Promise<readonly string[]> {
  return miscounts(server, { database })
}

describe('notifications', () => {
  it('stay small and infrequent for any payload, queue name and batch size', async () => {
    const hf = await stage.client(url)
    const queue = 'l'.repeat(128)
    const heard: string[] = []
    const subscriber = await server.connect({ database })
    stage.defer(() => subscriber.end())
    subscriber.on('notification', ({ payload = '' }) => heard.push(payload))
    await subscriber.query(`LISTEN "${channelOf('holdfast', stage.namespace)}"`)
    await hf.enqueue(task, 'x'.repeat(1_000_000), { queue })
    await retryUntil(() => heard.length > 0, 'a hint')
    expect(heard.length).toBe(1)
    await hf.enqueueMany(Array.from({ length: 5_000 }, (_, input) => ({ job: task, input, options: { queue } })))
    await subscriber.query('SELECT 1')
    // At most one notification per call of 1,000 jobs.
    expect(heard.length).toBeLessThanOrEqual(1 + 5)
    expect(Math.max(...heard.map((payload) => payload.length))).toBeLessThan(200)
  })

  it('do not wait for their interval if the enqueue follows a quiet period', async () => {
    let now = 0
    const clock = { ...systemClock, monotonic: () => now }
    // Short timers never fire, so only an immediate notification can arrive.
    const set: Timers['set'] = (run, ms, isBackground) => (ms <= 10 ? null : systemTimers.set(run, ms, isBackground))
    const options = { clock, timers: { ...systemTimers, set } }
    const backend = await openBackend(url, stage.namespace, options)
    stage.defer(() => backend.close())
    const heard: string[] = []
    const subscriber = await server.connect({ database })
    stage.defer(() => subscriber.end())
    subscriber.on('notification', ({ payload = '' }) => heard.push(payload))
    await subscriber.query(`LISTEN "${channelOf('holdfast', stage.namespace)}"`)
    await put(backend, { queue: 'a' })
    await put(backend, { queue: 'b' })
    now += 2
    await put(backend, { queue: 'c' })
    await retryUntil((see) => see(heard.length) >= 2, 'two notifications')
    expect(heard).toEqual([markOf('a'), `${markOf('b')},${markOf('c')}`])
  })
})

describe('many idle queues and slots', () => {
  it('share one poll: under five queries per second for forty queues with ten slots each', async () => {
    const proxy = await stage.proxy(server)
    const hf = await stage.client(server.urlOf({ database, port: proxy.port, parameters: { listen: 'off' } }))
    const queues = Array.from({ length: 40 }, (_, n) => `lane-${n}`)
    const first = proxy.counters.requests
    await hf.worker({ handlers: [handle(task, () => 1)], queues, concurrency: 400 })
    await retryUntil((see) => see(proxy.counters.requests - first) >= 12, 'the first heartbeat and caller check')
    const startedAt = performance.now()
    const before = proxy.counters.requests
    await retryUntil((see) => see(proxy.counters.requests - before) >= 10, 'ten queries')
    expect(performance.now() - startedAt).toBeGreaterThan(2_000)
  })
})

describe('notify=off', () => {
  it('sends no notifications, and workers find jobs by polling', async () => {
    const quiet = server.urlOf({ database, parameters: { notify: 'off' } })
    const [producer, consumer] = [await stage.client(quiet), await stage.client(quiet)]
    const heard: unknown[] = []
    const subscriber = await server.connect({ database })
    stage.defer(() => subscriber.end())
    subscriber.on('notification', (notified) => heard.push(notified))
    await subscriber.query(`LISTEN "${channelOf('holdfast', stage.namespace)}"`)
    await consumer.worker({ handlers: [handle(task, () => 1)], poll: 100 })
    for (let n = 0; n < 20; n += 1) await producer.enqueue(task, n)
    await done(producer, 20)
    await subscriber.query('SELECT 1')
    expect(heard).toEqual([])
    const loud = await stage.client(url)
    await loud.enqueue(task, 'and the others do')
    await retryUntil(() => heard.length > 0, 'a hint')
  })
})

describe('retention', () => {
  it('finished jobs do not slow claims, and expired jobs are deleted in bounded batches', async () => {
    const hf = await stage.client(url, { keepCompleted: 1 })
    await hf.enqueueMany(Array.from({ length: 10_000 }, (_, input) => ({ job: task, input })))
    const worker = await hf.worker({ handlers: [handle(task, () => 1)], concurrency: 100, poll: 50 })
    await done(hf, 10_000)
    await worker.stop()
    const client = await server.connect({ database })
    stage.defer(() => client.end())
    const pages = async (): Promise<number> => {
      const look = `SELECT seq FROM holdfast.job WHERE namespace_id = 1 AND queue = 'default' AND state = 'queued'
        ORDER BY priority DESC, run_at, seq LIMIT 10`
      const { rows } = await client.query(`EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) ${look}`)
      return rows[0]['QUERY PLAN'][0].Plan['Shared Hit Blocks']
    }
    await client.query('VACUUM holdfast.job')
    await client.query('SET enable_seqscan = off')
    expect(await pages()).toBeLessThan(10)
    const store = await openBackend(url, stage.namespace)
    stage.defer(() => store.close())
    const pruned: number[] = []
    for (let more = true; more; ) {
      const reply = await store.call('store.maintain', { limit: 3_000, deadRetentionMs: null })
      pruned.push(reply.pruned)
      more = reply.more
    }
    expect(Math.max(...pruned)).toBe(3_000)
    expect(pruned.reduce((sum, each) => sum + each, 0)).toBe(10_000)
    expect(await miscountsOf()).toEqual([])
  })
})
