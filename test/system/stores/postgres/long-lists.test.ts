/**
 * A call for a long list must not take a round trip per item. Across a network it would time out, and each retry would
 * start again at the first item.
 */
import { defineEvent, defineJob, handle } from 'holdfast'
import { Client } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import type { Ack, ClaimedJob, MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { eventually } from '../../../support/event.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { cancelled, claim, complete, dead, definition } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { Stage } from '../../../support/stage.ts'

const ITEMS = 200
const ROUND_TRIPS_MAX = 25
const HOUR_MS = 3_600_000

let server: PostgresServer
let stage: Stage
let store: PostgresBackend

beforeAll(async () => {
  server = await PostgresServer.start()
})
afterAll(() => server.stop())
beforeEach(async () => {
  stage = new Stage()
  store = await openBackend(server.urlOf({ parameters: { notify: 'off' } }), stage.namespace)
  stage.defer(() => store.close())
})
afterEach(() => stage.clear())

/** The driver waits for the reply to each query object before it sends the next one. */
async function inFewRoundTrips<T extends MessageType>(type: T, request: Request<T>): Promise<Reply<T>> {
  const query = vi.spyOn(Client.prototype, 'query')
  try {
    const reply = await store.call(type, request)
    expect(query.mock.calls.length).toBeLessThanOrEqual(ROUND_TRIPS_MAX)
    return reply
  } finally {
    query.mockRestore()
  }
}

const times = <T>(make: (index: number) => T): T[] => Array.from({ length: ITEMS }, (_, index) => make(index))
const settle = (acks: readonly Ack[]) => ({ acks, claims: [], resend: false })
const signalFor = ({ id }: { readonly id: string }) =>
  ({ id, name: 'go', key: 'go', value: '1', keepIf: 'dlq' }) as const

async function running(jobs = times(() => definition())): Promise<readonly ClaimedJob[]> {
  await store.call('job.enqueue', { jobs })
  return claim(store, { limit: jobs.length })
}

async function after(toAck: (job: ClaimedJob) => Ack, jobs?: JobDefinition[]): Promise<readonly ClaimedJob[]> {
  const claimed = await running(jobs)
  await store.call('job.ackAndClaim', settle(claimed.map((job) => toAck(job))))
  return claimed
}

const suspended = ({ id, token }: ClaimedJob): Ack => ({
  ...{ id, token, kind: 'wait', durationMs: 1, retentionMs: null },
  ...{ delayMs: HOUR_MS, awaits: ['go'], signalsSeen: 0 },
})

async function lock(table: 'job' | 'archive', ids: readonly unknown[]): Promise<Client> {
  const client = await server.connect()
  stage.defer(() => client.end())
  await client.query('BEGIN')
  await client.query(`SELECT FROM holdfast.${table} WHERE id = ANY ($1) FOR UPDATE`, [ids])
  return client
}

it('signals suspended, cancelled, dead and unknown jobs', async () => {
  const jobs = [await after(suspended), await after(cancelled), await after(dead), times(() => definition())]
  const { outcomes } = await inFewRoundTrips('job.signal', { signals: jobs.flat().map(signalFor) })
  expect(outcomes).toEqual(
    ['delivered', 'already_terminal', 'stored', 'not_found'].flatMap((each) => times(() => each)),
  )
})

it.each([
  ['suspended', suspended],
  ['dead', dead],
])('sends many signals to one %s job, in order and once per key', async (_, toAck) => {
  const [{ id } = definition()] = await after(toAck, [definition()])
  const signals = times((index) => ({ ...signalFor({ id }), key: `key ${index >> 1}`, value: `${index}` }))
  await inFewRoundTrips('job.signal', { signals })
  const [job] = (await store.call('job.steps', { queries: [{ id, after: 0 }] })).jobs
  const expected = times((index) => [index + 1, `${2 * index}`]).slice(0, ITEMS / 2)
  expect(job?.signals.map(({ number, value }) => [number, value])).toEqual(expected)
  expect(job?.signalCount).toBe(ITEMS / 2)
})

it.each([
  ['job', suspended],
  ['archive', dead],
] as const)('signals the other jobs while the first is locked in the table %s', async (table, toAck) => {
  const jobs = await after(toAck)
  await lock(table, [jobs[0]?.id])
  const signalling = store.call('job.signal', { signals: jobs.map(signalFor), lockWaitMs: 1 })
  await expect(signalling).rejects.toMatchObject({ code: 'STORE_BUSY' })
  const read = await store.call('job.steps', { queries: jobs.map(({ id }) => ({ id, after: 0 })) })
  expect(read.jobs.map((job) => job?.signalCount)).toEqual(times((index) => Math.min(index, 1)))
})

it.each(['job.signal', 'dependency.create'] as const)(
  'continues %s for all jobs when their lock ends',
  async (type) => {
    const jobs = await after(suspended)
    const ids = jobs.map(({ id }) => id)
    const [locker, watcher] = [await lock('job', ids), await server.connect()]
    stage.defer(() => watcher.end())
    const dependencies = ids.map((parent) => ({ parent, child: 'default/child' }))
    const request = type === 'job.signal' ? { signals: jobs.map(signalFor) } : { dependencies }
    // The spy would count the queries of `Client`, but not those of its original method.
    const { query } = Client.prototype
    const run = (client: Client, text: string): Promise<{ rowCount: number }> => Reflect.apply(query, client, [text])
    const calling = inFewRoundTrips(type, { ...request, lockWaitMs: HOUR_MS })
    await eventually(async () => (await run(watcher, 'SELECT FROM pg_locks WHERE NOT granted')).rowCount > 0, 'a wait')
    await run(locker, 'COMMIT')
    expect(Object.values(await calling)[0]).toHaveLength(ITEMS)
  },
)

it('enqueues replays that inherit signals, and completes them', async () => {
  const sources = await after(dead)
  await store.call('job.signal', { signals: sources.map(signalFor) })
  const signals = [{ name: 'first', key: 'first', value: '1' }]
  const jobs = sources.map(({ id }) => definition({ replayOf: id, steps: [], signals, signalsSeen: 0 }))
  await inFewRoundTrips('job.enqueue', { jobs })
  const read = await store.call('job.steps', { queries: jobs.map(({ id }) => ({ id, after: 0 })) })
  expect(read.jobs.map((job) => job?.signals.map(({ name }) => name))).toEqual(times(() => ['first', 'go']))
  const acks = (await claim(store, { limit: ITEMS })).map((job) => complete(job))
  expect((await inFewRoundTrips('job.ackAndClaim', settle(acks))).ackResults).toEqual(times(() => 'applied'))
  const dependencies = sources.map(({ id }) => ({ parent: id, child: 'default/child' }))
  const { parents } = await store.call('dependency.create', { dependencies })
  expect(parents.map((parent) => parent?.isResolvedByReplay)).toEqual(times(() => true))
})

it('reads the logs of many jobs', async () => {
  const jobs = await running()
  const update = { progress: null, maxLogLines: 1 }
  const updates = jobs.map(({ id, token }) => ({ ...update, id, token, lines: [{ number: 1, text: `"${id}"` }] }))
  await store.call('job.update', { updates })
  const { logs } = await inFewRoundTrips('job.logs', { queries: jobs.map(({ id }) => ({ id, after: null, limit: 1 })) })
  expect(logs.map(([line]) => line?.text)).toEqual(jobs.map(({ id }) => `"${id}"`))
})

it('reads the usage, demand and skipped types of many queues', async () => {
  const queues = times((index) => `queue-${index}`).slice(0, 2 * ROUND_TRIPS_MAX)
  await store.call('queue.policy', { changes: queues.map((queue) => ({ queue, maxInFlight: 1, fair: true })) })
  const { usage } = await inFewRoundTrips('queue.policy', { changes: [], usage: queues })
  expect(usage.map(({ queue }) => queue)).toEqual(queues)
  await inFewRoundTrips('queue.demand', { queues, rateLimited: queues })
  await inFewRoundTrips('queue.skipped', { queues })
})

it('enqueues into many queues that have an enqueue rate', async () => {
  const queues = times((index) => `queue-${index}`).slice(0, 2 * ROUND_TRIPS_MAX)
  const enqueueRate = { limit: ITEMS, perMs: HOUR_MS, burst: ITEMS }
  await store.call('queue.policy', { changes: queues.map((queue) => ({ queue, enqueueRate })) })
  // The jobs are too large for one pipeline.
  const payload = JSON.stringify('x'.repeat(200))
  const jobs = times((index) => definition({ queue: `queue-${index % queues.length}`, payload }))
  const { results } = await inFewRoundTrips('job.enqueue', { jobs, resend: false })
  expect(results.map(({ outcome }) => outcome)).toEqual(times(() => 'created'))
})

it('wakes the later pages of an event while a job of the first page is locked', async () => {
  const [opened, waiter, count] = [defineEvent('opened'), defineJob('waiter'), 510]
  const hf = await stage.client(server.url)
  const jobs = await hf.enqueueMany(Array.from({ length: count }, () => ({ job: waiter, input: null })))
  const handlers = [handle(waiter, (_, ctx) => ctx.waitForEvent(opened, 'shop', { timeout: '1d' }))]
  await hf.runUntilEmpty({ handlers, concurrency: 50 })
  const locker = await lock('job', [jobs.map(({ id }) => id).sort()[0]])
  const sending = hf.sendEvent(opened, 'shop', true)
  await eventually(async () => (await hf.count({ state: 'queued' })) === count - 1, 'the other jobs are woken')
  await locker.query('COMMIT')
  await sending
  expect(await hf.count({ state: 'queued' })).toBe(count)
})
