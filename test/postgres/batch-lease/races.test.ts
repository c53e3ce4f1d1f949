/** Tests batch leases with concurrent claims. */
import pg from 'pg'
import { expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import type { Ack, ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { SeededRandom } from '../../simulation/random.ts'
import { claim, claimOf, claimResultOf, complete, progress, release, sendAck, stored } from '../../support/protocol.ts'
import { seed } from '../../support/seeds.ts'
import { storeOptions } from '../../support/store-options.ts'
import { at, BatchStore, idsOf, PAUSE_CLAIMS } from './support.ts'

const store = new BatchStore()

it.each(['read committed', 'repeatable read'])(
  'does not take the members of a batch that commits during the claim, with the default isolation %s',
  async (isolation) => {
    const ids = await store.add(50)
    await store.server.query(PAUSE_CLAIMS)
    const options = `-c default_transaction_isolation=${isolation.replace(' ', '\\ ')}`
    const pool = new pg.Pool({ connectionString: store.server.url, application_name: 'paused', options })
    const location = locationOfPool(pool, { notify: false })
    const paused = await PostgresBackend.open({ ...storeOptions('default', { warn: () => {} }), location })
    const blocker = await store.server.connect()
    try {
      await blocker.query('SELECT pg_advisory_lock(1)')
      // Claims that list different queues first do not share a claim lock.
      const late = claimResultOf(paused, { workerId: 'worker-b', limit: 45, queues: ['empty', 'default'] })
      await store.untilWaiting(1)
      expect(idsOf(await claim(store.backend, { limit: 40 }))).toEqual(ids.slice(0, 40))
      await blocker.query('SELECT pg_advisory_unlock(1)')
      const { jobs, more } = await late
      expect({ ids: idsOf(jobs), more }).toEqual({ ids: ids.slice(40, 45), more: true })
    } finally {
      await Promise.all([blocker.end(), paused.close()])
      await pool.end()
    }
  },
)

it('adds no batch to a queue that becomes shared during the claim', async () => {
  await store.add(50)
  await store.server.query(PAUSE_CLAIMS)
  const paused = await store.open({ application_name: 'paused' })
  const blocker = await store.server.connect()
  try {
    await blocker.query('SELECT pg_advisory_lock(1)')
    const late = claim(paused, { limit: 40 })
    await store.untilWaiting(1)
    await blocker.query(
      "INSERT INTO holdfast.queue_policy (namespace_id, queue, paused, limited) VALUES (1, 'default', false, true)",
    )
    await blocker.query('SELECT pg_advisory_unlock(1)')
    expect(await late).toHaveLength(40)
    expect(await store.leases()).toEqual({ rows: 40, members: 0, batches: 0 })
  } finally {
    await blocker.end()
  }
})

it('finds the batches in statements that waited for an earlier release to rewrite them', async () => {
  const ids = await store.add(50)
  const member = at(await claim(store.backend, { limit: 40 }), 0)
  const [reader, claimer] = [await store.open({ connections: '1' }), await store.open({ connections: '1' })]
  // The first call of a session would wait earlier, while it is parsed.
  await Promise.all([stored(reader, member.id), claim(claimer, { queues: ['empty'] })])
  const sweep = await store.server.connect()
  try {
    await sweep.query(`BEGIN; CREATE TEMPORARY TABLE live AS SELECT * FROM holdfast.batch_lease;
      TRUNCATE holdfast.batch_lease; INSERT INTO holdfast.batch_lease SELECT * FROM live`)
    const read = stored(reader, member.id)
    const claimed = claim(claimer, { workerId: 'worker-b', limit: 50 })
    await store.untilWaiting(2)
    await sweep.query('COMMIT')
    expect(idsOf(await claimed)).toEqual(ids.slice(40))
    expect(await read).toMatchObject({ state: 'running' })
  } finally {
    await sweep.end()
  }
})

it('sets a limit while a member is completed with progress, and causes no deadlock', async () => {
  await store.add(50)
  const member = at(await claim(store.backend, { limit: 40 }), 0)
  const operator = await store.open()
  const blocker = await store.server.connect()
  const logBefore = await store.server.log()
  try {
    // Stops the ack's transaction after it has locked the batch.
    await blocker.query('BEGIN')
    await blocker.query('SELECT FROM holdfast.job WHERE id = $1 FOR UPDATE', [member.id])
    const acked = sendAck(store.backend, { ...complete(member), update: { progress: '1', lines: [], maxLogLines: 0 } })
    await store.untilWaiting(1)
    const limited = operator.call('queue.policy', { changes: [{ queue: 'default', maxInFlight: 42 }] })
    await store.untilWaiting(2)
    await blocker.query('COMMIT')
    expect((await Promise.all([acked, limited]))[0]).toBe('applied')
  } finally {
    await blocker.end()
  }
  expect((await store.server.log()).slice(logBefore.length)).not.toMatch(/deadlock detected|lock timeout/)
  expect(await store.leases()).toEqual({ rows: 39, members: 0, batches: 0 })
})

/** Opens five batches of other workers, so that claims start after the last member. */
async function openBatches(): Promise<readonly ClaimedJob[]> {
  const members: ClaimedJob[] = []
  for (const workerId of ['b', 'c', 'd', 'e', 'f'])
    members.push(...(await claim(store.backend, { workerId, limit: 32 })))
  return members
}

it('respects priorities and finds every job while other workers have many batches', async () => {
  const ids = await store.add(163)
  const [low] = await store.add(1, () => ({ priority: -1, runAt: 1 }))
  const released = at(await openBatches(), 40)
  await sendAck(store.backend, release(released))
  const [high] = await store.add(1, () => ({ priority: 1 }))
  const claimed = idsOf(await claim(store.backend, { limit: 10 }))
  expect([claimed[0], claimed.at(-1)]).toEqual([high, low])
  expect(claimed.slice(1, -1).sort()).toEqual([released.id, ...ids.slice(160)])
})

it("claims in exact order next to a worker's own batches", async () => {
  await store.add(400)
  const members: ClaimedJob[] = []
  for (let batch = 0; batch < 5; batch += 1) members.push(...(await claim(store.backend, { limit: 32 })))
  for (const member of members.slice(0, 5)) {
    await sendAck(store.backend, release(member))
    expect(idsOf(await claim(store.backend))).toEqual([member.id])
  }
})

it('claims a released job before the backlog is drained while other workers have many batches', async () => {
  await store.add(1_000)
  const released = at(await openBatches(), 0)
  await sendAck(store.backend, release(released))
  const claimed: string[] = []
  while (!claimed.includes(released.id)) claimed.push(...idsOf(await claim(store.backend)))
  expect(claimed.length).toBeLessThan(500)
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
  for (let index = 0; index < 16; index += 1)
    backends.push(await store.open({ connections: '3', batch_lease: index % 8 === 0 ? 'off' : 'on' }))
  await Promise.all(backends.map((backend, index) => work(backend, `worker-${index}`)))
  await work(store.backend, 'last')
  expect(completed.sort()).toEqual(ids)
  expect(await store.leases()).toEqual({ rows: 0, members: 0, batches: 0 })
  expect(await store.server.log()).not.toContain('deadlock detected')
}, 120_000)
