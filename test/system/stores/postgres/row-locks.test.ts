/** A row that another session keeps locked delays only the work that needs it. */
import { randomBytes } from 'node:crypto'
import type { WorkerInfo } from 'holdfast'
import { type ConnectOptions, connect, defineJob, type Holdfast, handle } from 'holdfast'
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Ack, ClaimedJob, LeaseRef } from '#dist/src/backends/protocol/index.js'
import { clientInternals } from '#dist/src/client/client-internals.js'
import { readBlockedJobs } from '#dist/src/observe/findings/blocked-jobs.js'
import { retryUntil } from '../../../support/event.ts'
import { QUEUE, setPolicy } from '../../../support/keys.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { ACKS, claim, claimOf, claimResultOf, definition, put, requeue } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { captureWarnings } from '../../../support/warnings.ts'

// Guarantees: P15.

let server: PostgresServer
let tx: Client
let backend: Backend
let namespace: string

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
  tx = await server.connect({ application_name: 'forgetful' })
})
afterAll(() => tx.end().then(() => server.stop()))
beforeEach(async () => {
  namespace = `t${randomBytes(5).toString('hex')}`
  // In pooler mode, the connection has no lock timeout of its own.
  backend = await openBackend(`${server.url}?pooler=transaction&connections=1`, namespace, { limits: { skipMs: 200 } })
  await tx.query('BEGIN')
  return () => tx.query('ROLLBACK').then(() => backend.close())
})

const idsOf = (jobs: readonly { readonly id: string }[]): string[] => jobs.map(({ id }) => id)
const lock = (jobs: readonly { readonly id: string }[]) =>
  tx.query('SELECT FROM holdfast.job WHERE id = ANY ($1) FOR UPDATE', [idsOf(jobs)])

async function running(length: number, leaseMs = 60_000): Promise<readonly ClaimedJob[]> {
  await backend.call('job.enqueue', { jobs: Array.from({ length }, () => definition()) })
  return claim(backend, { limit: length, leaseMs })
}

async function client(options: ConnectOptions = {}): Promise<Holdfast> {
  const hf = await connect(server.url, { namespace, logger: captureWarnings().logger, ...options })
  onTestFinished(() => hf.close())
  return hf
}

type Send = (leases: readonly LeaseRef[]) => Promise<readonly string[]>
const UPDATE = { progress: '1', lines: [], maxLogLines: 10 }
const ack =
  (toAck: (lease: LeaseRef) => Ack): Send =>
  async (leases) =>
    (
      await backend.call('job.ackAndClaim', {
        acks: leases.map((lease) => toAck(lease)),
        claims: [claimOf({ limit: 0 })],
        resend: false,
      })
    ).ackResults
const renew: Send = async (leases) => (await backend.call('lease.renew', { leases, leaseMs: 60_000 })).outcomes
const update: Send = async (leases) =>
  (await backend.call('job.update', { updates: leases.map(({ id, token }) => ({ id, token, ...UPDATE })) })).ackResults
const reap: Send = async (leases) =>
  (await backend.call('lease.reap', { decisions: leases.map(requeue), limit: 1 })).ackResults

/** Resends like a worker. On a busy machine, the search for the locked job can take more than one call. */
async function untilAvailable(send: Send, leases: readonly LeaseRef[], lockedCount: number): Promise<string[]> {
  const results = new Map(leases.map((lease) => [lease, 'unavailable']))
  const skipped = () => leases.filter((lease) => results.get(lease) === 'unavailable')
  return retryUntil(async () => {
    const sent = skipped()
    for (const [index, result] of (await send(sent)).entries()) results.set(sent[index] as LeaseRef, result)
    return skipped().length <= lockedCount ? [...results.values()] : undefined
  }, 'the free jobs are written')
}

it.each<readonly [string, Send, string]>([
  ...Object.entries(ACKS).map(([kind, toAck]) => [`an ack (${kind})`, ack(toAck), 'applied'] as const),
  ['an ack with progress', ack((lease) => ({ ...ACKS.retry(lease), update: UPDATE })), 'applied'],
  ['a renewal', renew, 'renewed'],
  ['an update', update, 'applied'],
  ['lease recovery', reap, 'applied'],
])('%s skips a locked job, and applies once the lock is gone', async (_, send, result) => {
  const jobs = await running(4, 0)
  await lock(jobs.slice(1, 2))
  expect(await untilAvailable(send, jobs, 1)).toEqual([result, 'unavailable', result, result])
  await tx.query('COMMIT')
  expect(await untilAvailable(send, jobs.slice(1, 2), 0)).toEqual([result])
})

it('does not report a deleted job as gone when a later step of its batch meets a lock', async () => {
  await put(backend, { sequence: 'k' })
  const jobs = await running(2)
  await tx.query('SELECT FROM holdfast.sequence FOR UPDATE')
  const send = ack((lease) => ({ ...ACKS.dead(lease), retentionMs: 0 }))
  expect(await untilAvailable(send, jobs, 1)).toEqual(['unavailable', 'applied'])
})

it('renews and recovers the free jobs behind more than a page of locked ones', async () => {
  const jobs = await running(122, 0)
  await lock(jobs.slice(0, 120))
  expect(await renew(jobs.slice(0, 121))).toEqual([...Array(120).fill('unavailable'), 'renewed'])
  await (await client()).maintain()
  expect(idsOf(await claim(backend, { limit: 9 }))).toEqual(idsOf(jobs.slice(121)))
})

it.each([{ maxInFlight: 5 }, { maxPerKey: 1 }, { fair: true }])(
  'a claim under %j skips a locked job',
  async (policy) => {
    await setPolicy(backend, policy)
    const jobs = [
      await put(backend, { queue: QUEUE, concurrencyKey: 'a' }),
      await put(backend, { queue: QUEUE, concurrencyKey: 'b' }),
    ]
    await lock(jobs.slice(0, 1))
    expect(idsOf(await claim(backend, { queues: [QUEUE] }))).toEqual(idsOf(jobs.slice(1)))
    await tx.query('COMMIT')
    expect(idsOf(await claim(backend, { queues: [QUEUE] }))).toEqual(idsOf(jobs.slice(0, 1)))
  },
)

it.each([null, 5])('a topic with maxInFlight %s skips only the partition whose head is locked', async (maxInFlight) => {
  const hf = await client({ topics: { orders: { partitions: 2 } } })
  await hf.setPolicy('orders', { maxInFlight })
  const jobs = [0, 0, 1].map((keyHash) => definition({ queue: 'orders', keyHash }))
  await backend.call('job.enqueue', { jobs })
  await lock(jobs.slice(0, 1))
  const claimed = await claim(backend, { queues: ['orders'], partitions: { orders: [0, 1] }, limit: 9 })
  expect(idsOf(claimed)).toEqual(idsOf(jobs.slice(2)))
})

it('claims from the other queues while the policy of one is locked', async () => {
  await setPolicy(backend, { maxInFlight: 5 })
  await put(backend, { queue: QUEUE })
  const { id } = await put(backend, { queue: 'other' })
  await tx.query('SELECT FROM holdfast.queue_policy FOR UPDATE')
  expect(await claimResultOf(backend, { queues: [QUEUE, 'other'] })).toMatchObject({
    jobs: [{ id }],
    unavailable: [QUEUE],
  })
})

it('releases the other deferred sequences while one is locked', async () => {
  const hf = await client()
  await hf.enqueue('task', 1, { sequence: 'locked', delay: '1h' })
  await hf.enqueueTx(tx, 'task', 2, { sequence: 'locked' })
  const { id } = await hf.enqueueTx(tx, 'task', 3, { sequence: 'free' })
  await tx.query("COMMIT; BEGIN; SELECT FROM holdfast.sequence WHERE key = 'locked' FOR UPDATE")
  expect(await retryUntil(async () => (await claim(backend))[0], 'the free job')).toMatchObject({ id })
})

it.each([{ idempotencyKey: 'once' }, { unique: 'once' }])(
  'a send that waits for %j delays only its own sequence',
  async (key) => {
    const hf = await client({ callDeadline: '1m' })
    await hf.enqueueTx(tx, 'task', 0, key)
    const send = (input: number, sequence: string, options = {}) => hf.enqueue('task', input, { sequence, ...options })
    const sends = [send(1, 'free'), send(2, 'free'), send(3, 'held', key), send(4, 'held'), send(5, 'free')]
    await sends[4]
    sends.push(send(6, 'held'))
    await send(7, 'free')
    await tx.query('ROLLBACK')
    const ids = idsOf(await Promise.all(sends))
    const { rows } = await tx.query('SELECT payload FROM holdfast.job WHERE id = ANY ($1) ORDER BY seq', [ids])
    expect(rows.map(({ payload }) => payload)).toEqual([1, 2, 5, 3, 4, 6])
  },
)

it('enqueues with other idempotency keys while more keys are locked than the pool has connections', async () => {
  const hf = await client({ callDeadline: '1m' })
  const options = [...'abcdef'].map((idempotencyKey) => ({ idempotencyKey }))
  for (const each of options) await hf.enqueueTx(tx, 'task', 0, each)
  const blocked = Promise.all(options.map((each) => hf.enqueue('task', 1, each)))
  expect(await hf.enqueue('task', 2, { idempotencyKey: 'free' })).toMatchObject({ deduplicated: false })
  await tx.query('COMMIT')
  expect(await blocked).toMatchObject(options.map(() => ({ deduplicated: true })))
})

it('resumes the other callers of sub-jobs while one is locked', async () => {
  const hf = await client()
  const caller = defineJob<number, number>('caller')
  const part = defineJob<number, number>('part', { queue: 'parts' })
  const [held, free] = [await hf.enqueue(caller, 1), await hf.enqueue(caller, 2)]
  await hf.worker({ reap: 200, handlers: [handle(caller, (n, ctx) => ctx.invoke('part', part, n))] })
  await retryUntil(async (see) => see((await hf.stats()).counts.scheduled) === 2, 'both are suspended')
  await lock([held])
  await hf.worker({ handlers: [handle(part, (n) => n)] })
  expect(await free.result()).toBe(2)
  await tx.query('COMMIT')
  expect(await held.result()).toBe(1)
})

it.each([true, false])('explain names the session that has locked a job (certain: %s)', async (isCertain) => {
  const hf = await client()
  const jobs = await running(2)
  const [lockedId = '', freeId = ''] = idsOf(jobs)
  if (!isCertain) await tx.query('SAVEPOINT nested')
  await lock(jobs.slice(0, 1))
  if (!isCertain) await tx.query('RELEASE nested')
  const { pid } = (await tx.query('SELECT pg_backend_pid() AS pid')).rows[0]
  const lockOf = async (id: string) => (await hf.explain(id))?.blockers.find(({ kind }) => kind === 'row_locked')
  expect(await retryUntil(() => lockOf(lockedId), 'the blocker')).toMatchObject({
    pid,
    application: 'forgetful',
    isCertain,
  })
  expect((await hf.explain(lockedId))?.summary).toContain(`session ${pid}`)
  expect(await lockOf(freeId)).toBeUndefined()
})

it('reports a ready job whose row is locked to a client without workers', async () => {
  const hf = await client()
  const { id } = await hf.enqueue('task', null)
  await tx.query('SELECT FROM holdfast.job WHERE id = $1 FOR UPDATE', [id])
  const queues = (await hf.queues()).map((stats) => ({ ...stats, oldestReadyMs: 60_000 }))
  const worker = { queues: ['default'], isAlive: true, running: 0, concurrency: 1 } as unknown as WorkerInfo
  const read = () => readBlockedJobs(hf, { nowMs: Date.now(), queues, workers: [worker], aboutStore: [] })
  expect(await retryUntil(async () => (await read())[0], 'the finding')).toMatchObject({
    kind: 'row_locked',
    jobId: id,
    text: expect.stringContaining('forgetful'),
  })
  await tx.query('ROLLBACK')
  expect(await read()).toEqual([])
})

it('names a queue that a locked policy stops in health().warnings, until the lock is released', async () => {
  const hf = await client()
  await hf.setPolicy('limited', { maxInFlight: 5 })
  const job = await hf.enqueue('task', null, { queue: 'limited' })
  await tx.query("SELECT FROM holdfast.queue_policy WHERE queue = 'limited' FOR UPDATE")
  await hf.worker({ handlers: [handle(defineJob('task'), () => 1)], queues: ['default', 'limited'] })
  const warning = async () => (await hf.health()).warnings.find(({ kind }) => kind === 'row_locked')
  expect((await retryUntil(warning, 'the lock is reported')).text).toContain('limited')
  await tx.query('ROLLBACK')
  await job.result()
  expect(await warning()).toBeUndefined()
})

it.each([
  ['cancel', (hf: Holdfast, id: string) => hf.cancel(id), 'cancelled'],
  ['signal', (hf: Holdfast, id: string) => hf.signal(id, 'go'), 'delivered'],
])('gives concurrent calls of %s their true outcomes while one of their jobs is locked', async (_, call, outcome) => {
  const hf = await client()
  const flow = defineJob('flow')
  const plain = await hf.enqueueMany([0, 1].map((input) => ({ job: flow, input })))
  // A cancellation finishes a parent in a later commit than the plain jobs.
  const parent = await hf.enqueue(flow, 2)
  await hf.enqueue(flow, 3, { after: parent.id })
  await hf.runUntilEmpty({ handlers: [handle(flow, (_, ctx) => ctx.waitFor('go', { timeout: '1d' }))] })
  await lock([parent])
  const blocked = call(hf, parent.id)
  expect(await Promise.all(plain.map(({ id }) => call(hf, id)))).toEqual([outcome, outcome])
  await tx.query('COMMIT')
  expect(await blocked).toBe(outcome)
})

it('reports a removal that shared its call with a locked job', async () => {
  const hf = await client()
  const task = defineJob('task')
  const [finished, locked] = [await hf.enqueue(task, 0), await hf.enqueue(task, 1)]
  await hf.cancel(finished.id)
  await lock([locked])
  const remove = (id: string) => clientInternals(hf).engine.backend.ask('job.remove', { ids: [id] })
  const blocked = remove(locked.id)
  expect(await remove(finished.id)).toMatchObject({ outcomes: ['removed'] })
  await tx.query('COMMIT')
  expect(await blocked).toMatchObject({ outcomes: ['removed'] })
})
