/** Tests that poolers are detected, and that no session state is relied on behind a transaction pooler. */
import { connect, defineJob, handle } from 'holdfast'
import { Pool } from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import type { PostgresDatabase } from '#dist/src/backends/postgres/connection/database.js'
import { parsePostgresUrl } from '#dist/src/backends/postgres/connection/url.js'
import { eventually } from '../../../support/event.ts'
import { miscounts } from '../../../support/postgres/dump.ts'
import { open, statement, type Warning } from '../../../support/postgres/opening.ts'
import { TransactionPooler } from '../../../support/servers/pooler.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { FaultProxy } from '../../../support/servers/proxy.ts'
import { startSessionPooler } from '../../../support/servers/session-pooler.ts'
import { silent } from '../../../support/silent.ts'

// Guarantees: P6.

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.stop())
beforeEach(() => server.query('DROP TABLE IF EXISTS t; CREATE TABLE t (n int)'))

const ADD = statement('INSERT INTO t VALUES ($1)')
const startPooler = (upstream = server.port): Promise<TransactionPooler> =>
  TransactionPooler.start({ upstream, connections: 3 })

/** Runs 200 statements with three texts from ten callers, and checks that each was applied once. */
async function fill(db: PostgresDatabase): Promise<void> {
  const texts = [0, 1, 2].map((more) => statement(`INSERT INTO t SELECT $1::int4 + ${more}`))
  const callers = Array.from({ length: 10 }, async (_, caller) => {
    for (let round = 0; round < 20; round += 1) await db.query(texts[round % 3] ?? ADD, [caller])
  })
  await Promise.all(callers)
  await db.transaction(async (query) => {
    await query(ADD, [1])
    await query(ADD, [2])
  })
  expect(await server.query('SELECT count(*)::int4 AS n FROM t')).toEqual([{ n: 202 }])
}

describe('a pooler that silently ignores startup settings', () => {
  const settings = statement("SELECT current_setting('statement_timeout'), current_setting('enable_seqscan')")

  it('causes one warning, or receives the settings by SET with pooler=session', async () => {
    const pooler = await startSessionPooler(server.port)
    const warnings: Warning[] = []
    const unknown = await open(server.urlOf({ port: pooler.port }), {}, warnings)
    expect((await unknown.query(settings, [], 'array')).rows).toEqual([['0', 'on']])
    await Promise.all([1, 2, 3].map(() => unknown.query(settings, [])))
    expect(warnings).toEqual([{ code: 'POOLER', message: expect.stringContaining('pooler=session') }])
    const known = await open(server.urlOf({ port: pooler.port, parameters: { pooler: 'session' } }), {}, warnings)
    expect((await known.query(settings, [], 'array')).rows).toEqual([['4s', 'off']])
    expect(known.facts.isPooled).toBe(false)
    expect(warnings).toHaveLength(1)
    await Promise.all([unknown.close(), known.close()])
    await pooler.close()
  })

  it('is detected, with its mode, from a Supabase address', () => {
    const at = (port: number) =>
      parsePostgresUrl(`postgres://postgres.ref:p@aws-0-eu-west-1.pooler.supabase.com:${port}/postgres`)
    expect(at(5432)).toMatchObject({ isPooled: false, target: { isSessionPooled: true } })
    expect(at(6543).isPooled).toBe(true)
    expect(at(6543).target).not.toHaveProperty('isSessionPooled')
  })
})

describe('a transaction pooler', () => {
  it('is detected when it rejects the startup settings', async () => {
    const pooler = await startPooler()
    const warnings: Warning[] = []
    const db = await open(server.urlOf({ port: pooler.port }), {}, warnings)
    expect(db.facts).toMatchObject({ isPooled: true, repeats: 0 })
    expect(warnings).toEqual([{ code: 'POOLER', message: expect.stringContaining('pooler=transaction') }])
    await fill(db)
    expect(db.facts.repeats).toBe(0)
    await db.close()
    await pooler.close()
  })

  it('is detected when a prepared statement is lost', async () => {
    const pooler = await startPooler()
    const warnings: Warning[] = []
    const pool = new Pool({ connectionString: server.urlOf({ port: pooler.port }) })
    const db = await open(locationOfPool(pool), {}, warnings)
    expect(db.facts.isPooled).toBe(false)
    await fill(db)
    expect(db.facts.isPooled).toBe(true)
    expect(db.facts.repeats).toBeGreaterThan(0)
    expect(warnings).toEqual([{ code: 'POOLER', message: expect.stringMatching(/26000|42P05/) }])
    await db.close()
    await pool.end()
    await pooler.close()
  })

  it('causes no warning with pooler=transaction', async () => {
    const pooler = await startPooler()
    const warnings: Warning[] = []
    const parameters = { pooler: 'transaction' }
    const db = await open(server.urlOf({ port: pooler.port, parameters }), {}, warnings)
    await fill(db)
    expect(db.facts).toMatchObject({ isPooled: true, repeats: 0 })
    expect(warnings).toEqual([])
    await db.close()
    await pooler.close()
  })

  it('runs each attempt once with two workers', async () => {
    const pooler = await startPooler()
    const url = server.urlOf({ port: pooler.port, parameters: { pooler: 'transaction' } })
    const clients = [await connect(url, { logger: silent }), await connect(url, { logger: silent })] as const
    const task = defineJob<number>('task')
    const numbers = Array.from({ length: 300 }, (_, number) => number)
    await Promise.all(numbers.map((number) => clients[0].enqueue(task, number)))
    const runs: number[] = []
    const handler = handle(task, async (number, ctx) => {
      runs.push(number)
      if (number % 10 === 0) await ctx.progress(1)
    })
    await Promise.all(clients.map((hf) => hf.runUntilEmpty({ handlers: [handler], concurrency: 8 })))
    expect(runs.sort((a, b) => a - b)).toEqual(numbers)
    expect((await clients[0].stats()).counts).toMatchObject({ completed: 300, queued: 0, running: 0 })
    expect(await miscounts(server)).toEqual([])
    await Promise.all(clients.map((each) => each.close()))
    await pooler.close()
  })

  it('that silently switches servers is noticed within about a second', async () => {
    const other = await PostgresServer.start()
    const proxy = await FaultProxy.start({ upstream: server.port })
    const pooler = await startPooler(proxy.port)
    const db = await open(server.urlOf({ port: pooler.port, parameters: { pooler: 'transaction', connections: '1' } }))
    let notified = 0
    db.onChange(async () => {
      notified += 1
    })
    await db.query(statement('SELECT 1'), [])
    proxy.retarget(other)
    proxy.reset()
    await eventually(
      () =>
        db.query(statement('SELECT 1'), []).then(
          () => notified > 0,
          () => false,
        ),
      'the change notification',
    )
    expect(notified).toBe(1)
    await db.close()
    await pooler.close()
    await proxy.close()
    await other.stop()
  })
})
