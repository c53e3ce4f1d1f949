/** Tests unique and debounced jobs against open transactions and concurrent connections. */
import { randomBytes } from 'node:crypto'
import { connect } from 'holdfast'
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import type { ClaimedJob, EnqueueResult } from '#dist/src/backends/protocol/index.js'
import { awaitSteps } from '#dist/src/backends/transactional.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { eventually, within } from '../../../support/event.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import {
  claim,
  claimOne,
  claimResultOf,
  complete,
  definition,
  put,
  sendAck,
  stored,
} from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'

let server: PostgresServer
let tx: Client
let backend: PostgresBackend
let namespace: string

beforeAll(async () => {
  server = await PostgresServer.start()
  tx = await server.connect()
})
afterAll(async () => {
  await tx.end()
  await server.stop()
})
beforeEach(async () => {
  namespace = `keys-${randomBytes(6).toString('hex')}`
  backend = await openBackend(server.url, namespace)
  return async () => {
    await tx.query('ROLLBACK')
    await backend.close()
  }
})

const debounced = (input: number, key = 'k', more: Partial<JobDefinition> = {}): JobDefinition =>
  definition({
    payload: String(input),
    deduplication: { kind: 'debounce', key, waitMs: 0, maxWaitMs: null, sender: 'sender01' },
    ...more,
  })
const unique = (key = 'k'): JobDefinition => definition({ deduplication: { kind: 'unique', key } })

const enqueueIn = (job: JobDefinition): Promise<EnqueueResult> =>
  awaitSteps(backend.transactional.enqueue(job), async (text, values) => (await tx.query(text, values)).rows)
const enqueue = async (job: JobDefinition): Promise<EnqueueResult | undefined> =>
  (await backend.call('job.enqueue', { jobs: [job], resend: false })).results[0]
const maintain = () => backend.call('store.maintain', { limit: 100, deadRetentionMs: null })
const inputsOf = (jobs: readonly ClaimedJob[]): readonly number[] => jobs.map(({ payload }) => Number(payload))
const claimAll = (): Promise<readonly ClaimedJob[]> => claim(backend, { limit: 10 })

/** Counts the namespace's rows in a table. */
async function rowsIn(table: string): Promise<number> {
  const text = `SELECT count(*)::integer AS n FROM holdfast.${table} JOIN holdfast.namespace AS space USING (namespace_id) WHERE space.name = $1`
  return (await tx.query(text, [namespace])).rows[0].n
}

const isWaitingForLock = async (): Promise<boolean> =>
  (await server.query("SELECT 1 FROM pg_stat_activity WHERE wait_event_type = 'Lock'")).length > 0

describe.each(['COMMIT', 'ROLLBACK'])('an open transaction that ends with %s', (end) => {
  const expected = end === 'COMMIT' ? [2] : [1]

  it.each([
    ['without limits', {}],
    ['with a limit', { maxInFlight: 50 }],
    ['that is fair', { fair: true }],
  ])('holds back only the job that it replaced, in a queue %s', async (_, policy) => {
    await backend.call('queue.policy', { changes: [{ queue: 'default', ...policy }] })
    await enqueue(debounced(1, 'k', { concurrencyKey: 'tenant' }))
    await tx.query('BEGIN')
    await enqueueIn(debounced(2, 'k', { concurrencyKey: 'tenant' }))
    await put(backend, { payload: '7' })
    const { jobs, more } = await claimResultOf(backend, { limit: 10 })
    expect({ inputs: inputsOf(jobs), more }).toEqual({ inputs: [7], more: false })
    await tx.query(end)
    expect(inputsOf(await claimAll())).toEqual(expected)
  })

  it('does not block the ack of the owner, whose follow-up starts afterwards', async () => {
    await enqueue(debounced(0))
    const owner = await claimOne(backend)
    await enqueue(debounced(1))
    await tx.query('BEGIN')
    await enqueueIn(debounced(2))
    expect(await sendAck(backend, complete(owner))).toBe('applied')
    await maintain()
    expect(await claimAll()).toEqual([])
    await tx.query(end)
    await backend.call('lease.reap', { decisions: [], limit: 1 })
    const followUp = await claimOne(backend)
    expect(inputsOf([followUp])).toEqual(expected)
    await sendAck(backend, complete(followUp))
    expect([await rowsIn('deduplication'), await rowsIn('deduplication_deferred'), await rowsIn('child')]).toEqual([
      0, 0, 0,
    ])
  })

  it('leaves no key when it created the follow-up of an owner that finished meanwhile', async () => {
    await enqueue(debounced(0))
    const owner = await claimOne(backend)
    await tx.query('BEGIN')
    expect(await enqueueIn(debounced(2))).toMatchObject({ outcome: 'created', state: 'waiting' })
    await sendAck(backend, complete(owner))
    await tx.query(end)
    await maintain()
    const jobs = await claimAll()
    expect(inputsOf(jobs)).toEqual(end === 'COMMIT' ? [2] : [])
    for (const job of jobs) await sendAck(backend, complete(job))
    expect(await rowsIn('deduplication')).toBe(0)
  })

  it.each(['new', 'stored'])('delays only the enqueues of its own %s key in a merged call', async (kind) => {
    const hf = await connect(server.url, { namespace })
    const options = (key: string) => ({ debounce: { key, wait: '1h' as const } })
    try {
      if (kind === 'stored') await hf.enqueue('task', 0, options('locked'))
      await tx.query('BEGIN')
      await hf.enqueueTx(tx, 'task', 1, options('locked'))
      const first = hf.enqueue('task', 0, options('first'))
      const locked = Promise.all([2, 3].map((input) => hf.enqueue('task', input, options('locked'))))
      const others = ['a', 'b'].map((key) => hf.enqueue('task', 0, options(key)))
      await within(Promise.all([first, ...others, hf.enqueue('task', 0)]), 'the enqueues of other keys')
      await tx.query(end)
      const [older, newer] = await locked
      expect(older?.id).toBe(newer?.id)
      expect((await stored(backend, newer?.id ?? '')).payload).toBe('3')
    } finally {
      await hf.close()
    }
  })
})

it('neither dead-letters nor polls in a tight loop for a due job that a transaction is replacing', async () => {
  const deduplication = { kind: 'debounce', key: 'k', waitMs: 60_000, maxWaitMs: null, sender: 'sender01' } as const
  const { id } = await put(backend, { deduplication, deadlineAt: 1 })
  await tx.query('UPDATE holdfast.job SET run_at = 1 WHERE id = $1', [id])
  await tx.query('BEGIN')
  await enqueueIn(debounced(2))
  expect(await claimResultOf(backend)).toMatchObject({ jobs: [], more: false, deadlined: [], dueInMs: 100 })
  expect(await maintain()).toMatchObject({ deadlined: 0, more: false })
  await tx.query('COMMIT')
  expect(inputsOf(await claimAll())).toEqual([2])
})

it('keeps no lock on a job that was claimed while the transaction waited for it', async () => {
  const { id } = await put(backend, debounced(1))
  const claimer = await server.connect()
  await claimer.query('BEGIN')
  await claimer.query("UPDATE holdfast.job SET state = 'running', lease_epoch = 1, token = 't' WHERE id = $1", [id])
  await tx.query('BEGIN')
  const followUp = enqueueIn(debounced(2))
  await eventually(isWaitingForLock, 'the enqueue waits for the claim')
  await claimer.query('COMMIT')
  await claimer.end()
  expect(await followUp).toMatchObject({ outcome: 'created', state: 'waiting' })
  expect(await sendAck(backend, complete({ id, token: 't' }))).toBe('applied')
})

it('applies concurrent enqueues of one key in one transaction in order', async () => {
  const hf = await connect(server.url, { namespace })
  await tx.query('BEGIN')
  const sent = [1, 2, 3].map((input) => hf.enqueueTx(tx, 'task', input, { debounce: { key: 'k', wait: 0 } }))
  await Promise.all(sent).finally(() => hf.close())
  await tx.query('COMMIT')
  expect(inputsOf(await claimAll())).toEqual([3])
})

describe('a REPEATABLE READ transaction gets a serialization failure', () => {
  const sweep = `CREATE TEMPORARY TABLE live ON COMMIT DROP AS SELECT * FROM holdfast.job; TRUNCATE holdfast.job;
    INSERT INTO holdfast.job OVERRIDING SYSTEM VALUE SELECT * FROM live`
  const finishOwner = async () => sendAck(backend, complete(await claimOne(backend)))
  const cases: readonly (readonly [string, JobDefinition | null, () => Promise<unknown>, () => JobDefinition])[] = [
    ['the key was taken', null, () => enqueue(unique()), unique],
    ['the key was freed', unique(), finishOwner, unique],
    ['the debounced job was claimed', debounced(1), () => claimOne(backend), () => debounced(2)],
    ['the job table was swept', unique(), () => server.query(sweep), unique],
  ]
  it.each(cases)('if %s after its snapshot', async (_, before, meanwhile, job) => {
    if (before !== null) await enqueue(before)
    await tx.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1')
    await meanwhile()
    await expect(enqueueIn(job())).rejects.toMatchObject({ code: '40001' })
  })
})

it('removes throttle keys once their period has ended', async () => {
  for (const forMs of [1, 60_000]) await put(backend, { deduplication: { kind: 'throttle', key: `${forMs}`, forMs } })
  await eventually(() => maintain().then(async () => (await rowsIn('deduplication')) === 1), 'the key is removed')
  expect(await enqueue(definition({ deduplication: { kind: 'throttle', key: '60000', forMs: 1 } }))).toMatchObject({
    outcome: 'deduplicated',
  })
})

it('runs the last input of every key without overlaps or deadlocks while batches race with workers', async () => {
  const keys = Array.from({ length: 100 }, (_, index) => index)
  const backends = await Promise.all([0, 1, 2].map(() => openBackend(server.url, namespace)))
  const running = new Set<number>()
  const lastRun = new Map<number, number>()
  const send = (from: PostgresBackend, round: number, order: readonly number[]) =>
    from.call('job.enqueue', { jobs: order.map((key) => debounced(round * 1_000 + key, `${key}`)), resend: false })
  let isDone = false
  const work = async (worker: PostgresBackend): Promise<void> => {
    while (!isDone) {
      const jobs = await claim(worker, { limit: 20 })
      for (const input of inputsOf(jobs)) {
        expect(running.has(input % 1_000), `key ${input % 1_000} is already running`).toBe(false)
        running.add(input % 1_000)
        lastRun.set(input % 1_000, Math.floor(input / 1_000))
      }
      await worker.call('store.health', {})
      for (const input of inputsOf(jobs)) running.delete(input % 1_000)
      await worker.call('job.ackAndClaim', { acks: jobs.map((job) => complete(job)), claims: [], resend: false })
    }
  }
  const produce = async (): Promise<void> => {
    for (let round = 1; round <= 15; round += 1)
      await Promise.all(backends.map((from, index) => send(from, round, index === 1 ? keys.toReversed() : keys)))
    // No maintenance runs here: the enqueues and acks must release every follow-up themselves.
    await eventually(async (see) => see(await rowsIn('deduplication')) === 0, 'every key is free')
  }
  try {
    await Promise.all([...backends.map(work), produce().finally(() => (isDone = true))])
    expect(keys.map((key) => lastRun.get(key))).toEqual(keys.map(() => 15))
    expect(await server.log()).not.toContain('deadlock detected')
  } finally {
    await Promise.all(backends.map((each) => each.close()))
  }
})
