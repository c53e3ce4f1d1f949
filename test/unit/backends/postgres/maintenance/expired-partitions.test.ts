/**
 * Tests that expired archive partitions are removed gradually without blocking, and that records, keys and counts stay
 * consistent.
 */
import type { Client } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { ExpiredPartitions, type ExpiryLimits } from '#dist/src/backends/postgres/maintenance/expired-partitions.js'
import { systemTimers } from '#dist/src/core/clock.js'
import { miscounts } from '../../../../support/postgres/dump.ts'
import { open, type Warning } from '../../../../support/postgres/opening.ts'
import { openBackend } from '../../../../support/postgres/support.ts'
import { put } from '../../../../support/protocol.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'

// Guarantees: P8.

const DAY = 100
const TABLE = `holdfast.archive_d${DAY}`
const KEYED = 30_000
const UNKEYED = 3_000

let server: PostgresServer
let store: PostgresBackend
let admin: Client
let warnings: Warning[]

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off', autovacuum: 'off' } })
})
afterAll(() => server.stop())
beforeEach(async () => {
  await server.query('DROP SCHEMA IF EXISTS holdfast CASCADE')
  store = await openBackend(server.url, 'test')
  admin = await server.connect()
  warnings = []
  await admin.query(`CREATE TABLE ${TABLE} PARTITION OF holdfast.archive FOR VALUES FROM (${DAY}) TO (${DAY + 1})`)
})
afterEach(async () => {
  await Promise.all([store.close(), admin.end()])
})

/** Fills the partition. Keyed records have the ids `mail/k1`, `mail/k2` and so on, and the keys `k1`, `k2`. */
async function fill(keyed: number, unkeyed: number): Promise<void> {
  await admin.query(`INSERT INTO holdfast.archive (seq, created_at, updated_at, run_at, lease_epoch, finished_at, keep_until, expiry_day,
      namespace_id, priority, attempts, max_attempts, crashes, max_crashes, max_attempts_fixed, cancel_requested, id, queue, state, type, idempotency_key)
    SELECT n, 1, 1, 1, 1, 1, ${DAY * 86_400_000}, ${DAY}, 1, 0, 1, 1, 0, 1, true, false, 'mail/' || name, 'mail', 'completed', 'task',
      CASE WHEN n <= ${keyed} THEN name END
    FROM generate_series(1, ${keyed + unkeyed}) AS n, LATERAL (SELECT CASE WHEN n <= ${keyed} THEN 'k' ELSE 'u' END || n AS name) AS named;
    INSERT INTO holdfast.key SELECT namespace_id, queue, idempotency_key, id FROM ${TABLE} WHERE idempotency_key IS NOT NULL;
    INSERT INTO holdfast.counter VALUES (1, 'mail', 'completed', ${keyed + unkeyed})`)
}

/** The clock advances 1 ms per read, so `spendMs` is a number of batches. */
async function expiredPartitions(terms: Partial<ExpiryLimits> = {}, user?: string) {
  const db = await open(user === undefined ? server.url : server.urlOf({ user }))
  let now = 0
  const monotonic = () => {
    now += 1
    return now
  }
  const warn = ({ code }: Readonly<Record<string, unknown>>, message: string) => warnings.push({ code, message })
  const days = new ExpiredPartitions(
    { db, schema: 'holdfast', clock: { monotonic }, timers: systemTimers, warn },
    terms,
  )
  return { run: () => days.run([DAY], user === undefined) }
}

const number = async (text: string): Promise<number> =>
  Number((await admin.query({ text, rowMode: 'array' })).rows[0]?.[0])
const records = () => number(`SELECT count(*) FROM ${TABLE}`)
const keyed = () => number(`SELECT count(*) FROM ${TABLE} WHERE idempotency_key IS NOT NULL`)
const keys = () => number('SELECT count(*) FROM holdfast.key')
const isThere = async () => (await number(`SELECT count(*) FROM pg_class WHERE oid = to_regclass('${TABLE}')`)) === 1
const completed = async () => (await store.call('queue.stats', { queues: ['mail'] })).queues[0]?.counts.completed ?? 0

async function untilGone(run: () => Promise<number>): Promise<number> {
  for (let runs = 1; runs <= 30; runs += 1) {
    await run()
    if (!(await isThere())) return runs
  }
  throw new Error('the day is still there')
}

it('deletes as many batches as fit in a run, and frees only the keys of deleted records', async () => {
  await fill(KEYED, UNKEYED)
  const { run } = await expiredPartitions({ batch: 1_000, spendMs: 10 })
  const went = await run()
  expect(went).toBeGreaterThan(0)
  expect(went).toBeLessThanOrEqual(10_000)
  expect([await keyed(), await keys()]).toEqual([KEYED - went, KEYED - went])
  expect([await records(), await completed()]).toEqual([KEYED + UNKEYED - went, KEYED + UNKEYED - went])
  expect(await miscounts(server)).toEqual([])
  const [{ left }] = (await admin.query(`SELECT min(id) AS left FROM ${TABLE} WHERE idempotency_key IS NOT NULL`)).rows
  const key = (id: string) => ({ id, queue: 'mail', idempotencyKey: id.slice('mail/'.length) })
  await put(store, key('mail/k1'))
  expect((await store.call('job.get', { ids: ['mail/k1'] })).jobs[0]?.state).toBe('queued')
  const held = key(left)
  expect(
    await number(`SELECT count(*) FROM holdfast.key WHERE key = '${held.idempotencyKey}' AND id = '${left}'`),
  ).toBe(1)
  expect(await untilGone(run)).toBeGreaterThan(1)
  expect([await keys(), await completed()]).toEqual([1, 0])
  expect(await miscounts(server)).toEqual([])
})

it('an open reading transaction is not blocked, and delays the drop but not the deletion of keyed records', async () => {
  await fill(KEYED, UNKEYED)
  const reader = await server.connect({ lock_timeout: 50 })
  await reader.query('BEGIN; SELECT FROM holdfast.archive LIMIT 1')
  const { run } = await expiredPartitions()
  let isOver = false
  const emptied = run().finally(() => {
    isOver = true
  })
  while (!isOver) await reader.query(`SELECT FROM ${TABLE} WHERE id = 'mail/k1'`)
  await emptied
  while ((await keyed()) > 0) await run()
  await run()
  expect([await keys(), await isThere()]).toEqual([0, true])
  expect([await records(), await completed()]).toEqual([UNKEYED, UNKEYED])
  expect(await miscounts(server)).toEqual([])
  await reader.end()
  await untilGone(run)
  expect([await completed(), await miscounts(server)]).toEqual([0, []])
})

it('counts a partition without blocking readers, and in one session at a time', async () => {
  await fill(0, UNKEYED)
  const { run } = await expiredPartitions()
  // This reader blocks only the drop, because no record has a key.
  await admin.query(`BEGIN; SELECT FROM ${TABLE} LIMIT 1`)
  expect(await run()).toBe(0)
  // This makes the count wait while it holds its table lock.
  await admin.query('ROLLBACK; BEGIN; LOCK TABLE holdfast.counter IN EXCLUSIVE MODE')
  const reader = await server.connect({ lock_timeout: 1 })
  let isOver = false
  const counting = run().finally(() => {
    isOver = true
  })
  while (!isOver) expect((await reader.query(`SELECT FROM ${TABLE} LIMIT 1`)).rowCount).toBe(1)
  expect(await counting).toBe(0)
  // This simulates another maintenance run that is counting.
  await admin.query(`ROLLBACK; BEGIN; LOCK TABLE ${TABLE} IN SHARE ROW EXCLUSIVE MODE`)
  expect(await run()).toBe(0)
  await admin.query('ROLLBACK')
  expect(await run()).toBe(UNKEYED)
  await reader.end()
})

it('skips a locked record, leaves its key, and deletes it later', async () => {
  await fill(50, 50)
  await admin.query(`BEGIN; SELECT FROM ${TABLE} WHERE id = 'mail/k7' FOR UPDATE`)
  const { run } = await expiredPartitions()
  expect(await run()).toBe(49)
  expect(await server.query('SELECT key FROM holdfast.key')).toEqual([{ key: 'k7' }])
  await admin.query('ROLLBACK')
  await untilGone(run)
  expect([await keys(), await completed()]).toEqual([0, 0])
})

it('deletes all records in batches if the count times out', async () => {
  await fill(1_000, KEYED)
  const { run } = await expiredPartitions({ countMs: 1 })
  for (let runs = 0; runs < 5 && (await isThere()) && (await records()) > 0; runs += 1) {
    await run()
    expect(await miscounts(server)).toEqual([])
  }
  expect(await completed()).toBe(0)
  await untilGone((await expiredPartitions()).run)
  expect([await keys(), await completed(), await miscounts(server)]).toEqual([0, 0, []])
})

it('a non-owner role deletes keyed records with privileges on the parent table only', async () => {
  await fill(500, 100)
  await admin.query('CREATE ROLE app LOGIN; GRANT USAGE ON SCHEMA holdfast TO app')
  await admin.query('GRANT SELECT, INSERT, UPDATE, DELETE ON holdfast.archive, holdfast.key, holdfast.counter TO app')
  const { run } = await expiredPartitions({}, 'app')
  expect(await run()).toBe(500)
  expect(await run()).toBe(0)
  expect([await keys(), await records(), await isThere()]).toEqual([0, 100, true])
})

it('warns once after ten runs without progress', async () => {
  await fill(20, 20)
  const reader = await server.connect()
  await reader.query(`BEGIN; SELECT FROM ${TABLE} LIMIT 1`)
  const { run } = await expiredPartitions()
  for (let runs = 0; runs < 10; runs += 1) await run()
  expect(warnings).toEqual([])
  for (let runs = 0; runs < 11; runs += 1) await run()
  expect(warnings).toEqual([
    { code: 'OLD_DAY', message: expect.stringMatching(/archive_d100.*10 maintenance runs.*long-running transactions/) },
  ])
  await reader.end()
  await untilGone(run)
})

it('runs table maintenance once, after the last batch', async () => {
  await fill(0, 10)
  await admin.query('UPDATE holdfast.archive SET keep_until = 1, expiry_day = 0')
  const { more } = await store.call('store.maintain', { limit: 5, deadRetentionMs: null })
  expect([more, await isThere()]).toEqual([true, true])
  await store.call('store.maintain', { limit: 6, deadRetentionMs: null })
  expect([await isThere(), await completed()]).toEqual([false, 0])
})

it('validates a large archive from an earlier release without blocking before it creates archive_undated', async () => {
  const [RECORDS, wide] = [12_000, 'w'.repeat(900)]
  await fill(0, RECORDS)
  // Recreate the layout of 0.1.0, with all undated records in the default partition.
  await admin.query(`DROP TABLE holdfast.archive_undated;
    UPDATE holdfast.archive SET expiry_day = 0, keep_until = NULL, payload = '1', metadata = '{"text":"${wide}"}'; DROP TABLE ${TABLE}`)
  const rows = (table: string) => number(`SELECT count(*) FROM holdfast.${table}`)
  const isMade = () => number("SELECT count(*) FROM pg_class WHERE relname = 'archive_undated'")
  await (await openBackend(server.url, 'test')).close()
  expect(await isMade()).toBe(0)
  await admin.query("ALTER SYSTEM SET log_min_messages = 'debug1'")
  await admin.query('SELECT pg_reload_conf()')
  // An open reading transaction blocks the change, but is not blocked itself.
  await admin.query('BEGIN; SELECT FROM holdfast.archive_rest LIMIT 1')
  await store.call('store.maintain', { limit: 1, deadRetentionMs: null })
  await admin.query('ROLLBACK')
  expect(await isMade()).toBe(0)
  await store.call('store.maintain', { limit: 1, deadRetentionMs: null })
  expect(await isMade()).toBe(1)
  // The server logs this when it skips scanning the table under the lock.
  expect(await server.log()).toContain('partition "archive_rest" is implied by existing constraints')
  await admin.query('ALTER SYSTEM RESET log_min_messages')
  await admin.query('SELECT pg_reload_conf()')
  for (let runs = 0; runs < 30 && (await rows('archive_rest')) > 0; runs += 1)
    await store.call('store.maintain', { limit: 1, deadRetentionMs: null })
  expect([await rows('archive_rest'), await rows('archive_undated')]).toEqual([0, RECORDS])
  expect((await store.call('job.get', { ids: ['mail/u7'] })).jobs[0]?.state).toBe('completed')
  expect([await completed(), await miscounts(server)]).toEqual([RECORDS, []])
})
