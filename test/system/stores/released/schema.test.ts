/** Checks that `schema.sql` and the migrations produce the same schema, and that an upgrade keeps what users added. */
import { createHash } from 'node:crypto'
import { copyFileSync } from 'node:fs'
import Database from 'better-sqlite3'
import { connect, migrate } from 'holdfast'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import * as postgres from '#dist/src/backends/postgres/migrate.js'
import { lastVersion } from '#dist/src/backends/sql/migration.js'
import * as sqlite from '#dist/src/backends/sqlite/migrate.js'
import { PREVIOUS, RELEASES } from '../../../released/releases.mjs'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { freshPath } from '../../../support/sqlite/support.ts'
import { pathOf, postgresSchemaOf } from './store.ts'

const VERSIONS = RELEASES.map(({ version }) => version)

async function expectTooOld(url: string): Promise<void> {
  for (const open of [() => connect(url), () => migrate(url), () => migrate(url, { dryRun: true })])
    await expect(open()).rejects.toMatchObject({
      code: 'UNSUPPORTED',
      message: expect.stringMatching(/version 3, which is too old .* with Holdfast 0\.6\.1 first/),
    })
}

/** Removes comments, quotes and layout. */
const normalized = (sql: string): string => (sql.replace(/--.*|"/g, '').match(/\w+|\S/g) ?? []).join(' ')

// A store gets new routines only with a migration. If a digest changes after its version was released, add a migration.
test.each([
  { name: 'PostgreSQL', dialect: postgres, version: 47, digest: '635a57da088b' },
  { name: 'SQLite', dialect: sqlite, version: 31, digest: '9576ce749426' },
])('the routines of $name change only together with a migration', ({ dialect, version, digest }) => {
  const { migrations, routines } = dialect.readSchemaFiles()
  expect(lastVersion(migrations)).toBe(version)
  expect(createHash('sha256').update(normalized(routines)).digest('hex').slice(0, 12)).toBe(digest)
})

describe('SQLite', () => {
  async function migratedSchema(path: string): Promise<unknown> {
    await migrate(`sqlite:${path}`)
    const database = new Database(path)
    // ANALYZE adds statistics tables to a store that has been in use.
    const definitions = database.prepare<[], string>(
      "SELECT coalesce(sql, name) FROM sqlite_schema WHERE name NOT LIKE 'sqlite_stat%' ORDER BY name",
    )
    const ledger = database.prepare('SELECT version, name, checksum, breaking FROM holdfast_migration')
    const schema = [...definitions.pluck().all().map(normalized), ...ledger.all()]
    database.close()
    return schema
  }

  function storeOf(release: string): string {
    const path = freshPath()
    copyFileSync(pathOf(release, 'sqlite.file'), path)
    return path
  }

  test.each(VERSIONS)('a new store and an upgraded store of %s have the same schema', async (release) => {
    const [upgraded, upgradedByHand] = [storeOf(release), storeOf(release)]
    const { sql } = await migrate(`sqlite:${upgradedByHand}`, { dryRun: true })
    new Database(upgradedByHand).exec(sql ?? '').close()
    const expected = await migratedSchema(freshPath())
    expect(await migratedSchema(upgraded)).toEqual(expected)
    expect(await migratedSchema(upgradedByHand)).toEqual(expected)
  })

  test('a store from before the first release is rejected', async () => {
    const path = storeOf('0.1.0')
    new Database(path).exec('DELETE FROM holdfast_migration WHERE version > 3').close()
    await expectTooOld(`sqlite:${path}`)
  })
})

describe('PostgreSQL', () => {
  /** An upgraded store keeps these functions and triggers as they are. */
  const RETIRED = '^(batch_lease|claim_lock_wait|shared_queue_(lock|park|pick|scan))'
  /**
   * NOT NULL is compared by column, because PostgreSQL 18 keeps a column's first name in the name of that constraint.
   * Functions are compared without their comments, which can change without a migration.
   */
  const CATALOG = `WITH class AS (SELECT * FROM pg_class WHERE relnamespace = 'holdfast'::regnamespace)
    SELECT concat_ws(' ', relname, relkind, relpersistence, relreplident, reloptions, relacl, pg_get_partkeydef(oid),
      pg_get_expr(relpartbound, oid), pg_get_indexdef(oid), pg_get_viewdef(oid)) AS definition FROM class
    UNION ALL
    SELECT concat_ws(' ', relname, attnum, attname, format_type(atttypid, atttypmod), attcollation, attnotnull,
      attidentity, attstorage, pg_get_expr(adbin, adrelid))
    FROM class JOIN pg_attribute ON attrelid = class.oid LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
    WHERE relkind IN ('r', 'p', 'v') AND attnum > 0
    UNION ALL
    SELECT concat_ws(' ', conrelid::regclass, conname, pg_get_constraintdef(oid)) FROM pg_constraint
    WHERE connamespace = 'holdfast'::regnamespace AND contype <> 'n'
    UNION ALL
    SELECT concat_ws(' ', regexp_replace(pg_get_functiondef(oid), '--.*', '', 'gn'), coalesce(proacl, acldefault('f', proowner)))
    FROM pg_proc WHERE pronamespace = 'holdfast'::regnamespace
      AND proname <> 'job_insert' -- Only rejects the calls of release 0.6.1 on an upgraded store.
      AND proname !~ '${RETIRED}'
    UNION ALL
    SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgname !~ '${RETIRED}'
    UNION ALL
    SELECT concat_ws(' ', version, name, checksum, breaking) FROM holdfast.migration
    ORDER BY 1`
  let server: PostgresServer
  let newCatalog: unknown
  beforeAll(async () => {
    server = await PostgresServer.start()
    await migrate(server.url)
    newCatalog = await server.query(CATALOG)
  })
  afterAll(() => server.stop())

  /** Creates a database with an empty store of the release. */
  async function storeOf(release: string) {
    const database = await server.createDatabase()
    const url = server.urlOf({ database })
    await server.query(postgresSchemaOf(release), [], { database })
    return { url, query: (text: string) => server.query(text, [], { database }) }
  }

  test('a store from before the first release is rejected', async () => {
    const { url, query } = await storeOf('0.1.0')
    await query('DELETE FROM holdfast.migration WHERE version > 3')
    await expectTooOld(url)
  })

  test.each(VERSIONS)('a new store and an upgraded store of %s have the same schema', async (release) => {
    const [upgraded, upgradedByHand] = [await storeOf(release), await storeOf(release)]
    await migrate(upgraded.url)
    await upgradedByHand.query((await migrate(upgradedByHand.url, { dryRun: true })).sql ?? '')
    expect(await upgraded.query(CATALOG)).toEqual(newCatalog)
    expect(await upgradedByHand.query(CATALOG)).toEqual(newCatalog)
  })

  // After a rollback, `migrate --role` of that release grants its functions by name.
  test('an upgrade drops no function of the previous release', async () => {
    const { url, query } = await storeOf(PREVIOUS.version)
    const functions = `SELECT proname, pg_get_function_identity_arguments(oid) FROM pg_proc
      WHERE pronamespace = 'holdfast'::regnamespace`
    const before = await query(functions)
    await migrate(url)
    expect(before).not.toEqual([])
    expect(await query(functions)).toEqual(expect.arrayContaining([...before]))
  })

  test("an upgrade keeps users' grants, revocations and views, and rewrites no table or index", async () => {
    const { url, query } = await storeOf('0.6.1')
    await query(`CREATE ROLE app;
      GRANT SELECT ON holdfast.jobs, holdfast.gate TO app;
      GRANT EXECUTE ON FUNCTION holdfast.enqueue, holdfast.job_insert TO app, PUBLIC;
      REVOKE ALL ON FUNCTION holdfast.job_insert FROM PUBLIC;
      GRANT EXECUTE ON FUNCTION holdfast.enqueue TO app WITH GRANT OPTION;
      CREATE VIEW producer AS SELECT holdfast.enqueue('task', queue => 'bound');
      CREATE VIEW report AS SELECT lane, state FROM holdfast.jobs;
      SELECT holdfast.enqueue('task', queue => 'before')`)
    const objects = `SELECT oid, relfilenode, relacl::text FROM pg_class
      WHERE relnamespace = 'holdfast'::regnamespace AND relname NOT IN ('archive_by_id', 'archive_rest_id_idx')
      UNION ALL
      SELECT oid, 0, proacl::text FROM pg_proc
      WHERE pronamespace = 'holdfast'::regnamespace AND (proname, pronargs) <> ('event_write', 6)
        AND proname NOT IN ('enqueue', 'job_insert')`
    // These functions get a new parameter, and therefore a new OID.
    const replaced = `SELECT proowner, ARRAY(SELECT unnest(proacl)::text ORDER BY 1) AS privileges FROM pg_proc
      WHERE oid IN ('holdfast.enqueue'::regproc, coalesce(to_regproc('holdfast.job_enqueue_tx'), 'holdfast.job_insert'))
      ORDER BY proname`
    const privileges = await query(replaced)
    const before = await query(objects)
    await migrate(url)
    expect(await query(objects)).toEqual(expect.arrayContaining([...before]))
    expect(await query(replaced)).toEqual(privileges)
    await query("SELECT holdfast.enqueue('task', queue => 'after'); SELECT * FROM producer")
    expect(await query('SELECT * FROM report ORDER BY lane')).toEqual([
      { lane: 'after', state: 'queued' },
      { lane: 'before', state: 'queued' },
      { lane: 'bound', state: 'queued' },
    ])
  })
})
