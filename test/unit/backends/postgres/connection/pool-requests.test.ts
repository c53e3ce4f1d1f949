/** Tests that Holdfast's requests leave a place in an application's pool that has no connect timeout. */
import { Pool } from 'pg'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import { eventually, within } from '../../../../support/event.ts'
import { failureOf } from '../../../../support/failure-of.ts'
import { open, statement } from '../../../../support/postgres/opening.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { FaultProxy } from '../../../../support/servers/proxy.ts'

// Guarantees: P18.

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.stop())

const ONE = statement('SELECT 1 AS one')
const thirty = <T>(call: () => Promise<T>): Promise<T[]> => Promise.all(Array.from({ length: 30 }, call))

/** Two stores share a default pool. Their calls fail during an outage, and their attempts to connect never end. */
async function afterOutage() {
  const proxy = await FaultProxy.start({ upstream: server.port })
  const pool = new Pool({ connectionString: server.urlOf({ port: proxy.port }) }).on('error', () => {})
  onTestFinished(() => proxy.close().then(() => pool.end()))
  const stores = [await open(locationOfPool(pool)), await open(locationOfPool(pool))] as const
  proxy.set('blackhole')
  for (const db of stores) {
    const limits = { ...db.wiring.limits }
    Object.assign(db.wiring.limits, { answerMs: 100 })
    await thirty(() => failureOf(db.query(ONE, [])))
    Object.assign(db.wiring.limits, limits)
  }
  proxy.set('pass')
  return { pool, db: stores[0] }
}

it("leaves a place for the application's queries after an outage", async () => {
  const { pool } = await afterOutage()
  expect([pool.totalCount, pool.waitingCount]).toEqual([9, 0])
  expect((await within(pool.query(ONE.text), "the application's query")).rows).toEqual([{ one: 1 }])
})

it('uses a connection that the application releases, although its own requests are still unanswered', async () => {
  const { pool, db } = await afterOutage()
  const client = await within(pool.connect(), 'a connection')
  const replies = thirty(() => db.query(ONE, []))
  client.release()
  expect(await replies).toHaveLength(30)
  expect(pool.listenerCount('release')).toBe(0)
})

it.each([1, 2, 10])('serves more concurrent calls than a pool of %i has places', async (max) => {
  const pool = new Pool({ connectionString: server.url, max })
  onTestFinished(() => pool.end())
  const db = await open(locationOfPool(pool), { limits: { connectMs: 60_000 } })
  expect(await thirty(() => db.query(ONE, []))).toHaveLength(30)
})

it("queues all its requests in a busy pool that works, ahead of the application's later ones", async () => {
  const pool = new Pool({ connectionString: server.url, max: 2 })
  onTestFinished(() => pool.end())
  const db = await open(locationOfPool(pool), { limits: { connectMs: 60_000 } })
  const [first, second] = [await pool.connect(), await pool.connect()]
  const earlier = pool.connect()
  const replies = thirty(() => db.query(ONE, []))
  await eventually(() => pool.waitingCount === 2, "Holdfast's first request")
  first.release()
  const third = await earlier
  await eventually((see) => see(pool.waitingCount) === 30, 'all requests')
  second.release()
  third.release()
  expect(await replies).toHaveLength(30)
})
