/**
 * Tests when batches are opened, spilled and deleted. The conformance suites test the behaviour of members, in
 * `postgres-batch-lease.test.ts`.
 */
import { describe, expect, it } from 'vitest'
import type { Ack, ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { runInProcess } from '../../support/cli.ts'
import {
  claim,
  claimOf,
  claimResultOf,
  complete,
  definition,
  picture,
  progress,
  release,
  renew,
  sendAck,
  stored,
} from '../../support/protocol.ts'
import { at, BatchStore, idsOf } from './support.ts'

const store = new BatchStore()

const send = async (acks: readonly Ack[], limit?: number) =>
  store.backend.call('job.ackAndClaim', {
    acks,
    claims: limit === undefined ? [] : [claimOf({ limit })],
    resend: false,
  })

/** Enqueues 50 jobs and claims 40 of them. */
async function openBatch(leaseMs = 30_000): Promise<readonly ClaimedJob[]> {
  await store.add(50)
  return claim(store.backend, { limit: 40, leaseMs })
}

describe('a claim', () => {
  it.each([
    { batch_lease: 'on', jobs: 31, leases: { rows: 31, members: 0, batches: 0 } },
    { batch_lease: 'on', jobs: 32, leases: { rows: 0, members: 32, batches: 1 } },
    { batch_lease: 'on', jobs: 1_000, leases: { rows: 0, members: 1_000, batches: 1 } },
    { batch_lease: '2', jobs: 2, leases: { rows: 0, members: 2, batches: 1 } },
    { batch_lease: 'off', jobs: 100, leases: { rows: 100, members: 0, batches: 0 } },
  ])(
    'of $jobs jobs with batch_lease=$batch_lease has $leases.members members',
    async ({ batch_lease, jobs, leases }) => {
      const ids = await store.add(jobs)
      const claimed = await claim(await store.open({ batch_lease }), { limit: 1_000 })
      expect(idsOf(claimed)).toEqual(ids)
      expect(await store.leases()).toEqual(leases)
      await send(claimed.map((job) => complete(job)))
      expect(await store.leases()).toEqual({ rows: 0, members: 0, batches: 0 })
    },
  )

  it('leases jobs with a deadline or a large input in their own rows, and keeps the order', async () => {
    const large = JSON.stringify(Array.from({ length: 600 }, (_, index) => Math.sin(index)))
    const ids = await store.add(60, (index) => [{}, { deadlineAt: 9e12 }, {}, { payload: large }, {}][index % 5] ?? {})
    const claimed = await claim(store.backend, { limit: 60 })
    expect(idsOf(claimed)).toEqual(ids)
    expect(await store.leases()).toEqual({ rows: 24, members: 36, batches: 1 })
    const { ackResults } = await send(
      claimed.map((job) => complete(job)),
      1,
    )
    expect(new Set(ackResults)).toEqual(new Set(['applied']))
    expect(await store.leases()).toEqual({ rows: 0, members: 0, batches: 0 })
  })

  it('returns the same fields for a member as for a job that is leased in its row', async () => {
    const awkward = 'a\u0001b\u0002"\\ é😀'
    const variants = [
      {},
      { type: 'other', maxAttempts: 2, maxAttemptsFixed: true, maxCrashes: 9 },
      { payload: JSON.stringify(awkward), metadata: { awkward }, traceId: awkward, concurrencyKey: `k${awkward}` },
      { payload: Uint8Array.of(0, 1, 2, 255), timeoutMs: 5, keepResultMs: 0 },
      { payload: '' },
    ]
    const fields = async (batch_lease: string) => {
      await store.add(variants.length, (index) => variants[index] ?? {})
      const jobs = await claim(await store.open({ batch_lease }), { limit: 10 })
      return jobs.map(({ id: _id, token: _token, waitedMs: _waitedMs, ...rest }) => rest)
    }
    expect(await fields('1')).toEqual(await fields('off'))
    expect(await store.leases()).toEqual({ rows: 5, members: 5, batches: 1 })
  })

  it('skips members, and reports no more jobs when only members are left', async () => {
    const members = await openBatch()
    const rest = await claimResultOf(store.backend, { workerId: 'worker-b', limit: 10 })
    expect(rest).toMatchObject({ jobs: { length: 10 }, more: false })
    expect(new Set(idsOf([...members, ...rest.jobs])).size).toBe(50)
  })

  it('uses row leases after the queue was nearly empty, and batches again once it finds a backlog', async () => {
    await claim(store.backend, { limit: 40 })
    await store.add(100)
    await claim(store.backend, { limit: 40 })
    expect(await store.leases()).toEqual({ rows: 40, members: 0, batches: 0 })
    await claim(store.backend, { limit: 40 })
    expect(await store.leases()).toEqual({ rows: 40, members: 40, batches: 1 })
  })

  it('that is resent returns the same members', async () => {
    await store.add(50)
    const claims = [claimOf({ limit: 40 })]
    const leases = async (resend: boolean) => {
      const { claimResults } = await store.backend.call('job.ackAndClaim', { acks: [], claims, resend })
      return at(claimResults, 0).jobs.map(({ id, token, attempt }) => ({ id, token, attempt }))
    }
    expect(await leases(false)).toEqual(await leases(true))
  })
})

describe('a batch', () => {
  it.each([null, 0])('shrinks as its members complete, with a retention of %s', async (retentionMs) => {
    const acks = (await openBatch()).map((job) => ({ ...complete(job), retentionMs }))
    await send(acks.slice(0, 10))
    expect(await store.leases()).toEqual({ rows: 0, members: 30, batches: 1 })
    await send(acks.slice(10, 39), 0)
    expect(await store.leases()).toEqual({ rows: 0, members: 1, batches: 1 })
    await send(acks.slice(39))
    expect(await store.leases()).toEqual({ rows: 0, members: 0, batches: 0 })
  })

  it('spills only the members that report progress, renew or are released', async () => {
    const members = await openBatch()
    expect(await progress(store.backend, at(members, 0))).toBe('applied')
    expect(await renew(store.backend, at(members, 1))).toBe('renewed')
    expect(await sendAck(store.backend, release(at(members, 2)))).toBe('applied')
    expect(await store.leases()).toEqual({ rows: 2, members: 37, batches: 1 })
    expect(idsOf(await claim(store.backend))).toEqual([at(members, 2).id])
  })

  it("rejects a member's token for another job, and a changed token", async () => {
    const members = await openBatch()
    const { id, token } = at(members, 0)
    const forged = [
      at(members, 1).token,
      `${token}0`,
      `1${token}`,
      token.replace(/0$/, '999'),
      token.replace('.b.', '.'),
    ]
    for (const other of forged) expect(await sendAck(store.backend, complete({ id, token: other }))).toBe('leaseLost')
    for (const member of members.slice(0, 2)) expect(await sendAck(store.backend, complete(member))).toBe('applied')
  })

  it('rejects a wrong token for a job that is leased in its row, in the same call as a member', async () => {
    const member = at(await openBatch(), 0)
    const { id, token } = at(await claim(store.backend), 0)
    const { ackResults } = await send([complete(member), complete({ id, token: `${token}0` })])
    expect(ackResults).toEqual(['applied', 'leaseLost'])
  })

  it('is spilled for the reaper once it has expired', async () => {
    const members = await openBatch(0)
    const { expired } = await store.backend.call('lease.reap', { decisions: [], limit: 100 })
    expect(expired.map(({ token }) => token).sort()).toEqual(members.map(({ token }) => token).sort())
    expect(await store.leases()).toEqual({ rows: 40, members: 0, batches: 0 })
  })

  it('counts towards a limit that is set later', async () => {
    await openBatch()
    await store.backend.call('queue.policy', { changes: [{ queue: 'default', maxInFlight: 42 }] })
    expect(await claim(store.backend, { limit: 10 })).toHaveLength(2)
  })

  it('completes its members after the table was rewritten', async () => {
    await store.add(7, () => ({ queue: 'removed' }))
    const members = await openBatch()
    await store.server.query("DELETE FROM holdfast.job WHERE queue = 'removed'")
    await store.server.query('VACUUM FULL holdfast.job')
    const { ackResults } = await send(members.map((job) => complete(job)))
    expect(new Set(ackResults)).toEqual(new Set(['applied']))
    const archived = await store.server.query<{ id: string }>('SELECT id FROM holdfast.archive ORDER BY seq')
    expect(idsOf(archived)).toEqual(idsOf(members))
    expect(await store.leases()).toEqual({ rows: 0, members: 0, batches: 0 })
  })
})

it('shows the same in every read before and after a spill', async () => {
  await store.add(1, () => ({ idempotencyKey: 'key' }))
  const members = await openBatch()
  const { backend, server } = store
  const ids = idsOf(await server.query<{ id: string }>('SELECT id FROM holdfast.job ORDER BY seq'))
  const reads = async () => ({
    job: await picture(backend, at(ids, 7)),
    duplicate: (await backend.call('job.enqueue', { jobs: [definition({ idempotencyKey: 'key' })] })).results,
    states: await backend.call('job.states', { ids }),
    positions: await backend.call('job.position', { ids, limit: 100 }),
    counts: (await backend.call('queue.stats', { queues: null })).queues.map(({ counts }) => counts),
    capped: (await backend.call('queue.stats', { queues: ['default'], atMost: 4 })).queues.map(({ counts }) => counts),
    view: await server.query('SELECT * FROM holdfast.jobs ORDER BY id'),
  })
  const before = await reads()
  expect(before.counts).toMatchObject([{ queued: 11, running: members.length }])
  expect(before.duplicate).toMatchObject([{ state: 'running' }])
  await server.query('SELECT holdfast.batch_lease_spill(namespace_id, token, NULL) FROM holdfast.batch_lease')
  expect(await store.leases()).toEqual({ rows: 40, members: 0, batches: 0 })
  expect(await reads()).toEqual(before)
})

describe('a statement that treats a member as a queued job', () => {
  const change = (text: string, id: string) => store.server.query(`${text} WHERE id = $1 RETURNING id`, [id])

  it.each([
    ['claims', "UPDATE holdfast.job SET state = 'running', token = 'other'"],
    ['parks', 'UPDATE holdfast.job SET parked = true'],
    ['deletes', 'DELETE FROM holdfast.job'],
  ])('and %s it skips the job', async (_verb, text) => {
    const member = at(await openBatch(), 3)
    const before = await stored(store.backend, member.id)
    expect(await change(text, member.id)).toEqual([])
    expect(await stored(store.backend, member.id)).toEqual(before)
    expect(await sendAck(store.backend, complete(member))).toBe('applied')
    expect(await store.leases()).toEqual({ rows: 0, members: 39, batches: 1 })
  })

  it('and signals it changes the running job', async () => {
    const member = at(await openBatch(), 3)
    expect(await change('UPDATE holdfast.job SET signals = 1, has_history = true', member.id)).toHaveLength(1)
    const rows = await store.server.query('SELECT state, token, signals FROM holdfast.job WHERE id = $1', [member.id])
    expect(rows).toEqual([{ state: 'running', token: member.token, signals: 1 }])
  })

  it('and edits it fails with a conflict', async () => {
    const member = at(await openBatch(), 3)
    await expect(change(`UPDATE holdfast.job SET payload = '2'`, member.id)).rejects.toMatchObject({ code: '40001' })
  })

  it('needs no privilege on the batches', async () => {
    const member = at(await openBatch(), 3)
    const client = await store.server.connect()
    try {
      await client.query(`BEGIN; CREATE ROLE earlier; GRANT USAGE ON SCHEMA holdfast TO earlier;
        GRANT SELECT, DELETE ON holdfast.job TO earlier; SET ROLE earlier`)
      const { rows } = await client.query('DELETE FROM holdfast.job RETURNING id')
      expect(rows).toHaveLength(10)
      expect(idsOf(rows)).not.toContain(member.id)
    } finally {
      await client.end()
    }
  })
})

it('doctor reports a disabled guard trigger', async () => {
  const doctor = async () => (await runInProcess(['doctor', '--url', store.server.url])).stdout
  expect(await doctor()).toMatch(/batchLeaseTriggers\W+enabled/)
  await store.server.query('ALTER TABLE holdfast.job DISABLE TRIGGER batch_lease_guard')
  expect(await doctor()).toMatch(/batchLeaseTriggers\W+disabled[\s\S]*ENABLE TRIGGER/)
})
