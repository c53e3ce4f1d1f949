/** Tests that a single statement commits without waiting for the client, also when it needs a transaction. */
import { Pool } from 'pg'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import { Exchange } from '#dist/src/backends/postgres/connection/exchange.js'
import { Runner } from '#dist/src/backends/postgres/runner.js'
import type { Statements } from '#dist/src/backends/postgres/statement.js'
import { read } from '#dist/src/backends/sql/plan.js'
import { failureOf } from '../../../../support/failure-of.ts'
import { open, statement } from '../../../../support/postgres/opening.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { isAnswered } from '../../../../support/servers/postgres-traffic.ts'
import { FaultProxy } from '../../../../support/servers/proxy.ts'

// Guarantees: P6.

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start()
  await server.query('CREATE TABLE item (id int PRIMARY KEY, body text)')
})
afterAll(() => server.stop())

/** Without `unnest`, this statement cannot set its own lock timeout. */
const INSERT = {
  ...statement('INSERT INTO item VALUES ($1, ($2::text[])[1]) RETURNING id', { isWriting: true }),
  args: [],
  rows: [{ name: 'body', type: 'value_json' }],
  isLocking: true,
}

describe.each([
  { mode: 'in autocommit mode' },
  { mode: 'under another default isolation', options: '-c default_transaction_isolation=serializable' },
  { mode: 'with its own lock timeout', lockMs: 500 },
  { mode: 'on a slow link', isSlow: true },
])('a statement $mode', ({ options, lockMs, isSlow = false }) => {
  async function prepare() {
    await server.query('TRUNCATE item')
    const slowLink = vi.spyOn(Exchange.prototype, 'isLinkSlow', 'get').mockReturnValue(isSlow)
    const proxy = await FaultProxy.start({ upstream: server.port })
    const pool = new Pool({ connectionString: server.urlOf({ port: proxy.port }), options }).on('error', () => {})
    onTestFinished(async () => {
      slowLink.mockRestore()
      await pool.end()
      await proxy.close()
    })
    const runner = new Runner(await open(locationOfPool(pool)), { get: () => INSERT } as unknown as Statements, 1)
    return { proxy, insert: (body: string) => runner.run(() => read('job_enqueue', [{ body }]), false, lockMs) }
  }

  it.each([1, 40_000])('commits %i bytes although no reply arrives, and reports an unknown outcome', async (bytes) => {
    const { proxy, insert } = await prepare()
    proxy.set({ mode: 'cutReply', when: (piece) => piece.includes('INSERT'), until: isAnswered, times: 1 })
    expect(await failureOf(insert('x'.repeat(bytes)))).toMatchObject({ outcome: 'unknown' })
    expect(await server.query('SELECT length(body) FROM item')).toEqual([{ length: bytes }])
  })

  it("returns its rows, or the server's refusal", async () => {
    const { insert } = await prepare()
    expect(await insert('x'.repeat(1_000_000))).toEqual([{ id: 1 }])
    expect(await failureOf(insert('x'))).toMatchObject({ outcome: 'refused', sqlState: '23505' })
  })
})
