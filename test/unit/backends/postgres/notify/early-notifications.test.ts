/** Tests when the notification of an enqueue shares a round trip with its insert. */
import { Client, Connection } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { PostgresDatabase } from '#dist/src/backends/postgres/connection/database.js'
import { Exchange } from '#dist/src/backends/postgres/connection/exchange.js'
import { channelOf, markOf } from '#dist/src/backends/postgres/notify/channel.js'
import { Notifier } from '#dist/src/backends/postgres/notify/notifier.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { eventually, gate, within } from '../../../../support/event.ts'
import { open, statement } from '../../../../support/postgres/opening.ts'
import { openBackend } from '../../../../support/postgres/support.ts'
import { definition, stored } from '../../../../support/protocol.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { startSessionPooler } from '../../../../support/servers/session-pooler.ts'

const limits = { connectMs: 60_000, statementMs: 60_000, lockMs: 60_000, idleMs: 60_000, answerMs: 60_000 }
const patient = { limits, openDeadlineMs: 60_000 }
let server: PostgresServer
let now = 0

beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.stop())
beforeEach(() => {
  vi.spyOn(Exchange.prototype, 'sendBehind')
  vi.spyOn(PostgresDatabase.prototype, 'query')
  vi.spyOn(Notifier.prototype, 'notify')
})
afterEach(() => void vi.restoreAllMocks())

/** Counts the notifications that were sent behind an insert, and those that were requested after a reply. */
const counts = () => ({
  early: vi.mocked(Exchange.prototype.sendBehind).mock.calls.length,
  late: vi.mocked(Notifier.prototype.notify).mock.calls.length,
})

/** Waits for the notifications in flight, and then advances the producer's clock by `ms`. */
async function pause(ms = 20): Promise<void> {
  for (const send of [Exchange.prototype.sendBehind, PostgresDatabase.prototype.query])
    await Promise.allSettled(vi.mocked(send).mock.results.map(({ value }) => value))
  now += ms
}

async function openProducer(url = server.url): Promise<PostgresBackend> {
  const backend = await openBackend(url, 'default', { clock: { now: Date.now, monotonic: () => now }, ...patient })
  onTestFinished(() => backend.close())
  return backend
}

async function session(text: string): Promise<Client> {
  const client = await server.connect()
  onTestFinished(() => client.end())
  await client.query(text)
  return client
}

async function enqueue(backend: PostgresBackend, fields: Partial<JobDefinition> = {}): Promise<string> {
  const job = definition(fields)
  await backend.call('job.enqueue', { jobs: [job], resend: false })
  return job.id
}

it.each<[string, Partial<JobDefinition>]>([
  ['a plain job', {}],
  ['a large job', { payload: JSON.stringify('x'.repeat(100_000)) }],
  ['a job with options', { idempotencyKey: 'new', traceId: 'trace' }],
])('writes the notification of %s before the insert is answered', async (_, fields) => {
  const backend = await openProducer()
  const notified = gate<string | undefined>()
  const listener = await session(`LISTEN ${channelOf('holdfast', 'default')}`)
  listener.on('notification', ({ payload }) => notified.open(payload))
  const blocker = await session('BEGIN; LOCK holdfast.job')
  const requests = vi.spyOn(Connection.prototype, 'sync')
  const enqueued = enqueue(backend, fields)
  await eventually(() => requests.mock.calls.length === 2, 'both requests are written')
  await blocker.query('COMMIT')
  expect(await within(notified.passed, 'the notification')).toBe(markOf('default'))
  await enqueued
  expect(counts()).toEqual({ early: 1, late: 0 })
})

it('merges the notifications of a busy producer', async () => {
  const backend = await openProducer()
  for (let count = 0; count < 5; count += 1) await enqueue(backend).then(() => pause(1))
  expect(counts()).toEqual({ early: 1, late: 4 })
})

it('notifies nobody if this process has an idle worker, or the job is due much later', async () => {
  const backend = await openProducer(server.urlOf({ parameters: { listen: 'off' } }))
  await enqueue(backend, { delayMs: 3_600_000 })
  const onHint = vi.fn()
  backend.subscribe(['default'], onHint).want(true)
  await enqueue(backend)
  expect(onHint.mock.calls).toEqual([['default']])
  expect(counts()).toEqual({ early: 0, late: 0 })
})

it('notifies again if a later statement stored the job, and stops guessing until one statement suffices', async () => {
  const backend = await openProducer()
  const invalidJson = { payload: '{' }
  for (const fields of [invalidJson, invalidJson, {}]) await enqueue(backend, fields).then(() => pause())
  expect(counts()).toEqual({ early: 1, late: 3 })
  await enqueue(backend)
  expect(counts()).toEqual({ early: 2, late: 3 })
})

it('notifies after the reply behind a transaction pooler', async () => {
  await enqueue(await openProducer(server.urlOf({ parameters: { pooler: 'transaction' } })))
  expect(counts()).toEqual({ early: 0, late: 1 })
})

it('notifies after the reply if a pooler drops the settings, even if the role has the same defaults', async () => {
  await session('CREATE ROLE tuned LOGIN SUPERUSER; ALTER ROLE tuned SET plan_cache_mode = force_generic_plan')
  const pooler = await startSessionPooler(server.port)
  onTestFinished(() => pooler.close())
  await enqueue(await openProducer(server.urlOf({ port: pooler.port, user: 'tuned' })))
  expect(counts()).toEqual({ early: 0, late: 1 })
})

it('notifies after the reply if the driver does not write the insert at once', async () => {
  const backend = await openProducer()
  const { query } = Client.prototype
  vi.spyOn(Client.prototype, 'query').mockImplementationOnce(function (this: Client, ...args: unknown[]) {
    queueMicrotask(() => Reflect.apply(query, this, args))
  })
  await enqueue(backend)
  expect(counts()).toEqual({ early: 0, late: 1 })
})

it('stores the job if the notification fails', async () => {
  const database = await server.createDatabase()
  const setup = `CREATE ROLE app LOGIN; GRANT ALL ON DATABASE ${database} TO app; REVOKE ALL ON FUNCTION pg_notify FROM PUBLIC`
  await server.query(setup, [], { database })
  const backend = await openProducer(server.urlOf({ database, user: 'app', parameters: { connections: '1' } }))
  expect(await stored(backend, await enqueue(backend))).toMatchObject({ state: 'queued' })
  expect(counts()).toEqual({ early: 1, late: 1 })
})

it('commits and answers a statement while the one behind it waits, and survives the loss of that connection', async () => {
  const db = await open(server.urlOf({ parameters: { connections: '1' } }), patient)
  await session('CREATE TABLE sent (pid integer); SELECT pg_advisory_lock(1)')
  let follower: Promise<boolean> | undefined
  await db.query(statement('INSERT INTO sent VALUES (pg_backend_pid())'), [], 'object', (sendBehind) => {
    follower = sendBehind?.(statement('SELECT pg_advisory_xact_lock(1)'), [])
  })
  expect(await server.query('SELECT pg_terminate_backend(pid) FROM sent')).toHaveLength(1)
  expect(await follower).toBe(false)
  expect((await db.query(statement('SELECT FROM sent'), [])).count).toBe(1)
})
