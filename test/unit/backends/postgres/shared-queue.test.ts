/** Tests the single-statement claim of a queue that workers with different handlers share. */
import { randomBytes } from 'node:crypto'
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { Statements, valuesFor } from '#dist/src/backends/postgres/statement.js'
import { eventually } from '../../../support/event.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { claim, claimResultOf, definition, put } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'

const statement = new Statements('holdfast').get('job_claim_limited')

let server: PostgresServer
let other: Client
let backend: PostgresBackend
let ns: number

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off', autovacuum: 'off', log_statement: 'all' } })
  other = await server.connect()
})
afterAll(async () => {
  await other.end()
  await server.stop()
})
beforeEach(async () => {
  const namespace = `shared-${randomBytes(6).toString('hex')}`
  backend = await openBackend(server.url, namespace)
  ns = Number(
    (await other.query('SELECT namespace_id FROM holdfast.namespace WHERE name = $1', [namespace])).rows[0]
      .namespace_id,
  )
  return () => backend.close()
})

/** Enqueues jobs whose types repeat in the given order, and returns a function that lists the ids of a type. */
async function fill(count: number, types: readonly string[]): Promise<(type: string) => string[]> {
  const jobs = Array.from({ length: count }, (_, index) => definition({ type: types[index % types.length] ?? '' }))
  await backend.call('job.enqueue', { jobs })
  return (type) => jobs.filter((job) => job.type === type).map(({ id }) => id)
}

const claimIds = async (type: string, limit: number): Promise<string[]> =>
  (await claim(backend, { types: [type], limit })).map(({ id }) => id)

/** Claims on the second connection, whose transaction the test controls. */
function claimAsOther(type: string, limit: number): Promise<unknown> {
  const row = { queue: 'default', types: [type], limit, worker_id: 'other', nonce: 'n', lease_ms: 60_000, ordinal: 0 }
  return other.query(
    statement.text,
    valuesFor(statement, ns, { rows: [{ ...row, is_lifted: false, lifted_keys: [] }] }),
  )
}

const claimIsWaiting = (): Promise<unknown> =>
  eventually(async () => (await server.query('SELECT FROM pg_locks WHERE NOT granted')).length > 0, 'the claim to wait')

const policyRows = async (): Promise<number> =>
  (await other.query('SELECT FROM holdfast.queue_policy WHERE namespace_id = $1', [ns])).rows.length

it('claims without a transaction', async () => {
  const idsOf = await fill(8, ['a', 'b'])
  const logStart = (await server.log()).length
  expect(await claimIds('a', 3)).toEqual(idsOf('a').slice(0, 3))
  expect(await claimIds('b', 3)).toEqual(idsOf('b').slice(0, 3))
  expect(await claimIds('a', 3)).toEqual(idsOf('a').slice(3))
  const log = (await server.log()).slice(logStart)
  expect(log.split('.limited_claim(')).toHaveLength(4)
  expect(log).not.toContain('BEGIN')
})

it('keeps the order of a type while another worker is parking its first jobs', async () => {
  const idsOf = await fill(12, ['b', 'a'])
  await claimIds('a', 1)
  await other.query('BEGIN')
  await claimAsOther('a', 2)
  const claimed = claimIds('b', 4)
  await claimIsWaiting()
  await other.query('COMMIT')
  expect(await claimed).toEqual(idsOf('b').slice(0, 4))
})

it('claims the next jobs after waiting for a claim of the same type', async () => {
  const idsOf = await fill(12, ['b', 'a'])
  await claimIds('a', 1)
  await other.query('BEGIN')
  await claimAsOther('a', 2)
  const claimed = claimIds('a', 2)
  await claimIsWaiting()
  await other.query('COMMIT')
  expect(await claimed).toEqual(idsOf('a').slice(3, 5))
})

it('claims a job that was enqueued while the claim waited', async () => {
  await fill(1, ['b'])
  await claimIds('a', 1)
  await other.query('BEGIN')
  await claimAsOther('c', 1)
  const granted = claimResultOf(backend, { types: ['a'], limit: 5 })
  await claimIsWaiting()
  const { id } = await put(backend, { type: 'a' })
  await other.query('COMMIT')
  expect(await granted).toMatchObject({ jobs: [{ id }], more: false })
})

it('parks at most 1,000 jobs per claim, and asks for another claim', async () => {
  await fill(1_500, ['b'])
  const { id } = await put(backend, { type: 'a' })
  const request = { types: ['a'], limit: 5 }
  expect(await claimResultOf(backend, request)).toMatchObject({ jobs: [], more: true, queuesToWake: ['default'] })
  expect(await claimResultOf(backend, request)).toMatchObject({ jobs: [{ id }], more: false })
})

it('makes the queue ordinary again once no job is parked', async () => {
  await fill(2, ['b', 'a'])
  await claimIds('a', 5)
  await claimIds('a', 5)
  expect(await policyRows()).toBe(1)
  expect(await claimIds('b', 5)).toHaveLength(1)
  await claimIds('b', 5)
  expect(await policyRows()).toBe(0)
})

it('claims jobs that are still parked under a key after the limit was removed', async () => {
  await backend.call('queue.policy', { changes: [{ queue: 'default', maxPerKey: 1 }] })
  const first = await put(backend, { type: 'a', concurrencyKey: 'k' })
  const second = await put(backend, { type: 'a', concurrencyKey: 'k' })
  await put(backend, { type: 'b' })
  expect(await claimIds('a', 5)).toEqual([first.id])
  await backend.call('queue.policy', { changes: [{ queue: 'default', maxPerKey: null }] })
  expect(await claimIds('a', 5)).toEqual([second.id])
})

it.each([
  [{ paused: true }, 0],
  [{ maxInFlight: 1 }, 1],
  [{ fair: true }, 2],
])('applies a change to %o that the first statement of the claim did not see', async (change, count) => {
  await fill(4, ['a', 'b'])
  await backend.call('queue.policy', { changes: [{ queue: 'default', ...change }] })
  await claimAsOther('a', 5)
  const running = await other.query("SELECT FROM holdfast.job WHERE namespace_id = $1 AND state = 'running'", [ns])
  expect(running.rows).toHaveLength(count)
})

it('reads few rows of a long queue with plans that were made for an empty table', async () => {
  await other.query('TRUNCATE holdfast.job; ANALYZE holdfast.job; DISCARD PLANS')
  await fill(2, ['b', 'a'])
  await claimAsOther('a', 5)
  for (let round = 0; round < 5; round += 1) await fill(2_000, ['b', 'a'])
  await claimIds('a', 1_000)
  const rowsRead = async (): Promise<number> => {
    const text = "SELECT seq_tup_read + idx_tup_fetch AS rows FROM pg_stat_xact_user_tables WHERE relname = 'job'"
    return Number((await other.query(text)).rows[0].rows)
  }
  // Holdfast's connections have this setting.
  await other.query('BEGIN; SET LOCAL enable_seqscan = off')
  const before = await rowsRead()
  for (const type of ['a', 'b']) await claimAsOther(type, 10)
  expect((await rowsRead()) - before).toBeLessThan(200)
  await other.query('ROLLBACK')
})
