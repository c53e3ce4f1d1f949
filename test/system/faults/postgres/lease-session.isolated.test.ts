/** Tests that the lease thread has a live session for every form of pool, and gets a new one after a loss. */
import { readFileSync } from 'node:fs'
import { connect, defineJob, type Holdfast, handle } from 'holdfast'
import { Pool, type PoolConfig } from 'pg'
import { pino } from 'pino'
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { rejection } from '../../../support/event.ts'
import { expectEventually } from '../../../support/expect-eventually.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { silent } from '../../../support/silent.ts'

// Guarantees: L10.

let server: PostgresServer
let ca: string
beforeAll(async () => {
  server = await PostgresServer.start({ password: 'secret', tls: 'required' })
  ca = readFileSync(server.certificatePath, 'utf8')
  for (const role of ['app', 'blue', 'green', 'locked'])
    await server.query(`CREATE ROLE ${role} SUPERUSER LOGIN PASSWORD '${role}-token'`)
})
afterAll(() => server.stop())
afterEach(() => vi.unstubAllEnvs())

const handlers = [handle(defineJob('task'), () => '')]
const LOGIN = { user: 'app', password: 'app-token' }
const address = (): PoolConfig => ({ host: 'localhost', port: server.port, database: 'postgres', ssl: { ca } })
const urlWith = (parameters: Record<string, string> = {}): string => server.urlOf({ ...LOGIN, parameters })
const OF_THREAD = "FROM pg_stat_activity WHERE application_name = 'holdfast leases'"
const sessions = async (): Promise<unknown[]> =>
  (await server.query(`SELECT usename ${OF_THREAD}`)).map(({ usename }) => usename)
const keeperOf = async (hf: Holdfast): Promise<string> => (await hf.health()).leases.keeper
const endSession = (): Promise<unknown> => server.query(`SELECT pg_terminate_backend(pid, 5000) ${OF_THREAD}`)

async function open(config: PoolConfig) {
  const pool = new Pool(config).on('error', () => {})
  const warnings: string[] = []
  const write = (line: string): void => {
    const { code, msg } = JSON.parse(line) as { code: string; msg: string }
    if (code === 'LEASE_KEEPER') warnings.push(msg)
  }
  const hf = await connect(pool, { logger: pino({ level: 'warn' }, { write }) })
  onTestFinished(async () => {
    await hf.close()
    await pool.end()
    await expectEventually(sessions).toEqual([])
  })
  return { hf, pool, warnings }
}

async function openWorker(config: PoolConfig) {
  const opened = await open(config)
  const worker = await opened.hf.worker({ handlers, lease: '3s' })
  await expectEventually(() => keeperOf(opened.hf)).toBe('thread')
  return { ...opened, worker }
}

function fromEnvironment(): PoolConfig {
  const variables = { HOST: 'localhost', PORT: server.port, DATABASE: 'postgres', SSLMODE: 'no-verify' }
  for (const [name, value] of Object.entries({ ...variables, USER: LOGIN.user, PASSWORD: LOGIN.password }))
    vi.stubEnv(`PG${name}`, String(value))
  return {}
}

it.each<readonly [string, () => PoolConfig]>([
  ['separate options', () => ({ ...address(), ...LOGIN })],
  ['a connection string and ssl', () => ({ connectionString: urlWith(), ssl: { ca } })],
  ['a parameter that only pg knows', () => ({ connectionString: urlWith({ sslmode: 'no-verify', other: '1' }) })],
  [
    'verify-ca in the connection string',
    () => ({
      connectionString: urlWith({
        uselibpqcompat: 'true',
        sslmode: 'verify-ca',
        sslrootcert: server.certificatePath,
      }).replace('localhost', '127.0.0.1'),
    }),
  ],
  ['environment variables', fromEnvironment],
  [
    'a password function that reads its argument',
    () => ({ ...address(), user: 'app', password: (({ user }: { user: string }) => `${user}-token`) as never }),
  ],
])('has a session for a pool with %s', async (_, config) => {
  const { warnings } = await openWorker(config())
  expect([await sessions(), warnings]).toEqual([['app'], []])
})

it('names the option that prevents a thread', async () => {
  const { warnings } = await open({ ...address(), ...LOGIN, ssl: { ca, checkServerIdentity: () => undefined } })
  expect(warnings).toEqual([expect.stringContaining("'ssl.checkServerIdentity'")])
})

it('opens no session with maxBlocked: 0', async () => {
  const password = vi.fn(() => LOGIN.password)
  const { hf } = await open({ ...address(), user: 'app', password })
  await hf.worker({ handlers, lease: '1s', maxBlocked: 0 })
  await (await hf.enqueue(defineJob('task'), undefined, { delay: '500ms' })).result()
  expect([await keeperOf(hf), await sessions()]).toEqual(['main', []])
})

it('asks for no token before the thread connects, because a slow one would delay the exit', async () => {
  const password = vi.fn(() => LOGIN.password)
  const pool = new Pool({ ...address(), user: 'app', password, max: 1, idleTimeoutMillis: 0 })
  onTestFinished(() => pool.end())
  const hf = await connect(pool, { pool: { listen: false }, logger: silent })
  onTestFinished(() => hf.close())
  password.mockClear()
  // The thread starts with the worker. Its own request is a message, which cannot arrive within the same tick.
  const callsAtStart = new Promise((resolve) => process.once('worker', () => resolve(password.mock.calls.length)))
  await hf.worker({ handlers })
  expect(await callsAtStart).toBe(0)
})

it('reconnects without a renewal after both user and password have rotated', async () => {
  const { hf, pool } = await openWorker({ ...address(), user: 'blue', password: 'blue-token' })
  Object.assign(pool.options, { user: 'green', password: 'green-token' })
  await server.query('ALTER ROLE blue NOLOGIN')
  await endSession()
  await expectEventually(sessions).toEqual(['green'])
  await expectEventually(() => keeperOf(hf)).toBe('thread')
})

it("reports 'main' and warns once while the password function fails, and then recovers", async () => {
  let token: string | null = 'locked-token'
  const password = (): string => {
    if (token === null) throw new Error('no cloud credentials')
    return token
  }
  const { hf, warnings } = await openWorker({ ...address(), user: 'locked', password })
  token = null
  await server.query("ALTER ROLE locked PASSWORD 'next'")
  await endSession()
  await expectEventually(async () => (await server.log()).split('failed for user "locked"').length > 3).toBe(true)
  expect(await keeperOf(hf)).toBe('main')
  token = 'next'
  await expectEventually(() => keeperOf(hf)).toBe('thread')
  expect([await sessions(), warnings]).toEqual([['locked'], [expect.stringContaining('no cloud credentials')]])
})

it("rejects connect() with the password function's error", async () => {
  const password = (): Promise<string> => Promise.reject(new Error('no cloud credentials'))
  const pool = new Pool({ ...address(), user: 'app', password })
  onTestFinished(() => pool.end())
  const error = await rejection(connect(pool, { callDeadline: '2s' }))
  expect(error.cause).toMatchObject({ message: expect.stringContaining('no cloud credentials') })
})
