/**
 * Tests the lease keeper thread on PostgreSQL: its connection, its shutdown, and pools whose options cannot be sent to
 * it.
 */
import { randomBytes } from 'node:crypto'
import { Socket } from 'node:net'
import { connect, type Holdfast } from 'holdfast'
import { Pool, type PoolConfig } from 'pg'
import { pino } from 'pino'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { Child } from '../../../support/child.ts'
import { retryUntil } from '../../../support/event.ts'
import { expectEventually } from '../../../support/expect-eventually.ts'
import { connectionIsCut, type KeeperStage, keeperOf, threadDies } from '../../../support/keeper-scene.ts'
import { loadedByIdleWorker } from '../../../support/loaded-packages.ts'
import { FullPooler } from '../../../support/servers/full-pooler.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { silent } from '../../../support/silent.ts'

// Guarantees: L10.

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.stop())

const closers: (() => Promise<unknown>)[] = []
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

async function opened(where: string | Pool, namespace: string, logger = silent): Promise<Holdfast> {
  const hf = await connect(where, { namespace, logger })
  closers.push(() => hf.close())
  return hf
}

function stage(): KeeperStage {
  const namespace = `t${randomBytes(5).toString('hex')}`
  return {
    client: () => opened(server.url, namespace),
    child: (script, ...args) => {
      const child = new Child(script, [server.url, namespace, ...args], { HOLDFAST_LOG: 'silent' })
      closers.push(() => child.kill())
      return child
    },
  }
}

const OWN = "FROM pg_stat_activity WHERE application_name = 'holdfast leases'"

it('replaces a terminated thread, and renews on the main loop meanwhile', async () => {
  await threadDies(stage())
})

it('the thread reconnects and renews if its connection is cut while the main loop is blocked', async () => {
  await connectionIsCut(stage(), async () => {
    const cut = await server.query(`SELECT pg_terminate_backend(pid) ${OWN}`)
    expect(cut.length).toBeGreaterThan(0)
  })
})

it('the thread has one connection, and none once the client is closed', async () => {
  const child = stage().child('keeper.mjs', 'spin', '0', '{}')
  await child.line('ready')
  expect(await server.query(`SELECT pid ${OWN}`)).toHaveLength(1)
  child.send('stop')
  expect(await child.line('threads')).toBe('threads 0')
  await expectEventually(() => server.query(`SELECT pid ${OWN}`)).toEqual([])
})

it('both the store and the thread retry connecting while a pooler is full', async () => {
  const pooler = await FullPooler.start(server.port, 3)
  closers.push(() => pooler.close())
  const { username, password, pathname } = new URL(server.url)
  const hf = await opened(`postgres://${username}:${password}@127.0.0.1:${pooler.port}${pathname}?listen=off`, 'full')
  expect(pooler.left).toBe(0)
  pooler.left = 3
  expect(await keeperOf(hf)).toEqual(['thread', 'thread'])
  expect(pooler.left).toBe(0)
})

it('uses the thread for a pool with plain options, and warns and uses the main loop if they contain a function', async () => {
  const warned: string[] = []
  const logger = pino(
    { level: 'warn' },
    { write: (line: string) => warned.push((JSON.parse(line) as { code: string }).code) },
  )
  const poolOf = (config: PoolConfig): Pool => {
    const pool = new Pool({ ...config, connectionTimeoutMillis: 5000, keepAlive: true })
    closers.push(() => pool.end())
    return pool
  }
  const { hostname: host, port, username: user, password, pathname } = new URL(server.url)
  const parts = { host, port: Number(port), user, password: decodeURIComponent(password), database: pathname.slice(1) }
  expect(await keeperOf(await opened(poolOf(parts), 'pool', logger))).toEqual(['thread', 'thread'])
  expect(await keeperOf(await opened(poolOf({ connectionString: server.url }), 'pool', logger))).toEqual([
    'thread',
    'thread',
  ])
  expect(warned).toEqual([])
  const lively = poolOf({ ...parts, stream: () => new Socket() })
  expect(await keeperOf(await opened(lively, 'pool', logger))).toEqual(['main', 'main'])
  expect(warned).toEqual(['LEASE_KEEPER'])
})

it('all namespaces on one pool share one thread, one lease connection and one LISTEN connection', async () => {
  const pool = new Pool({ connectionString: server.url, max: 2, application_name: 'shared' })
  closers.push(() => pool.end())
  const clients: Holdfast[] = []
  for (const namespace of ['s1', 's2', 's3']) clients.push(await connect(pool, { namespace, logger: silent }))
  for (const hf of clients) expect(await keeperOf(hf)).toEqual(['thread', 'thread'])
  const count = async (name: string) =>
    (await server.query(`SELECT pid FROM pg_stat_activity WHERE application_name = '${name}'`)).length
  await expectEventually(async () => [await count('holdfast leases'), await count('shared')]).toEqual([1, 3])
  expect(pool.listenerCount('error')).toBe(1)
  for (const hf of clients.splice(1)) await hf.close()
  expect([await count('holdfast leases'), await keeperOf(clients[0] as Holdfast)]).toEqual([1, ['thread', 'thread']])
  await clients[0]?.close()
  await retryUntil(async (see) => see(await count('holdfast leases')) === 0, 'nothing is left')
  await expectEventually(async () => (await count('shared')) - pool.totalCount).toBe(0)
  expect(pool.listenerCount('error')).toBe(0)
})

it('loads only the listed packages in an idle worker and its lease thread', async () => {
  expect(await loadedByIdleWorker(server.url)).toEqual({
    main: ['croner', 'msgpackr', 'pg', 'pino', 'xstate', 'src/client', 'data/postgres'],
    leaseThread: ['pg', 'data/postgres'],
  })
})
