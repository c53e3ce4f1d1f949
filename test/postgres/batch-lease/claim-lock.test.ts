/** Tests the lock that makes the large claims of a queue run one after another. */
import { expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { ClaimResult } from '#dist/src/backends/protocol/index.js'
import { lookFor } from '../../support/poll.ts'
import { claim, claimOf, complete, grantOf } from '../../support/protocol.ts'
import { at, BatchStore, idsOf, PAUSE_CLAIMS } from './support.ts'

const store = new BatchStore()
const LARGE = 300
/** A claim waits for a quarter of the lease. */
const SHORT_LEASE_MS = 200

/** The lock's key changes every 3 s. A test that needs two claims to share the lock starts early in that period. */
const untilKeyIsNew = () =>
  lookFor('a new key', async () => {
    const [row] = await store.server.query('SELECT (extract(epoch FROM now()) * 1000)::bigint % 3000 < 500 AS is_new')
    return row?.is_new === true || undefined
  })

/** Runs `during` while a large claim holds the lock, and returns the result of that claim. */
async function whileLocked(during: (unlock: () => Promise<unknown>) => Promise<void>): Promise<ClaimResult> {
  await store.server.query(PAUSE_CLAIMS)
  const paused = await store.open({ application_name: 'paused' })
  const blocker = await store.server.connect()
  try {
    await blocker.query('SELECT pg_advisory_lock(1)')
    await untilKeyIsNew()
    const held = grantOf(paused, { workerId: 'holder', limit: LARGE })
    await store.untilWaiting(1)
    await during(() => blocker.query('SELECT pg_advisory_unlock_all()'))
    await blocker.query('SELECT pg_advisory_unlock_all()')
    return await held
  } finally {
    await blocker.end()
  }
}

const claimBriefly = (backend: Backend, limit: number, queue = 'default') =>
  grantOf(backend, { limit, queues: [queue], leaseMs: SHORT_LEASE_MS })

it('a large claim waits for the one before it, and then takes the next jobs', async () => {
  const ids = await store.add(2 * LARGE)
  let second: readonly string[] = []
  const first = await whileLocked(async (unlock) => {
    const waiting = claim(store.backend, { limit: LARGE })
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
    const jobs = await lookFor('the next key', async () => {
      const { jobs } = await claimBriefly(store.backend, LARGE)
      return jobs.length > 0 ? jobs : undefined
    })
    expect(idsOf(jobs)).toEqual(ids.slice(40))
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
