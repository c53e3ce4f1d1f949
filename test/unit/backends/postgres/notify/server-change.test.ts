/** Tests that LISTEN leaves a replaced primary that stays up as a read-only server. */
import { Pool } from 'pg'
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import type { PostgresLocation } from '#dist/src/backends/postgres/connection/location.js'
import { parsePostgresUrl } from '#dist/src/backends/postgres/connection/url.js'
import { openWake } from '#dist/src/backends/postgres/notify/open-wake.js'
import { eventually, retryUntil } from '../../../../support/event.ts'
import { open, optionsOf, statement, type Warning } from '../../../../support/postgres/opening.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { FaultProxy } from '../../../../support/servers/proxy.ts'

// Guarantees: P16.

let old: PostgresServer
let next: PostgresServer
let name: FaultProxy

async function setReadOnly(value: 'on' | 'off'): Promise<void> {
  await old.query(`ALTER SYSTEM SET default_transaction_read_only = ${value}`)
  await old.query('SELECT pg_reload_conf()')
  const isSet = async () => (await old.query('SHOW transaction_read_only'))[0]?.transaction_read_only === value
  await retryUntil(isSet, 'the new setting')
}

beforeAll(async () => {
  ;[old, next] = await Promise.all([PostgresServer.start(), PostgresServer.start()])
  for (const server of [old, next]) await server.query('CREATE TABLE t (n int)')
})
afterAll(() => Promise.all([old.stop(), next.stop()]))
beforeEach(async () => {
  await setReadOnly('off')
  name = await FaultProxy.start({ upstream: old.port })
  return () => name.close()
})

async function listenAt(location: PostgresLocation) {
  const warnings: Warning[] = []
  const db = await open(location)
  const { wake } = await openWake(db, { ...optionsOf({}, warnings), location })
  onTestFinished(() => wake.close())
  const heard: (string | null)[] = []
  const subscription = wake.subscribe(['mail'], (queue) => heard.push(queue))
  subscription.want(true)
  await eventually(() => subscription.isReliable, 'a reliable listener')
  return { db, heard, subscription, warnings }
}

/** Fails over, and lets `store` notice it. Then checks that a hint from the new primary reaches all `listeners`. */
async function expectMove(store: Awaited<ReturnType<typeof listenAt>>, listeners = [store]): Promise<void> {
  await setReadOnly('on')
  name.retarget(next)
  const write = () => store.db.query(statement('INSERT INTO t VALUES (1)'), []).catch(() => null)
  await eventually(async () => (await write()) !== null && store.db.facts.changes > 0, 'a write on the new primary')
  const location = parsePostgresUrl(next.url)
  const { wake } = await openWake(await open(location), { ...optionsOf(), location })
  onTestFinished(() => wake.close())
  await eventually(() => {
    wake.ready('mail')
    return listeners.every(({ heard }) => heard.includes('mail'))
  }, 'a hint from the new primary')
  expect(store.warnings).toEqual([])
}

it('follows a host name that has moved', async () => {
  await expectMove(await listenAt(parsePostgresUrl(old.urlOf({ port: name.port }))))
})

it('follows the pool to another host of the URL', async () => {
  const url = `postgres://holdfast@127.0.0.1:${old.port},127.0.0.1:${next.port}/postgres`
  await expectMove(await listenAt(parsePostgresUrl(url)))
})

it("moves the connection that the stores of an application's pool share", async () => {
  const pool = new Pool({ connectionString: old.urlOf({ port: name.port }), max: 1 }).on('error', () => {})
  onTestFinished(() => pool.end())
  const [first, second] = [await listenAt(locationOfPool(pool)), await listenAt(locationOfPool(pool))]
  await expectMove(first, [first, second])
})
