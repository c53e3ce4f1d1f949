/**
 * Measures the bytes that a client receives from a store full of large values while it has no job to run. The test
 * names no task. It advances the clocks and fires every timer of the client, so it also covers tasks that are added
 * later. Add a new kind of value, or a new feature with a task, to `support/large-values.ts`.
 */
import { serialize } from 'node:v8'
import type { ConnectOptions, Holdfast } from 'holdfast'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Backend, BackendOptions } from '#dist/src/backends/backend.js'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { SqliteBackend } from '#dist/src/backends/sqlite/backend.js'
import { openClient } from '#dist/src/client/client.js'
import { type Clock, systemTimers, type Timers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { ServerClock } from '../../support/clock/server-clock.ts'
import { over } from '../../support/faulty-backend.ts'
import { handlers, QUEUES, STREAM, storeLargeValues, TOPICS, VALUE_BYTES } from '../../support/large-values.ts'
import { openBackend as openPostgres } from '../../support/postgres/support.ts'
import { archiveAll } from '../../support/redis/archive/support.ts'
import { openBackend as openRedis } from '../../support/redis/support.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { FaultProxy } from '../../support/servers/proxy.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { silent } from '../../support/silent.ts'
import { freshPath } from '../../support/sqlite/support.ts'
import { storeOptions } from '../../support/store-options.ts'

interface Store {
  open(options: Pick<BackendOptions, 'clock'>): Promise<Backend>
  /** The bytes that the server has sent so far. SQLite has none, so the replies of its process are counted. */
  readonly wireBytes?: () => number
  readonly archive?: (backend: Backend) => Promise<unknown>
}

async function behindMeter(server: RedisServer | PostgresServer): Promise<{ url: string; wireBytes: () => number }> {
  onTestFinished(() => server.stop())
  const url = new URL(server.url)
  const proxy = await FaultProxy.start({ upstream: Number(url.port) })
  onTestFinished(() => proxy.close())
  url.port = String(proxy.port)
  return { url: url.href, wireBytes: () => proxy.counters.replyBytes }
}

async function startRedis({ env }: ServerClock): Promise<Store> {
  const { url, wireBytes } = await behindMeter(await RedisServer.start({ env }))
  return { wireBytes, open: () => openRedis(url, 'default') }
}

const STORES: Readonly<Record<string, (time: ServerClock) => Promise<Store>>> = {
  SQLite: async () => {
    const path = freshPath()
    return { open: (options) => SqliteBackend.open({ ...storeOptions('default', options), path }) }
  },
  PostgreSQL: async ({ env }) => {
    const { url, wireBytes } = await behindMeter(await PostgresServer.start({ env }))
    return { wireBytes, open: (options) => openPostgres(url, 'default', options) }
  },
  Redis: startRedis,
  'Redis with an archive': async (time) => ({
    ...(await startRedis(time)),
    archive: (backend) => archiveAll(backend as RedisBackend),
  }),
}

/** A client whose timers fire only when the test advances its clock. */
class IdleClient {
  readonly #timers = new Set<{ readonly run: () => void; readonly dueAt: number }>()
  readonly #calls = new Set<Promise<unknown>>()
  /** Only says where to look after a failure, because a backend can read more than it returns. */
  readonly #replyBytes = new Map<string, number>()
  #elapsedMs = 0
  readonly #store: Store
  readonly #time: ServerClock
  /** A line for each piece of work that has read as much as half of a value. */
  readonly excessive: string[] = []

  constructor(store: Store, time: ServerClock) {
    this.#store = store
    this.#time = time
  }

  async connect(options: ConnectOptions): Promise<Holdfast> {
    const clock: Clock = { now: () => this.#time.now(), monotonic: () => this.#elapsedMs }
    const timers: Timers = {
      set: (run, delayMs) => {
        const timer = { run, dueAt: this.#elapsedMs + delayMs }
        this.#timers.add(timer)
        return timer
      },
      clear: (timer) => void this.#timers.delete(timer as never),
      defer: (run) => void this.#track(new Promise<void>((resolve) => setImmediate(resolve)).then(run)),
    }
    const store = await this.#store.open({ clock })
    const call: Backend['call'] = (type, request) => {
      const reply = store.call(type, request)
      const count = (value: unknown) => (this.#replyBytes.get(type) ?? 0) + serialize(value).length
      void this.#track(reply.then((value) => this.#replyBytes.set(type, count(value))))
      return reply
    }
    // The archive of Redis is maintained outside of the protocol.
    const { archive } = store
    const maintain = archive?.maintain.bind(archive)
    if (archive && maintain) archive.maintain = (proceed) => this.#track(maintain(proceed))
    return openClient({ backend: over(store, { call }), clock, timers, random: systemRandom, options })
  }

  #track<T>(work: Promise<T>): Promise<T> {
    const tracked: Promise<unknown> = work.catch(() => null).finally(() => this.#calls.delete(tracked))
    this.#calls.add(tracked)
    return work
  }

  /** Fires the timers that are due, until no call is in flight. */
  async #settle(): Promise<void> {
    for (;;) {
      await new Promise((resolve) => setImmediate(resolve))
      const due = [...this.#timers].filter(({ dueAt }) => dueAt <= this.#elapsedMs)
      if (this.#calls.size > 0) await Promise.all(this.#calls)
      else if (due.length === 0) return
      else for (const timer of due) if (this.#timers.delete(timer)) timer.run()
    }
  }

  #advance(ms: number): Promise<void> {
    this.#elapsedMs += ms
    this.#time.advance(ms)
    return this.#settle()
  }

  /** Lets time pass until the work has ended. */
  async finish<T>(work: Promise<T>): Promise<T> {
    let hasEnded = false
    const result = work.finally(() => {
      hasEnded = true
    })
    result.catch(() => null)
    for (await this.#settle(); !hasEnded; ) await this.#advance(1)
    return result
  }

  async measure(name: string, work: () => Promise<unknown>): Promise<void> {
    const received = this.#store.wireBytes ?? (() => [...this.#replyBytes.values()].reduce((a, b) => a + b, 0))
    this.#replyBytes.clear()
    const before = received()
    await this.finish(work())
    const bytes = received() - before
    const largest = [...this.#replyBytes].sort((a, b) => b[1] - a[1]).slice(0, 3)
    if (bytes >= VALUE_BYTES / 2) this.excessive.push(`${name}: ${bytes} bytes (${largest.join('; ')})`)
  }

  async idle(name: string, steps: number, stepMs: number): Promise<void> {
    for (let step = 1; step <= steps; step += 1) {
      this.#elapsedMs += stepMs
      this.#time.advance(stepMs)
      await this.measure(`${name}, step ${step}`, async () => {})
    }
  }

  get longestTimerMs(): number {
    return Math.max(...[...this.#timers].map(({ dueAt }) => dueAt - this.#elapsedMs))
  }
}

const HOUR_MS = 3_600_000
const OPTIONS: ConnectOptions = { logger: silent, topics: TOPICS }

describe('a client without a job to run reads no input, output, checkpoint, signal, live output or state', () => {
  test.each(Object.entries(STORES))('%s', async (_name, startStore) => {
    const time = await ServerClock.make()
    onTestFinished(() => time.remove())
    const store = await startStore(time)
    const clock: Clock = { now: () => time.now(), monotonic: () => performance.now() }
    const backend = await store.open({ clock })
    const producer = await openClient({ backend, clock, timers: systemTimers, random: systemRandom, options: OPTIONS })
    await storeLargeValues(producer, backend)
    const { counts } = await producer.stats()
    expect(Object.entries(counts).filter(([, count]) => count === 0)).toEqual([])
    await store.archive?.(backend)
    await producer.close()

    const client = new IdleClient(store, time)
    let hf!: Holdfast
    await client.measure('connect', async () => {
      hf = await client.connect({ ...OPTIONS, findingsGauge: true })
    })
    onTestFinished(() => client.finish(hf.close()))
    const worker = { handlers, queues: QUEUES }
    await client.measure('runUntilEmpty', async () => expect(await hf.runUntilEmpty(worker)).toBe(0))
    await client.measure("a worker's start", () => hf.worker(worker))
    await client.measure("a consumer's start", () => hf.stream(STREAM).consume('billing', () => {}, { from: 'end' }))
    async function probe(name: string): Promise<void> {
      await client.measure(`metrics ${name}`, () => hf.metrics())
      await client.measure(`health ${name}`, () => hf.health())
      await client.measure(`findings ${name}`, () => hf.findings())
      await client.measure(`maintain ${name}`, () => hf.maintain())
    }
    await client.idle('the first minutes', 30, 5_000)
    await probe('after minutes')
    // Retention and the limit for unknown job types take effect.
    for (const hours of [2, 24, 8 * 24]) {
      await client.idle(`${hours} hours`, 1, hours * HOUR_MS)
      await client.idle(`the minute after ${hours} hours`, 6, 10_000)
      await probe(`after ${hours} hours`)
    }
    expect(client.excessive).toEqual([])
    expect(client.longestTimerMs, 'no task is too rare for this test').toBeLessThan(8 * 24 * HOUR_MS)

    await client.measure('one job', async () => hf.get((await hf.list({ state: 'retry_wait' })).jobs[0]?.id ?? ''))
    expect(client.excessive, 'the meter notices a single value').toHaveLength(1)
  })
})
