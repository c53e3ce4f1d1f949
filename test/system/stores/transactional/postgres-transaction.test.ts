/** Tests how commits, rollbacks, locks and failures of a PostgreSQL transaction affect the job enqueued in it. */
import { connect, defineJob, type Holdfast, handle, type JobHandle } from 'holdfast'
import { Client } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { eventually, rejection } from '../../../support/event.ts'
import { TransactionPooler } from '../../../support/servers/pooler.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { connectPostgres, openDatabase, type PostgresFixture } from './postgres-fixture.ts'

// Guarantees: T5.

const task = defineJob<number>('task')

describe('enqueueTx in a PostgreSQL transaction', () => {
  let server: PostgresServer
  let database: Awaited<ReturnType<typeof openDatabase>>
  let fixture: PostgresFixture
  let hf: Holdfast
  let client: Client

  beforeAll(async () => {
    server = await PostgresServer.start({ settings: { max_prepared_transactions: 2 } })
    database = await openDatabase(server)
  })

  afterAll(async () => {
    await database.close()
    await server.stop()
  })

  beforeEach(async () => {
    fixture = await database.fixture()
    hf = await fixture.connect()
    client = await another()
  })

  afterEach(async () => {
    await client.end()
    await hf.close()
  })

  async function another(connectionString = fixture.location): Promise<Client> {
    const made = new Client({ connectionString })
    made.on('error', () => {})
    await made.connect()
    return made
  }

  const total = async (): Promise<number> => (await hf.stats()).total
  const order = (id = 1): Promise<unknown> => client.query('INSERT INTO orders (id) VALUES ($1)', [id])

  // Guarantees: T1.
  it('stores no job when a deferred constraint fails at commit', async () => {
    await client.query(`CREATE TABLE IF NOT EXISTS item (
      order_id integer REFERENCES orders (id) DEFERRABLE INITIALLY DEFERRED)`)
    await client.query('BEGIN')
    await client.query('INSERT INTO item VALUES (99)')
    await hf.enqueueTx(client, task, 1)
    expect(await rejection(client.query('COMMIT'))).toMatchObject({ code: '23503' })
    expect(await total()).toBe(0)
    await client.query('DROP TABLE item')
  })

  it('stores nothing when the connection is lost, and rejects later enqueues on it', async () => {
    await client.query('BEGIN')
    await order()
    await hf.enqueueTx(client, task, 1)
    const { rows } = await client.query<{ pid: number }>('SELECT pg_backend_pid() AS pid')
    const ended = new Promise((resolve) => client.once('end', resolve))
    await fixture.client.query('SELECT pg_terminate_backend($1)', [rows[0]?.pid])
    await ended
    const error = await rejection(hf.enqueueTx(client, task, 2))
    expect(error).toMatchObject({ code: 'STORE_UNAVAILABLE', details: { outcome: 'notDone' } })
    expect([await total(), await fixture.orders()]).toEqual([0, []])
  })

  it('notifies workers after the commit and removes its listener from the client', async () => {
    const ran: number[] = []
    const worker = await hf.worker({ handlers: [handle(task, (n) => void ran.push(n))], poll: 3_600_000 })
    await client.query('BEGIN')
    for (let n = 0; n < 20; n += 1) await hf.enqueueTx(client, task, n)
    expect(client.listenerCount('drain')).toBe(1)
    await client.query('COMMIT')
    expect(client.listenerCount('drain')).toBe(0)
    await eventually((see) => see(ran.length) === 20, 'all have run long before a poll')
    await worker.stop()
  })

  it('supports PREPARE TRANSACTION, because it sends no NOTIFY inside the transaction', async () => {
    await client.query('BEGIN')
    const job = await hf.enqueueTx(client, task, 1)
    await client.query("PREPARE TRANSACTION 'holdfast'")
    expect(await hf.get(job.id)).toBeNull()
    await client.query("COMMIT PREPARED 'holdfast'")
    expect(await hf.get(job.id)).toMatchObject({ state: 'queued' })
  })

  // Guarantees: P4, T4.
  it('counts a delay from the call, not from the start of the transaction', async () => {
    await client.query('BEGIN')
    const { rows } = await client.query<{ began: string }>(
      `SELECT (extract(epoch FROM now()) * 1000)::text AS began, pg_sleep(0.5)`,
    )
    const job = await hf.enqueueTx(client, task, 1, { delay: '1m' })
    await client.query('COMMIT')
    const found = await hf.get(job.id)
    const began = Number(rows[0]?.began)
    expect(found?.createdAt).toBeGreaterThanOrEqual(began + 500)
    expect((found?.runAt ?? 0) - (found?.createdAt ?? 0)).toBe(60_000)
  })

  // Guarantees: T2.
  it('a fast-polling worker runs each committed job once and no rolled-back job', async () => {
    const ran: number[] = []
    const worker = await hf.worker({ handlers: [handle(task, (n) => void ran.push(n))], poll: 20 })
    const committed: number[] = []
    for (let n = 0; n < 40; n += 1) {
      await client.query('BEGIN')
      await order(n)
      await hf.enqueueTx(client, task, n)
      await client.query('SELECT pg_sleep(0.005)')
      expect(ran).not.toContain(n)
      if (n % 3 === 0) await client.query('ROLLBACK')
      else {
        await client.query('COMMIT')
        committed.push(n)
      }
    }
    await eventually(
      async (see) => see((await hf.stats()).counts.completed) === committed.length,
      'all that was committed has run',
    )
    expect([...ran].sort((a, b) => a - b)).toEqual(committed)
    expect(await fixture.orders()).toEqual(committed)
    await worker.stop()
  })

  it.each(['COMMIT', 'ROLLBACK'])('rejects a transaction whose %s is in flight', async (end) => {
    await client.query('BEGIN')
    await order()
    const ended = client.query(end)
    const error = await rejection(hf.enqueueTx(client, task, 1))
    expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', details: { field: 'transaction' } })
    expect(error.message).toContain('no transaction is open')
    await ended
    expect(await total()).toBe(0)
    await client.query('BEGIN')
    const written = client.query('INSERT INTO orders (id) VALUES (7)')
    await Promise.all([1, 2, 3].map((n) => hf.enqueueTx(client, task, n)))
    await written
    await client.query('COMMIT')
    expect(await total()).toBe(3)
    await client.query('DELETE FROM orders')
  })

  it('sends the statements of concurrent calls one at a time', async () => {
    await client.query('BEGIN')
    const query = vi.spyOn(client, 'query')
    const enqueues = [1, 2, 3, 4].map((n) => hf.enqueueTx(client, task, n, { idempotencyKey: `concurrent-${n}` }))
    const sentAtOnce = query.mock.calls.length
    query.mockRestore()
    await Promise.all(enqueues)
    await client.query('COMMIT')
    expect([sentAtOnce, await total()]).toEqual([1, 4])
  })

  it('writes nothing after the ROLLBACK that follows one failure among concurrent calls', async () => {
    await client.query('BEGIN')
    const enqueues = [1, () => {}, 3, 4].map((input) => hf.enqueueTx(client, 'task', input))
    await rejection(Promise.all(enqueues))
    await client.query('ROLLBACK')
    await Promise.allSettled(enqueues)
    expect(await total()).toBe(0)
  })

  // Guarantees: T3.
  it('does not block enqueues without a key while others wait for a locked key', async () => {
    await client.query('BEGIN')
    const first = await hf.enqueueTx(client, task, 1, { idempotencyKey: 'k' })
    let waits = 0
    const one = async (n: number): Promise<JobHandle> => {
      waits += 1
      const handle = await hf.enqueue(task, n, { idempotencyKey: 'k' })
      waits -= 1
      return handle
    }
    const keyed: Promise<JobHandle>[] = []
    for (let round = 0; round < 5; round += 1) {
      keyed.push(one(round))
      await Promise.all(Array.from({ length: 10 }, (_, n) => hf.enqueue(task, n)))
      await eventually(() => isWaiting(), 'those with the key wait')
    }
    expect([waits, await total()]).toEqual([5, 50])
    await client.query('COMMIT')
    expect(new Set((await Promise.all(keyed)).map(({ id }) => id))).toEqual(new Set([first.id]))
    expect(await total()).toBe(51)
  })

  it('waits for a key that an open transaction holds, and takes it after a rollback', async () => {
    const options = { idempotencyKey: 'k' }
    const other = await another()
    for (const end of ['ROLLBACK', 'COMMIT'] as const) {
      await client.query('BEGIN')
      await other.query('BEGIN')
      const first = await hf.enqueueTx(client, task, 1, options)
      let isOver = false
      const waiting = hf.enqueueTx(other, task, 2, options).finally(() => {
        isOver = true
      })
      await eventually(() => isWaiting(), 'the second waits for the first')
      expect(isOver).toBe(false)
      await client.query(end)
      const second: JobHandle = await waiting
      expect(second.deduplicated).toBe(end === 'COMMIT')
      expect(second.id === first.id).toBe(end === 'COMMIT')
      await other.query('ROLLBACK')
    }
    await other.end()
  })

  async function isWaiting(): Promise<boolean> {
    const { rowCount } = await fixture.client.query(
      `SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'`,
    )
    return (rowCount ?? 0) > 0
  }

  it('reports a serialization conflict as a retryable STORE_BUSY', async () => {
    const options = { idempotencyKey: 'k' }
    await client.query('BEGIN ISOLATION LEVEL SERIALIZABLE')
    await client.query('SELECT 1')
    await hf.enqueue(task, 1, options)
    const error = await rejection(hf.enqueueTx(client, task, 2, options))
    expect(error).toMatchObject({ code: 'STORE_BUSY', retryable: true, details: { outcome: 'notDone' } })
    await client.query('ROLLBACK')
  })

  it('discards only the jobs after a savepoint when rolling back to it', async () => {
    await client.query('BEGIN')
    const kept = await hf.enqueueTx(client, task, 1)
    await client.query('SAVEPOINT s')
    const lost = await hf.enqueueTx(client, task, 2)
    await client.query('ROLLBACK TO SAVEPOINT s')
    await client.query('COMMIT')
    expect(await hf.get(kept.id)).not.toBeNull()
    expect(await hf.get(lost.id)).toBeNull()
  })

  it('rejects a client with no transaction, a failed transaction or a read-only transaction', async () => {
    const refusal = { code: 'INVALID_ARGUMENT', details: { field: 'transaction', outcome: 'refused' } }
    expect(await rejection(hf.enqueueTx(client, task, 1))).toMatchObject(refusal)
    await client.query('BEGIN')
    await rejection(client.query('SELECT 1 / 0'))
    const failed = await rejection(hf.enqueueTx(client, task, 1))
    expect(failed).toMatchObject(refusal)
    expect(failed.message).toContain('has failed')
    await client.query('ROLLBACK')
    await client.query('BEGIN READ ONLY')
    const reading = await rejection(hf.enqueueTx(client, task, 1))
    expect(reading).toMatchObject(refusal)
    expect(reading.message).toContain('read-only')
    await client.query('ROLLBACK')
    expect(await total()).toBe(0)
  })

  it('probes the server when the client does not report its transaction status', async () => {
    Object.defineProperty(client, 'getTransactionStatus', { value: undefined })
    const none = await rejection(hf.enqueueTx(client, task, 1))
    expect(none).toMatchObject({ code: 'INVALID_ARGUMENT', details: { field: 'transaction' } })
    await client.query('BEGIN')
    await hf.enqueueTx(client, task, 1)
    await rejection(client.query('SELECT 1 / 0'))
    expect((await rejection(hf.enqueueTx(client, task, 1))).message).toContain('has failed')
    await client.query('ROLLBACK')
    expect(await total()).toBe(0)
  })

  it('waits for a BEGIN that is still in flight', async () => {
    const began = client.query('BEGIN')
    const job = await hf.enqueueTx(client, task, 1)
    await began
    expect(await hf.get(job.id)).toBeNull()
    await client.query('COMMIT')
    expect(await hf.get(job.id)).not.toBeNull()
  })

  it('rejects a transaction on another database, whether or not that database has a store', async () => {
    const empty = await server.createDatabase()
    const other = await openDatabase(server)
    const { location } = await other.fixture()
    const theirs = await connectPostgres(location, 'n1')
    for (const url of [server.urlOf({ database: empty }), location]) {
      const elsewhere = await another(url)
      await elsewhere.query('BEGIN')
      const error = await rejection(hf.enqueueTx(elsewhere, task, 1))
      expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', details: { field: 'transaction' } })
      expect(error.message).toContain('on a different database than the store')
      await elsewhere.end()
    }
    expect((await theirs.stats()).total).toBe(0)
    await theirs.close()
    await other.close()
  })

  it('enqueues into a store in a custom schema', async () => {
    const other = await connectPostgres(`${fixture.location}?schema=my-Jobs`, 'default')
    await client.query('BEGIN')
    const options = { idempotencyKey: 'k' }
    const job = await other.enqueueTx(client, task, 1, options)
    expect((await other.enqueueTx(client, task, 1, options)).id).toBe(job.id)
    await client.query('COMMIT')
    expect(await other.get(job.id)).toMatchObject({ state: 'queued' })
    expect(await hf.get(job.id)).toBeNull()
    await other.close()
  })

  // Guarantees: P6.
  it('works through a transaction-mode connection pooler', async () => {
    const pooler = await TransactionPooler.start({ upstream: server.port, connections: 2 })
    const url = fixture.location.replace(`:${server.port}/`, `:${pooler.port}/`)
    const clients = [await another(url), await another(url)]
    for (let round = 1; round <= 3; round += 1) {
      for (const pooled of clients) {
        await pooled.query('BEGIN')
        await hf.enqueueTx(pooled, task, round)
      }
      const [first, second] = clients
      await first?.query('COMMIT')
      await second?.query('ROLLBACK')
      expect(await total()).toBe(round)
    }
    for (const pooled of clients) await pooled.end()
    await pooler.close()
  })

  it('uses no sequential scan with plans that the session cached while the tables were empty', async () => {
    await client.query('ANALYZE holdfast.namespace, holdfast.enqueue_limiter, holdfast.job, holdfast.key')
    await client.query('SET plan_cache_mode = force_generic_plan; BEGIN')
    const scans = async (): Promise<{ sequential: number; inserted: number }> => {
      const { rows } = await client.query(
        `SELECT sum(seq_scan)::integer AS sequential, sum(n_tup_ins)::integer AS inserted
         FROM pg_stat_xact_user_tables WHERE schemaname = 'holdfast'`,
      )
      return rows[0]
    }
    const before = await scans()
    for (let index = 0; index < 20; index += 1) await hf.enqueueTx(client, task, index, { idempotencyKey: `k${index}` })
    expect(await scans()).toEqual({ sequential: before.sequential, inserted: before.inserted + 40 })
    await client.query('ROLLBACK')
  })

  it('reports STORE_DENIED without privileges, and needs only those in docs/guides/transactions.md', async () => {
    const { client: admin } = fixture
    await admin.query("DROP ROLE IF EXISTS guest; CREATE ROLE guest LOGIN PASSWORD 'guest'")
    await admin.query('GRANT USAGE ON SCHEMA holdfast TO guest')
    const guest = await another(fixture.location.replace(/\/\/[^@]+@/, '//guest:guest@'))
    await guest.query('BEGIN')
    expect(await rejection(hf.enqueueTx(guest, task, 1))).toMatchObject({
      code: 'STORE_DENIED',
      details: { sqlState: '42501' },
    })
    await guest.query('ROLLBACK')
    await admin.query('GRANT INSERT ON holdfast.job, holdfast.key TO guest')
    await admin.query(
      'GRANT SELECT ON holdfast.namespace, holdfast.job, holdfast.key, holdfast.archive, holdfast.enqueue_limiter TO guest',
    )
    await guest.query('BEGIN')
    for (const expected of [false, true])
      expect((await hf.enqueueTx(guest, task, 1, { idempotencyKey: 'k' })).deduplicated).toBe(expected)
    await guest.query('COMMIT')
    expect(await total()).toBe(1)
    await admin.query('GRANT INSERT ON holdfast.parent, holdfast.dependency TO guest')
    await guest.query('BEGIN')
    const withHook = await hf.enqueueTx(guest, defineJob<number>('hooked', { onCancelled: defineJob('hook') }), 1)
    await guest.query('COMMIT')
    await hf.cancel(withHook.id)
    await hf.maintain()
    expect((await hf.list({ type: 'hook' })).jobs).toHaveLength(1)
    await admin.query('GRANT SELECT ON holdfast.topic TO guest')
    const ordered = await connect(fixture.location, { namespace: 'ordered', topics: { orders: { partitions: 2 } } })
    await guest.query('BEGIN')
    const inTopic = await ordered.enqueueTx(guest, 'order', 1, { topic: 'orders', key: 'a' })
    await guest.query('COMMIT')
    expect(await ordered.get(inTopic.id)).toMatchObject({ queue: 'orders', state: 'queued' })
    await ordered.close()
    await guest.end()
    await admin.query('DROP OWNED BY guest; DROP ROLE guest')
  })
})
