/** Tests a pool whose queue has filled with requests that have since timed out. */
import { Pool } from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { PoolBorrower, release } from '#dist/src/backends/postgres/connection/client-source.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { Deadlines } from '#dist/src/core/time/deadlines.js'
import { eventually } from '../../../../support/event.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'

test('passes a connection through 10,000 abandoned requests, without piling up listeners or calls', async () => {
  const server = await PostgresServer.start()
  const pool = new Pool({ connectionString: server.url, max: 1 })
  onTestFinished(() => pool.end().finally(() => server.stop()))
  const deadlines = new Deadlines(systemClock, systemTimers)
  const borrower = (connectMs: number) => new PoolBorrower(pool, 'the server', { limits: { connectMs } }, deadlines)
  const client = await borrower(60_000).take()
  const impatient = borrower(1)
  const requests = await Promise.allSettled(Array.from({ length: 10_000 }, () => impatient.take()))
  expect(requests.filter(({ status }) => status === 'rejected')).toHaveLength(10_000)

  let mostListeners = 0
  pool.on('acquire', () => {
    mostListeners = Math.max(mostListeners, client.listenerCount('error'))
  })
  release(client)
  await eventually((see) => see(pool.waitingCount) === 0 && pool.idleCount === 1, 'the connection is idle')
  expect(mostListeners).toBeLessThanOrEqual(2)
  expect((await pool.query('SELECT 1 AS one')).rows).toEqual([{ one: 1 }])
})
