/** Upgrades the stores of earlier releases while the application's transactions and a real `pg_dump` use them. */
import { pathToFileURL } from 'node:url'
import * as current from 'holdfast'
import type { Client } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest'
import * as postgresMigrations from '#dist/src/backends/postgres/migrate.js'
import { lastVersion } from '#dist/src/backends/sql/migration.js'
import { retryUntil } from '../../../support/event.ts'
import { failureOf } from '../../../support/failure-of.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { Stage } from '../../../support/stage.ts'
import { useRelease } from '../released/use-release.ts'

const SESSIONS = 4
/** With `SESSIONS`, some transaction always has 900 ms left, which is more than the first wait for a lock. */
const TRANSACTION_MS = 1_200
const LATEST = lastVersion(postgresMigrations.readSchemaFiles().migrations)

const dists = { '1.0.0': useRelease('1.0.0'), '1.1.0': useRelease('1.1.0') }
const stage = new Stage()
let server: PostgresServer
let database: string
let url: string

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
})
afterAll(() => server.stop())
beforeEach(async () => {
  database = await server.createDatabase()
  url = server.urlOf({ database })
})
afterEach(() => stage.clear())

const query = (text: string) => server.query(text, [], { database })
const untilRow = (text: string) => retryUntil(async () => (await query(text))[0], text)

async function openSession(): Promise<Client> {
  const session = await server.connect({ database })
  stage.defer(() => session.end())
  return session
}

/** The release creates the store. */
async function openRelease(version: keyof typeof dists) {
  const release: typeof current = await import(pathToFileURL(`${dists[version]()}/src/index.js`).href)
  const hf = await release.connect(url)
  stage.defer(() => hf.close())
  return { release, hf, job: release.defineJob<null>('task') }
}

/** Runs overlapping transactions. The result stops them, and returns how many have committed. */
async function startTransactions({ hf, job }: Awaited<ReturnType<typeof openRelease>>): Promise<() => Promise<number>> {
  let isStopped = false
  let commits = 0
  const sessions = await Promise.all(Array.from({ length: SESSIONS }, openSession))
  const loops = sessions.map(async (session, index) => {
    // Each session commits at fixed times, so that waiting for the migration does not align the sessions.
    const nowMs = `(extract(epoch FROM clock_timestamp()) * 1000)::bigint + ${(index * TRANSACTION_MS) / SESSIONS}`
    for (; !isStopped; commits += 1) {
      await session.query('BEGIN')
      await hf.enqueueTx(session, job, null)
      await session.query(`SELECT pg_sleep((${TRANSACTION_MS} - (${nowMs}) % ${TRANSACTION_MS}) / 1000.0); COMMIT`)
    }
  })
  const ended = Promise.allSettled(loops)
  const stop = () => {
    isStopped = true
    return ended
  }
  stage.defer(stop)
  await untilRow(`SELECT FROM holdfast.job HAVING count(*) >= ${SESSIONS}`)
  return async () => {
    await stop()
    await Promise.all(loops)
    return commits
  }
}

/** Starts a dump that has locked every table, and cannot end before `finish` lets it read a sequence. */
async function startDump(): Promise<{ pid: unknown; finish(): Promise<void> }> {
  await query('CREATE SEQUENCE gate')
  const gate = await openSession()
  await gate.query('BEGIN; DROP SEQUENCE gate')
  const dumping = server.runTool('pg_dump', ['--format=custom', `--file=${database}.dump`, url])
  dumping.catch(() => {})
  const { pid } = await untilRow("SELECT pid FROM pg_locks WHERE relation = 'gate'::regclass AND NOT granted")
  return { pid, finish: () => gate.query('ROLLBACK').then(() => dumping) }
}

async function expectJobs(count: number): Promise<void> {
  expect(await query('SELECT count(*)::integer FROM holdfast.jobs')).toEqual([{ count }])
}

// Keep this at 1.1.0 in later releases, so that it covers every later migration and the routines that follow it.
test('a store of 1.1.0 migrates during a dump and steady transactions, and fails neither', async () => {
  const stopTransactions = await startTransactions(await openRelease('1.1.0'))
  const dump = await startDump()
  expect(await current.migrate(url, { deadline: '15s' })).toMatchObject({ schemaVersion: LATEST })
  await dump.finish()
  await expectJobs(await stopTransactions())
})

test('connect() migrates a store of 1.1.0 during a dump and an open transaction', async () => {
  const { hf, job } = await openRelease('1.1.0')
  const session = await openSession()
  await session.query('BEGIN')
  await hf.enqueueTx(session, job, null)
  const dump = await startDump()
  await stage.client(url)
  expect(await query('SELECT max(version) FROM holdfast.migration')).toEqual([{ max: LATEST }])
  await dump.finish()
})

test('a store of 1.0.0 migrates under steady transactions, and fails none of them', async () => {
  const stopTransactions = await startTransactions(await openRelease('1.0.0'))
  expect(await current.migrate(url, { deadline: '25s' })).toMatchObject({ schemaVersion: LATEST })
  await expectJobs(await stopTransactions())
})

test('a worker of 1.0.0 keeps running jobs while the table that a migration waits longer for is locked', async () => {
  const { release, hf, job } = await openRelease('1.0.0')
  const session = await openSession()
  await hf.enqueueMany(Array.from({ length: 5 }, () => ({ job, input: null })))
  let locking: Promise<unknown> | undefined
  const handler = release.handle(job, async () => {
    locking ??= session.query('BEGIN; LOCK TABLE holdfast.namespace')
    await locking
  })
  await hf.worker({ handlers: [handler], concurrency: 1 })
  await untilRow('SELECT FROM holdfast.archive HAVING count(*) = 5')
})

test('connect() advises the migrate command, and names only a dump that is in the way', async () => {
  const { hf, job } = await openRelease('1.0.0')
  const session = await openSession()
  await session.query('BEGIN')
  await hf.enqueueTx(session, job, null)
  const connect = () => failureOf(current.connect(url, { callDeadline: '2s' }))
  const advice = { code: 'STORE_BUSY', message: expect.stringContaining("Run 'holdfast migrate'") }
  const behindTransaction = await connect()
  expect(behindTransaction).toMatchObject(advice)
  expect(behindTransaction.message).not.toContain('pg_dump')

  const dump = await startDump()
  const behindDump = await connect()
  expect(behindDump).toMatchObject(advice)
  expect(behindDump.message).toContain(`pg_dump, pid ${dump.pid}`)
  await dump.finish()
})

test('an upgrade restores a view and a trigger that were dropped', async () => {
  await openRelease('1.0.0')
  await query('DROP VIEW holdfast.jobs; DROP TRIGGER feed_watch ON holdfast.stream')
  await current.migrate(url)
  await expectJobs(0)
  expect(await query("SELECT FROM pg_trigger WHERE tgname = 'feed_watch'")).toHaveLength(1)
})
