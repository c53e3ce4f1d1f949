/** Tests statements that share a round trip: their results, their errors, and the outcome if the connection breaks. */
import { Pool, type PoolConfig } from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import type { Call, Database } from '#dist/src/backends/postgres/connection/database.js'
import { failureOf } from '../../../../support/failure-of.ts'
import { open, statement } from '../../../../support/postgres/opening.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { isAnswered, isQueryOf } from '../../../../support/servers/postgres-traffic.ts'
import { FaultProxy } from '../../../../support/servers/proxy.ts'

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start()
  await server.query('CREATE TABLE item (name text PRIMARY KEY, body text)')
})
afterAll(() => server.stop())
beforeEach(() => server.query('TRUNCATE item'))

const callOf = (text: string, ...values: unknown[]): Call => ({ statement: statement(text), values, mode: 'object' })
const add = (name: string, body = ''): Call => callOf('INSERT INTO item VALUES ($1, $2)', name, body)
const stored = async () => (await server.query('SELECT name FROM item ORDER BY name')).map(({ name }) => name)

const commitWith = (db: Database, calls: readonly Call[], lockMs?: number): Promise<void> =>
  db.transaction(async (_, deferred) => calls.forEach(deferred.add), { lockMs })

describe.each([{}, { query_timeout: 60_000 }, { pipeline: true }])('on a pool with %j', (config: PoolConfig) => {
  function openPool(): Promise<Database> {
    const pool = new Pool({ connectionString: server.url, max: 1, ...config }).on('error', () => {})
    onTestFinished(() => pool.end())
    return open(locationOfPool(pool))
  }

  it('gives each statement its own reply, and shows it the earlier writes', async () => {
    const select = callOf('SELECT count(*) AS n, $1::boolean AS flag, $2::text AS nothing FROM item', true, null)
    const calls: Call[] = [add('ä'), select, add('b'), { ...select, mode: 'array' }]
    await commitWith(await openPool(), calls)
    expect(calls.map(({ reply }) => reply)).toEqual([
      { rows: [], count: 1 },
      { rows: [{ n: 1, flag: true, nothing: null }], count: 1 },
      { rows: [], count: 1 },
      { rows: [[2, true, null]], count: 1 },
    ])
  })

  it('commits nothing after an error, and can run the failed and the skipped statement again', async () => {
    const db = await openPool()
    const calls = (divisor: number) => [add('a'), callOf('SELECT 1 / $1::int', divisor), callOf('SELECT 2')]
    expect(await failureOf(commitWith(db, calls(0)))).toMatchObject({ outcome: 'refused', sqlState: '22012' })
    expect(await stored()).toEqual([])
    await commitWith(db, calls(1))
    expect(await stored()).toEqual(['a'])
    expect(db.facts).toMatchObject({ isPooled: false, repeats: 0 })
  })

  it('applies the lock timeout to the statements that are sent with BEGIN', async () => {
    const holder = await server.connect()
    onTestFinished(() => holder.end())
    await holder.query("BEGIN; INSERT INTO item VALUES ('b')")
    const failure = await failureOf(commitWith(await openPool(), [add('a'), add('b')], 20))
    expect(failure).toMatchObject({ outcome: 'notDone', sqlState: '55P03' })
    expect(await stored()).toEqual([])
  })
})

it('applies the statement timeout to the statements that are sent with BEGIN', async () => {
  const db = await open(`${server.url}?pooler=transaction`, { limits: { statementMs: 300, repeatMs: 0 } })
  const failure = await failureOf(commitWith(db, [add('a'), callOf('SELECT pg_sleep(60)')]))
  expect(failure).toMatchObject({ outcome: 'notDone', sqlState: '57014' })
})

describe('a lost reply', () => {
  async function openAndCut(): Promise<Database> {
    const proxy = await FaultProxy.start({ upstream: server.port })
    onTestFinished(() => proxy.close())
    proxy.set({ mode: 'cutReply', when: isQueryOf('INSERT'), until: isAnswered, times: 1 })
    return open(server.urlOf({ port: proxy.port }))
  }

  it('is unknown for statements that were sent with COMMIT', async () => {
    expect(await failureOf(commitWith(await openAndCut(), [add('a'), add('b')]))).toMatchObject({ outcome: 'unknown' })
    expect(await stored()).toEqual(['a', 'b'])
  })

  it('is notDone for statements that were sent before COMMIT', async () => {
    const failing = (await openAndCut()).transaction((_, deferred) => {
      deferred.add(add('a'))
      return deferred.flush()
    })
    expect(await failureOf(failing)).toMatchObject({ outcome: 'notDone' })
    expect(await stored()).toEqual([])
  })

  it('is notDone if a large value makes each statement travel alone', async () => {
    const calls = [add('a'), add('b', 'x'.repeat(100_000))]
    expect(await failureOf(commitWith(await openAndCut(), calls))).toMatchObject({ outcome: 'notDone' })
    expect(await stored()).toEqual([])
  })
})
