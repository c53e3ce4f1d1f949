/** Tests which sessions get the server's keep-alives, and the values for a step. */
import { Client, Pool } from 'pg'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import { wiringOf } from '#dist/src/backends/postgres/connection/connect.js'
import type { PostgresDatabase } from '#dist/src/backends/postgres/connection/database.js'
import { stepKeepAlive } from '#dist/src/backends/postgres/connection/keep-alive.js'
import { Listener } from '#dist/src/backends/postgres/notify/listener.js'
import { eventually } from '../../../../support/event.ts'
import { KEEP_ALIVE } from '../../../../support/postgres/keep-alive.ts'
import { open, optionsOf, statement } from '../../../../support/postgres/opening.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { startSessionPooler } from '../../../../support/servers/session-pooler.ts'

// Guarantees: P17.

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.stop())

const OWN = [{ settings: 'count=3 idle=30 interval=10' }]
const NONE = [{ settings: '' }]
const settingsOf = async (db: PostgresDatabase) => (await db.query(statement(KEEP_ALIVE), [])).rows

it("sets keep-alives for Holdfast's own sessions", async () => {
  expect(await settingsOf(await open(server.url))).toEqual(OWN)
})

it("does not mistake its own values for the operator's when it checks a session again", async () => {
  const db = await open(server.url)
  db.idleLost(Object.assign(new Error('crash'), { code: '57P02', severity: 'FATAL' }))
  await db.connect()
  expect(db.facts).toMatchObject({ changes: 1, needsStepKeepAlive: true })
})

it.each(['idle', 'interval', 'count'])('sets none if the operator has set the %s', async (name) => {
  const db = await open(server.urlOf({ parameters: { options: `-ctcp_keepalives_${name}=7` } }))
  expect(await settingsOf(db)).toEqual([{ settings: `${name}=7` }])
})

it('sets none for steps if the operator has set tcp_user_timeout, which would override their count', async () => {
  const db = await open(server.urlOf({ parameters: { options: '-ctcp_user_timeout=10s' } }))
  expect(db.facts.needsStepKeepAlive).toBe(false)
})

it("does not change a session of the application's pool", async () => {
  const pool = new Pool({ connectionString: server.url, max: 1 })
  onTestFinished(() => pool.end())
  expect(await settingsOf(await open(locationOfPool(pool)))).toEqual(NONE)
})

it('does not change a session that a pooler may share', async () => {
  const pooler = await startSessionPooler(server.port)
  onTestFinished(() => pooler.close())
  for (const address of [{ port: pooler.port }, { parameters: { pooler: 'transaction' } }])
    expect(await settingsOf(await open(server.urlOf(address)))).toEqual(NONE)
})

it.each([
  ['', OWN],
  ['-c tcp_keepalives_idle=600', [{ settings: 'idle=600' }]],
])("sets keep-alives for the LISTEN session unless the operator has, with the options '%s'", async (options, rows) => {
  const client = new Client({ connectionString: server.url, options })
  const listener = new Listener({
    server: 'test',
    channel: 'vanished',
    wiring: wiringOf(optionsOf()),
    makeClient: () => client,
    sendProbe: (payload) => server.query("SELECT pg_notify('vanished', $1)", [payload]),
    onHint: () => {},
    onCancelled: () => {},
  })
  onTestFinished(() => listener.close())
  listener.start()
  await eventually(() => listener.isReliable, 'a reliable listener')
  expect((await client.query(KEEP_ALIVE)).rows).toEqual(rows)
})

const DAY_MS = 86_400_000
const valuesFor = (leaseMs: number) =>
  stepKeepAlive(leaseMs).map((text) => Number(text.split(' = ')[1])) as [number, number, number]

it.each([100, 30_000, 30_001, 45_000, 600_000, DAY_MS, 40 * DAY_MS])(
  'ends a step soon after, and never before, a lease of %i ms or 30 s',
  (leaseMs) => {
    const [idle, interval, count] = valuesFor(leaseMs)
    const seconds = Math.max(30, leaseMs / 1000)
    expect(interval * (count - 1)).toBeGreaterThanOrEqual(seconds)
    expect(idle + interval * count).toBeLessThanOrEqual(seconds * 1.1 + 12)
  },
)

it("keeps the values of a very long lease within the kernel's limits", async () => {
  const client = await server.connect()
  onTestFinished(() => client.end())
  await client.query(`BEGIN; ${stepKeepAlive(36_500 * DAY_MS).join('; ')}`)
  // The server shows the socket's value, which stays unchanged if the kernel has rejected the new one.
  expect((await client.query(KEEP_ALIVE)).rows).toEqual([{ settings: 'count=127 idle=3 interval=32767' }])
})
