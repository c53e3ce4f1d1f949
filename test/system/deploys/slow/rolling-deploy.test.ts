/**
 * Builds the releases before 0.7.0, and runs each on one store together with the current build. SQL stores
 * have a breaking migration, which must stop such a release without harm. On Redis, its jobs must resume after it has
 * stopped. Redis cannot lock out a process, so a 0.6.1 process that is left running must not lose jobs either.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import * as current from 'holdfast'
import { Client } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { openDatabase } from '../../../released/crash-app.mjs'
import { workflowHandlers } from '../../../released/workflow-app.mjs'
import { Child } from '../../../support/child.ts'
import { gate, retryUntil } from '../../../support/event.ts'
import { ServerFolder } from '../../../support/servers/server-process.ts'
import { silent } from '../../../support/silent.ts'
import { readLedger, violations } from '../../chaos/ledgers/ledger.ts'
import type { ChaosStore } from '../../chaos/processes.suite.ts'
import { CHAOS_STORES } from '../../chaos/stores.ts'
import { useRelease } from '../../stores/released/use-release.ts'

/** `rejection` matches the errors of a running process after a breaking migration. */
const RELEASES = [
  { version: '0.2.0', rejection: /does not exist|no such|no column|database/ },
  { version: '0.6.1', rejection: /does not exist|no such|no column|later release/ },
]
const NAMESPACE = 'deploy'
const WORKER = { lease: 2_000, reap: 200, poll: 100, concurrency: 2, workMs: 20 }
const PRODUCTION = { from: 0, to: 1_000_000, batch: 5, everyMs: 100 }

/** Returns the names of the producers whose jobs the worker has finished. */
function producersServedBy(worker: Child, ledger: string): readonly string[] {
  const lines = readFileSync(ledger, 'utf8')
    .split('\n')
    .map((line) => line.split(' '))
  const finished = new Set(
    lines.filter(([what, , , , pid]) => what === 'end' && Number(pid) === worker.pid).map(([, id]) => id),
  )
  const names = lines.filter(([what, , , id]) => what === 'accepted' && finished.has(id)).map(([, name = '']) => name)
  return [...new Set(names)]
}

/** Runs `work` in a transaction of the application's own connection to a SQL store. */
async function inTransaction<T>(url: string, work: (connection: Client | Database.Database) => Promise<T>): Promise<T> {
  const connection = url.startsWith('sqlite:') ? new Database(url.slice('sqlite:'.length)) : new Client(url)
  const run = (text: string) => (connection instanceof Client ? connection.query(text) : connection.exec(text))
  if (connection instanceof Client) await connection.connect()
  try {
    await run('BEGIN')
    const result = await work(connection)
    await run('COMMIT')
    return result
  } finally {
    await (connection instanceof Client ? connection.end() : connection.close())
  }
}

/** Returns the contents of every table of a SQL store. */
const allRows = (url: string): Promise<unknown> =>
  inTransaction(url, async (connection) => {
    if (connection instanceof Client) {
      const contents = "SELECT table_to_xml(('holdfast.' || tablename)::regclass, false, false, '') FROM pg_tables"
      return (await connection.query(`${contents} WHERE schemaname = 'holdfast' ORDER BY tablename`)).rows
    }
    const tables = connection.prepare("SELECT name FROM sqlite_schema WHERE type = 'table' AND name LIKE 'holdfast%'")
    return tables
      .pluck()
      .all()
      .map((name) => connection.prepare(`SELECT * FROM ${name}`).all())
  })

describe.each(RELEASES)('release $version and the current build', ({ version, rejection }) => {
  let folder: ServerFolder
  const oldDist = useRelease(version)

  beforeAll(async () => {
    folder = await ServerFolder.make('release')
  })
  afterAll(() => folder.remove())

  describe.each(Object.entries(CHAOS_STORES))('on %s', (store, openStore) => {
    let chaosStore: ChaosStore
    const children: Child[] = []
    const clients: current.Holdfast[] = []

    beforeEach(async () => {
      chaosStore = await openStore()
    })
    afterEach(async () => {
      await Promise.all([
        ...children.splice(0).map((child) => child.kill()),
        ...clients.splice(0).map((hf) => hf.close()),
      ])
      await chaosStore.stop()
    })

    /** An earlier release rejects URL parameters that were added after it. */
    const oldUrl = (): string => chaosStore.url.replace(/\?.*/, '')

    const importOld = (): Promise<typeof current> => import(join(oldDist(), 'src/index.js'))

    async function connect(build: typeof current, options: current.ConnectOptions = {}): Promise<current.Holdfast> {
      const hf = await build.connect(build === current ? chaosStore.url : oldUrl(), {
        namespace: NAMESPACE,
        logger: silent,
        ...options,
      })
      clients.push(hf)
      return hf
    }

    if (store !== 'redis') {
      test('connect() leaves the store to a running old worker, and migrates it once that worker was killed', async () => {
        const args = [oldUrl(), NAMESPACE, join(folder.path, `${store}-ledger`), JSON.stringify(WORKER)]
        const worker = new Child('crew.mjs', args, { HOLDFAST_DIST: oldDist() })
        children.push(worker)
        await worker.line('ready')
        const old = await connect(await importOld())
        await retryUntil(async () => (await old.workers())[0], 'a heartbeat')
        await expect(connect(current)).rejects.toMatchObject({
          code: 'UNSUPPORTED',
          message: expect.stringContaining('of an earlier release is still running'),
        })
        const job = await old.enqueue('task', {})
        await job.result()

        await old.close()
        await worker.kill()
        expect(await (await connect(current)).get(job.id)).toMatchObject({ state: 'completed' })
      })

      const COUNT_JOBS = `SELECT count(*) FROM ${store === 'postgres' ? 'holdfast.jobs' : 'holdfast_job'}`
      const startProducer = (url: string, name: string, env = {}): Child => {
        const ledger = join(folder.path, `${store}-producer-ledger`)
        const oneJob = JSON.stringify({ ...PRODUCTION, batch: 1, everyMs: 3_600_000 })
        const producer = new Child('producer.mjs', [url, NAMESPACE, ledger, name, oneJob], env)
        children.push(producer)
        return producer
      }

      test('connect() and migrate() leave the store to an idle old producer, and processes can migrate it together', async () => {
        const url = store === 'postgres' ? `${oldUrl()}?application_name=api` : oldUrl()
        const producer = startProducer(url, 'old', { HOLDFAST_DIST: oldDist() })
        await producer.line('ready')
        const ledger = join(folder.path, `${store}-producer-ledger`)
        await retryUntil(() => readLedger(ledger).accepted.size > 0, 'the producer has stored its only job')
        const refusal = {
          code: 'UNSUPPORTED',
          message: expect.stringMatching(/may be a worker or producer of an earlier release.*migrate --force/),
        }
        // The application's own connection must not hide the producer.
        const database = await openDatabase(oldUrl())
        await database?.execute(COUNT_JOBS)
        await expect(connect(current)).rejects.toMatchObject(refusal)
        await database?.close()
        await expect(current.migrate(chaosStore.url)).rejects.toMatchObject(refusal)
        expect((await current.migrate(chaosStore.url, { dryRun: true })).migrations).not.toEqual([])

        await producer.kill()
        await Promise.all(['a', 'b', 'c'].map((name) => startProducer(chaosStore.url, name).line('ready')))
        expect((await current.migrate(chaosStore.url, { dryRun: true })).migrations).toEqual([])
      })

      test('connect() leaves the store to a busy old producer', async () => {
        const old = await connect(await importOld())
        await old.enqueue('task', null)
        let isRefused = false
        const refused = expect(connect(current))
          .rejects.toMatchObject({ code: 'UNSUPPORTED', message: expect.stringContaining('was just enqueued') })
          .finally(() => {
            isRefused = true
          })
        while (!isRefused) await old.enqueue('task', null)
        await refused
      })

      test("connect() migrates the store next to the application's own connection", async () => {
        await (await connect(await importOld())).close()
        const database = await openDatabase(oldUrl())
        await database?.execute(COUNT_JOBS)
        await connect(current)
        await database?.close()
        expect((await current.migrate(chaosStore.url, { dryRun: true })).migrations).toEqual([])
      })

      test('after a forced migration, an old process fails and changes nothing, and its jobs resume', async () => {
        const oldBuild = await importOld()
        const old = await connect(oldBuild, { feed: { changes: 'all' } })
        const effects: string[] = []
        const suspended = await old.enqueue('order', 'upgraded')
        await old.runUntilEmpty({ handlers: workflowHandlers(oldBuild, effects, false).slice(0, 1) })
        const delayed = await old.enqueue('task', null, { queue: 'tasks', delay: '1h' })
        const running = await old.enqueue('task', null, { queue: 'tasks' })
        const [started, migrated] = [gate(), gate()]
        const task = oldBuild.handle(oldBuild.defineJob('task', { queue: 'tasks' }), async (_input, ctx) => {
          started.open()
          await migrated.passed
          await ctx.step('late', () => 1)
        })
        const worker = await old.worker({ handlers: [task], lease: '1h', reap: WORKER.reap, poll: WORKER.poll })
        await started.passed

        await current.migrate(chaosStore.url, { force: true })
        const before = await allRows(oldUrl())
        migrated.open()
        for (const call of [
          () => old.enqueue('task', null),
          () => inTransaction(oldUrl(), (connection) => old.enqueueTx(connection, 'task', null)),
          () => old.cancel(delayed.id),
          () => old.cancel(running.id),
          () => old.signal(suspended.id, 'paid', 1),
          () => old.pause('tasks'),
          () => old.stream('orders').publish('placed', 1),
        ])
          await expect(call(), String(call)).rejects.toThrow(rejection)
        const tooNew = { code: 'STORE_SCHEMA_TOO_NEW', message: expect.stringContaining('glossary-names') }
        await expect(connect(oldBuild)).rejects.toMatchObject(tooNew)
        await worker.stop({ deadline: '1s' })
        expect(await allRows(oldUrl())).toEqual(before)

        const hf = await connect(current)
        await hf.signal(suspended.id, 'paid', 5)
        await hf.runUntilEmpty({ handlers: workflowHandlers(current, effects, false).slice(0, 1) })
        expect(effects).toEqual(['charge upgraded', 'ship upgraded'])
        expect(await chaosStore.miscounts(NAMESPACE)).toEqual([])
      })
      return
    }

    test('the current build resumes the jobs of the stopped release without repeating a step', async () => {
      const oldBuild = await importOld()
      const effects: string[] = []
      const old = await connect(oldBuild)
      const { id } = await old.enqueue('order', 'stopped')
      await old.runUntilEmpty({ handlers: workflowHandlers(oldBuild, effects, false).slice(0, 1) })
      await old.close()

      const hf = await connect(current)
      await hf.signal(id, 'paid', 5)
      await hf.runUntilEmpty({ handlers: workflowHandlers(current, effects, false).slice(0, 1) })
      expect(effects).toEqual(['charge stopped', 'ship stopped'])
    })
    if (version === '0.2.0') return

    test("run each other's jobs during a rolling deploy, and lose none", async () => {
      const ledger = join(folder.path, `${store}-ledger`)
      writeFileSync(ledger, '')
      const start = async (build: 'old' | 'new', script: string, ...args: string[]): Promise<Child> => {
        const env = build === 'old' ? { HOLDFAST_DIST: oldDist() } : {}
        const child = new Child(script, [build === 'old' ? oldUrl() : chaosStore.url, NAMESPACE, ledger, ...args], env)
        children.push(child)
        await child.line('ready')
        return child
      }
      const startWorker = (build: 'old' | 'new') => start(build, 'crew.mjs', JSON.stringify(WORKER))
      const startProducer = (build: 'old' | 'new') => start(build, 'producer.mjs', build, JSON.stringify(PRODUCTION))
      const untilServed = (worker: Child, producer: 'old' | 'new') =>
        retryUntil((see) => {
          see(children.map(({ errors }) => errors).join(''))
          return producersServedBy(worker, ledger).includes(producer)
        }, `a finished job of the ${producer} producer`)

      // The old release creates the store, and the first new process migrates it under load.
      const oldWorker = await startWorker('old')
      const producers = [await startProducer('old')]
      await untilServed(oldWorker, 'old')
      const newWorker = await startWorker('new')
      producers.push(await startProducer('new'))
      await untilServed(oldWorker, 'new')
      await untilServed(newWorker, 'old')

      // An old process can also start on the migrated store, as it does after a crash during the deploy.
      await oldWorker.kill()
      const restartedWorker = await startWorker('old')
      await untilServed(restartedWorker, 'new')
      restartedWorker.send('stop')
      await restartedWorker.line('stopped')

      for (const producer of producers) producer.send('stop')
      for (const producer of producers) await producer.line('done')
      const hf = await connect(current)
      await retryUntil(async (see) => {
        const { counts, total } = await hf.stats()
        return see(counts).completed === total
      }, 'all jobs have completed')
      expect(await violations(hf, readLedger(ledger), WORKER.lease)).toEqual([])
      expect(await chaosStore.miscounts(NAMESPACE)).toEqual([])
    })

    test.each(['old', 'new'])('keep maxPerKey and the order of each key when the %s worker starts', async (first) => {
      const oldBuild = await importOld()
      const [firstBuild, secondBuild] = first === 'old' ? [oldBuild, current] : [current, oldBuild]
      const hf = await connect(current)
      await hf.setPolicy('default', { maxPerKey: 1 })
      const released = gate()
      const started: string[] = []
      const optionsFor = (build: typeof current) => {
        const task = build.handle(build.defineJob<string>('task'), async (name) => {
          started.push(name)
          await released.passed
        })
        return { handlers: [task], concurrency: 5, poll: WORKER.poll }
      }
      // Each release starts the first job of one key, parks the others, and stops claiming.
      const stopping: Promise<unknown>[] = []
      for (const [build, names, parked] of [
        [firstBuild, ['a1', 'a2'], 1],
        [secondBuild, ['a3', 'b1', 'b2', 'b3'], 4],
      ] as const) {
        for (const name of names) await hf.enqueue('task', name, { concurrencyKey: name.charAt(0) })
        const worker = await (await connect(build)).worker(optionsFor(build))
        await retryUntil(async () => (await hf.policy('default')).parked === parked, 'parked jobs')
        await retryUntil(async () => started[stopping.length], 'a started job')
        stopping.push(worker.stop())
      }
      expect(started).toEqual(['a1', 'b1'])
      released.open()
      await Promise.all(stopping)

      await hf.enqueue('task', 'b4', { concurrencyKey: 'b' })
      await (await connect(firstBuild)).runUntilEmpty({ ...optionsFor(firstBuild), concurrency: 1 })
      expect(started).toEqual(['a1', 'b1', 'a2', 'a3', 'b2', 'b3', 'b4'])
      expect(await chaosStore.miscounts(NAMESPACE)).toEqual([])
    })

    test("resume each other's suspended jobs without repeating a step", async () => {
      const oldBuild = await importOld()
      const effects: string[] = []
      const open = async (build: typeof current) => {
        const hf = await connect(build)
        return { hf, work: () => hf.runUntilEmpty({ handlers: workflowHandlers(build, effects, false).slice(0, 1) }) }
      }
      const [before, after] = [await open(oldBuild), await open(current)]
      for (const [input, first, second] of [
        ['upgraded', before, after],
        ['rolled back', after, before],
      ] as const) {
        const { id } = await first.hf.enqueue('order', input)
        await first.work()
        expect(effects.splice(0)).toEqual([`charge ${input}`])
        await second.hf.signal(id, 'paid', 5)
        await second.work()
        expect(effects.splice(0)).toEqual([`ship ${input}`])
        expect(await first.hf.result(id, { timeout: 0 })).toEqual({ charge: { name: 'charge', input }, received: 5 })
      }
    })
  })
})
