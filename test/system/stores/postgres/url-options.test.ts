/** The `options` parameter of a PostgreSQL URL reaches the server on every connection. */
import { connect, defineJob, handle } from 'holdfast'
import { Pool } from 'pg'
import { pino } from 'pino'
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { rejection, retryUntil } from '../../../support/event.ts'
import { TransactionPooler } from '../../../support/servers/pooler.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { Stage } from '../../../support/stage.ts'

const OPTIONS = '-c search_path=app -c log_statement=all'

const task = defineJob<number, number>('double')
const stage = new Stage()
let server: PostgresServer

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off', log_line_prefix: '[%a] ' } })
})
afterEach(() => stage.clear())
afterAll(() => server.stop())

const urlWith = (parameters: Record<string, string>): string => server.urlOf({ parameters })

function poolWith(config: { connectionString: string; options?: string } | { application_name: string }): Pool {
  const address = { host: '127.0.0.1', port: server.port, user: 'holdfast', database: 'postgres', options: OPTIONS }
  const pool = new Pool('connectionString' in config ? config : { ...address, ...config })
  stage.defer(() => pool.end())
  return pool
}

it.each<readonly [string, (name: string) => string | Pool]>([
  ['url', (name) => urlWith({ application_name: name, options: OPTIONS })],
  ['session-pooled url', (name) => urlWith({ application_name: name, options: OPTIONS, pooler: 'session' })],
  ['pool', (name) => poolWith({ application_name: name })],
  ['pool url', (name) => poolWith({ connectionString: urlWith({ application_name: name, options: OPTIONS }) })],
  ['pool url field', (name) => poolWith({ connectionString: urlWith({ application_name: name }), options: OPTIONS })],
])('the pool, the listener and the lease thread all send the options: %s', async (name, storeOf) => {
  const hf = await connect(storeOf(name.replaceAll(' ', '-')), { namespace: stage.namespace })
  stage.defer(() => hf.close())
  await hf.worker({ handlers: [handle(task, (n) => n * 2)], lease: '1s' })
  expect(await (await hf.enqueue(task, 21)).result()).toBe(42)

  // The server logs statements only for sessions that received `log_statement=all`.
  const prefix = `\\[${name.replaceAll(' ', '-')}`
  for (const line of [`${prefix}\\] .*LISTEN`, `${prefix}\\] LOG: +execute`, `${prefix} leases\\] LOG`])
    await retryUntil(async () => new RegExp(line).test(await server.log()), line)
  expect(await server.query("SELECT FROM pg_tables WHERE schemaname = 'holdfast' AND tablename = 'job'")).toHaveLength(
    1,
  )
})

it("Holdfast's own session settings override conflicting options", async () => {
  const options = '-c plan_cache_mode=auto -c default_transaction_isolation=serializable'
  const warnings: string[] = []
  const logger = pino({ level: 'warn' }, { write: (line) => warnings.push(line) })
  await stage.client(urlWith({ options }), { logger })
  expect(warnings.filter((line) => /pooler|isolation|committed/i.test(line))).toEqual([])
})

it.each(['-c no_such_setting=1', '-c work_mem=plenty', '-c shared_buffers=1GB', 'nonsense'])(
  'rejects options that the server does not accept with INVALID_URL: %s',
  async (options) => {
    const error = await rejection(stage.client(urlWith({ options })))
    expect(error).toMatchObject({ code: 'INVALID_URL', message: expect.stringContaining("parameter 'options'") })
  },
)

it('rejects options that a pooler does not accept, and names the alternative', async () => {
  const pooler = await TransactionPooler.start({ upstream: server.port, connections: 2 })
  stage.defer(() => pooler.close())
  const error = await rejection(stage.client(server.urlOf({ port: pooler.port, parameters: { options: OPTIONS } })))
  expect(error).toMatchObject({ code: 'INVALID_URL', message: expect.stringContaining('ALTER ROLE') })
})
