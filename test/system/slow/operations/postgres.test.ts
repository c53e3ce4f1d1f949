/**
 * Runs a busy PostgreSQL primary with a hot standby, a logical subscriber and repeated dumps, with the steps in
 * docs/operations/postgres.md. The tests share these servers and depend on their order.
 */
import { connect, handle } from 'holdfast'
import type { Client } from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { retryUntil } from '../../../support/event.ts'
import { expectEventually } from '../../../support/expect-eventually.ts'
import { PostgresServer, type PostgresServerOptions } from '../../../support/servers/postgres-server.ts'
import { Stage } from '../../../support/stage.ts'
import { RECOVERY_MS } from '../../../support/wait.ts'
import { type Backup, backupSuite, expectToRestore } from './backup.suite.ts'
import { documentedIn } from './documented.ts'
import { plain } from './jobs.ts'
import { Load } from './load.ts'
import { digestOf, digestsOf } from './postgres-rows.ts'
import { expectJobsToRun } from './restored-jobs.ts'

const DAY_MS = 86_400_000
/** The replication timeouts use the wall clock, which the last test advances. */
const SETTINGS = { wal_level: 'logical', wal_sender_timeout: 0, wal_receiver_timeout: 0 }

const documented = documentedIn('postgres.md')
const stage = new Stage()
let clock: ServerClock
let primary: PostgresServer
let standby: PostgresServer
/** Its other databases receive the restored dumps. */
let subscriber: PostgresServer
let load: Load
let dumpFirstSnapshot: () => Promise<Backup>
/** A transaction on the standby that reads the unfinished jobs before the feature suite, and stays open. */
let report: { readonly session: Client; readonly jobs: string }

async function start(options: PostgresServerOptions): Promise<PostgresServer> {
  const server = await PostgresServer.start(options)
  stage.defer(() => server.stop())
  return server
}

async function beginTransaction(server: PostgresServer): Promise<Client> {
  const session = await server.connect()
  stage.defer(() => session.end())
  await session.query('BEGIN ISOLATION LEVEL REPEATABLE READ')
  return session
}

/** Runs a documented command in the subscriber's folder. */
function runTool(command: string, ...args: readonly string[]): Promise<void> {
  const [tool = '', ...options] = documented(command).split(' ')
  return subscriber.runTool(tool, [...options, ...args])
}

const restoreFile = (file: string, url: string): Promise<void> =>
  runTool('pg_restore --single-transaction', `--dbname=${url}`, file)

/**
 * Takes a snapshot, and returns a function that dumps it. pg_dump also takes its snapshot before it locks the tables.
 * The session that exports the snapshot reads no table, because its locks would keep Holdfast from changing the table.
 */
async function takeSnapshot(): Promise<() => Promise<Backup>> {
  const exporter = await beginTransaction(primary)
  const { taken, expected } = await load.snapshot(() => exporter.query('SELECT pg_export_snapshot() AS id'))
  const snapshot: string = taken.rows[0].id
  const digests = await digestsOf(primary.connect(), snapshot)
  const file = `${snapshot}.dump`
  const restore = async (): Promise<string> => {
    const database = await subscriber.createDatabase()
    await restoreFile(file, subscriber.urlOf({ database }))
    expect(await digestsOf(subscriber.connect({ database }))).toEqual(digests)
    return subscriber.urlOf({ database })
  }
  return async () => {
    await runTool('pg_dump --format=custom', `--file=${file}`, `--snapshot=${snapshot}`, primary.url)
    await exporter.query('COMMIT')
    return { expected, restore }
  }
}

async function subscribe(): Promise<void> {
  await primary.query(
    documented('CREATE PUBLICATION everything FOR ALL TABLES WITH (publish_via_partition_root = true)'),
  )
  await runTool('pg_dump --format=custom --schema-only --no-publications', '--file=schema.dump', primary.url)
  await restoreFile('schema.dump', subscriber.url)
  const subscription = documented("CREATE SUBSCRIPTION everything CONNECTION 'PRIMARY_URL' PUBLICATION everything")
  const session = await subscriber.connect()
  await session.query(subscription.replace('PRIMARY_URL', primary.url)).finally(() => session.end())
}

/** Waits until the replica has copied every table, and has applied all transactions that the primary has committed. */
async function catchUp(replica: PostgresServer): Promise<void> {
  const [marker] = await primary.query('INSERT INTO marker DEFAULT VALUES RETURNING id')
  const arrived = `SELECT FROM marker WHERE id = $1
    AND NOT EXISTS (SELECT FROM pg_subscription_rel WHERE srsubstate <> 'r')`
  const session = await replica.connect()
  const progress = () => primary.query('SELECT replay_lsn FROM pg_stat_replication')
  try {
    await expectEventually(async () => (await session.query(arrived, [marker?.id])).rowCount, {
      progress,
      idleMs: RECOVERY_MS,
    }).toBe(1)
  } catch (cause) {
    throw new Error(`The replica did not catch up. Its log ends with:\n${(await replica.log()).slice(-2_000)}`, {
      cause,
    })
  } finally {
    await session.end()
  }
}

async function expectSameRows(replica: PostgresServer): Promise<void> {
  expect(await digestsOf(replica.connect())).toEqual(await digestsOf(primary.connect()))
}

beforeAll(async () => {
  clock = await ServerClock.make()
  stage.defer(() => clock.remove())
  primary = await start({ settings: SETTINGS, env: clock.env })
  subscriber = await start({ settings: { ...SETTINGS, fsync: 'off' }, env: clock.env })
  await primary.query('CREATE TABLE marker (id serial PRIMARY KEY)')
  load = await Load.start(primary.url)
  dumpFirstSnapshot = await takeSnapshot()
  load.addWaves(4)
  await subscribe()
  standby = await start({ standbyOf: primary, settings: { [documented('hot_standby_feedback')]: 'on', fsync: 'off' } })
  const session = await beginTransaction(standby)
  report = { session, jobs: await digestOf(session, 'job') }
})
afterAll(() => stage.clear())

backupSuite(() => ({ url: primary.url, load, backUp: async () => (await takeSnapshot())() }))

test('a dump that locks the tables long after its snapshot still has all jobs', async () => {
  await expectToRestore(await dumpFirstSnapshot())
})

// Guarantees: A2.
test('the standby catches up with the same rows, and does not cancel a long report', async () => {
  await catchUp(standby)
  await expectSameRows(standby)
  expect(await digestOf(report.session, 'job')).toBe(report.jobs)
  await report.session.query('COMMIT')
})

// Guarantees: A2.
test('the unfinished jobs run on the promoted standby', async () => {
  const { expected } = await load.snapshot(() => catchUp(standby))
  await standby.query('SELECT pg_promote(wait => false)')
  await retryUntil(async () => (await standby.query('SELECT WHERE NOT pg_is_in_recovery()'))[0], 'the promotion')
  await expectJobsToRun(standby.url, expected)
})

// Guarantees: A3.
test('the subscriber catches up with the same rows', async () => {
  await catchUp(subscriber)
  await expectSameRows(subscriber)
})

// Guarantees: A3.
test('the subscriber keeps up when maintenance creates and drops archive partitions', async () => {
  const expiredDays = 'expiry_day BETWEEN 1 AND floor(extract(epoch FROM now()) / 86400) - 1'
  const hasExpiredJobs = async (server: PostgresServer): Promise<boolean> =>
    (await server.query(`SELECT FROM holdfast.archive WHERE ${expiredDays} LIMIT 1`)).length > 0
  // Jobs that finish from now on belong in a partition that the subscriber does not have.
  clock.advance(10 * DAY_MS)
  const hf = await connect(primary.url)
  try {
    await retryUntil(async () => {
      await hf.maintain()
      return (await hasExpiredJobs(primary)) ? undefined : true
    }, 'the removal of expired partitions')
    await hf.enqueue(plain, 'later')
    expect(await hf.runUntilEmpty({ handlers: [handle(plain, (text) => text.length)] })).toBe(1)
  } finally {
    await hf.close()
  }
  await catchUp(subscriber)
  expect(await hasExpiredJobs(subscriber)).toBe(true)
  await subscriber.query(documented(`DELETE FROM holdfast.archive WHERE ${expiredDays}`))
  await expectSameRows(subscriber)
})
