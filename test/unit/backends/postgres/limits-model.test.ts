/**
 * Compares the claim functions of PostgreSQL with the TypeScript rules that SQLite runs. The same seeded commands must
 * start the same jobs in the same order, and report and count the same throttles.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import type { ClaimedJob, MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { deleteAllSql, openBackend } from '../../../support/postgres/support.ts'
import { claimOf, complete, definition, release, retryIn } from '../../../support/protocol.ts'
import { seeds } from '../../../support/seeds.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { openStore } from '../../../support/sqlite/support.ts'

// Guarantees: Q1, Q2, Q4, Q10, Q12.

const START_MS = 1_800_000_000_000
const STEPS = 80
const QUEUE = 'limited'
const RATES = [
  { limit: 1, perMs: 1_000, burst: 1 },
  { limit: 3, perMs: 700, burst: 5 },
  { limit: 1_000_000, perMs: 2_592_000_000, burst: 1_000_000 },
]

let clock: ServerClock
let server: PostgresServer
let postgres: PostgresBackend
let deleteAll: string

beforeAll(async () => {
  clock = await ServerClock.make()
  clock.freeze(START_MS)
  server = await PostgresServer.start({ env: clock.env, settings: { fsync: 'off' } })
  postgres = await openBackend(`${server.url}?connections=1&listen=off`, 'model')
  deleteAll = await deleteAllSql(server)
})
afterAll(async () => {
  await postgres.close()
  await server.stop()
  await clock.remove()
})

/** The parts of a reply that do not depend on the store. */
function comparable(reply: Reply<MessageType>): unknown {
  if ('claimResults' in reply)
    return reply.claimResults.map(({ jobs, more, throttled, limited }) => ({
      jobs: jobs.map(({ id, token }) => `${id} ${token.split('.').at(-1)}`),
      more,
      throttled,
      limited,
    }))
  return 'pruned' in reply ? null : reply
}

test.each(seeds(150))('claims like SQLite, seed %i', async (seed) => {
  clock.freeze(START_MS)
  await server.query(deleteAll)
  const sqlite = openStore({}, { now: () => clock.now(), monotonic: () => clock.now() })
  const random = new SeededRandom(seed)
  const oneOf = <T>(...values: T[]): T => values[Math.floor(random.next() * values.length)] as T
  const someOf = <T extends object>(fields: T) =>
    Object.fromEntries(Object.entries(fields).filter(() => oneOf(true, false))) as Partial<T>
  const story: string[] = []
  async function send<T extends MessageType>(type: T, request: Request<T>, summary: unknown = request) {
    story.push(`${clock.now() - START_MS} ${type} ${JSON.stringify(summary)}`)
    const reply = await postgres.call(type, request)
    expect(comparable(reply), story.join('\n')).toEqual(comparable(sqlite.call(type, request)))
    return reply
  }

  const keys = Array.from({ length: oneOf(2, 5, 12) }, (_, index) => `${oneOf('k', 'K', 'é "')}${index}`)
  const types = oneOf(['a'], ['a'], ['a', 'b', 'c'])
  let running: ClaimedJob[] = []
  let enqueued = 0
  let started = 0
  let hasKeyRate = false

  const setPolicy = () => {
    const limits = someOf({
      maxInFlight: oneOf(null, 2, 9),
      rate: oneOf(null, null, ...RATES),
      maxPerKey: oneOf(null, 1, 3),
      ratePerKey: oneOf(null, null, ...RATES),
    })
    hasKeyRate ||= Boolean(limits.ratePerKey)
    return send('queue.policy', { changes: [{ queue: QUEUE, fair: oneOf(true, false), ...limits }] })
  }
  const setKey = () => {
    const override = someOf({ maxInFlight: oneOf(null, 1, 4), rate: oneOf(null, ...RATES), weight: oneOf(null, 2, 7) })
    hasKeyRate ||= Boolean(override.rate)
    // PostgreSQL cannot decode this text from JSON.
    const pause = { by: null, reason: '\u0000 \ud800 \\u', ...someOf({ forMs: 900 }) }
    const change = oneOf<object>(override, override, { paused: true, pause }, { paused: false })
    return send('key.change', { queue: QUEUE, changes: [{ key: oneOf(...keys), ...change }] })
  }
  const enqueue = () => {
    const queue = oneOf(QUEUE, QUEUE, QUEUE, QUEUE, 'plain')
    const batchKeys = oneOf<(string | null)[]>([...keys, null], [oneOf(...keys)])
    const jobs = Array.from({ length: queue === QUEUE ? oneOf(1, 5, 25) : 2 }, () => ({
      id: `${queue}/${seed}-${enqueued++}`,
      type: queue === QUEUE ? oneOf(...types) : 'plain',
      concurrencyKey: oneOf(...batchKeys),
      priority: oneOf(0, 0, 0, 1),
      delayMs: oneOf(0, 0, 0, 0, 0, 500),
    }))
    const summary = jobs.map((job) => Object.values(job).join(' '))
    return send('job.enqueue', { jobs: jobs.map((job) => definition({ ...job, queue })) }, summary)
  }
  /** The stores do two kinds of bookkeeping at different times, which decides when a key rejoins the rotation. */
  const catchUp = async (hadNoRoom: boolean) => {
    // PostgreSQL sends no statement to a queue from which the claim can take nothing.
    const claims = [claimOf({ queues: [QUEUE], limit: 0 })]
    if (hadNoRoom) await send('job.ackAndClaim', { acks: [], claims, resend: false }, 'catch up')
    // The jobs that wait for a handler leave the rotation only when a store notices their key's rate limit.
    if (types.length > 1 && hasKeyRate) await maintain()
  }
  const ackAndClaim = async () => {
    const share = oneOf(0, 0.3, 1)
    const finished = running.filter(() => random.next() < share)
    const acks = finished.map((job) => oneOf(complete(job), complete(job), release(job), retryIn(job, 300)))
    const claim = {
      queues: oneOf([QUEUE], [QUEUE, 'plain'], ['plain', QUEUE]),
      limit: oneOf(0, 1, 1, 3, 6, 30),
      ...oneOf<object>({}, { types: ['plain', oneOf(...types)] }, { types: ['plain', 'a', 'b'] }),
      ...(random.next() < 0.05 && { lifted: { queue: oneOf(true, false), keys: [oneOf(...keys)] } }),
    }
    const summary = [acks.map(({ kind, id }) => `${kind} ${id}`), claim]
    const reply = await send('job.ackAndClaim', { acks, claims: [claimOf(claim)], resend: false }, summary)
    const jobs = reply.claimResults.flatMap((result) => result.jobs)
    story.push(`  started ${jobs.map(({ id }) => id).join(' ')}`)
    running = [...running.filter((job) => !finished.includes(job)), ...jobs]
    started += jobs.length
    await catchUp(jobs.filter(({ queue }) => queue !== QUEUE).length === claim.limit)
  }
  const wait = () => clock.advance(oneOf(1, 250, 1_100))
  const maintain = () => send('store.maintain', { limit: 1_000, deadRetentionMs: null })
  const inspect = async () => {
    await send('queue.policy', { changes: [], usage: [QUEUE] })
    await send('key.list', { queue: QUEUE, keys, limit: 100, cursor: null })
  }

  await setPolicy()
  const rare = oneOf<(() => unknown)[]>([maintain, inspect], [maintain, inspect, setKey, setKey, setPolicy])
  for (let step = 0; step < STEPS; step += 1)
    await oneOf<() => unknown>(enqueue, ackAndClaim, ackAndClaim, ackAndClaim, wait, oneOf(...rare))()
  await inspect()
  sqlite.close()
  expect(started).toBeGreaterThan(0)
})
