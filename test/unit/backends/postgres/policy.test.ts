/**
 * Tests that a policy change is atomic for all workers: claims in flight finish first, later claims see it, and limited
 * claims are serialized.
 */
import { randomBytes } from 'node:crypto'
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { Statements, valuesFor } from '#dist/src/backends/postgres/statement.js'
import type { Row } from '#dist/src/backends/sql/plan.js'
import type { StatementName } from '#dist/src/backends/sql/statement-name.js'
import { eventually } from '../../../support/event.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import {
  claim,
  claimOf,
  claimOne,
  claimResultOf,
  complete,
  definition,
  put,
  sendAck,
} from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'

// Guarantees: Q6.

const statements = new Statements('holdfast')
const ASKED = { worker_id: 'other', nonce: 'n', lease_ms: 60_000, force: 0, ordinal: 0 }

let server: PostgresServer
let other: Client
let backend: PostgresBackend
let ns: number

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
  other = await server.connect()
})
afterAll(async () => {
  await other.end()
  await server.stop()
})
beforeEach(async () => {
  const namespace = `policy-${randomBytes(6).toString('hex')}`
  backend = await openBackend(server.url, namespace)
  ns = Number(
    (await other.query('SELECT namespace_id FROM holdfast.namespace WHERE name = $1', [namespace])).rows[0]
      .namespace_id,
  )
  return () => backend.close()
})

function run(name: StatementName, row: Row): Promise<{ rows: unknown[] }> {
  const statement = statements.get(name)
  return other.query(statement.text, valuesFor(statement, ns, { rows: [row] }))
}

/** Whether any session is waiting for a lock. */
const isWaiting = async (): Promise<boolean> =>
  Number((await server.query('SELECT count(*) AS n FROM pg_locks WHERE NOT granted'))[0]?.n) > 0

it.each([{ paused: true }, { maxInFlight: 1 }])('setting %o waits for a claim in flight', async (change) => {
  await put(backend, { queue: 'a' })
  await put(backend, { queue: 'a' })
  await other.query('BEGIN')
  const { rows } = await run('job_claim', { ...ASKED, queues: ['a'], limit: 1 })
  expect(rows).toHaveLength(2)
  let isAnswered = false
  const changed = backend.call('queue.policy', { changes: [{ queue: 'a', ...change }], usage: ['a'] }).then((reply) => {
    isAnswered = true
    return reply
  })
  await eventually(isWaiting, 'the policy to wait')
  const claimed = claim(backend, { queues: ['a'], limit: 5 })
  expect(isAnswered).toBe(false)
  await other.query('COMMIT')
  expect((await changed).usage[0]).toMatchObject({ inFlight: 1 })
  expect(await claimed).toEqual([])
})

it('serializes claims under a limit, so that each counts the jobs of the previous one', async () => {
  await backend.call('queue.policy', { changes: [{ queue: 'a', maxInFlight: 3 }] })
  await backend.call('job.enqueue', { jobs: Array.from({ length: 9 }, () => definition({ queue: 'a' })) })
  await other.query('BEGIN')
  await run('queue_lock', { queue: 'a' })
  const claims = Promise.all([1, 2, 3, 4].map((n) => claim(backend, { workerId: `w${n}`, queues: ['a'], limit: 2 })))
  await eventually(isWaiting, 'the claims to wait')
  // An earlier release takes only the row lock.
  await other.query(
    `UPDATE holdfast.job SET state = 'running', lease_expires_at = 9e15
    WHERE seq = (SELECT min(seq) FROM holdfast.job WHERE namespace_id = $1 AND state = 'queued')`,
    [ns],
  )
  await other.query('COMMIT')
  expect((await claims).flat()).toHaveLength(2)
})

it("concurrent connections never exceed a queue's limits while also claiming from an unlimited queue", async () => {
  const backends = await Promise.all(
    Array.from({ length: 6 }, () => openBackend(`${server.url}?connections=2`, 'many')),
  )
  const [first] = backends as [PostgresBackend]
  await first.call('queue.policy', { changes: [{ queue: 'a', maxInFlight: 5, maxPerKey: 2 }] })
  const jobs = Array.from({ length: 60 }, (_, n) => definition({ queue: 'a', concurrencyKey: `k${n % 4}` }))
  const free = Array.from({ length: 60 }, () => definition({ queue: 'b' }))
  await first.call('job.enqueue', { jobs: [...jobs, ...free] })
  const done = new Set<string>()
  const work = async (backend: PostgresBackend, n: number): Promise<void> => {
    while (done.size < 120) {
      const queues = n % 2 === 0 ? ['a', 'b'] : ['b', 'a']
      for (const job of await claim(backend, { workerId: `w${n}`, queues, limit: 3 })) {
        const { usage } = await backend.call('queue.policy', { changes: [], usage: ['a'] })
        expect(usage[0]?.inFlight).toBeLessThanOrEqual(5)
        expect(await sendAck(backend, complete(job))).toBe('applied')
        done.add(job.id)
      }
    }
  }
  await Promise.all(backends.map(work))
  expect(done.size).toBe(120)
  await Promise.all(backends.map((each) => each.close()))
})

it('one limited queue adds no statements for 199 other queues, and is served in order', async () => {
  const queues = Array.from({ length: 200 }, (_, index) => `l${index}`)
  await backend.call('queue.policy', { changes: [{ queue: 'l100', maxInFlight: 1 }], usage: [] })
  const served = async (filled: readonly string[], limit: number) => {
    for (const queue of filled) await put(backend, { queue })
    const sent = vi.spyOn(Statements.prototype, 'get')
    const jobs = await claim(backend, { queues, limit })
    const names = sent.mock.calls.map(([name]) => name)
    sent.mockRestore()
    return { queues: jobs.map(({ queue }) => queue), names }
  }
  expect(await served(['l150', 'l5'], 5)).toEqual({ queues: ['l5', 'l150'], names: ['job_claim'] })
  expect(await served(['l150', 'l100', 'l100', 'l5', 'l5'], 1)).toEqual({ queues: ['l5'], names: ['job_claim'] })
  const all = await served([], 5)
  expect(all.queues).toEqual(['l5', 'l100', 'l150'])
  expect(all.names.filter((name) => name === 'job_claim')).toHaveLength(2)
})

const throttleCounts = async (): Promise<readonly number[]> =>
  (await backend.call('queue.policy', { changes: [], usage: ['a'] })).usage.flatMap(({ throttles }) =>
    throttles.map(({ count }) => count),
  )

const ONE_PER_HOUR = { limit: 1, perMs: 3_600_000, burst: 1 }

/** Leaves the queue `a` with one running job, two waiting jobs, and two counted throttles. */
async function fillToLimit(limits: object) {
  await backend.call('queue.policy', { changes: [{ queue: 'a', ...limits }] })
  for (let n = 0; n < 3; n += 1) await put(backend, { queue: 'a', concurrencyKey: 'k' })
  const running = await claimOne(backend, { queues: ['a'], limit: 3 })
  await claim(backend, { queues: ['a'] })
  return running
}

// Guarantees: Q2.
it.each([
  [{ maxInFlight: 1 }, 'IN_FLIGHT_EXCEEDED'],
  [{ maxInFlight: 1, fair: true }, 'IN_FLIGHT_EXCEEDED'],
  [{ rate: ONE_PER_HOUR }, 'RATE_EXCEEDED'],
  [{ maxPerKey: 1 }, 'KEY_LIMIT_EXCEEDED'],
  [{ ratePerKey: ONE_PER_HOUR }, 'KEY_LIMIT_EXCEEDED'],
])('one statement skips and counts a queue that is full under %j, without its lock', async (limits, reason) => {
  await fillToLimit(limits)
  const { id } = await put(backend, { queue: 'b' })
  await other.query('BEGIN')
  await run('queue_lock', { queue: 'a' })
  const sent = vi.spyOn(Statements.prototype, 'get')
  const result = await claimResultOf(backend, { queues: ['a', 'b'] })
  const names = sent.mock.calls.flat()
  sent.mockRestore()
  await other.query('ROLLBACK')
  expect(result).toMatchObject({ jobs: [{ id }], throttled: [{ queue: 'a', reason }], limited: ['a'] })
  expect(names).toEqual(['job_claim'])
  expect(await throttleCounts()).toEqual([3])
})

it('counts every throttle of concurrent claims', async () => {
  await fillToLimit({ maxInFlight: 1 })
  await Promise.all(Array.from({ length: 30 }, () => claim(backend, { queues: ['a'] })))
  expect(await throttleCounts()).toEqual([32])
})

it('uses the slot that an ack in the same call frees', async () => {
  const acks = [complete(await fillToLimit({ maxInFlight: 1 }))]
  const reply = await backend.call('job.ackAndClaim', { acks, claims: [claimOf({ queues: ['a'] })], resend: false })
  expect(reply.claimResults[0]?.jobs).toHaveLength(1)
})

it.each([
  ['this release', (namespace: number) => `SELECT holdfast.queue_lock(${namespace}, 'a')`],
  [
    'an earlier release',
    (namespace: number) => `SELECT FROM holdfast.queue_policy WHERE namespace_id = ${namespace} FOR NO KEY UPDATE`,
  ],
])('a wait behind claims of %s fails only if the lock never changes hands', async (_, lockSql) => {
  await backend.call('queue.policy', { changes: [{ queue: 'a', maxInFlight: 5 }] })
  await put(backend, { queue: 'a' })
  const waiters = (count: number) =>
    eventually(
      async () => (await server.query('SELECT FROM pg_locks WHERE NOT granted')).length === count,
      `${count} sessions to wait`,
    )
  const [second, last] = [await server.connect(), await server.connect()]
  await other.query(`BEGIN; ${lockSql(ns)}`)
  const handedOver = second.query(`BEGIN; ${lockSql(ns)}`)
  await waiters(1)
  await last.query("SET lock_timeout = '3s'")
  const waited = last.query(`SELECT is_busy FROM holdfast.queue_lock(${ns}, 'a')`)
  await waiters(2)
  await other.query('COMMIT')
  await handedOver
  expect((await waited).rows).toEqual([{ is_busy: true }])
  expect(await claimResultOf(backend, { queues: ['a'] })).toMatchObject({ jobs: [], unavailable: ['a'] })
  await Promise.all([second.end(), last.end()])
})
