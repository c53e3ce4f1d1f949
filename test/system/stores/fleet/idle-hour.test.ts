/** Counts a store's work in an idle hour, with a history of N and of 10 N jobs. The stores' clocks are controlled. */
import { readFileSync } from 'node:fs'
import { type ConnectOptions, defineJob, type Holdfast, handle, PermanentError } from 'holdfast'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { JobRow } from '#dist/src/backends/memory/jobs/row.js'
import { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { parsePostgresUrl } from '#dist/src/backends/postgres/connection/url.js'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { openClient } from '#dist/src/client/client.js'
import { systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { retryUntil } from '../../../support/event.ts'
import { over } from '../../../support/faulty-backend.ts'
import { PATIENT } from '../../../support/postgres/support.ts'
import { announce, claim, heartbeatOf } from '../../../support/protocol.ts'
import { archiveAll } from '../../../support/redis/archive/support.ts'
import { openBackend } from '../../../support/redis/support.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { silent } from '../../../support/silent.ts'
import { freshPath, openStore } from '../../../support/sqlite/support.ts'
import { storeOptions } from '../../../support/store-options.ts'

const MINUTE_MS = 60_000
const DAY_MS = 86_400_000

interface Meter {
  /** N. It must exceed the fixed amount that a round reads. */
  readonly jobs: number
  open(): Promise<Backend>
  /** Brings a new history into the state that it has after a day. */
  settle?(backend: Backend): Promise<unknown>
  beforeRound?(): void
  /** Returns the work so far. No backend is open during the call. */
  read(): Promise<number>
}

const clockOf = (time: ServerClock) => ({ now: () => time.now(), monotonic: () => performance.now() })

const METERS: Readonly<Record<string, (time: ServerClock) => Promise<Meter>>> = {
  'rows of the memory store': async (time) => {
    let reads = 0
    const store = new MemoryBackend('', { ...storeOptions('default'), clock: clockOf(time) })
    const { prototype } = JobRow
    // Every scan reads one of these fields of a finished row.
    const { markFinished } = prototype
    prototype.markFinished = function (this: JobRow, ...args) {
      for (const field of ['state', 'definition', 'run'] as const) {
        let value: unknown = this[field]
        const get = (): unknown => {
          reads += 1
          return value
        }
        const set = (next: unknown): void => {
          value = next
        }
        Object.defineProperty(this, field, { get, set })
      }
      return markFinished.apply(this, args)
    }
    onTestFinished(() => void Object.assign(prototype, { markFinished }))
    return { jobs: 600, open: async () => over(store, { close: async () => {} }), read: async () => reads }
  },

  'pages of SQLite': async (time) => {
    const store = openStore({ path: freshPath() }, clockOf(time))
    onTestFinished(() => store.close())
    const { database } = store.connection
    database.pragma('mmap_size = 0')
    let bytes = 0
    const readBytes = () => Number(/rchar: (\d+)/.exec(readFileSync('/proc/thread-self/io', 'utf8'))?.[1])
    const call: Backend['call'] = async (type, request) => {
      const before = readBytes()
      const reply = store.call(type, request)
      bytes += readBytes() - before
      return reply
    }
    return {
      jobs: 600,
      open: async () => over(new MemoryBackend('', storeOptions('default')), { call }),
      // With an empty cache, each page that a round uses is read from the file.
      beforeRound: () => database.pragma('shrink_memory'),
      read: async () => bytes / Number(database.pragma('page_size', { simple: true })),
    }
  },

  'rows of PostgreSQL': async (time) => {
    const server = await PostgresServer.start({ env: time.env })
    onTestFinished(() => server.stop())
    const options = { ...PATIENT, ...storeOptions('default'), clock: clockOf(time) }
    const OTHERS = "SELECT FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()"
    const ROWS = `SELECT (SELECT sum(seq_tup_read) FROM pg_stat_user_tables)
      + (SELECT sum(idx_tup_read) FROM pg_stat_user_indexes) AS count`
    return {
      jobs: 600,
      open: () => PostgresBackend.open({ ...options, location: parsePostgresUrl(server.url) }),
      settle: () => server.query('VACUUM ANALYZE'),
      read: async () => {
        // A session reports its counts when it ends.
        await retryUntil(async () => (await server.query(OTHERS)).length === 0 || undefined, 'the sessions have ended')
        return Number((await server.query<{ count: string }>(ROWS))[0]?.count)
      },
    }
  },

  'commands of Redis': async (time) => {
    const server = await RedisServer.start({ env: time.env })
    onTestFinished(() => server.stop())
    return {
      jobs: 3_000,
      open: () => openBackend(server.url, 'default'),
      settle: async (backend) => {
        await archiveAll(backend as RedisBackend)
        await backend.archive?.turnOn()
      },
      read: async () => Number(/total_commands_processed:(\d+)/.exec(String(await server.command('INFO')))?.[1]),
    }
  },
}

const handlers = [
  handle(defineJob<string, void>('plain'), () => {}),
  handle(defineJob<string, void>('workflow'), async (_input, ctx) => {
    ctx.log.info('started')
    await ctx.step('step', () => 1)
  }),
  handle(defineJob<string, void>('failing'), () => {
    throw new PermanentError('no')
  }),
]

async function addHistory(hf: Holdfast, length: number): Promise<void> {
  const job = (index: number) => ['workflow', 'failing'][index % 20] ?? 'plain'
  await hf.enqueueMany(Array.from({ length }, (_, index) => ({ job: job(index), input: 'x'.repeat(150) })))
  await hf.runUntilEmpty({ handlers, concurrency: 200 })
}

/** Sends each kind of message that an idle worker repeats. */
async function runIdleRound(hf: Holdfast, backend: Backend): Promise<void> {
  await announce(backend, [heartbeatOf('idle')])
  await claim(backend)
  await backend.call('topic.describe', { changes: [], backlogs: [] })
  await backend.call('clock.mark', {})
  await backend.call('store.health', { inspect: 'space' })
  await hf.maintain()
}

/** The count is not exceeded, so it deletes nothing. */
const OPTIONS: ConnectOptions = {
  logger: silent,
  retention: { queues: { default: { completed: { count: 100_000 } } } },
}

describe('an idle hour costs about the same with ten times the history', () => {
  test.each(Object.entries(METERS))('%s', async (_unit, createMeter) => {
    const time = await ServerClock.make()
    onTestFinished(() => time.remove())
    const meter = await createMeter(time)
    async function withClient(work: (hf: Holdfast, backend: Backend) => Promise<void>): Promise<void> {
      const backend = await meter.open()
      const hf = await openClient({
        backend,
        clock: clockOf(time),
        timers: systemTimers,
        random: systemRandom,
        options: OPTIONS,
      })
      await work(hf, backend).finally(() => hf.close())
    }
    async function idleHourAfter(newJobs: number): Promise<number> {
      await withClient(async (hf, backend) => {
        await addHistory(hf, newJobs)
        await hf.maintain()
        await meter.settle?.(backend)
      })
      // The daily checks become due.
      time.advance(DAY_MS)
      const before = await meter.read()
      expect(before, 'the work of running the jobs').toBeGreaterThan(0)
      await withClient(async (hf, backend) => {
        for (let minute = 0; minute < 60; minute += 1) {
          time.advance(MINUTE_MS)
          meter.beforeRound?.()
          await runIdleRound(hf, backend)
        }
      })
      return (await meter.read()) - before
    }
    const [short, long] = [await idleHourAfter(meter.jobs), await idleHourAfter(9 * meter.jobs)]
    // Indexes get deeper, and a short history has too few daily checks to fill every round's share.
    expect(long).toBeLessThanOrEqual(1.5 * short)
  })
})
