/** Tests that maintenance does not harm a backup. `pg_dump` takes its snapshot first, and locks the tables later. */
import type { Client } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import type { Database } from '#dist/src/backends/postgres/connection/database.js'
import { ExpiredPartitions } from '#dist/src/backends/postgres/maintenance/expired-partitions.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { open } from '../../../../support/postgres/opening.ts'
import { openBackend } from '../../../../support/postgres/support.ts'
import { claim, complete, definition } from '../../../../support/protocol.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'

let server: PostgresServer
let store: PostgresBackend
let backup: Client
let now = 0

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off', autovacuum: 'off' } })
})
afterAll(() => server.stop())
beforeEach(async () => {
  await server.query('DROP SCHEMA IF EXISTS holdfast CASCADE')
  store = await openBackend(`${server.url}?notify=off`, 'test', { clock: { now: Date.now, monotonic: () => now } })
  backup = await server.connect()
})
afterEach(() => Promise.all([store.close(), backup.end()]))

const maintain = () => store.call('store.maintain', { limit: 1_000, deadRetentionMs: null })

/** Enqueues and finishes jobs, which leaves about 1 MB of dead rows. */
async function churn(): Promise<void> {
  const payload = JSON.stringify('x'.repeat(1_500))
  await store.call('job.enqueue', { jobs: Array.from({ length: 500 }, () => definition({ payload })) })
  const acks = (await claim(store, { limit: 500 })).map((job) => ({ ...complete(job), retentionMs: 0 }))
  await store.call('job.ackAndClaim', { acks, claims: [], resend: false })
}

// Guarantees: P12.
it('a snapshot sees all its jobs after slow claims and maintenance on a bloated table', async () => {
  const jobs = Array.from({ length: 50 }, () => definition({ delayMs: 3_600_000 }))
  await store.call('job.enqueue', { jobs })
  await backup.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1')
  for (let round = 0; round < 6; round += 1) await churn()
  const slowClaim = claim(store)
  now += 500
  await slowClaim
  for (let round = 0; round < 3; round += 1) {
    await maintain()
    await churn()
  }
  const { rows } = await backup.query('SELECT id FROM holdfast.job ORDER BY seq')
  expect(rows).toEqual(jobs.map(({ id }) => ({ id })))
})

const ADD_EXPIRED = 'CREATE TABLE holdfast.archive_d100 PARTITION OF holdfast.archive FOR VALUES FROM (100) TO (101)'
const START_DUMP = 'BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM pg_extension'

async function partitions(): Promise<string[]> {
  const rows = await server.query<{ name: string }>(
    "SELECT relname AS name FROM pg_class WHERE relispartition AND relkind = 'r' ORDER BY relname",
  )
  return rows.map(({ name }) => name)
}

it.each([
  ['its name', "BEGIN; SET LOCAL application_name = 'pg_dump'"],
  ['its locks', START_DUMP],
])('keeps an expired partition until the end of a dump that is recognized by %s', async (_, start) => {
  await server.query(ADD_EXPIRED)
  await backup.query(start)
  await maintain()
  expect(await partitions()).toContain('archive_d100')
  await backup.query('COMMIT')
  await maintain()
  expect(await partitions()).not.toContain('archive_d100')
})

// Guarantees: P12.
it('keeps an expired partition if a dump starts while its records are counted', async () => {
  await server.query(ADD_EXPIRED)
  const real = await open(server.url)
  const transaction: Database['transaction'] = (run, options) =>
    real.transaction(
      (query) =>
        run(async (statement, ...rest) => {
          if (statement.text.startsWith('DROP')) await backup.query(START_DUMP)
          return query(statement, ...rest)
        }),
      options,
    )
  const db = { facts: real.facts, query: real.query.bind(real), transaction } as never
  const parts = { db, schema: 'holdfast', clock: systemClock, timers: systemTimers, warn: () => {} }
  await new ExpiredPartitions(parts).run([100], true)
  expect(await partitions()).toContain('archive_d100')
})

it('requests no lock on the archive while a long transaction uses it, and changes the partitions later', async () => {
  const wanted = await partitions()
  await server.query(`DROP TABLE holdfast.archive_undated, holdfast.${wanted[0]}; ${ADD_EXPIRED}`)
  const before = await partitions()
  await backup.query('BEGIN; LOCK TABLE holdfast.archive IN ACCESS SHARE MODE')
  const logStart = (await server.log()).length
  await maintain()
  expect((await server.log()).slice(logStart)).not.toContain('lock timeout')
  expect(await partitions()).toEqual(before)
  await backup.query('COMMIT')
  await maintain()
  expect(await partitions()).toEqual(wanted)
})
