/** Tests the lock that makes the large claims of a queue run one after another. */
import { randomBytes } from 'node:crypto'
import pg from 'pg'
import { expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import type { ClaimResult } from '#dist/src/backends/protocol/index.js'
import { pollFor } from '../../support/poll.ts'
import { claim, claimOf, claimResultOf, complete } from '../../support/protocol.ts'
import { storeOptions } from '../../support/store-options.ts'
import { at, BatchStore, idsOf, PAUSE_CLAIMS } from './support.ts'

const store = new BatchStore()
const LARGE = 300
/** A claim waits for a quarter of the lease. */
const SHORT_LEASE_MS = 200
/** The lock's key changes with the server's clock, once in this period. */
const KEY_PERIOD_MS = 3_000

/**
 * Runs `during` while a large claim holds the lock, and returns the result of that claim. The server's clock is frozen,
 * so all claims use the same key.
 */
async function whileLocked(during: (unlock: () => Promise<unknown>) => Promise<void>): Promise<ClaimResult> {
  await store.server.query(PAUSE_CLAIMS)
  // The application's pool has no lock timeout that would end the pause.
  const pool = new pg.Pool({ connectionString: store.server.url, application_name: 'paused' })
  const location = locationOfPool(pool, { notify: false })
  const paused = await PostgresBackend.open({ ...storeOptions('default'), location })
  const blocker = await store.server.connect()
  try {
    await blocker.query('SELECT pg_advisory_lock(1)')
    store.clock.freeze(store.clock.now())
    const held = claimResultOf(paused, { workerId: 'holder', limit: LARGE })
    await store.untilWaiting(1)
    await during(() => blocker.query('SELECT pg_advisory_unlock_all()'))
    await blocker.query('SELECT pg_advisory_unlock_all()')
    return await held
  } finally {
    await Promise.all([blocker.end(), paused.close()])
    await pool.end()
  }
}

const claimBriefly = (backend: Backend, limit: number, queue = 'default') =>
  claimResultOf(backend, { limit, queues: [queue], leaseMs: SHORT_LEASE_MS })

/** Repeats a large claim like a worker does after a timeout. */
const claimUntilServed = (leaseMs: number) =>
  pollFor('claimed jobs', async () => {
    const jobs = await claim(store.backend, { limit: LARGE, leaseMs })
    return jobs.length > 0 ? jobs : undefined
  })

it('a large claim waits for the one before it, and then takes the next jobs', async () => {
  const ids = await store.add(2 * LARGE)
  let second: readonly string[] = []
  const first = await whileLocked(async (unlock) => {
    const waiting = claimUntilServed(30_000)
    await store.untilWaiting(2)
    await unlock()
    second = idsOf(await waiting)
  })
  expect([idsOf(first.jobs), second]).toEqual([ids.slice(0, LARGE), ids.slice(LARGE)])
})

it('a claim that gives up waiting applies its acks and reports more jobs, and a later claim gets them', async () => {
  const ids = await store.add(40 + LARGE)
  const acks = (await claim(store.backend, { limit: 40 })).map((job) => complete(job))
  await whileLocked(async () => {
    const claims = [claimOf({ limit: LARGE, leaseMs: SHORT_LEASE_MS })]
    const { ackResults, claimResults } = await store.backend.call('job.ackAndClaim', { acks, claims, resend: false })
    expect(ackResults).toEqual(acks.map(() => 'applied'))
    expect(at(claimResults, 0)).toMatchObject({ jobs: [], more: true })
    // The holder never finishes, like a worker that has frozen while it receives its reply.
    store.clock.advance(KEY_PERIOD_MS)
    expect(idsOf(await claimUntilServed(SHORT_LEASE_MS))).toEqual(ids.slice(40))
  })
})

it('commits the acks of a call before its claim waits', async () => {
  await store.add(40)
  const acks = (await claim(store.backend, { limit: 40 })).map((job) => complete(job))
  await whileLocked(async (unlock) => {
    const claims = [claimOf({ limit: LARGE })]
    const call = store.backend.call('job.ackAndClaim', { acks, claims, resend: false })
    await store.untilWaiting(2)
    expect(await store.leases()).toEqual({ rows: 0, members: 0, batches: 0 })
    await unlock()
    await call
  })
})

it('a claim that gives up waiting takes no jobs from its later queues', async () => {
  await store.backend.call('queue.policy', { changes: [{ queue: 'limited', maxInFlight: 5 }] })
  await store.add(3, () => ({ queue: 'limited' }))
  await store.add(LARGE)
  await whileLocked(async () => {
    const queues = ['default', 'limited']
    const result = await claimResultOf(store.backend, { limit: LARGE, queues, leaseMs: SHORT_LEASE_MS })
    expect(result).toMatchObject({ jobs: [], more: true })
  })
})

it('a claim that gives up waiting leaves the jobs of a later topic for the next claim', async () => {
  const changes = [{ topic: 'orders', partitions: 1, kind: 'register' as const }]
  await store.backend.call('topic.describe', { changes, backlogs: null })
  const ids = await store.add(1, () => ({ queue: 'orders', keyHash: 0 }))
  const request = { limit: LARGE, queues: ['default', 'orders'], partitions: { orders: [0] }, leaseMs: SHORT_LEASE_MS }
  await whileLocked(async () => {
    expect(await claimResultOf(store.backend, request)).toEqual({ jobs: [], more: true, dueInMs: null, deadlined: [] })
  })
  expect(idsOf(await claim(store.backend, request))).toEqual(ids)
})

it('counts the wait in the time until the next job is due', async () => {
  await store.add(1, () => ({ delayMs: 60_000 }))
  await whileLocked(async (unlock) => {
    const { dueInMs: before } = await claimResultOf(await store.open(), { limit: 0 })
    const waiting = claimResultOf(store.backend, { limit: LARGE })
    await store.untilWaiting(2)
    store.clock.advance(500)
    await unlock()
    expect(Number(before) - Number((await waiting).dueInMs)).toBe(500)
  })
})

it('a resent claim returns the jobs that its original leases after waiting', async () => {
  const ids = await store.add(2 * LARGE)
  await whileLocked(async (unlock) => {
    const original = claimOf({ limit: LARGE })
    const sent = store.backend.call('job.ackAndClaim', { acks: [], claims: [original], resend: false })
    await store.untilWaiting(2)
    const resent = store.backend.call('job.ackAndClaim', {
      acks: [],
      claims: [{ ...original, limit: 0 }],
      resend: true,
    })
    await store.untilWaiting(3)
    await unlock()
    for (const { claimResults } of await Promise.all([sent, resent]))
      expect(idsOf(at(claimResults, 0).jobs)).toEqual(ids.slice(LARGE))
  })
})

it('does not delay the claims that follow a few large inputs', async () => {
  await store.add(4, () => ({ payload: JSON.stringify(randomBytes(1_500).toString('hex')) }))
  await claim(store.backend, { limit: LARGE, bytes: 4_000 })
  await whileLocked(async () => {
    expect((await claimBriefly(store.backend, LARGE)).jobs.length).toBe(2)
  })
})

it('does not delay small claims, other queues, or claims of jobs that cannot be members', async () => {
  await store.add(40, () => ({ queue: 'other' }))
  await store.add(2 * LARGE + 10, () => ({ deadlineAt: 9e12 }))
  await claim(store.backend, { limit: LARGE })
  const fresh = await store.open()
  await whileLocked(async () => {
    const results = [
      await claimBriefly(fresh, 10),
      await claimBriefly(fresh, LARGE, 'other'),
      await claimBriefly(store.backend, LARGE),
    ]
    expect(results.map(({ jobs }) => jobs.length)).toEqual([10, 40, LARGE])
  })
})

it("restores the session's lock timeout after a wait", async () => {
  const [holder, waiter] = [await store.server.connect(), await store.server.connect()]
  try {
    await holder.query('SELECT pg_advisory_lock(7)')
    await waiter.query("BEGIN; SET LOCAL lock_timeout = '9s'")
    const { rows } = await waiter.query(
      "SELECT holdfast.claim_lock_wait(7, 1) AS held, holdfast.claim_lock_wait(8, 1) AS free, current_setting('lock_timeout') AS setting",
    )
    expect(rows).toEqual([{ held: false, free: true, setting: '9s' }])
  } finally {
    await Promise.all([holder.end(), waiter.end()])
  }
})
