/** Tests that every table has a replica identity, without which a published table rejects updates and deletes. */
import { defineJob, handle, migrate } from 'holdfast'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { MAIN, startNode } from '../../../support/cli.ts'
import { retryUntil } from '../../../support/event.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { Stage } from '../../../support/stage.ts'
import { postgresSchemaOf } from '../released/store.ts'

const stage = new Stage()
const task = defineJob<null>('task')
let server: PostgresServer
let database: string
let url: string

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { wal_level: 'logical', fsync: 'off' } })
})
afterAll(() => server.stop())
beforeEach(async () => {
  database = await server.createDatabase()
  url = server.urlOf({ database })
  await query('CREATE PUBLICATION everything FOR ALL TABLES')
})
afterEach(() => stage.clear())

const query = (text: string) => server.query(text, [], { database })
const namesOf = async (text: string) => (await query(text)).map(({ name }) => name).sort()

/** The tables whose replica identity is not a valid primary key. A subscriber needs the key to find a row. */
const unkeyedTables = () =>
  namesOf(`SELECT relname AS name FROM pg_class
    WHERE relnamespace = 'holdfast'::regnamespace AND relkind IN ('r', 'p') AND NOT (relreplident = 'd'
      AND EXISTS (SELECT FROM pg_index WHERE indrelid = pg_class.oid AND indisprimary AND indisvalid))`)

const indexes = () => namesOf("SELECT indexdef AS name FROM pg_indexes WHERE tablename IN ('archive', 'archive_rest')")

/** Creates a partition with the statement that all releases use. */
const addPartition = (day: number) =>
  query(`CREATE TABLE holdfast.archive_d${day} PARTITION OF holdfast.archive FOR VALUES FROM (${day}) TO (${day + 1})`)

/** Creates the schema of release 0.6.1, with `jobs` archived jobs of 1 kB in `archive_rest`. */
async function createReleasedStore(jobs: number): Promise<void> {
  await query(postgresSchemaOf('0.6.1'))
  await addPartition(90_000)
  await query(`INSERT INTO holdfast.namespace (name) VALUES ('${stage.namespace}');
    INSERT INTO holdfast.archive (seq, created_at, updated_at, run_at, lease_epoch, finished_at, expiry_day, ns, priority,
      attempts, max_attempts, crashes, max_crashes, max_attempts_fixed, cancel_requested, id, lane, state, type, payload)
    SELECT -n, 1, 1, 1, 1, 1, 80000, 1, 0, 1, 1, 0, 1, true, false, 'old/' || n, 'old', 'completed', 'task',
      to_json(repeat('x', 1000))
    FROM generate_series(1, ${jobs}) AS n;
    INSERT INTO holdfast.counter VALUES (1, 'old', 'completed', ${jobs - 1}), (1, 'old', 'completed', 1)`)
}

/** Deletes from the archive and the counters, and checks that the `stored` jobs remain. */
async function runAndRemove(stored: number): Promise<void> {
  const hf = await stage.client(url)
  const job = await hf.enqueue(task, null)
  await hf.runUntilEmpty({ handlers: [handle(task, () => {})] })
  await hf.remove(job.id)
  await hf.maintain()
  expect((await hf.stats()).total).toBe(stored)
  expect(await query('SELECT FROM holdfast.counter')).toHaveLength(Math.min(stored, 1))
}

async function doctorCheck(checkName: string) {
  const { stdout } = await startNode([MAIN, 'doctor', '--json', '--url', url]).ended
  return JSON.parse(stdout).checks.find(({ name }: { name: string }) => name === checkName)
}

it('doctor names a publication that publishes each archive partition as a table', async () => {
  await migrate(url)
  expect(await doctorCheck('partitionPublications')).toMatchObject({
    status: 'note',
    found: 'everything',
    advice: expect.stringContaining('publish_via_partition_root'),
  })
  await query('ALTER PUBLICATION everything SET (publish_via_partition_root = true)')
  expect(await doctorCheck('partitionPublications')).toBeUndefined()
})

it('every table and partition of a new store has a primary key', async () => {
  await runAndRemove(0)
  await addPartition(90_000)
  expect(await unkeyedTables()).toEqual([])
})

it('an upgrade adds the keys, and partitions that an earlier release creates afterwards inherit them', async () => {
  await createReleasedStore(10)
  await runAndRemove(10)
  await addPartition(90_001)
  expect(await unkeyedTables()).toEqual([])
})

describe('a large archive', () => {
  const JOBS = 30_000
  beforeEach(async () => {
    await createReleasedStore(JOBS)
    await runAndRemove(JOBS)
  })

  it('is not indexed by connect(), but accepts deletes, and its new partitions have the key', async () => {
    await addPartition(90_001)
    expect(await unkeyedTables()).toEqual(['archive', 'archive_d90000', 'archive_rest'])
    const hf = await stage.client(url)
    await query("DELETE FROM holdfast.archive WHERE id = 'old/1'")
    expect(await hf.get('old/1')).toBeNull()
  })

  it('is reported by doctor until migrate() has indexed it', async () => {
    const check = () => doctorCheck('archiveKey')
    expect(await check()).toMatchObject({ status: 'note', advice: expect.stringContaining('holdfast migrate') })
    await migrate(url)
    expect(await check()).toMatchObject({ status: 'ok' })
  })

  it('is indexed by migrate() while jobs run, also after an interrupted build', async () => {
    // A concurrent build waits for older snapshots.
    const report = await server.connect({ database })
    stage.defer(() => report.end())
    await report.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1')
    const builder = async () =>
      (await query("SELECT pid FROM pg_stat_progress_create_index WHERE phase = 'waiting for old snapshots'"))[0]?.pid
    const interrupted = expect(migrate(url)).rejects.toMatchObject({ code: 'STORE_UNAVAILABLE' })
    await query(`SELECT pg_terminate_backend(${await retryUntil(builder, 'the first build')})`)
    await interrupted

    const migrating = migrate(url)
    await retryUntil(builder, 'the second build')
    await runAndRemove(JOBS)
    // A second process leaves the work to the first.
    await migrate(url)
    await report.query('COMMIT')
    await migrating
    expect(await unkeyedTables()).toEqual([])

    const upgraded = await indexes()
    await stage.clear()
    await query('DROP SCHEMA holdfast CASCADE')
    await migrate(url)
    expect(upgraded).toEqual(await indexes())
  })
})
