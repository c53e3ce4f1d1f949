/** Tests the database layer against a healthy server: statements, transactions, conflicts and errors. */
import { Pool } from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import type { PostgresDatabase } from '#dist/src/backends/postgres/connection/database.js'
import { eventually, gate, within } from '../../../../support/event.ts'
import { failureOf } from '../../../../support/failure-of.ts'
import { open, statement, type Warning } from '../../../../support/postgres/opening.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'

// Guarantees: P6.

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.stop())

const ADD = statement('INSERT INTO t VALUES ($1)')
const COUNT = statement('SELECT count(*) AS n FROM t')
const count = async (db: PostgresDatabase): Promise<unknown> => (await db.query(COUNT, [], 'array')).rows

let url: string
let database: string
beforeEach(async () => {
  database = await server.createDatabase()
  url = server.urlOf({ database })
  await server.query('CREATE TABLE t (n int)', [], { database })
})

describe('a statement', () => {
  it('autocommits and returns rows as objects or arrays', async () => {
    const db = await open(url)
    expect(await db.query(ADD, [1])).toEqual({ rows: [], count: 1 })
    expect(await db.query(COUNT, [])).toEqual({ rows: [{ n: 1 }], count: 1 })
    expect(await db.query(COUNT, [], 'array')).toEqual({ rows: [[1]], count: 1 })
  })

  it('is prepared once per connection, under a name derived from its text', async () => {
    const db = await open(`${url}?connections=1`)
    for (let time = 0; time < 3; time += 1) await db.query(ADD, [time])
    const known = statement("SELECT name FROM pg_prepared_statements WHERE statement LIKE 'INSERT%'")
    expect((await db.query(known, [])).rows).toEqual([{ name: expect.stringMatching(/^holdfast_[0-9a-f]{20}$/) }])
  })

  it("runs with Holdfast's session settings, whatever the database's defaults are", async () => {
    await server.query(`ALTER DATABASE ${database} SET default_transaction_isolation = 'serializable'`)
    await server.query(`ALTER DATABASE ${database} SET statement_timeout = 1`)
    const db = await open(url)
    const settings = ['plan_cache_mode', 'jit', 'transaction_isolation', 'statement_timeout', 'application_name']
    const text = `SELECT ${settings.map((name) => `current_setting('${name}') AS ${name}`).join(', ')}`
    expect((await db.query(statement(text), [])).rows).toEqual([
      {
        plan_cache_mode: 'force_generic_plan',
        jit: 'off',
        transaction_isolation: 'read committed',
        statement_timeout: '4s',
        application_name: 'holdfast',
      },
    ])
  })

  it.each([
    ['SELECT * FROM missing', 'UNSUPPORTED', 'refused', '42P01', /holdfast migrate/],
    ['SELECT missing FROM t', 'UNSUPPORTED', 'refused', '42703', /holdfast migrate/],
    ['SELECT * FROM missing.t', 'UNSUPPORTED', 'refused', '42P01', /holdfast migrate/],
    ['SELEC', 'INTERNAL', 'refused', '42601', /syntax error/],
    ["SELECT 'sesame'::int", 'INTERNAL', 'refused', '22P02', /^((?!sesame).)*$/],
  ])('%s is rejected', async (text, code, outcome, sqlState, message) => {
    const db = await open(url)
    expect(await failureOf(db.query(statement(text), []))).toMatchObject({
      code,
      outcome,
      sqlState,
      message: expect.stringMatching(message),
    })
    expect(await count(db)).toEqual([[0]])
  })

  it('fails with STORE_DENIED and names the table if the role lacks a privilege', async () => {
    await server.query(`CREATE ROLE app LOGIN`)
    const db = await open(server.urlOf({ database, user: 'app' }))
    expect(await failureOf(db.query(ADD, [1]))).toMatchObject({
      code: 'STORE_DENIED',
      outcome: 'refused',
      message: expect.stringContaining('permission denied for table t'),
    })
  })

  it('is retried after a lock timeout', async () => {
    const db = await open(url, { limits: { lockMs: 50 } })
    const rival = await server.connect({ database })
    await rival.query('BEGIN; LOCK TABLE t')
    const adding = db.query(ADD, [1])
    await eventually(() => db.facts.repeats > 0, 'a retry')
    await rival.query('COMMIT')
    expect((await adding).count).toBe(1)
    expect(await count(db)).toEqual([[1]])
    await rival.end()
  })

  it('fails with STORE_BUSY and notDone if the lock is never released', async () => {
    const db = await open(url, { limits: { lockMs: 20, repeatMs: 200 } })
    const rival = await server.connect({ database })
    await rival.query('BEGIN; LOCK TABLE t')
    expect(await failureOf(db.query(ADD, [1]))).toMatchObject({
      code: 'STORE_BUSY',
      outcome: 'notDone',
      sqlState: '55P03',
    })
    await rival.query('COMMIT')
    expect(await count(db)).toEqual([[0]])
    await rival.end()
  })

  it('is cancelled by the server and reported as notDone if it runs too long', async () => {
    // Only retries advance the clock, so a slow first try cannot use up the time for retries.
    let retries = (): number => 0
    const clock = { now: Date.now, monotonic: () => retries() * 75 }
    const db = await open(url, { clock, limits: { statementMs: 50, repeatMs: 150 } })
    retries = () => db.facts.repeats
    const slow = statement('INSERT INTO t SELECT 1 FROM pg_sleep(60)')
    expect(await failureOf(db.query(slow, []))).toMatchObject({
      code: 'STORE_BUSY',
      outcome: 'notDone',
      sqlState: '57014',
    })
    expect(db.facts.repeats).toBeGreaterThan(0)
    expect(await count(db)).toEqual([[0]])
  })

  it('is replanned if its cached plan predates a migration', async () => {
    const db = await open(`${url}?connections=1`)
    const all = statement('SELECT * FROM t')
    await db.query(ADD, [1])
    expect((await db.query(all, [])).rows).toEqual([{ n: 1 }])
    await server.query('ALTER TABLE t ADD COLUMN more int DEFAULT 2', [], { database })
    expect((await db.query(all, [])).rows).toEqual([{ n: 1, more: 2 }])
    expect(db.facts.repeats).toBe(1)
  })

  it('fails with STORE_UNAVAILABLE on a read-only server, and succeeds once it is writable', async () => {
    await server.query(`ALTER DATABASE ${database} SET default_transaction_read_only = on`)
    const db = await open(url)
    expect(await failureOf(db.query(ADD, [1]))).toMatchObject({
      code: 'STORE_UNAVAILABLE',
      outcome: 'notDone',
      sqlState: '25006',
    })
    await server.query(`ALTER DATABASE ${database} SET default_transaction_read_only = off`, [], {
      options: '-c default_transaction_read_only=off',
    })
    expect((await db.query(ADD, [1])).count).toBe(1)
  })
})

describe('a transaction', () => {
  it('commits all or nothing', async () => {
    const db = await open(url)
    const two = await db.transaction(async (query) => {
      await query(ADD, [1])
      await query(ADD, [2])
      return (await query(COUNT, [])).rows
    })
    expect(two).toEqual([{ n: 2 }])
    const own = new Error('of the caller')
    const failing = db.transaction(async (query) => {
      await query(ADD, [3])
      throw own
    })
    await expect(failing).rejects.toBe(own)
    expect(await count(db)).toEqual([[2]])
  })

  it('fails if a statement failed, even if the callback caught the error', async () => {
    const db = await open(url)
    const swallowing = db.transaction(async (query) => {
      await query(ADD, [1])
      await query(statement('SELECT 1/0'), []).catch(() => {})
    })
    expect(await failureOf(swallowing)).toMatchObject({ code: 'INTERNAL', outcome: 'refused', sqlState: '22012' })
    expect(await count(db)).toEqual([[0]])
  })

  it('fails if the callback rolled it back and a later statement failed', async () => {
    const db = await open(url)
    const undone = db.transaction(async (query) => {
      await query(ADD, [1])
      await query(statement('ROLLBACK'), [])
      await query(statement('BEGIN'), [])
      await query(statement('DO $$ BEGIN RAISE EXCEPTION USING ERRCODE = 22012; END $$'), []).catch(() => {})
    })
    expect(await failureOf(undone)).toMatchObject({ outcome: 'refused' })
    expect(await count(db)).toEqual([[0]])
  })

  it('reports notDone if COMMIT returns ROLLBACK', async () => {
    const pool = new Pool({ connectionString: url, max: 1 })
    pool.on('connect', (client) => {
      const send = client.query.bind(client) as (...query: readonly unknown[]) => unknown
      const query = (config: { readonly text: string }, ...rest: readonly unknown[]): unknown => {
        // Simulates a wrapper or proxy that silently aborts the transaction.
        if (config.text === 'COMMIT') send('SELECT 1 / 0', () => {})
        return send(config, ...rest)
      }
      Object.assign(client, { query })
    })
    const db = await open(locationOfPool(pool))
    const undone = db.transaction((query) => query(ADD, [1]))
    expect(await failureOf(undone)).toMatchObject({ outcome: 'notDone' })
    expect(await count(db)).toEqual([[0]])
    await db.close()
    await pool.end()
  })

  it("leaves no listeners on an application's pool after repeated opens and closes", async () => {
    const pool = new Pool({ connectionString: url, max: 1 })
    const heard = async (): Promise<readonly number[]> => {
      const client = await pool.connect()
      const counts = client.eventNames().map((name) => client.listenerCount(name))
      client.release()
      return [...counts, pool.listenerCount('error')]
    }
    const before = await heard()
    for (let round = 0; round < 3; round += 1) {
      const db = await open(locationOfPool(pool))
      await db.query(statement('SELECT 1'), [])
      await db.close()
    }
    expect(await heard()).toEqual(before)
    expect(pool.totalCount).toBe(1)
    await pool.end()
  })

  it.each(['a pool', 'a pooler'])(
    'sets its timeouts on a connection from %s, and restores them afterwards',
    async (of) => {
      const pool = new Pool({ connectionString: url, max: 1 })
      const limits = { statementMs: 4001, lockMs: 2001, idleMs: 5001 }
      const location = locationOfPool(pool, of === 'a pooler' ? { pooler: 'transaction' } : {})
      const db = await open(location, { limits })
      const names = ['statement_timeout', 'lock_timeout', 'idle_in_transaction_session_timeout']
      const settings = statement(`SELECT ${names.map((name) => `current_setting('${name}')`).join(', ')}`)
      const before = await db.query(settings, [], 'array')
      const { rows } = await db.transaction((query) => query(settings, [], 'array'))
      expect(rows).toEqual([['4001ms', '2001ms', '5001ms']])
      expect(await db.query(settings, [], 'array')).toEqual(before)
      await db.close()
      await pool.end()
    },
  )

  it('is terminated by the server if the process stalls, which releases its locks', async () => {
    const pool = new Pool({ connectionString: url, max: 1 })
    const db = await open(locationOfPool(pool), { limits: { idleMs: 300 } })
    const frozen = gate()
    const locked = gate()
    const standing = db.transaction(async (query) => {
      await query(statement('LOCK TABLE t'), [])
      locked.open()
      await frozen.passed
    })
    await within(locked.passed, 'the lock')
    await server.query('INSERT INTO t VALUES (1)', [], { database })
    frozen.open()
    expect(await failureOf(standing)).toMatchObject({ outcome: 'notDone' })
    await db.close()
    await pool.end()
  })

  it('restarts from the beginning after a deadlock', async () => {
    await server.query('CREATE TABLE a AS SELECT 0 AS n; CREATE TABLE b AS SELECT 0 AS n', [], { database })
    const db = await open(url, { limits: { lockMs: 10_000, answerMs: 10_000, statementMs: 10_000 } })
    const raise = (table: string) => statement(`UPDATE ${table} SET n = n + 1`)
    let runs = 0
    let held = 0
    const both = (first: string, second: string) =>
      db.transaction(async (query) => {
        runs += 1
        await query(raise(first), [])
        held += 1
        // Both hold their first row before either wants its second.
        await eventually(() => held > 1, 'the other transaction')
        await query(raise(second), [])
      })
    await Promise.all([both('a', 'b'), both('b', 'a')])
    expect(runs).toBeGreaterThan(2)
    expect(db.facts.repeats).toBe(runs - 2)
    expect((await db.query(statement('SELECT a.n AS a, b.n AS b FROM a, b'), [])).rows).toEqual([{ a: 2, b: 2 }])
  })

  it('rejects queries after it has ended', async () => {
    const db = await open(url)
    let kept: typeof db.query | undefined
    await db.transaction(async (query) => {
      kept = query
    })
    expect(await failureOf(kept?.(ADD, [1]) ?? Promise.resolve())).toMatchObject({ outcome: 'notDone' })
    expect(await count(db)).toEqual([[0]])
  })
})

describe("an application's pool", () => {
  it('is not ended, and its session settings are not changed', async () => {
    const pool = new Pool({ connectionString: url, max: 1 })
    const warnings: Warning[] = []
    const db = await open(locationOfPool(pool), {}, warnings)
    await db.query(ADD, [1])
    await db.transaction((query) => query(ADD, [2]))
    expect((await pool.query('SELECT current_setting($1) AS set', ['plan_cache_mode'])).rows).toEqual([{ set: 'auto' }])
    await db.close()
    expect(await failureOf(db.query(ADD, [3]))).toMatchObject({ code: 'CLOSED', outcome: 'notDone' })
    expect((await pool.query('SELECT n FROM t ORDER BY n')).rows).toEqual([{ n: 1 }, { n: 2 }])
    expect(pool.listenerCount('error')).toBe(0)
    expect(warnings).toEqual([])
    await pool.end()
  })

  it('times out if all its connections are in use', async () => {
    const pool = new Pool({ connectionString: url, max: 1 })
    const db = await open(locationOfPool(pool), { limits: { connectMs: 50 } })
    const client = await pool.connect()
    expect(await failureOf(db.query(ADD, [1]))).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'notDone' })
    client.release()
    expect(await count(db)).toEqual([[0]])
    await pool.end()
  })

  it('fails with CLOSED after the application ends it', async () => {
    const pool = new Pool({ connectionString: url })
    const db = await open(locationOfPool(pool))
    await pool.end()
    expect(await failureOf(db.query(ADD, [1]))).toMatchObject({ code: 'CLOSED', outcome: 'notDone' })
  })
})
