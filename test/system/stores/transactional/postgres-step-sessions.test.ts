/** Tests which sessions the reaper ends. The server's clock is frozen, and moves only when a test advances it. */
import { defineJob, type Holdfast, handle } from 'holdfast'
import { Kysely, PostgresDialect } from 'kysely'
import type { Client } from 'pg'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { eventually, gate, rejection, within } from '../../../support/event.ts'
import { startRelay } from '../../../support/postgres/relay.ts'
import { startPgBouncer } from '../../../support/servers/pgbouncer.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { Stage } from '../../../support/stage.ts'
import { ask, type Opener, openersOn } from './postgres-openers.ts'

// Guarantees: P20.

const SILENCE_MS = 20_000
const stage = new Stage()
const { poolAt, onPg, libraries } = openersOn(stage)
let clock: ServerClock
let server: PostgresServer
let namespaceCount = 0

beforeAll(async () => {
  clock = await ServerClock.make()
  server = await PostgresServer.start({ env: clock.env })
  clock.freeze(clock.now())
  await newClient()
  await server.query(`CREATE TABLE account AS SELECT 0 AS cents;
    CREATE ROLE jobs NOLOGIN; GRANT ALL ON SCHEMA holdfast TO jobs;
    GRANT ALL ON ALL TABLES IN SCHEMA holdfast TO jobs; GRANT ALL ON ALL FUNCTIONS IN SCHEMA holdfast TO jobs;
    CREATE ROLE shop LOGIN IN ROLE jobs;
    CREATE ROLE member LOGIN IN ROLE shop;
    CREATE ROLE stranger LOGIN IN ROLE jobs;
    CREATE ROLE observer LOGIN IN ROLE jobs, pg_read_all_stats;
    CREATE ROLE operator LOGIN IN ROLE jobs, pg_read_all_stats, pg_signal_backend`)
  // On a busy machine, a worker notices a stall and renews its leases, including those that a test has expired.
  await server.query(`CREATE FUNCTION keep_expiry() RETURNS trigger LANGUAGE plpgsql
      AS 'BEGIN NEW.lease_expires_at = OLD.lease_expires_at; RETURN NEW; END';
    CREATE TRIGGER no_renewal BEFORE UPDATE ON holdfast.job FOR EACH ROW
      WHEN (NEW.token = OLD.token AND NEW.lease_expires_at > OLD.lease_expires_at) EXECUTE FUNCTION keep_expiry()`)
})
afterEach(() => stage.clear())
afterAll(async () => {
  await server.stop()
  await clock.remove()
})

function newClient(url = server.url): Promise<Holdfast> {
  namespaceCount += 1
  return stage.client(url, { namespace: `n${namespaceCount}` })
}

const urlOf = (user: string): string => server.urlOf({ user, parameters: { migrate: 'off' } })

async function connect(): Promise<Client> {
  const client = await server.connect()
  stage.defer(() => client.end())
  return client
}

const isAlive = async (pid: number): Promise<boolean> =>
  (await server.query('SELECT FROM pg_stat_activity WHERE pid = $1', [pid])).length > 0

const waitsForLock = (pid: number): Promise<unknown> =>
  eventually(
    async () => (await server.query('SELECT FROM pg_locks WHERE pid = $1 AND NOT granted', [pid])).length > 0,
    'the session waits for a lock',
  )

interface Step {
  readonly id: string
  readonly pid: number
  readonly tx: unknown
  /** Lets the step's function return. Resolves with `committed` or `failed`. */
  finish(): Promise<string>
}

/** Starts a step that stays silent in its transaction. */
async function startStep(hf: Holdfast, transaction: Opener = onPg(server.url)): Promise<Step> {
  const [started, released, finished] = [gate<Pick<Step, 'pid' | 'tx'>>(), gate(), gate<string>()]
  const task = defineJob('task', { lease: '1d' })
  const run = async (tx: unknown): Promise<void> => {
    started.open({ tx, pid: Number(await ask(tx, 'SELECT pg_backend_pid()')) })
    await released.passed
  }
  let hasStarted = false
  const handler = handle(task, async (_, ctx) => {
    if (hasStarted) return
    hasStarted = true
    await ctx.transaction('book', run).then(
      () => finished.open('committed'),
      () => finished.open('failed'),
    )
  })
  const { id } = await hf.enqueue(task, null, { maxAttempts: 1 })
  await hf.worker({ handlers: [handler], transaction, concurrency: 1, lease: '1d' })
  const finish = (): Promise<string> => {
    released.open()
    return within(finished.passed, 'the step finishes')
  }
  stage.defer(finish)
  return { id, finish, ...(await within(started.passed, 'the step starts')) }
}

const expire = ({ id }: Step): Promise<unknown> =>
  server.query('UPDATE holdfast.job SET lease_expires_at = $2 WHERE id = $1', [id, clock.now() - 1])

async function reapAfterSilence(...clients: readonly Holdfast[]): Promise<void> {
  clock.advance(SILENCE_MS + 1)
  for (const hf of clients) await hf.maintain()
}

const expectEnded = async ({ pid }: Step): Promise<void> =>
  expect(await eventually(async () => !(await isAlive(pid)), 'the session ends')).toBe(true)

/** A session that was told to end would answer no further query. */
const expectAlive = async ({ tx, pid }: Step): Promise<void> =>
  expect(Number(await ask(tx, 'SELECT pg_backend_pid()'))).toBe(pid)

const { postgres: onPostgresJs, 'a custom handle': onHandle, ...librariesOnPg } = libraries

describe.each(Object.entries(librariesOnPg))('a step with %s', (_, openAt) => {
  // Vitest fails the run if the lost connection causes an uncaught error.
  it('loses its session and its locks once its lease is over, and its process survives', async () => {
    const hf = await newClient()
    const step = await startStep(hf, openAt(server.url))
    await ask(step.tx, 'UPDATE account SET cents = cents + 1')
    await expire(step)
    await reapAfterSilence(hf)
    await expectEnded(step)
    expect(await server.query('SELECT cents FROM account FOR UPDATE NOWAIT')).toEqual([{ cents: 0 }])
    expect(await step.finish()).toBe('failed')
  })
})

/** Like `kysely-postgres-js`, this dialect has connections of its own class. */
function onOtherKyselyDialect(url: string): Opener {
  const pool = poolAt(url)
  const acquireConnection = async () => {
    const client = await pool.connect()
    return { client, executeQuery: ({ sql, parameters }) => client.query(sql, [...parameters]) }
  }
  const dialect = new PostgresDialect({ pool })
  const driver = Object.assign(dialect.createDriver(), {
    acquireConnection,
    releaseConnection: async ({ client }) => client.release(),
  })
  const db = new Kysely({ dialect: Object.assign(dialect, { createDriver: () => driver }) })
  return (work) => db.transaction().execute(work)
}

it.each([
  ['`postgres`', onPostgresJs],
  ['a custom handle', onHandle],
  ['another Kysely dialect', onOtherKyselyDialect],
])('ends no step with %s, whose later writes could commit outside the transaction', async (_, openAt) => {
  const hf = await newClient()
  const step = await startStep(hf, openAt?.(server.url))
  await expire(step)
  await reapAfterSilence(hf)
  await expectAlive(step)
})

it('ends no step whose lease is valid, however long it is silent', async () => {
  const hf = await newClient()
  const step = await startStep(hf)
  await reapAfterSilence(hf)
  expect(await step.finish()).toBe('committed')
})

it('ends a step whose job was recovered only after 20 s of silence', async () => {
  const hf = await newClient()
  const step = await startStep(hf)
  await expire(step)
  clock.advance(SILENCE_MS - 1)
  await hf.maintain()
  await expectAlive(step)
  await reapAfterSilence(hf)
  await expectEnded(step)
})

it('ends only the step whose lease is over, also if it waits for a lock', async () => {
  const hf = await newClient()
  const [live, lost] = [await startStep(hf), await startStep(hf)]
  await ask(live.tx, 'SELECT pg_advisory_xact_lock(1)::text')
  const waiting = rejection(ask(lost.tx, 'SELECT pg_advisory_xact_lock(1)::text'))
  await waitsForLock(lost.pid)
  await expire(lost)
  await reapAfterSilence(hf)
  expect((await within(waiting, 'the waiting statement fails')).code).toBe('57P01')
  expect(await live.finish()).toBe('committed')
})

describe('a step that has locked its job, and whose lease then expires,', () => {
  async function expireDuring(hf: Holdfast, transaction: Opener, prepare: string): Promise<Step> {
    const step = await startStep(hf, transaction)
    await ask(step.tx, prepare)
    await server.query('UPDATE holdfast.job SET lease_expires_at = $2 WHERE id = $1', [step.id, clock.now() + 1_000])
    return step
  }

  it('is ended if its process freezes before COMMIT', async () => {
    const hf = await newClient()
    const [open, frozen, thawed] = [onPg(server.url), gate(), gate()]
    const freezing: Opener = (work) =>
      open((async (tx: never) => {
        await work(tx)
        frozen.open()
        await thawed.passed
      }) as never)
    const step = await expireDuring(hf, freezing, 'SELECT 1')
    const finished = step.finish()
    await within(frozen.passed, 'the checkpoint is written')
    await reapAfterSilence(hf)
    await expectEnded(step).finally(thawed.open)
    expect(await finished).toBe('failed')
  })

  it('may finish a slow COMMIT', async () => {
    const [hf, blocker] = [await newClient(), await connect()]
    await blocker.query(`CREATE TABLE slow (n int);
      CREATE FUNCTION wait() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_advisory_xact_lock(2); RETURN NULL; END';
      CREATE CONSTRAINT TRIGGER wait AFTER INSERT ON slow INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION wait();
      SELECT pg_advisory_lock(2)`)
    const step = await expireDuring(hf, onPg(server.url), 'INSERT INTO slow VALUES (1)')
    const finished = step.finish()
    await waitsForLock(step.pid)
    await reapAfterSilence(hf)
    await blocker.query('SELECT pg_advisory_unlock(2)')
    await finished
    expect(await server.query('SELECT n FROM slow')).toEqual([{ n: 1 }])
  })
})

describe('a live step is not ended by the reaper of', () => {
  const sameNamespace = (url: string): Promise<Holdfast> => stage.client(url, { namespace: `n${namespaceCount}` })
  const copyMark = (schema: string, mark: unknown, database = 'postgres'): Promise<unknown> =>
    server.query(`UPDATE ${schema}.namespace SET mark = $1 WHERE name = $2`, [mark, `n${namespaceCount}`], { database })

  const OTHERS: Readonly<Record<string, (mark: unknown) => Promise<Holdfast>>> = {
    'another namespace': () => newClient(),
    'a copy of its schema': async (mark) => {
      const url = server.urlOf({ parameters: { schema: 'copied' } })
      await sameNamespace(url)
      await copyMark('copied', mark)
      return sameNamespace(url)
    },
    'a copy of its database': async (mark) => {
      const database = await server.createDatabase()
      await sameNamespace(server.urlOf({ database }))
      await copyMark('holdfast', mark, database)
      return sameNamespace(server.urlOf({ database }))
    },
  }

  it.each(Object.entries(OTHERS))('%s', async (_, connectOther) => {
    const step = await startStep(await newClient())
    const [own] = await server.query('SELECT mark FROM holdfast.namespace WHERE name = $1', [`n${namespaceCount}`])
    await reapAfterSilence(await connectOther(own?.mark))
    expect(await step.finish()).toBe('committed')
  })
})

describe('with separate roles', () => {
  async function reapAs(user: string, stepUrl = urlOf('shop')): Promise<Step> {
    const hf = await newClient(urlOf(user))
    const step = await startStep(hf, onPg(stepUrl))
    await expire(step)
    await reapAfterSilence(hf)
    const expired = 'SELECT FROM holdfast.job WHERE id = $1 AND lease_expires_at < $2'
    expect(await server.query(expired, [step.id, clock.now()])).toEqual([])
    return step
  }

  it.each(['shop', 'member', 'operator'])("the role '%s' ends the session", async (user) => {
    await expectEnded(await reapAs(user))
  })

  it.each(['stranger', 'observer'])("the role '%s' only recovers the job", async (user) => {
    await expectAlive(await reapAs(user))
  })

  it("a superuser's session does not keep the reaper from ending another", async () => {
    const hf = await newClient(urlOf('operator'))
    const [superuser, shop] = [await startStep(hf), await startStep(hf, onPg(urlOf('shop')))]
    await Promise.all([superuser, shop].map(expire))
    await reapAfterSilence(hf)
    await expectEnded(shop)
    await expectAlive(superuser)
  })

  it.each(['SELECT ON pg_stat_activity', 'EXECUTE ON FUNCTION pg_terminate_backend'])(
    'the job is recovered without %s',
    async (privilege) => {
      await server.query(`REVOKE ${privilege} FROM PUBLIC`)
      stage.defer(() => server.query(`GRANT ${privilege} TO PUBLIC`))
      await expectAlive(await reapAs('shop'))
    },
  )
})

describe.each(['transaction', 'session'] as const)('behind PgBouncer with %s pooling', (mode) => {
  async function start(): Promise<{ hf: Holdfast; reaper: Holdfast; url: string }> {
    const { port } = await startPgBouncer(stage, server, mode)
    const hf = await newClient()
    const pooled = server.urlOf({ port, parameters: { pooler: mode } })
    return { hf, reaper: await stage.client(pooled, { namespace: `n${namespaceCount}` }), url: server.urlOf({ port }) }
  }

  it('ends only the step whose lease is over', async () => {
    const { hf, reaper, url } = await start()
    const [live, lost] = [await startStep(hf, onPg(url)), await startStep(hf, onPg(url))]
    await expire(lost)
    await reapAfterSilence(reaper)
    await expectEnded(lost)
    expect(await live.finish()).toBe('committed')
  })

  it.each(['committed', 'failed'])('ends no later transaction on the session of a step that has %s', async (end) => {
    const { hf, reaper, url } = await start()
    const pool = poolAt(url)
    const step = await startStep(hf, onPg(url, undefined, pool))
    if (end === 'failed') await rejection(ask(step.tx, 'SELECT 1 / 0'))
    expect(await step.finish()).toBe(end)
    // The step's own client comes first. The others occupy all of the pooler's idle sessions.
    const clients = await Promise.all([pool, ...Array.from({ length: 8 }, () => poolAt(url))].map((p) => p.connect()))
    const pids = (): Promise<number[]> =>
      Promise.all(clients.map(async (client) => (await client.query('SELECT pg_backend_pid() AS pid')).rows[0].pid))
    for (const client of clients) {
      stage.defer(() => client.release(true))
      await client.query('BEGIN')
    }
    const before = await pids()
    expect(before).toContain(step.pid)
    await reapAfterSilence(reaper)
    expect(await pids()).toEqual(before)
  })
})

describe('a step that gives up on a lock', () => {
  it('leaves no waiting session', async ({ skip }) => {
    const [known] = await server.query("SELECT FROM pg_settings WHERE name = 'client_connection_check_interval'")
    skip(known === undefined, 'PostgreSQL 13 cannot check a connection')
    // The server's timer for the check follows its clock.
    clock.set(clock.now() - Date.now())
    stage.defer(() => clock.freeze(clock.now()))
    await (await connect()).query('SELECT pg_advisory_lock(3)')
    const step = await startStep(await newClient())
    const waiting = rejection(ask(step.tx, 'SELECT pg_advisory_xact_lock(3)::text'))
    await waitsForLock(step.pid)
    // This is what the manual's `transaction` function does after a `query_timeout`.
    await Promise.all([(step.tx as Client).end(), waiting])
    await expectEnded(step)
  })

  it('keeps its other settings on a server that cannot check a connection', async () => {
    const hide = (request: Buffer): Buffer =>
      Buffer.from(request.toString('latin1').replaceAll('check_interval', 'check_xxxxxxxx'), 'latin1')
    const url = server.urlOf({ port: (await startRelay(server.port, hide)).port })
    const { tx } = await startStep(await newClient(url), onPg(url))
    expect(await ask(tx, 'SHOW application_name')).toMatch(/^holdfast step /)
  })
})
