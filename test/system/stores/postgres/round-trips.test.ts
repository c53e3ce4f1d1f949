/** Counts the round trips of workflow operations, which determine their latency across a network. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { connect, defineEntity, defineJob, type Holdfast, handle, handleEntity } from 'holdfast'
import { Client, Pool } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { systemTimers } from '#dist/src/core/clock.js'
import { TransactionPooler } from '../../../support/servers/pooler.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { Stage } from '../../../support/stage.ts'

const BUDGETS = { step: 1, subJob: 26, entityMessage: 5 }
/** Shorter timers only delay a call to batch it with others. */
const POLL_MS_MIN = 20
const HOUR_MS = 3_600_000
/** Concurrent calls can add round trips to one sample, so the lowest of several samples is checked. */
const SAMPLES = 10
/** Periodic work and cleanup, for which no job waits. */
const BACKGROUND_MESSAGE = /^(?:worker\.|lease\.|schedule\.|store\.|dependency\.due)/
const NOTIFICATION = /^SELECT pg_notify/

let server: PostgresServer
let stage: Stage
let roundTrips = 0

beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.stop())

beforeEach(() => {
  stage = new Stage()
  // A slow machine would fit polls into every sample. No operation may depend on a poll, so none fires.
  const { set } = systemTimers
  vi.spyOn(systemTimers, 'set').mockImplementation((run, ms, isBackground) =>
    set(run, ms < POLL_MS_MIN ? ms : HOUR_MS, isBackground),
  )
  const message = new AsyncLocalStorage<string>()
  const { call } = PostgresBackend.prototype
  vi.spyOn(PostgresBackend.prototype, 'call').mockImplementation(function (this: PostgresBackend, type, request) {
    return message.run(type, () => call.call(this, type, request))
  })
  // The driver waits for the reply to each query object before it sends the next one.
  const { query } = Client.prototype
  vi.spyOn(Client.prototype, 'query').mockImplementation(function (this: Client, ...args: unknown[]) {
    const { text = '' } = args[0] as { text?: string }
    if (!BACKGROUND_MESSAGE.test(message.getStore() ?? '') && !NOTIFICATION.test(text)) roundTrips += 1
    return Reflect.apply(query, this, args)
  })
})
afterEach(async () => {
  await stage.clear()
  vi.restoreAllMocks()
})

/** `start` must call `mark` before the first operation and after each one. */
async function countRoundTrips(start: (mark: () => void) => Promise<unknown>): Promise<number> {
  const marks: number[] = []
  await new Promise<void>((resolve, reject) => {
    start(() => marks.push(roundTrips) > SAMPLES && resolve()).catch(reject)
  })
  return Math.min(...marks.slice(1).map((mark, index) => mark - (marks[index] ?? 0)))
}

const CLIENTS: Readonly<Record<string, () => Promise<Holdfast>>> = {
  'a direct connection': () => stage.client(server.url),
  "the application's pool behind a transaction pooler": async () => {
    const pooler = await TransactionPooler.start({ upstream: server.port, connections: 3 })
    const pool = new Pool({ connectionString: server.urlOf({ port: pooler.port }) }).on('error', () => {})
    stage.defer(() => pool.end().then(() => pooler.close()))
    const hf = await connect(pool, { namespace: stage.namespace, pool: { pooler: 'transaction' } })
    stage.defer(() => hf.close())
    return hf
  },
}

describe.each(Object.entries(CLIENTS))('on %s', (_, openClient) => {
  const [flow, child] = [defineJob('flow'), defineJob('child')]

  it('a step keeps its budget', async () => {
    const hf = await openClient()
    await hf.enqueue(flow, {})
    const count = await countRoundTrips((mark) => {
      const handler = handle(flow, async (_input, ctx) => {
        for (let n = 0; n <= SAMPLES; n += 1) await ctx.step(`step ${n}`, () => void mark())
      })
      return hf.worker({ handlers: [handler] })
    })
    expect(count).toBe(BUDGETS.step)
  })

  it('a sub-job keeps its budget', async () => {
    const hf = await openClient()
    await hf.enqueue(flow, {})
    const caller = handle(flow, async (_input, ctx) => {
      for (let n = 0; n <= SAMPLES; n += 1) await ctx.invoke(`call ${n}`, child, {})
    })
    const count = await countRoundTrips((mark) => hf.worker({ handlers: [caller, handle(child, mark)] }))
    expect(count).toBeLessThanOrEqual(BUDGETS.subJob)
  })

  it('a message to a busy entity keeps its budget', async () => {
    const hf = await openClient()
    const counter = defineEntity('counter', { initial: () => ({ total: 0 }) })
    for (let n = 0; n <= SAMPLES; n += 1) await hf.entity(counter, 'a').send('add', null)
    const count = await countRoundTrips((mark) => {
      const handler = handleEntity(counter, {
        add(_input, ctx) {
          ctx.state.total += 1
          mark()
        },
      })
      return hf.worker({ handlers: [handler] })
    })
    expect(count).toBeLessThanOrEqual(BUDGETS.entityMessage)
  })
})
