/**
 * Tests migrations: they run once, only with the right privileges, and a release never writes to an incompatible
 * schema.
 */

import { connect } from 'holdfast'
import { Client, Pool } from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { locationOfPool } from '#dist/src/backends/postgres/connection/caller-pool.js'
import type { OpenOptions } from '#dist/src/backends/postgres/connection/connect.js'
import type { PostgresLocation } from '#dist/src/backends/postgres/connection/location.js'
import { parsePostgresUrl } from '#dist/src/backends/postgres/connection/url.js'
import { earlierSessions } from '#dist/src/backends/postgres/earlier-sessions.js'
import { type Migrated, migrate, planMigration, readSchemaFiles } from '#dist/src/backends/postgres/migrate.js'
import { type Migration, migrationOf } from '#dist/src/backends/sql/migration.js'
import { retryUntil } from '../../../../support/event.ts'
import { failureOf } from '../../../../support/failure-of.ts'
import { open, optionsOf, statement } from '../../../../support/postgres/opening.ts'
import { TransactionPooler } from '../../../../support/servers/pooler.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'

// Guarantees: P7.

let server: PostgresServer
let database: string
beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.stop())
beforeEach(async () => {
  database = await server.createDatabase()
})

const FIRST = migrationOf(1, 'one', 'CREATE TABLE holdfast.one (n int);\nINSERT INTO holdfast.one VALUES (1);\n')
const SECOND = migrationOf(2, 'two', 'ALTER TABLE holdfast.one ADD COLUMN more int DEFAULT 2;')
const BREAKING = migrationOf(3, 'three', '--! breaking\nCREATE TABLE holdfast.three (n int);')
const BOTH = [FIRST, SECOND]

interface Migrating extends Partial<OpenOptions> {
  readonly role?: string
  readonly timeoutMs?: number
}

async function run(
  where: string | PostgresLocation,
  migrations?: readonly Migration[],
  options: Migrating = {},
): Promise<Migrated> {
  const location = typeof where === 'string' ? parsePostgresUrl(where) : where
  const db = await open(location)
  return migrate(db, { ...optionsOf(), ...options, isForced: true, location, ...(migrations && { migrations }) })
}

const urlOf = (parameters = {}, user?: string): string =>
  server.urlOf({ database, parameters, ...(user === undefined ? {} : { user }) })
const query = (text: string) => server.query(text, [], { database })
const ones = () => query('SELECT * FROM holdfast.one')
const versionsOf = ({ applied }: Migrated): number[] => applied.map(({ version }) => version)

async function schemas(): Promise<unknown[]> {
  const rows = await query("SELECT nspname FROM pg_namespace WHERE nspname !~ '^pg_|^information_schema$|^public$'")
  return rows.map(({ nspname }) => nspname)
}

describe('a session that may belong to an earlier release', () => {
  /** Returns how many sessions the check reports, while another session has this name and last statement. */
  async function reported(name: string, statement: string): Promise<number> {
    const other = new Client(urlOf({ application_name: name }))
    await other.connect()
    const pid = (await other.query('SELECT pg_backend_pid() AS pid')).rows[0].pid
    await other.query(statement)
    const sessions = await earlierSessions(await open(parsePostgresUrl(urlOf())), 'holdfast')
    await other.end()
    return sessions.filter((session) => session.includes(`pid ${pid} `)).length
  }

  beforeEach(() => run(urlOf()))

  it.each([
    { name: 'holdfast', statement: 'SELECT 1', count: 1 },
    { name: 'api', statement: 'SELECT count(*) FROM "holdfast".job', count: 1 },
    { name: 'api', statement: 'SELECT 1', count: 0 },
    { name: 'api', statement: "SELECT holdfast.enqueue('task')", count: 0 },
    { name: 'api', statement: 'SELECT count(*) FROM "holdfast"."jobs"', count: 0 },
  ])('is counted $count times with the name $name after $statement', async ({ name, statement, count }) => {
    expect(await reported(name, statement)).toBe(count)
  })

  it('is identified by its statement alone if the database has several stores', async () => {
    await run({ ...parsePostgresUrl(urlOf()), schema: 'other' })
    expect(await reported('holdfast', 'SELECT count(*) FROM "other".job')).toBe(0)
    expect(await reported('holdfast', 'SELECT count(*) FROM "holdfast".job')).toBe(1)
  })
})

describe('a schema', () => {
  it('schema=public from a Prisma URL is ignored unless the tables are already there', async () => {
    const url = urlOf({ schema: 'public' })
    const jobs = () => query("SELECT schemaname FROM pg_tables WHERE tablename = 'job'")
    await (await connect(url)).close()
    expect(await jobs()).toEqual([{ schemaname: 'holdfast' }])
    await query('DROP SCHEMA holdfast CASCADE')
    await run({ ...parsePostgresUrl(url), schema: 'public' })
    await (await connect(url)).close()
    expect(await jobs()).toEqual([{ schemaname: 'public' }])
  })

  it('is created with its ledger, and later gets only the missing migrations', async () => {
    expect(await run(urlOf(), [FIRST])).toMatchObject({ version: 1, applied: [FIRST] })
    expect(await run(urlOf(), [FIRST])).toMatchObject({ version: 1, applied: [] })
    expect(await run(urlOf(), BOTH)).toMatchObject({ version: 2, applied: [SECOND] })
    expect(await ones()).toEqual([{ n: 1, more: 2 }])
    const ledger = await query(
      'SELECT version, name, checksum, breaking, applied_at <= now() AS past FROM holdfast.migration ORDER BY 1',
    )
    expect(ledger).toEqual(
      BOTH.map(({ version, name, checksum }) => ({ version, name, checksum, breaking: false, past: true })),
    )
  })

  it('can have any valid name, and each is a separate store', async () => {
    for (const schema of ['Jobs-2', '_x', 'select']) await run(urlOf({ schema }), BOTH)
    expect(await query('SELECT * FROM "Jobs-2".one')).toEqual([{ n: 1, more: 2 }])
    expect((await schemas()).sort()).toEqual(['Jobs-2', '_x', 'select'])
  })

  it('is migrated once when twenty clients start concurrently', async () => {
    const all = await Promise.all(Array.from({ length: 20 }, () => run(urlOf({ connections: '1' }), BOTH)))
    expect(all.flatMap(versionsOf)).toEqual([1, 2])
    expect(all.every(({ version }) => version === 2)).toBe(true)
    expect(await ones()).toEqual([{ n: 1, more: 2 }])
  })

  it('is unchanged after a migration fails', async () => {
    const broken = migrationOf(2, 'broken', 'CREATE TABLE holdfast.half (n int); SELECT 1/0;')
    expect(await failureOf(run(urlOf(), [FIRST, broken]))).toMatchObject({ outcome: 'refused', sqlState: '22012' })
    expect(await schemas()).toEqual([])
    expect(versionsOf(await run(urlOf(), BOTH))).toEqual([1, 2])
  })

  it('is migrated with the migration timeout, which overrides statement_timeout', async () => {
    await query(`ALTER DATABASE ${database} SET statement_timeout = 200`)
    const slow = migrationOf(1, 'slow', 'SELECT pg_sleep(0.5);')
    const pool = new Pool({ connectionString: urlOf(), statement_timeout: 200 })
    expect(versionsOf(await run(locationOfPool(pool), [slow]))).toEqual([1])
    await pool.end()
  })

  it('can be migrated through a pooler', async () => {
    const pooler = await TransactionPooler.start({ upstream: server.port, connections: 2 })
    const url = server.urlOf({ database, port: pooler.port, parameters: { pooler: 'transaction' } })
    const all = await Promise.all(Array.from({ length: 4 }, () => run(url, BOTH)))
    expect(all.flatMap(versionsOf)).toEqual([1, 2])
    await pooler.close()
  })

  it('is waited for while another session migrates it, up to the timeout', async () => {
    const rival = await server.connect({ database })
    const { sql } = await planMigration(await open(urlOf()), {
      ...optionsOf(),
      location: parsePostgresUrl(urlOf()),
      migrations: BOTH,
    })
    const lock = /SELECT pg_advisory_xact_lock\(-?\d+\);/.exec(sql)?.[0] ?? ''
    await rival.query(`BEGIN; ${lock}`)
    expect(await failureOf(run(urlOf(), BOTH, { timeoutMs: 200 }))).toMatchObject({
      code: 'STORE_BUSY',
      outcome: 'notDone',
    })
    const waiting = run(urlOf(), BOTH)
    await retryUntil(
      async () => (await query("SELECT FROM pg_locks WHERE locktype = 'advisory' AND NOT granted")).length > 0,
      'a session waiting for the lock',
    )
    await rival.query('COMMIT')
    expect(versionsOf(await waiting)).toEqual([1, 2])
    await rival.end()
  })
})

describe('a ledger', () => {
  it('from a newer release is accepted unless it has a breaking migration', async () => {
    await run(urlOf(), BOTH)
    expect(await run(urlOf(), [FIRST])).toMatchObject({ version: 2, applied: [] })
    await run(urlOf(), [...BOTH, BREAKING])
    expect(await failureOf(run(urlOf(), BOTH))).toMatchObject({
      code: 'STORE_SCHEMA_TOO_NEW',
      outcome: 'refused',
      message: expect.stringContaining('migrated to 3 (three)'),
    })
    expect(await run(urlOf(), [...BOTH, BREAKING])).toMatchObject({ version: 3 })
  })

  it('with a different checksum for a version fails with STORE_CORRUPT', async () => {
    await run(urlOf(), [migrationOf(1, 'one', `${FIRST.text}-- changed`)])
    expect(await failureOf(run(urlOf(), BOTH))).toMatchObject({ code: 'STORE_CORRUPT', outcome: 'refused' })
  })
})

describe('permissions', () => {
  const refused = (have: number, need: number, why: RegExp | string) => ({
    code: 'UNSUPPORTED',
    outcome: 'refused',
    message: expect.stringMatching(
      new RegExp(
        `schema holdfast is at version ${have}, this release needs ${need}, and .*${String(why)}.*'holdfast migrate'`,
      ),
    ),
  })
  let user: string
  beforeEach(async () => {
    user = `app_${database}`
    await query(`CREATE ROLE ${user} LOGIN`)
  })

  it('with migrate=off, the error names the command to run', async () => {
    const off = urlOf({ migrate: 'off' })
    expect(await failureOf(run(off, BOTH))).toMatchObject(refused(0, 2, 'migrate=off'))
    expect(await schemas()).toEqual([])
    await run(urlOf(), [FIRST])
    expect(await failureOf(run(off, BOTH))).toMatchObject(refused(1, 2, 'migrate=off'))
    await run(urlOf(), BOTH)
    expect(await run(off, BOTH)).toMatchObject({ version: 2, applied: [] })
  })

  it('without the privilege to migrate, the error names the command to run', async () => {
    expect(await failureOf(run(urlOf({}, user), BOTH))).toMatchObject(refused(0, 2, 'this role'))
    await run(urlOf(), [FIRST], { role: user })
    expect(await failureOf(run(urlOf({}, user), BOTH))).toMatchObject(refused(1, 2, 'this role'))
    await run(urlOf(), BOTH)
    expect(await run(urlOf({}, user), BOTH)).toMatchObject({ version: 2, applied: [] })
  })

  it('an up-to-date schema needs only read access to the ledger', async () => {
    await run(urlOf(), BOTH)
    await query(`GRANT USAGE ON SCHEMA holdfast TO ${user}; GRANT SELECT ON holdfast.migration TO ${user}`)
    expect(await run(urlOf({}, user), BOTH)).toMatchObject({ version: 2, applied: [] })
  })

  it('--role grants exactly what running jobs needs, including on later tables', async () => {
    await run(urlOf(), [FIRST], { role: user })
    await run(urlOf(), [...BOTH, BREAKING])
    const db = await open(urlOf({}, user))
    for (const text of [
      'INSERT INTO holdfast.one VALUES (7)',
      'UPDATE holdfast.one SET n = 8 WHERE n = 7',
      'DELETE FROM holdfast.one WHERE n = 8',
      'INSERT INTO holdfast.three VALUES (1)',
      'SELECT version FROM holdfast.migration',
    ])
      expect((await db.query(statement(text), [])).count).toBeGreaterThan(0)
    for (const text of [
      'DELETE FROM holdfast.migration',
      'CREATE TABLE holdfast.own (n int)',
      'DROP TABLE holdfast.one',
      'TRUNCATE holdfast.one',
      'ALTER TABLE holdfast.one ADD COLUMN x int',
    ])
      expect(await failureOf(db.query(statement(text), []))).toMatchObject({ code: 'STORE_DENIED' })
  })

  it('the error for an unknown role names it', async () => {
    const failure = await failureOf(run(urlOf(), BOTH, { role: 'no"body' }))
    expect(failure).toMatchObject({ code: 'INVALID_ARGUMENT', message: expect.stringContaining('no"body') })
    expect(await schemas()).toEqual([])
  })
})

describe('the dry run', () => {
  const planOf = async (role?: string) =>
    planMigration(await open(urlOf()), { ...optionsOf(), location: parsePostgresUrl(urlOf()), migrations: BOTH, role })

  it('changes nothing, and its SQL has the same effect as migrating', async () => {
    const plan = await planOf()
    expect(plan).toMatchObject({ version: 0, applied: BOTH })
    expect(plan.sql).toContain('-- GRANT USAGE ON SCHEMA "holdfast" TO "NAME";')
    expect(await schemas()).toEqual([])
    await query(plan.sql)
    expect(await run(urlOf({ migrate: 'off' }), BOTH)).toMatchObject({ version: 2, applied: [] })
    expect(await planOf()).toMatchObject({ version: 2, applied: [], sql: expect.not.stringContaining('BEGIN') })
  })

  it('includes the grants for the given role', async () => {
    await query(`CREATE ROLE r_${database} LOGIN`)
    await run(urlOf(), [FIRST])
    const { sql } = await planOf(`r_${database}`)
    await query(sql)
    const db = await open(urlOf({}, `r_${database}`))
    expect((await db.query(statement('SELECT more FROM holdfast.one'), [])).rows).toEqual([{ more: 2 }])
  })
})

it("this release's migrations have unique ascending versions and can be applied", async () => {
  const migrations = readSchemaFiles().migrations
  const versions = migrations.map(({ version }) => version)
  expect(versions).toEqual([...new Set(versions)].sort((a, b) => a - b))
  expect(versionsOf(await run(urlOf({ schema: 'Other' })))).toEqual(migrations.map(({ version }) => version))
  expect(await schemas()).toEqual(['Other'])
})
