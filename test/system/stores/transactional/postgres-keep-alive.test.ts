/** Tests the keep-alives of a transactional step with every supported library. */
import { defineJob, type Holdfast, handle } from 'holdfast'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { KEEP_ALIVE } from '../../../support/postgres/keep-alive.ts'
import { startRelay } from '../../../support/postgres/relay.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { startSessionPooler } from '../../../support/servers/session-pooler.ts'
import { Stage } from '../../../support/stage.ts'
import { ask, type Opener, openersOn } from './postgres-openers.ts'

// Guarantees: P17.

let server: PostgresServer
const stage = new Stage()
beforeAll(async () => {
  server = await PostgresServer.start()
  await server.query(`CREATE ROLE impatient SUPERUSER LOGIN;
    ALTER ROLE impatient SET tcp_user_timeout = '2s'; ALTER ROLE impatient SET tcp_keepalives_idle = 600;
    CREATE ROLE quick SUPERUSER LOGIN;
    ALTER ROLE quick SET tcp_keepalives_idle = 5; ALTER ROLE quick SET tcp_keepalives_interval = 1`)
})
afterEach(() => stage.clear())
afterAll(() => server.stop())

const { poolAt, onPg, libraries } = openersOn(stage)

interface Step {
  readonly hf?: Holdfast
  readonly jobLease?: '10m'
  readonly workerLease?: '2m' | '5s'
  readonly run?: (transaction: unknown) => Promise<unknown>
}

/** Returns the result of one transactional step, which by default reads its keep-alives. */
async function runStep(transaction: Opener, step: Step = {}): Promise<unknown> {
  const { hf = await stage.client(server.url), run = (tx: unknown) => ask(tx, KEEP_ALIVE) } = step
  const task = defineJob('task', { lease: step.jobLease })
  const job = await hf.enqueue(task, 1, { maxAttempts: 1 })
  const handlers = [handle(task, (_, ctx) => ctx.transaction('book', run))]
  await hf.runUntilEmpty({ handlers, transaction, lease: step.workerLease })
  return job.result()
}

const THIRTY_SECONDS = 'count=11 idle=3 interval=3'

describe.each(Object.entries(libraries))('a step with %s', (_, openAt) => {
  it('has keep-alives, which end with its transaction', async () => {
    const transaction = openAt(server.url)
    expect(await runStep(transaction)).toBe(THIRTY_SECONDS)
    let afterwards: unknown
    await transaction((async (tx: unknown) => {
      afterwards = await ask(tx, KEEP_ALIVE)
    }) as never)
    expect(afterwards).toBe('')
  })

  it('can start with SET TRANSACTION', async () => {
    const run = async (tx: unknown): Promise<unknown> => {
      await ask(tx, 'SET TRANSACTION ISOLATION LEVEL SERIALIZABLE')
      return ask(tx, "SELECT current_setting('transaction_isolation')")
    }
    expect(await runStep(openAt(server.url), { run })).toBe('serializable')
  })

  it('has none if a later connection has a tcp_user_timeout', async () => {
    let open = openAt(server.url)
    const transaction: Opener = (work) => open(work)
    await runStep(transaction)
    open = openAt(server.urlOf({ user: 'impatient' }))
    const run = (tx: unknown) => ask(tx, 'SHOW tcp_keepalives_idle')
    expect([await runStep(transaction, { run }), await runStep(transaction, { run })]).toEqual(['600', '600'])
  })

  it("keeps those of the transaction's role if they notice a vanished host sooner", async () => {
    expect(await runStep(openAt(server.urlOf({ user: 'quick' })), { jobLease: '10m' })).toBe('idle=5 interval=1')
  })

  it('runs once, without keep-alives, if the server refuses a setting', async () => {
    const misspell = (request: Buffer): Buffer =>
      Buffer.from(request.toString('latin1').replaceAll('keepalives_count', 'keepalives_xxxxx'), 'latin1')
    const { port } = await startRelay(server.port, misspell)
    const seen: unknown[] = []
    await runStep(openAt(server.urlOf({ port })), { run: async (tx) => seen.push(await ask(tx, KEEP_ALIVE)) })
    expect(seen).toEqual([''])
  })
})

it.each([
  [{ workerLease: '5s' }, THIRTY_SECONDS],
  [{ workerLease: '2m' }, 'count=11 idle=3 interval=12'],
  [{ workerLease: '2m', jobLease: '10m' }, 'count=11 idle=3 interval=60'],
] as const)('derives the keep-alives from %o', async (leases, settings) => {
  expect(await runStep(onPg(server.url), leases)).toBe(settings)
})

it("sets none in the first step if only the transaction's role has a tcp_user_timeout", async () => {
  expect(await runStep(onPg(server.urlOf({ user: 'impatient' })))).toBe('idle=600')
})

it('sets no tcp_user_timeout', async () => {
  expect(await runStep(onPg(server.url), { run: (tx) => ask(tx, 'SHOW tcp_user_timeout') })).toBe('0')
})

it.each(['a URL', 'a pool'])("keeps an operator's setting, with a store on %s", async (kind) => {
  await server.query('ALTER ROLE CURRENT_USER SET tcp_keepalives_idle = 600')
  stage.defer(() => server.query('ALTER ROLE CURRENT_USER RESET tcp_keepalives_idle'))
  const hf = await stage.client(kind === 'a URL' ? server.url : (poolAt(server.url) as never))
  expect(await runStep(onPg(server.url), { hf })).toBe('idle=600')
})

it("sets keep-alives with a store on the application's pool", async () => {
  const hf = await stage.client(poolAt(server.url) as never)
  expect(await runStep(onPg(server.url), { hf })).toBe(THIRTY_SECONDS)
})

it.each([{ pooler: 'transaction' }, { pooler: 'session' }, {}])(
  'sets none behind a pooler, with the parameters %o',
  async (parameters) => {
    const pooler = await startSessionPooler(server.port)
    stage.defer(() => pooler.close())
    const hf = await stage.client(server.urlOf({ port: pooler.port, parameters }))
    expect(await runStep(onPg(server.url), { hf })).toBe('')
  },
)
