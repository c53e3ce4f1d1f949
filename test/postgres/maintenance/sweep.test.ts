/**
 * Tests the sweep while another session holds a snapshot that prevents vacuuming. Dead rows slow claims down, which is
 * measured in pages read. The sweep must remove them and change nothing else.
 */
import type { Client } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import type { PostgresDatabase } from '#dist/src/backends/postgres/connection/database.js'
import { sessionSettings } from '#dist/src/backends/postgres/connection/own-pool.js'
import { LIMITS } from '#dist/src/backends/postgres/connection/wiring.js'
import { Sweep } from '#dist/src/backends/postgres/maintenance/sweep.js'
import { Statements, valuesFor } from '#dist/src/backends/postgres/statement.js'
import { claim, job } from '../../sqlite/support.ts'
import { gate } from '../../support/event.ts'
import { lookFor } from '../../support/poll.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { dumpTables, miscounts } from '../dump.ts'
import { open } from '../opening.ts'
import { openBackend } from '../support.ts'

const BATCH = 1_000
const BATCHES = 24

let server: PostgresServer
let store: PostgresBackend
let db: PostgresDatabase
let holder: Client
let admin: Client
let made = 0

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off', autovacuum: 'off' } })
})
afterAll(() => server.stop())
beforeEach(async () => {
  await server.query('DROP SCHEMA IF EXISTS holdfast CASCADE')
  // A frozen clock hides slow claims, so only the test starts sweeps.
  store = await openBackend(`${server.url}?listen=off`, 'test', { clock: { now: Date.now, monotonic: () => 0 } })
  db = await open(server.url)
  admin = await server.connect(sessionSettings(LIMITS))
  holder = await server.connect()
  await holder.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM pg_class')
})
afterEach(async () => {
  await Promise.all([store.close(), holder.end(), admin.end()])
})

const add = (count: number) =>
  store.call('job.enqueue', {
    jobs: Array.from({ length: count }, () => {
      made += 1
      return job(String(made), { payload: `"${'x'.repeat(100)}"` })
    }),
  })

async function take(limit: number) {
  const nonce = `n${made}`
  const { claimResults } = await store.call('job.ackAndClaim', {
    acks: [],
    claims: [claim({ limit, nonce })],
    resend: false,
  })
  return claimResults[0]?.jobs ?? []
}

const ENDING = { kind: 'complete', durationMs: 1, retentionMs: 0, output: null, outputRetentionMs: null } as const

/** Enqueues and finishes jobs to produce dead rows. */
async function churn(): Promise<void> {
  for (let n = 0; n < BATCHES; n += 1) {
    await add(BATCH)
    const acks = (await take(BATCH)).map(({ id, token }) => ({ id, token, ...ENDING }))
    await store.call('job.ackAndClaim', { acks, claims: [], resend: false })
  }
}

const statement = new Statements('holdfast').get('job_claim')
const CLAIM = { queues: ['mail'], limit: 10, worker_id: 'w', nonce: 'x', lease_ms: 1_000, force: 0, ordinal: 0 }

/** Returns the number of pages that a claim of ten jobs touches. The claim is rolled back. */
async function pagesOfClaim(): Promise<number> {
  const values = valuesFor(statement, 1, { rows: [CLAIM as never], args: CLAIM as never })
  const list = values
    .map((value) => (typeof value === 'number' || value === null ? String(value) : `'${value}'`))
    .join(', ')
  await admin.query(`PREPARE looked AS ${statement.text}`)
  await admin.query('BEGIN')
  const { rows } = await admin.query(`EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) EXECUTE looked (${list})`)
  await admin.query('ROLLBACK; DEALLOCATE looked')
  const [{ Plan: plan }] = rows[0]['QUERY PLAN']
  return plan['Shared Hit Blocks'] + plan['Shared Read Blocks']
}

const sweep = () => new Sweep(db, 'holdfast', { monotonic: () => 0 })
const everyRow = async () => (await admin.query('SELECT * FROM holdfast.job ORDER BY seq')).rows

describe('with a long-lived snapshot', () => {
  it('a sweep restores the cost of a claim and leaves every row unchanged', async () => {
    await add(20)
    // The first claim of a connection also reads the catalog.
    await pagesOfClaim()
    const first = await pagesOfClaim()
    const held = await take(5)
    await churn()
    await add(50)
    await store.call('job.enqueue', { jobs: [job('later', { delayMs: 60_000 }), job('urgent', { priority: 5 })] })
    expect(await pagesOfClaim()).toBeGreaterThan(5 * first)
    const feed = { stream: '$jobs', partitions: 1, keep: null, isFeedEnabled: true, reportsAllChanges: true }
    await store.call('stream.describe', { changes: [feed], names: [] })
    const before = [await everyRow(), await dumpTables(admin)]
    expect(await sweep().run()).toBe(true)
    // Reinserted rows must not appear in the feed as new jobs.
    expect(await server.query('SELECT key FROM holdfast.event_waiting')).toEqual([])
    expect([await everyRow(), await dumpTables(admin)]).toEqual(before)
    expect(await pagesOfClaim()).toBeLessThan(2 * first)
    // Leases, job order and the sequence continue as before.
    const acks = held.map(({ id, token }) => ({ id, token, ...ENDING }))
    const { ackResults } = await store.call('job.ackAndClaim', { acks, claims: [], resend: false })
    expect(ackResults).toEqual(held.map(() => 'applied'))
    await add(1)
    const ids = (await take(100)).map(({ id }) => id)
    expect([ids[0], ids.at(-1)]).toEqual(['mail/urgent', `mail/${made}`])
    expect(await miscounts(server)).toEqual([])
    expect(await sweep().run()).toBe(false)
  }, 60_000)

  it('a sweep compacts the batch leases, and keeps the open ones', async () => {
    await churn()
    await add(40)
    const acks = (await take(40)).map(({ id, token }) => ({ id, token, ...ENDING }))
    const pages = async () =>
      (await admin.query("SELECT pg_relation_size('holdfast.batch_lease')::integer / 8192 AS pages")).rows[0].pages
    expect(await pages()).toBeGreaterThan(10)
    expect(await sweep().run()).toBe(true)
    expect([await pages(), await take(10)]).toEqual([1, []])
    const { ackResults } = await store.call('job.ackAndClaim', { acks, claims: [], resend: false })
    expect(ackResults).toEqual(acks.map(() => 'applied'))
  }, 60_000)

  it('members of a batch are completed without a spill after a sweep has moved them', async () => {
    await churn()
    await add(40)
    const acks = (await take(40)).map(({ id, token }) => ({ id, token, ...ENDING }))
    expect(await sweep().run()).toBe(true)
    await admin.query('DROP FUNCTION holdfast.batch_lease_spill')
    const { ackResults } = await store.call('job.ackAndClaim', { acks, claims: [], resend: false })
    expect([ackResults, await everyRow()]).toEqual([acks.map(() => 'applied'), []])
  }, 60_000)

  it('skips the sweep while an open transaction uses the table, without blocking calls', async () => {
    await churn()
    await admin.query('BEGIN; SELECT FROM holdfast.job LIMIT 1')
    expect(await sweep().run()).toBe(false)
    await add(1)
    expect((await take(1)).length).toBe(1)
    await admin.query('ROLLBACK')
    expect(await sweep().run()).toBe(true)
  }, 60_000)

  it('two sweeps that lock the table at the same moment do not deadlock', async () => {
    await churn()
    const bothAtLock = gate()
    let sweepsAtLock = 0
    const transaction: PostgresDatabase['transaction'] = (run, options) =>
      db.transaction(
        (query) =>
          run(async (sent, ...rest) => {
            if (sent.text.startsWith('LOCK')) {
              sweepsAtLock += 1
              if (sweepsAtLock === 2) bothAtLock.open()
              await bothAtLock.passed
            }
            return query(sent, ...rest)
          }),
        options,
      )
    const gatedDb = { facts: db.facts, query: db.query.bind(db), transaction } as never
    const results = await Promise.all([1, 2].map(() => new Sweep(gatedDb, 'holdfast', { monotonic: () => 0 }).run()))
    expect(results.toSorted()).toEqual([false, true])
    expect(await server.log()).not.toContain('deadlock detected')
  }, 60_000)

  it('a claim that waits for a sweep still finds its jobs', async () => {
    await add(10)
    await admin.query('BEGIN; LOCK TABLE holdfast.job IN ACCESS EXCLUSIVE MODE')
    const [early] = [take(10)]
    await lookFor('the claim waits', async () => {
      const waiting = await server.query("SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock'")
      return waiting.length > 0 || undefined
    })
    await admin.query('CREATE TEMPORARY TABLE live ON COMMIT DROP AS SELECT * FROM holdfast.job')
    await admin.query('TRUNCATE holdfast.job')
    await admin.query('INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE SELECT * FROM live')
    await admin.query('COMMIT')
    expect((await early).length).toBe(10)
  })

  it('skips the sweep if most rows are live or the role may not truncate', async () => {
    await churn()
    await admin.query('CREATE ROLE app LOGIN; GRANT USAGE ON SCHEMA holdfast TO app')
    await admin.query('GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA holdfast TO app')
    const other = await open(server.urlOf({ user: 'app' }))
    expect(await new Sweep(other, 'holdfast', { monotonic: () => 0 }).run()).toBe(false)
    for (let n = 0; n < 15; n += 1) await add(1_000)
    expect(await sweep().run()).toBe(false)
  }, 60_000)
})

it('a slow claim starts a sweep, at most once per interval', async () => {
  let now = 0
  let looks = 0
  const query = async () => {
    looks += 1
    return { rows: [], count: 0 }
  }
  const facts = { defaultIsolation: 'read committed' }
  const begun = new Sweep({ query, facts } as never, 'holdfast', { monotonic: () => now })
  const tell = async (durationMs: number): Promise<number> => {
    begun.recordClaimDuration(durationMs)
    await Promise.resolve()
    return looks
  }
  expect(await tell(9)).toBe(0)
  expect(await tell(10)).toBe(1)
  now = 9_999
  expect(await tell(50)).toBe(1)
  now = 10_000
  expect(await tell(50)).toBe(2)
})

it('checks again soon after a sweep, and less often with each check that does not sweep', async () => {
  let now = 0
  const checkedAt: number[] = []
  const timed = new Sweep({} as never, 'holdfast', { monotonic: () => now })
  timed.run = async () => {
    checkedAt.push(now)
    return now === 0 || now === 35_000
  }
  for (; now <= 38_000; now += 500) {
    timed.recordClaimDuration(10)
    await Promise.resolve()
  }
  expect(checkedAt.map((ms) => ms / 1_000)).toEqual([0, 1, 3, 7, 15, 25, 35, 36, 38])
})

it('does not measure a table if the estimate of its live rows is above 40,000', async () => {
  const measures = async (estimated_live: number): Promise<boolean> => {
    let hasMeasured = false
    const query = async () => ({ rows: [{ size: 2 ** 30, is_permitted: true, estimated_live }], count: 1 })
    const transaction = async () => {
      hasMeasured = true
      return { size: 0, live: 0, bytes: 0 }
    }
    const facts = { defaultIsolation: 'read committed' }
    await new Sweep({ query, transaction, facts } as never, 'holdfast', { monotonic: () => 0 }).run()
    return hasMeasured
  }
  expect([await measures(40_000), await measures(40_001)]).toEqual([true, false])
})

it('does not measure a long backlog, but sweeps its remainder even if the statistics still show the backlog', async () => {
  for (let n = 0; n < 9; n += 1) await add(10_000)
  const transaction = vi.spyOn(db, 'transaction')
  expect(await sweep().run()).toBe(false)
  expect(transaction).not.toHaveBeenCalled()

  await admin.query('ANALYZE holdfast.job')
  await admin.query('SET track_counts = off; SET session_replication_role = replica; DELETE FROM holdfast.job')
  await add(15_000)
  await lookFor('statistics that show the backlog', async () => {
    const { rowCount } = await admin.query("SELECT WHERE pg_stat_get_live_tuples('holdfast.job'::regclass) > 80000")
    return rowCount === 1 || undefined
  })
  expect(await sweep().run()).toBe(true)
}, 60_000)
