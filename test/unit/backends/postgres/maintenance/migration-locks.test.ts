/** Tests that a migration that cannot get its table locks does not block workers and enqueues. */
import { defineJob, handle } from 'holdfast'
import type { Client } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest'
import { parsePostgresUrl } from '#dist/src/backends/postgres/connection/url.js'
import { migrate, planMigration, readSchemaFiles } from '#dist/src/backends/postgres/migrate.js'
import { migrationOf } from '#dist/src/backends/sql/migration.js'
import { retryUntil } from '../../../../support/event.ts'
import { failureOf } from '../../../../support/failure-of.ts'
import { open, optionsOf } from '../../../../support/postgres/opening.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { Stage } from '../../../../support/stage.ts'

const ALTER_JOB = 'ALTER TABLE holdfast.job ADD COLUMN extra integer;'
const APPLIED = { applied: [{ name: 'next' }] }
const stage = new Stage()
const double = defineJob<number, number>('double')
let server: PostgresServer
let database: string
let url: string

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off', autovacuum_naptime: 1 } })
})
afterAll(() => server.stop())
beforeEach(async () => {
  database = await server.createDatabase()
  url = server.urlOf({ database })
  await (await stage.client(url)).close()
})
afterEach(() => stage.clear())

const query = (text: string) => server.query(text, [], { database })

function optionsWith(text: string, timeoutMs = 25_000) {
  const migrations = [...readSchemaFiles().migrations, migrationOf(9_000, 'next', text)]
  return { ...optionsOf(), location: parsePostgresUrl(url), migrations, timeoutMs }
}

const migrateWith = async (text: string, timeoutMs?: number) => migrate(await open(url), optionsWith(text, timeoutMs))

/** Opens a transaction that has read the table. */
async function readerOf(table: string): Promise<Client> {
  const reader = await server.connect({ database })
  stage.defer(() => reader.end())
  await reader.query(`BEGIN; SELECT FROM holdfast.${table}`)
  return reader
}

const untilLock = (condition: string) =>
  retryUntil(async () => (await query(`SELECT FROM pg_locks WHERE ${condition}`))[0], `a lock with ${condition}`)

async function runJobs(): Promise<void> {
  const hf = await stage.client(url)
  await hf.enqueueMany([1, 2, 3].map((input) => ({ job: double, input })))
  expect(await hf.runUntilEmpty({ handlers: [handle(double, (n) => n * 2)] })).toBe(3)
}

it('jobs run while a migration waits for a reader, and the migration then completes', async () => {
  const reader = await readerOf('job')
  const migrating = migrateWith(ALTER_JOB)
  await untilLock("locktype = 'advisory'")
  await runJobs()
  await reader.query('COMMIT')
  expect(await migrating).toMatchObject(APPLIED)
})

it('a migration that times out behind a reader names its session', async () => {
  const reader = await readerOf('archive_rest')
  const { pid } = (await reader.query('SELECT pg_backend_pid() AS pid')).rows[0]
  expect(await failureOf(migrateWith('ALTER TABLE holdfast.archive ADD COLUMN extra integer;', 1_000))).toMatchObject({
    code: 'STORE_BUSY',
    outcome: 'notDone',
    message: expect.stringContaining(`pid ${pid} is still using archive_rest`),
  })
})

it('a migration gives up any other lock request quickly, and tries again', async () => {
  const reader = await readerOf('job')
  const migrating = migrateWith('LOCK TABLE holdfast.job;').catch((error) => error)
  await untilLock("mode = 'AccessExclusiveLock' AND NOT granted")
  await runJobs()
  await reader.query('COMMIT')
  expect(await migrating).toMatchObject(APPLIED)
})

it.each([
  ['job', 'archive'],
  ['archive', 'job'],
])('a migration completes while busy sessions lock %s before %s, and aborts none of them', async (first, second) => {
  let isMigrated = false
  const transaction = `SELECT FROM holdfast.${first}; SELECT pg_sleep(0.02); SELECT FROM holdfast.${second}; SELECT pg_sleep(0.02)`
  const sessions = await Promise.all(Array.from({ length: 4 }, () => server.connect({ database })))
  const load = sessions.map(async (session, index) => {
    stage.defer(() => session.end())
    await session.query(`SELECT pg_sleep(${index / 100})`)
    while (!isMigrated) await session.query(transaction)
  })
  const migrating = migrateWith(`${ALTER_JOB} ALTER TABLE holdfast.archive ADD COLUMN extra integer;`).finally(() => {
    isMigrated = true
  })
  expect((await Promise.all([migrating, ...load]))[0]).toMatchObject(APPLIED)
})

it('a migration interrupts a slow autovacuum', async () => {
  await query(`CREATE TABLE holdfast.slow WITH (autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1)
    AS SELECT generate_series(1, 100000) AS n`)
  await untilLock("relation = 'holdfast.slow'::regclass AND mode = 'ShareUpdateExclusiveLock'")
  expect(await migrateWith('ALTER TABLE holdfast.slow ADD COLUMN extra integer;')).toMatchObject(APPLIED)
})

// `transaction_timeout` exists since PostgreSQL 17, so `npm run test:servers` also runs this file.
it("a migration overrides the database's timeouts", async () => {
  const db = await open(url)
  const timeouts = await query(`SELECT name FROM pg_settings
    WHERE name IN ('statement_timeout', 'lock_timeout', 'idle_in_transaction_session_timeout', 'transaction_timeout')`)
  await query(timeouts.map(({ name }) => `ALTER DATABASE ${database} SET ${name} = 1000`).join('; '))
  expect(await migrate(db, optionsWith('SELECT pg_sleep(1.2);'))).toMatchObject(APPLIED)
})

it('the SQL of a dry run fails instead of waiting behind a reader', async () => {
  await readerOf('job')
  const { sql } = await planMigration(await open(url), optionsWith(ALTER_JOB))
  await expect(query(sql)).rejects.toMatchObject({ code: '55P03' })
})
