/** Tests what a timeout does to its own connection, and to the idle connections of the pool. */
import { Pool, type PoolConfig } from 'pg'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import type { PostgresDatabase } from '#dist/src/backends/postgres/connection/database.js'
import { parsePostgresUrl } from '#dist/src/backends/postgres/connection/url.js'
import { openPostgresRenewer, placeOf } from '#dist/src/backends/postgres/jobs/lease/renewer.js'
import { eventually, gate } from '../../../../support/event.ts'
import { failureOf } from '../../../../support/failure-of.ts'
import { open, optionsOf, statement } from '../../../../support/postgres/opening.ts'
import { type Relay, startRelay } from '../../../../support/postgres/relay.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'

// Guarantees: P16.

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start({ tls: 'offered' })
})
afterAll(() => server.stop())

const PID = statement('SELECT pg_backend_pid()')
const urlVia = ({ port }: Relay, parameters = {}): string => server.urlOf({ port, parameters })
const endingOf = (relay: Relay) => eventually(() => relay.flows[0]?.ending, 'the end of the connection')

function poolVia(relay: Relay, config: PoolConfig = {}): Pool {
  const pool = new Pool({ connectionString: urlVia(relay), ...config }).on('error', () => {})
  onTestFinished(() => pool.end())
  return pool
}

/** Only this request gets a short timeout, so that a busy machine cannot fail the others. */
async function timeOut(db: PostgresDatabase, send: () => Promise<unknown> = () => db.query(PID, [])): Promise<void> {
  const { answerMs } = db.wiring.limits
  Object.assign(db.wiring.limits, { answerMs: 100 })
  expect((await failureOf(send())).message).toContain('did not answer')
  Object.assign(db.wiring.limits, { answerMs })
}

/** Borrows a connection until the returned function is called. That function resolves with the session's pid. */
async function hold(db: PostgresDatabase): Promise<() => Promise<unknown>> {
  const [held, released] = [gate(), gate()]
  const pid = db.transaction(async (query) => {
    const { rows } = await query(PID, [])
    held.open()
    await released.passed
    return rows
  })
  await held.passed
  return () => {
    released.open()
    return pid
  }
}

async function openFour(db: PostgresDatabase): Promise<void> {
  for (const release of await Promise.all([1, 2, 3, 4].map(() => hold(db)))) await release()
}

describe.each([
  { kind: 'a URL', at: (relay: Relay) => parsePostgresUrl(urlVia(relay)) },
  { kind: 'a URL and TLS', at: (relay: Relay) => parsePostgresUrl(urlVia(relay, { sslmode: 'require' })) },
  { kind: "the application's pool", at: (relay: Relay) => locationOfPool(poolVia(relay)) },
  {
    kind: "the application's pool and TLS",
    at: (relay: Relay) => locationOfPool(poolVia(relay, { ssl: { rejectUnauthorized: false } })),
  },
])('with $kind', ({ at }) => {
  it('resets the connection of a statement that timed out', async () => {
    const relay = await startRelay(server.port)
    const db = await open(at(relay))
    relay.forget()
    await timeOut(db)
    expect(await endingOf(relay)).toBe('reset')
    expect((await db.query(PID, [])).rows).toHaveLength(1)
  })

  it('resets the connection of a transaction that timed out', async () => {
    const relay = await startRelay(server.port)
    const db = await open(at(relay))
    relay.forget()
    await timeOut(db, () => db.transaction((query) => query(PID, [])))
    expect(await endingOf(relay)).toBe('reset')
  })
})

it("resets the connection after the query_timeout of the application's pool", async () => {
  const relay = await startRelay(server.port)
  const db = await open(locationOfPool(poolVia(relay, { query_timeout: 1000 })))
  relay.forget()
  expect((await failureOf(db.query(PID, []))).message).toContain('Query read timeout')
  expect(await endingOf(relay)).toBe('reset')
})

it("resets the lease thread's connection after a renewal timed out", async () => {
  const relay = await startRelay(server.port)
  const place = placeOf(parsePostgresUrl(urlVia(relay)), false)
  const renewer = await openPostgresRenewer(place as never, optionsOf({ limits: { answerMs: 1000 } }))
  onTestFinished(() => renewer.close())
  relay.forget()
  await failureOf(renewer.renew({ leases: [{ id: 'default/1', token: '1:worker:1' }], leaseMs: 1000 } as never, 1))
  expect(await endingOf(relay)).toBe('reset')
})

it('does not reset a connection in close(), so that a request in flight can still arrive', async () => {
  const relay = await startRelay(server.port)
  const db = await open(urlVia(relay))
  relay.forget()
  const failure = failureOf(db.query(PID, []))
  await db.close()
  await failure
  expect(await endingOf(relay)).toBe('close')
})

describe('the idle connections', () => {
  it("of Holdfast's own pool are discarded after one timeout", async () => {
    const relay = await startRelay(server.port)
    const db = await open(urlVia(relay))
    await openFour(db)
    relay.forget()
    await timeOut(db)
    expect((await db.query(PID, [])).rows).toHaveLength(1)
    await eventually((see) => see(relay.flows.filter(({ ending }) => ending !== null).length) === 4, 'their ends')
  })

  it('are kept if they have received a reply since the request was sent', async () => {
    const relay = await startRelay(server.port)
    const db = await open(urlVia(relay), { limits: { answerMs: 1500 } })
    const release = await hold(db)
    const failure = failureOf(db.query(statement('SELECT pg_sleep(3)'), []))
    const sleeping = "SELECT FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
    await eventually(async () => (await server.query(sleeping)).length > 0, 'the slow statement')
    const pid = await release()
    expect(await failure).toMatchObject({ code: 'STORE_TIMEOUT' })
    expect((await db.query(PID, [])).rows).toEqual(pid)
  })

  it("of the application's pool are kept", async () => {
    const relay = await startRelay(server.port)
    const pool = poolVia(relay)
    const db = await open(locationOfPool(pool))
    await openFour(db)
    relay.forget()
    await timeOut(db)
    await eventually(() => relay.flows.some(({ ending }) => ending !== null), 'the reset')
    expect(pool.idleCount).toBe(3)
  })
})
