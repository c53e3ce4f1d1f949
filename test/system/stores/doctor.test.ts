/** Runs `holdfast doctor` on stores with problems. It must name each problem, give advice and set the exit code. */
import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { connect, defineJob, handle } from 'holdfast'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  ALL_FORMS,
  BLOB_COMMANDS,
  NEEDED_COMMANDS,
  STREAM_COMMANDS,
} from '#dist/src/backends/redis/connection/rights.js'
import { aclRules, CONDITIONAL, redisCommands } from '../../../scripts/redis-commands.mjs'
import { runInProcess } from '../../support/cli.ts'
import { ServerClock } from '../../support/clock/server-clock.ts'
import { retryUntil } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { announce, heartbeatOf, put } from '../../support/protocol.ts'
import { openBackend } from '../../support/redis/support.ts'
import { freePort } from '../../support/servers/free-port.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { silent } from '../../support/silent.ts'
import { BlobFolder } from '../../support/suites/blobs/blob-folder.ts'
import { redisUser } from '../servers/documented-grants.ts'

interface Check {
  readonly name: string
  readonly status: string
  readonly found: string
  readonly advice: string | null
}

async function doctor(url: string, namespace = 'default', ...flags: string[]) {
  const env = { HOLDFAST_URL: url, HOLDFAST_LOG: 'silent' }
  const { code, stdout } = await runInProcess(['doctor', '--json', '--namespace', namespace, ...flags], env)
  const { ok, checks } = JSON.parse(stdout) as { readonly ok: boolean; readonly checks: readonly Check[] }
  expect(ok).toBe(code === 0)
  return { code, checks, check: (name: string) => checks.find((each) => each.name === name) }
}

const fresh = (): string => `d-${randomBytes(5).toString('hex')}`

describe('Redis', () => {
  let clock: ServerClock
  let server: RedisServer
  let durable: RedisServer
  beforeAll(async () => {
    clock = await ServerClock.make()
    server = await RedisServer.start()
    durable = await RedisServer.start({ appendOnly: true, appendFsync: 'always', env: clock.env })
  })
  afterAll(async () => {
    await server.stop()
    await durable.stop()
    await clock.remove()
  })

  it('recommends a blob store for large values', async () => {
    const namespace = fresh()
    const hf = await connect(durable.url, { namespace, logger: silent })
    await hf.enqueueMany([1, ...Array(5).fill(randomBytes(300_000))].map((input) => ({ job: 'photo', input })))
    await hf.close()
    expect((await doctor(durable.url, namespace)).check('large values')).toMatchObject({
      status: 'note',
      found: expect.stringMatching(/^5 of the newest/),
      advice: expect.stringContaining('holdfast/blobs'),
    })
  })

  it('counts the jobs that finished under a longer retention, and prints a command that deletes them', async () => {
    const namespace = fresh()
    const handlers = [handle(defineJob('mail'), () => {})]
    const before = await connect(durable.url, { namespace, logger: silent })
    await before.enqueueMany([1, 2, 3].map((input) => ({ job: 'mail', input })))
    await before.runUntilEmpty({ handlers })
    await before.close()
    const hf = await connect(durable.url, {
      namespace,
      logger: silent,
      retention: { queues: { default: { completed: '1h' } } },
    })
    const startWorker = async (options: Parameters<typeof hf.worker>[0]) => {
      const worker = await hf.worker(options)
      await expectEventually(async () => (await hf.workers()).some(({ id }) => id === worker.id)).toBe(true)
      return worker
    }
    try {
      // This job has expired by the time of the check, and only waits for maintenance.
      await hf.enqueue('mail', 4)
      await hf.runUntilEmpty({ handlers })
      clock.set(2 * 3_600_000)
      await startWorker({ handlers })
      const audit = await startWorker({
        handlers: [handle(defineJob('audit', { retention: { completed: '1d' } }), () => {})],
      })
      expect((await doctor(durable.url, namespace)).check('retention')).toBeUndefined()
      await audit.stop()
      const command = `purge default --state completed --older-than 1h --namespace ${namespace}`
      expect((await doctor(durable.url, namespace)).check('retention')).toMatchObject({
        status: 'note',
        found: expect.stringMatching(/^default: 3 completed/),
        advice: `to delete them, run holdfast ${command}`,
      })
      await runInProcess(command.split(' '), { HOLDFAST_URL: durable.url, HOLDFAST_LOG: 'silent' })
      expect((await hf.stats()).total).toBe(0)
    } finally {
      await hf.close()
      clock.set(0)
    }
  })

  it('fails a server without persistence and passes one with it', async () => {
    const lost = await doctor(server.url)
    expect(lost.code).toBe(1)
    expect(lost.check('durability')).toMatchObject({ status: 'wrong', found: 'none' })
    expect(lost.check('durability')?.advice).toMatch(/appendonly yes/)
    const { code, check, checks } = await doctor(durable.url, fresh())
    expect([code, checks.filter(({ status }) => status !== 'ok')]).toEqual([0, []])
    expect(check('clock of the store')?.found).toBe('in sync with this machine')
    expect(check('rights')?.found).toBe('all required permissions granted')
    expect(check('keyspace')?.found).toBe('1')
    expect(check('versions')?.found).toMatch(/^holdfast \d+\.\d+\.\d+/)
  })

  it('reports the clock skew', async () => {
    clock.set(5_000)
    // A slow round trip shifts the measurement by up to half of its duration.
    const measured = async () => (await doctor(durable.url, fresh())).check('clock of the store')
    await expectEventually(measured).toMatchObject({
      status: 'note',
      found: expect.stringMatching(/^(5(\.\d)?|4\.9) s ahead of this machine$/),
    })
    clock.set(-120_000)
    const { code, check } = await doctor(durable.url, fresh())
    clock.set(0)
    expect(code).toBe(1)
    expect(check('clock of the store')).toMatchObject({ status: 'wrong', found: expect.stringMatching(/2 min behind/) })
  })

  it('fails when schedules have been overdue for a minute without a worker', async () => {
    const namespace = fresh()
    const hf = await connect(durable.url, { namespace, logger: silent })
    await hf.schedule('nightly', 'report', {}, { every: '1s' })
    const found = async (aheadMs: number) => {
      clock.set(aheadMs)
      return (await doctor(durable.url, namespace)).check('schedules')
    }
    try {
      expect(await found(20_000)).toMatchObject({
        status: 'note',
        found: expect.stringMatching(/these schedules are overdue by up to .*: nightly/),
      })
      expect(await found(120_000)).toMatchObject({ status: 'wrong', advice: 'start a worker for any queue' })
      await hf.pauseSchedule('nightly')
      expect(await found(120_000)).toMatchObject({ status: 'ok' })
    } finally {
      clock.set(0)
      await hf.close()
    }
  })

  it('lists every permission that the user lacks', async () => {
    const isHint = (name: string): boolean => ['publish', 'subscribe'].includes(name)
    expect([...NEEDED_COMMANDS, ...STREAM_COMMANDS, ...BLOB_COMMANDS].sort()).toEqual(
      redisCommands().filter((name) => !Object.hasOwn(CONDITIONAL, name) && !isHint(name)),
    )
    const missing = ['zcard', 'blpop', 'hincrby']
    const namespace = fresh()
    const rules = aclRules(
      namespace,
      redisCommands().filter((name) => !missing.includes(name)),
    )
    await durable.command('ACL', 'SETUSER', 'poor', 'reset', 'on', '>pw', ...rules.split(' '))
    const { code, check } = await doctor(`redis://poor:pw@127.0.0.1:${durable.port}`, namespace)
    expect(code).toBe(1)
    expect(check('rights')).toMatchObject({ status: 'wrong', found: 'missing: +blpop, +hincrby, +zcard' })
    expect(check('rights')?.advice).toBe('run ACL SETUSER poor +blpop +hincrby +zcard')
    expect(check('rights for streams')).toBeUndefined()
  })

  /** Runs `doctor` as the documented user, after removing one of its rules. */
  async function doctorWithout(rule: string, parameters = '') {
    const rules = redisUser('least').split(' ')
    await durable.command('ACL', 'DELUSER', 'holdfast')
    await durable.command('ACL', 'SETUSER', ...rules.filter((each) => each !== rule))
    return doctor(`redis://holdfast:secret@127.0.0.1:${durable.port}${parameters}`, 'least')
  }

  it('names each rule of the documented ACL that the user lacks, and the command that grants it', async () => {
    const rules = redisUser('least').match(/(?<= )[+~&]\S+/g) ?? []
    expect(rules).toContain('+zlexcount')
    for (const rule of rules) {
      const { checks } = await doctorWithout(rule)
      const problems = checks.filter(({ status }) => status !== 'ok').map(({ found, advice }) => `${found} ${advice}`)
      // If the check itself needs the command, the server's error names the command in quotes.
      const naming = problems.filter((text) => text.includes(`${rule} `) || text.includes(`'${rule.slice(1)}'`))
      expect(naming.join(), rule).toContain('ACL SETUSER')
    }
  })

  it('passes a user without the channel, and notes that results are polled', async () => {
    const { code, check } = await doctorWithout('&hf:{least}:*')
    expect(code).toBe(0)
    expect(check('rights for notifications')).toMatchObject({
      status: 'note',
      advice: expect.stringContaining('ACL SETUSER holdfast +publish +subscribe &hf:{least}:*'),
    })
  })

  it('fails a user that has a blob store, but may not scan for its references', async () => {
    expect((await doctorWithout('+hscan')).check('rights for blobs')?.status).toBe('note')
    const { path } = new BlobFolder()
    const entry = new URL('../../../dist/src/integrations/blobs/blobs.js', import.meta.url)
    writeFileSync(
      `${path}/blobs.mjs`,
      `import { fileBlobs } from '${entry}'\nexport const blobs = fileBlobs('${path}')`,
    )
    const url = `redis://holdfast:secret@127.0.0.1:${durable.port}`
    const { code, check } = await doctor(url, 'least', '--blobs', `${path}/blobs.mjs`)
    expect([code, check('rights for blobs')?.status]).toEqual([1, 'wrong'])
  })

  it('does not pass the memory check of a user who may not measure', async () => {
    const hf = await connect(durable.url, { namespace: 'least', logger: silent })
    await hf.enqueue('mail', null, { delay: '1d' })
    await hf.close()
    const { code, check } = await doctorWithout('+memory|usage')
    expect([code, check('memory')]).toMatchObject([0, { status: 'note', advice: expect.stringContaining('+memory') }])
  })

  it('requires WAIT if the URL sets waitReplicas', async () => {
    const { check } = await doctorWithout('+wait', '?waitReplicas=1')
    expect(check('rights')).toMatchObject({ status: 'wrong', found: 'missing: +wait' })
  })

  it('checks each permission with the full argument count, because fewer can crash a server', async () => {
    const names = ALL_FORMS.map((form) => form.split(' ')[0] ?? '')
    const commandInfo = (await durable.command('COMMAND', 'INFO', ...names)) as readonly (readonly [string, number])[]
    const wrong = ALL_FORMS.filter((form, index) => {
      const [, arity = 0] = commandInfo[index] ?? []
      const { length } = form.split(' ')
      return arity > 0 ? length !== arity : length < -arity
    })
    expect(wrong).toEqual([])
  })

  it('passes a user with only the job permissions, and notes those that streams need', async () => {
    const namespace = fresh()
    const names = redisCommands().filter((name) => !STREAM_COMMANDS.includes(name))
    await durable.command('ACL', 'SETUSER', 'jobs', 'reset', 'on', '>pw', ...aclRules(namespace, names).split(' '))
    const { code, check } = await doctor(`redis://jobs:pw@127.0.0.1:${durable.port}`, namespace)
    expect({ code, rights: check('rights')?.status }).toEqual({ code: 0, rights: 'ok' })
    expect(check('rights for streams')).toMatchObject({
      status: 'note',
      found: 'missing: +hgetall, +unlink, +xadd, +xlen, +xrange, +xtrim',
    })
  })

  it('passes --strict for a user without the permissions for streams', async () => {
    const namespace = fresh()
    const names = redisCommands().filter((name) => !STREAM_COMMANDS.includes(name))
    await durable.command('ACL', 'SETUSER', 'strict', 'reset', 'on', '>pw', ...aclRules(namespace, names).split(' '))
    const { checks } = await doctor(`redis://strict:pw@127.0.0.1:${durable.port}`, namespace, '--strict')
    expect(checks.filter(({ status }) => status === 'wrong')).toEqual([])
  })

  it('fails if jobs wait for a broken worker, whose error holdfast workers shows too', async () => {
    const namespace = fresh()
    const raw = await openBackend(durable.url, namespace)
    const error = { code: 'HANDLER_MODULE_INVALID', message: 'no weights' }
    try {
      await put(raw)
      clock.set(120_000)
      const problems = [{ kind: 'load_failed', type: 'task', text: 'failed to load', error }] as const
      await announce(raw, [heartbeatOf('gpu', { problems })])
      const { check } = await doctor(durable.url, namespace)
      expect(check('jobs_stalled')?.status).toBe('wrong')
      expect(check('worker_problem')?.found).toBe('gpu: failed to load: no weights')
      const { stdout } = await runInProcess(['workers', '--namespace', namespace], { HOLDFAST_URL: durable.url })
      expect(stdout).toContain('no weights')
    } finally {
      clock.set(0)
      await raw.close()
    }
  })

  it('sees a worker that is still loading, and so does a move', async () => {
    const namespace = fresh()
    const raw = await openBackend(durable.url, namespace)
    await announce(raw, [heartbeatOf('gpu (loading)', { isLoading: true })])
    await raw.close()
    expect((await doctor(durable.url, namespace)).check('workers')?.found).toBe('0 live, 1 still loading (gpu)')
    const { stdout, stderr } = await runInProcess(
      ['move', '--to', server.url, '--allow-non-durable', '--namespace', namespace],
      { HOLDFAST_URL: durable.url },
    )
    expect(stdout + stderr).toContain('worker gpu (pid 7 on a) is live')
  })

  it('reports queues without a worker, and workers of another version', async () => {
    const namespace = fresh()
    const hf = await connect(durable.url, { namespace, logger: silent })
    const raw = await openBackend(durable.url, namespace)
    await hf.enqueue('task', null, { queue: 'lonely' })
    await hf.enqueue('task', null, { queue: 'served' })
    await announce(raw, [
      heartbeatOf('old', { queues: ['served'], version: '0.0.1' }),
      heartbeatOf('dies', { queues: ['lonely'] }),
    ])
    clock.set(30_000)
    await announce(raw, [heartbeatOf('old', { queues: ['served'], version: '0.0.1' })])
    const young = await doctor(durable.url, namespace)
    expect(young.check('lanes')).toMatchObject({ status: 'note', found: expect.stringMatching(/lonely \(1 ready\)/) })
    expect(young.check('lanes')?.found).not.toContain('served')
    expect(young.check('workers')).toMatchObject({
      status: 'note',
      found: '1 live, 1 without a recent heartbeat: dies',
    })
    expect(young.check('versions')).toMatchObject({
      status: 'note',
      found: expect.stringMatching(/live workers run 0\.0\.1$/),
    })
    clock.set(70_000)
    await announce(raw, [heartbeatOf('old', { queues: ['served'], version: '0.0.1' })])
    const old = await doctor(durable.url, namespace)
    expect(old.check('lanes')).toMatchObject({ status: 'wrong', advice: 'start workers for these queues' })
    await hf.pause('lonely')
    expect((await doctor(durable.url, namespace)).check('lanes')).toMatchObject({
      status: 'note',
      found: 'paused with ready jobs: lonely (1)',
    })
    clock.set(0)
    await raw.close()
    await hf.close()
  })
})

describe('PostgreSQL', () => {
  let server: PostgresServer
  beforeAll(async () => {
    server = await PostgresServer.start()
    await server.query("CREATE ROLE app LOGIN PASSWORD 'pw'")
  })
  afterAll(() => server.stop())

  it('lists every permission that the role lacks', async () => {
    const database = await server.createDatabase()
    const owner = server.urlOf({ database })
    expect((await runInProcess(['migrate', '--role', 'app'], { HOLDFAST_URL: owner })).code).toBe(0)
    const url = server.urlOf({ database, user: 'app', password: 'pw' })
    expect((await doctor(url)).check('rights')).toMatchObject({ status: 'ok' })
    await server.query('REVOKE UPDATE ON holdfast.job FROM app; REVOKE ALL ON holdfast.worker FROM app', [], {
      database,
    })
    const { code, check } = await doctor(url)
    expect(code).toBe(1)
    expect(check('rights')).toMatchObject({
      status: 'wrong',
      found: 'missing: UPDATE on job, DELETE on worker, INSERT on worker, SELECT on worker, UPDATE on worker',
    })
    expect(check('rights')?.advice).toMatch(/holdfast migrate --role app /)
    expect(check('workers')).toMatchObject({ status: 'wrong' })
  })

  it('lists the functions that the role may not execute, and migrate --role grants exactly those', async () => {
    const database = await server.createDatabase()
    const parameters = { schema: 'Jobs' }
    const migrate = async (): Promise<void> => {
      const env = { HOLDFAST_URL: server.urlOf({ database, parameters }) }
      expect((await runInProcess(['migrate', '--role', 'app'], env)).code).toBe(0)
    }
    const executableBy = async (role: string): Promise<readonly string[]> => {
      const text = `SELECT proname FROM pg_proc WHERE pronamespace = '"Jobs"'::regnamespace
        AND has_function_privilege($1, oid, 'EXECUTE') ORDER BY proname`
      return (await server.query<{ proname: string }>(text, [role], { database })).map(({ proname }) => proname)
    }
    await migrate()
    const functions = await executableBy('public')
    expect(functions).toContain('job_try_lock')
    await server.query('REVOKE EXECUTE ON ALL FUNCTIONS IN SCHEMA "Jobs" FROM PUBLIC, app', [], { database })
    const url = server.urlOf({ database, user: 'app', password: 'pw', parameters })
    expect((await doctor(url)).check('rights')).toMatchObject({
      status: 'wrong',
      found: `missing: ${[...new Set(functions)].map((name) => `EXECUTE on ${name}`).join(', ')}`,
    })
    await migrate()
    expect(await executableBy('app')).toEqual(functions)
    expect((await doctor(url)).check('rights')).toMatchObject({ status: 'ok' })
  })

  it('passes if the role lacks only the optional functions for poolers', async () => {
    const database = await server.createDatabase()
    const env = { HOLDFAST_URL: server.urlOf({ database }) }
    expect((await runInProcess(['migrate', '--role', 'app'], env)).code).toBe(0)
    const text = `SELECT oid::regprocedure::text AS signature FROM pg_proc
      WHERE proname ~ '^job_(claim|ack|ack_and_claim)_[0-9a-f]{8}$'`
    const functions = await server.query<{ signature: string }>(text, [], { database })
    expect(functions).toHaveLength(3)
    const signatures = functions.map(({ signature }) => signature).join(', ')
    await server.query(`REVOKE EXECUTE ON FUNCTION ${signatures} FROM PUBLIC, app`, [], { database })
    const { code, check } = await doctor(server.urlOf({ database, user: 'app', password: 'pw' }))
    expect([code, check('rights')?.status]).toEqual([0, 'ok'])
  })

  it('runs its checks concurrently while the job table is locked', async () => {
    const database = await server.createDatabase()
    const url = server.urlOf({ database })
    expect((await runInProcess(['migrate'], { HOLDFAST_URL: url })).code).toBe(0)
    const rival = await server.connect({ database })
    await rival.query('BEGIN; LOCK TABLE holdfast.job')
    const examined = doctor(url)
    await retryUntil(async (see) => {
      const waiting = await server.query('SELECT FROM pg_locks WHERE NOT granted')
      return see(waiting.length) === 4
    }, 'each connection of the store waits')
    await rival.query('ROLLBACK')
    await rival.end()
    const { code, check } = await examined
    expect([code, check('writable')?.status]).toEqual([0, 'ok'])
    // The doctor's own test job is not reported.
    expect([check('newest job')?.found, check('lanes')?.found]).toEqual(['none', '0, none waiting for a worker'])
  })
})

it('gives only a note for the durability of a memory store', async () => {
  const { code, check } = await doctor('memory:')
  expect([code, check('durability')?.status]).toEqual([0, 'note'])
})

describe('a store that cannot be opened', () => {
  it('reports an unreachable server', async () => {
    const url = `redis://127.0.0.1:${await freePort()}`
    const [stats, examined] = await Promise.all([runInProcess(['stats'], { HOLDFAST_URL: url }), doctor(url)])
    expect([stats.code, stats.stdout]).toEqual([1, ''])
    expect(stats.stderr).toMatch(/^holdfast: .*127\.0\.0\.1.*\(STORE_UNAVAILABLE\)\n$/)
    expect(examined.code).toBe(1)
    expect(examined.check('store opens')).toMatchObject({
      status: 'wrong',
      advice: expect.stringMatching(/start the server/),
    })
  })
})

it('passes a queue that has a live worker', async () => {
  const hf = await connect('memory:doctor', { logger: silent })
  await hf.worker({ handlers: [handle(defineJob('task'), () => {})] })
  expect((await doctor('memory:doctor')).check('lanes')).toMatchObject({ status: 'ok' })
  await hf.close()
})
