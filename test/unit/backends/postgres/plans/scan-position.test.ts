/** Tests that claims skip the dead rows that a snapshot retains, and still find every ready job. */
import type { Client } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { PostgresDatabase } from '#dist/src/backends/postgres/connection/database.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { idsOf } from '../../../../support/postgres/fresh-store.ts'
import { openBackend } from '../../../../support/postgres/support.ts'
import {
  claim,
  claimOf,
  claimOne,
  claimResultOf,
  complete,
  definition,
  release,
  sendAck,
} from '../../../../support/protocol.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'

// Guarantees: P14.

const DEAD_ROWS = 11_000
const POSITION_LIFETIME_MS = 1_000

let server: PostgresServer
let store: PostgresBackend
let holder: Client
let now = 0

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off', autovacuum: 'off' } })
})
afterAll(() => server.stop())
beforeEach(async () => {
  await server.query('DROP SCHEMA IF EXISTS holdfast CASCADE')
  store = await openBackend(`${server.url}?notify=off`, 'test', { clock: { now: Date.now, monotonic: () => now } })
  holder = await server.connect()
  await holder.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1')
  await server.query(insert('dead', DEAD_ROWS))
  await server.query('SET session_replication_role = replica; DELETE FROM holdfast.job')
})
afterEach(() => {
  vi.restoreAllMocks()
  return Promise.all([store.close(), holder.end()])
})

/** Inserts ready jobs that are older than all enqueued jobs. */
const insert = (name: string, count: number): string =>
  `INSERT INTO holdfast.job (created_at, updated_at, run_at, namespace_id, priority, max_attempts, max_crashes, max_attempts_fixed, id, queue, state, type, payload)
  SELECT 1, 1, 1, 1, 0, 7, 3, false, 'default/${name}' || i, 'default', 'queued', 'task', '{}' FROM generate_series(1, ${count}) AS i`

async function add(count: number, overrides: Partial<JobDefinition> = {}): Promise<string[]> {
  const jobs = Array.from({ length: count }, () => definition(overrides))
  await store.call('job.enqueue', { jobs })
  return idsOf(jobs)
}

const take = async (limit: number): Promise<string[]> => idsOf(await claim(store, { limit }))

/** Runs the two claims after which a queue has a position, and returns a backlog behind that position. */
async function backlogAfterPosition(count: number): Promise<string[]> {
  const ids = await add(2 + count)
  expect([...(await take(1)), ...(await take(1))]).toEqual(ids.slice(0, 2))
  return ids.slice(2)
}

/** Returns how many pages of the database the last statement of `call` reads if it runs again. */
async function pagesOfLastStatement(call: () => Promise<unknown>): Promise<number> {
  const sent = vi.spyOn(PostgresDatabase.prototype, 'query')
  await call()
  const [statement, values] = sent.mock.lastCall ?? []
  sent.mockRestore()
  const client = await server.connect({ options: '-c jit=off -c enable_seqscan=off -c enable_sort=off' })
  try {
    let pages = 0
    // The first run also reads the catalog.
    for (let run = 0; run < 2; run += 1) {
      await client.query('BEGIN')
      const text = `EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) ${statement?.text}`
      const [{ Plan: plan }] = (await client.query(text, [...(values ?? [])])).rows[0]['QUERY PLAN']
      await client.query('ROLLBACK')
      pages = plan['Shared Hit Blocks'] + plan['Shared Read Blocks']
    }
    return pages
  } finally {
    await client.end()
  }
}

it('a claim reads far fewer pages once it has a position', async () => {
  await add(10)
  const fromFront = await pagesOfLastStatement(() => take(1))
  await take(1)
  expect(await pagesOfLastStatement(() => take(1))).toBeLessThan(fromFront / 3)
})

it('keeps the order of a backlog in small and large claims, with acks and with a byte limit', async () => {
  const ids = await backlogAfterPosition(150)
  const claimed: string[] = []
  let jobs = await claim(store, { limit: 3 })
  for (const request of [{ limit: 40 }, { limit: 2 }, { limit: 50, bytes: 100 }, { limit: 5 }, { limit: 200 }]) {
    claimed.push(...idsOf(jobs))
    const acks = jobs.map((job) => complete(job))
    const { claimResults } = await store.call('job.ackAndClaim', { acks, claims: [claimOf(request)], resend: false })
    jobs = claimResults[0]?.jobs ?? []
  }
  expect([...claimed, ...idsOf(jobs)]).toEqual(ids)
})

it('claims a late commit and a released job within a second, ahead of a backlog', async () => {
  const application = await server.connect()
  await application.query(`BEGIN; ${insert('late', 1)}`)
  const ids = await backlogAfterPosition(10)
  const released = await claimOne(store)
  await sendAck(store, release(released))
  await application.query('COMMIT')
  await application.end()
  expect(await take(1)).toEqual([ids[1]])
  now += POSITION_LIFETIME_MS
  expect([...(await take(1)), ...(await take(2))]).toEqual(['default/late1', released.id, ids[2]])
})

it('claims higher priorities first, and jobs before the position ahead of lower priorities', async () => {
  const backlog = await backlogAfterPosition(2)
  const low = await add(1, { priority: -1, runAt: 1 })
  const early = await add(1, { runAt: 1 })
  const high = await add(1, { priority: 1, runAt: 1 })
  expect(await take(10)).toEqual([...high, ...backlog, ...early, ...low])
})

it('reports more jobs if the only ready job is before the position', async () => {
  const backlog = await backlogAfterPosition(1)
  const early = await add(1, { runAt: 1 })
  expect(await claimResultOf(store)).toMatchObject({ jobs: [{ id: backlog[0] }], more: true })
  expect(await take(1)).toEqual(early)
})

it('does not apply the position of one queue to another', async () => {
  const other = await add(2, { queue: 'other', runAt: 1 })
  const backlog = await backlogAfterPosition(1)
  other.push(...(await add(1, { queue: 'other' })))
  expect(idsOf(await claim(store, { queues: ['other', 'default'], limit: 4 }))).toEqual([...other, ...backlog])
})

it.each(['before', 'after'])('claims in exact order if the snapshot ends %s the first claims', async (when) => {
  if (when === 'before') await holder.query('COMMIT')
  await backlogAfterPosition(5)
  if (when === 'after') {
    await holder.query('COMMIT')
    await server.query('VACUUM holdfast.job')
    now += POSITION_LIFETIME_MS
    await take(1)
  }
  const early = await add(1, { runAt: 1 })
  expect(await take(1)).toEqual(early)
})
