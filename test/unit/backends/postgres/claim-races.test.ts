/** Tests claims next to concurrent claims, acks, enqueues and policy changes. */
import { expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import type { Ack, ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { at, FreshStore, idsOf } from '../../../support/postgres/fresh-store.ts'
import { claim, claimOf, complete, progress, release, sendAck, stored } from '../../../support/protocol.ts'
import { seed } from '../../../support/seeds.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'

const store = new FreshStore()

it('sets a limit while a job is completed with progress, and causes no deadlock', async () => {
  await store.add(50)
  const job = at(await claim(store.backend, { limit: 40 }), 0)
  const operator = await store.open()
  const blocker = await store.server.connect()
  const logBefore = await store.server.log()
  try {
    // Stops the ack after it has locked the policy table.
    await blocker.query('BEGIN')
    await blocker.query('SELECT FROM holdfast.job WHERE id = $1 FOR UPDATE', [job.id])
    const acked = sendAck(store.backend, { ...complete(job), update: { progress: '1', lines: [], maxLogLines: 0 } })
    await store.untilWaiting(1)
    const limited = operator.call('queue.policy', { changes: [{ queue: 'default', maxInFlight: 42 }] })
    await store.untilWaiting(2)
    await blocker.query('COMMIT')
    expect((await Promise.all([acked, limited]))[0]).toBe('applied')
  } finally {
    await blocker.end()
  }
  expect((await store.server.log()).slice(logBefore.length)).not.toMatch(/deadlock detected|lock timeout/)
  expect(await store.server.query("SELECT FROM holdfast.job WHERE state = 'running'")).toHaveLength(39)
})

it('starts the lease and takes the token after a job that arrives during a claim under limits', async () => {
  const [beganAt, arrivedAt] = [1_800_000_000_000, 1_800_000_001_000]
  const addOne = () => store.add(1, () => ({ concurrencyKey: 'tenant' }))
  store.clock.freeze(beganAt)
  const rate = { limit: 2, perMs: 1_000, burst: 2 }
  await store.backend.call('queue.policy', { changes: [{ queue: 'default', fair: true, rate }] })
  const ids = await addOne()
  const blocker = await store.server.connect()
  try {
    // Stops the claim after it has locked the queue, and before it picks jobs.
    await blocker.query('BEGIN')
    await blocker.query('LOCK TABLE holdfast.key_state IN SHARE MODE')
    const claimed = claim(await store.open(), { limit: 2, leaseMs: 30_000 })
    await store.untilWaiting(1)
    store.clock.freeze(arrivedAt)
    ids.push(...(await addOne()))
    await blocker.query('COMMIT')
    expect(idsOf(await claimed)).toEqual(ids)
  } finally {
    await blocker.end()
  }
  expect(await stored(store.backend, at(ids, 1))).toMatchObject({
    createdAt: arrivedAt,
    startedAt: arrivedAt,
    leaseExpiresAt: arrivedAt + 30_000,
  })
  await addOne()
  // The starts count for 1,012 ms. With the time at which the claim began, they would have expired long before.
  store.clock.freeze(arrivedAt + 1_011)
  expect(await claim(store.backend)).toEqual([])
  store.clock.freeze(arrivedAt + 1_012)
  expect(await claim(store.backend)).toHaveLength(1)
})

it(`leases each attempt once with 16 workers, and causes no deadlock (seed ${seed})`, async () => {
  const random = new SeededRandom(seed)
  const ids: string[] = []
  for (let chunk = 0; chunk < 8; chunk += 1)
    ids.push(...(await store.add(1_000, (index) => (index % 50 === 0 ? { deadlineAt: 9e12 } : {}))))
  const leased = new Set<string>()
  const completed: string[] = []

  async function work(backend: Backend, workerId: string): Promise<void> {
    let held: readonly ClaimedJob[] = []
    for (let hasMore = true; hasMore || held.length > 0; ) {
      const [kept, done] = [held.slice(0, held.length >> 2), held.slice(held.length >> 2)]
      const acks: Ack[] = done.map((job) => (random.chance(0.01) ? release(job) : complete(job)))
      for (const { id, kind } of acks) if (kind === 'complete') completed.push(id)
      for (const { id } of acks) leased.delete(id)
      const claims = [claimOf({ workerId, limit: random.pick([5, 40, 150]) })]
      const [{ ackResults, claimResults }] = await Promise.all([
        backend.call('job.ackAndClaim', { acks, claims, resend: false }),
        // A renewal that is in flight while the same jobs are acknowledged.
        random.chance(0.2) && backend.call('lease.renew', { leases: held, leaseMs: 60_000 }),
        kept.length > 0 && progress(backend, at(kept, 0)),
      ])
      expect(ackResults.filter((result) => result !== 'applied')).toEqual([])
      const { jobs, more } = at(claimResults, 0)
      expect(idsOf(jobs).filter((id) => leased.has(id))).toEqual([])
      for (const { id } of jobs) leased.add(id)
      held = [...kept, ...jobs]
      hasMore = more
    }
  }

  const backends: PostgresBackend[] = []
  for (let index = 0; index < 16; index += 1) backends.push(await store.open({ connections: '3' }))
  await Promise.all(backends.map((backend, index) => work(backend, `worker-${index}`)))
  await work(store.backend, 'last')
  expect(completed.sort()).toEqual(ids)
  expect(await store.server.query("SELECT FROM holdfast.job WHERE state = 'running'")).toHaveLength(0)
  expect(await store.server.log()).not.toContain('deadlock detected')
})
