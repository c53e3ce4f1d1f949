/** Tests sequences and completion effects against open transactions and concurrent connections. */
import { randomBytes } from 'node:crypto'
import { connect } from 'holdfast'
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import type { Ack, ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { awaitSteps } from '#dist/src/backends/transactional.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { eventually } from '../../../support/event.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { claim, claimOne, claimResultOf, complete, definition, sendAck, stored } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { captureWarnings } from '../../../support/warnings.ts'
import { transactionGrants } from '../../servers/documented-grants.ts'

let server: PostgresServer
let tx: Client
let backend: PostgresBackend
let namespace: string

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { autovacuum: 'off' } })
  tx = await server.connect()
})
afterAll(() => tx.end().then(() => server.stop()))
beforeEach(async () => {
  namespace = `sequences-${randomBytes(6).toString('hex')}`
  backend = await openBackend(server.url, namespace)
  return () => tx.query('ROLLBACK').then(() => backend.close())
})

const job = (input: number, sequence = 'k'): JobDefinition => definition({ payload: String(input), sequence })
const enqueue = async (...jobs: JobDefinition[]): Promise<readonly string[]> =>
  (await backend.call('job.enqueue', { jobs, resend: false })).results.map(({ id }) => id)
/** Nothing runs after the commit, as if the producer had died. */
const enqueueTx = (added: JobDefinition) =>
  awaitSteps(backend.transactional.enqueue(added), async (text, values) => (await tx.query(text, values)).rows)
async function enqueueWithSql({ payload, sequence }: JobDefinition): Promise<{ id: string }> {
  const text = "SELECT holdfast.enqueue('task', $1, sequence => $2, namespace => $3) AS id"
  return (await tx.query(text, [payload, sequence, namespace])).rows[0]
}
const sending = (head: ClaimedJob, ...jobs: JobDefinition[]): Ack =>
  ({ ...complete(head), effects: { entity: null, jobs } }) as Ack
const claimAll = () => claim(backend, { limit: 100 })
const lockWaiters = async (): Promise<number> =>
  (await server.query("SELECT 1 FROM pg_stat_activity WHERE wait_event_type = 'Lock'")).length

/** Completes all jobs, checks that nothing is left of them, and returns the inputs of each claim. */
async function drain(): Promise<readonly (readonly number[])[]> {
  const rounds: number[][] = []
  for (let heads = await claimAll(); heads.length > 0; heads = await claimAll()) {
    rounds.push(heads.map(({ payload }) => Number(payload)))
    for (const head of heads) await sendAck(backend, complete(head))
  }
  for (const table of ['job', 'sequence', 'sequence_deferred']) {
    const text = `SELECT * FROM holdfast.${table} JOIN holdfast.namespace USING (namespace_id) WHERE name = $1`
    expect((await tx.query(text, [namespace])).rows).toEqual([])
  }
  return rounds
}

it('keeps the order of a batch whose first job has the idempotency key of a deleted job', async () => {
  const [deleted] = await enqueue(definition({ idempotencyKey: 'once' }))
  await tx.query('DELETE FROM holdfast.job WHERE id = $1', [deleted])
  await enqueue({ ...job(1), idempotencyKey: 'once' }, job(2))
  expect(await drain()).toEqual([[1], [2]])
})

describe.each([
  ['enqueueTx', enqueueTx],
  ['the SQL function', enqueueWithSql],
])('a transaction that uses %s', (_, enqueueIn) => {
  it.each(['COMMIT', 'ROLLBACK'])('blocks no ack or enqueue, and adds no second head at its %s', async (end) => {
    await enqueue(job(1))
    await tx.query('BEGIN')
    await enqueueIn(job(2))
    expect(await sendAck(backend, sending(await claimOne(backend), job(3)))).toBe('applied')
    await enqueue(job(4))
    await tx.query(end)
    await enqueue(job(5))
    expect(await drain()).toEqual(end === 'COMMIT' ? [[3], [2], [4], [5]] : [[3], [4], [5]])
  })

  it.each(['REPEATABLE READ', 'SERIALIZABLE'])('leaves no job behind a finished head under %s', async (level) => {
    await enqueue(job(1))
    await tx.query(`BEGIN ISOLATION LEVEL ${level}; SELECT FROM holdfast.job`)
    await sendAck(backend, complete(await claimOne(backend)))
    await enqueueIn(job(2))
    await enqueueIn(job(3))
    await tx.query('COMMIT')
    expect(await drain()).toEqual([[2], [3]])
  })

  it.each([false, true])('is not overtaken by an enqueue after its commit (fair: %s)', async (fair) => {
    await backend.call('queue.policy', { changes: [{ queue: 'default', fair }] })
    await enqueueIn(job(1))
    await enqueue(job(2))
    expect(await drain()).toEqual([[1], [2]])
  })

  it('has its job released by the reaper if no worker claims', async () => {
    const { id } = await enqueueIn(job(1))
    await backend.call('lease.reap', { decisions: [], limit: 1 })
    expect(await stored(backend, id)).toMatchObject({ state: 'queued', sequence: 'k' })
  })
})

it('wakes a worker after enqueueTx has committed, with only the documented grants', async () => {
  const hints: (string | null)[] = []
  backend.subscribe(['default'], (queue) => void hints.push(queue)).want(true)
  await tx.query(`CREATE ROLE shop; ${transactionGrants('shop', 'sequence')}`)
  await tx.query('BEGIN; SET LOCAL ROLE shop')
  const added = job(1)
  const result = await enqueueTx(added)
  await tx.query('COMMIT')
  backend.transactional.written(added, result, (onEnd) => onEnd())
  await eventually(() => hints.includes('default'), 'the wake-up hint')
  expect(await stored(backend, added.id)).toMatchObject({ state: 'queued' })
})

it.each(['', 'a\nb', 'x'.repeat(513)])('rejects an invalid key in the SQL function (%#)', async (key) => {
  await expect(enqueueWithSql(job(1, key))).rejects.toMatchObject({ code: '22023', column: 'sequence' })
})

it('neither waits for a locked next job nor lets a later job overtake it', async () => {
  const [, next] = await enqueue(job(1), job(2), job(3))
  await tx.query('BEGIN')
  await tx.query('SELECT FROM holdfast.job WHERE id = $1 FOR UPDATE', [next])
  expect(await sendAck(backend, complete(await claimOne(backend)))).toBe('applied')
  expect(await claimResultOf(backend, { limit: 9 })).toMatchObject({ jobs: [], more: false, dueInMs: 100 })
  await tx.query('COMMIT')
  expect(await drain()).toEqual([[2], [3]])
})

it.each([{ idempotencyKey: 'once' }, { unique: { key: 'once' } }])(
  'warns while an open transaction with %j blocks sequenced enqueues',
  async (key) => {
    const { logger, withCode } = captureWarnings()
    const hf = await connect(server.url, { namespace, logger })
    onTestFinished(() => hf.close())
    await tx.query('BEGIN')
    await hf.enqueueTx(tx, 'task', 1, key)
    const calls = [hf.enqueue('task', 2, { ...key, sequence: 'k' }), hf.enqueue('task', 3, { sequence: 'k' })]
    await eventually(() => withCode('SEQUENCE_ENQUEUE_BLOCKED').length > 0, 'the warning')
    await tx.query('ROLLBACK')
    await Promise.all(calls)
    expect(await drain()).toEqual([[2], [3]])
  },
)

/** Stops the calls at the locks of their sequences, and lets them continue together. None may deadlock. */
async function race(...calls: (() => Promise<unknown>)[]): Promise<void> {
  await tx.query('BEGIN; SELECT FROM holdfast.sequence FOR UPDATE')
  const running: Promise<unknown>[] = []
  for (const call of calls) {
    running.push(call())
    await eventually(async (see) => see(await lockWaiters()) === running.length, 'the wait for a lock')
  }
  await tx.query('COMMIT')
  await Promise.all(running)
  expect((await backend.call('store.health', {})).details).toMatchObject({ repeats: 0 })
}

describe('concurrent calls', () => {
  it('complete two heads that send to each other', async () => {
    await enqueue(job(1, 'a'), job(1, 'b'))
    const acks = (await claimAll()).map((head) => sending(head, job(2, head.sequence === 'a' ? 'b' : 'a')))
    await race(...acks.map((ack) => () => sendAck(backend, ack)))
    expect(await drain()).toEqual([[2, 2]])
  })

  it.each(['first', 'last'])('cancel the next job and add another, with the ack %s', async (place) => {
    const [, next = ''] = await enqueue(job(1), job(2))
    const head = await claimOne(backend)
    const calls = [
      () => sendAck(backend, complete(head)),
      () => backend.call('job.cancel', { ids: [next], force: false, retentionMs: 0 }),
      () => enqueue(job(3)),
    ]
    await race(...(place === 'first' ? calls : calls.toReversed()))
    expect(await drain()).toEqual([[3]])
  })

  it('create a job once if its resend arrives before the first send has committed', async () => {
    await enqueue(job(1))
    const request = { jobs: [job(2)], order: { sender: 'sender', firstNumber: 1 } }
    await race(...[false, true].map((resend) => () => backend.call('job.enqueue', { ...request, resend })))
    expect(await drain()).toEqual([[1], [2]])
  })
})

it('undoes a completion and its entity record if a new job cannot be stored', async () => {
  await enqueue(job(1))
  const head = await claimOne(backend)
  const entity = { name: 'cart', key: 'k', content: { header: '{}', state: '1' } }
  const effects = { entity, jobs: [definition({ payload: 'not JSON' })] }
  await expect(sendAck(backend, { ...complete(head), effects } as Ack)).rejects.toThrow()
  expect(await stored(backend, head.id)).toMatchObject({ state: 'running' })
  expect(await backend.call('entity.kinds', { countMax: 1 })).toEqual({ kinds: [] })
})

it('releases a head without reading other jobs or sequences, whatever the statistics', async () => {
  await tx.query(`INSERT INTO holdfast.job (created_at, updated_at, run_at, namespace_id, priority, max_attempts,
      max_crashes, max_attempts_fixed, id, queue, state, type, sequence)
    SELECT 1, 1, 1, 0, 0, 7, 3, false, 'q/' || i, 'q', 'waiting', 't', 'k' || i / 5000 FROM generate_series(1, 9999) AS i;
    INSERT INTO holdfast.sequence (namespace_id, queue, key) SELECT 0, 'q', i FROM generate_series(1, 5000) AS i`)
  const inSchema = "WHERE relnamespace = 'holdfast'::regnamespace"
  const rowsRead = async (): Promise<number> =>
    Number((await tx.query(`SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class ${inSchema}`)).rows[0].sum)
  for (const statistics of [
    '',
    'ANALYZE holdfast.job, holdfast.sequence',
    `UPDATE pg_class SET reltuples = 1 ${inSchema}`,
  ]) {
    await tx.query(`${statistics}; DISCARD PLANS`)
    await tx.query('BEGIN')
    const before = await rowsRead()
    const { rows } = await tx.query("SELECT * FROM holdfast.sequence_advance(0, '{q,q}', '{k1,7}', 1)")
    expect(rows).toEqual([{ id: 'q/5000', state: 'queued' }])
    expect((await rowsRead()) - before, statistics).toBeLessThan(50)
    await tx.query('ROLLBACK')
  }
})
