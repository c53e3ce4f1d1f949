/** The Redis side of `holdfast move`, as a user with the documented permissions: closing, clearing and rare records. */
import { defineJob, defineLimit, handle } from 'holdfast'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { MOVE_PAGE } from '#dist/src/backends/mover.js'
import type { MovedJob, MovedQueue } from '#dist/src/backends/protocol/index.js'
import { moveStore } from '#dist/src/cli/move/move.js'
import { aclRules } from '../../../scripts/redis-commands.mjs'
import { RedisCluster } from '../../support/servers/redis-cluster.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { ServerFolder } from '../../support/servers/server-process.ts'
import { silent } from '../../support/silent.ts'
import { redisMiscounts } from '../stores/released/store.ts'
import { offerJob } from './clients.ts'
import { prepareWrites, TOPICS } from './closed-writes.ts'
import { FENCE, jobOf, openSide, pagesOf } from './records.ts'

const CANCELLED = { state: 'cancelled', updatedAt: 2, finishedAt: 2 } as const
const PLAIN: MovedQueue = {
  ...{ queue: 'default', maxInFlight: null, maxPerKey: null, rate: null, ratePerKey: null, enqueueRate: null },
  ...{ fair: false, pause: null, startBucket: null, enqueueBucket: null, topic: null },
}

let server: RedisServer
let cluster: RedisCluster
beforeAll(async () => {
  ;[server, cluster] = await Promise.all([RedisServer.start(), RedisCluster.start({ replicas: 0 })])
})
afterAll(() => Promise.all([server.stop(), cluster.stop()]))

async function open(namespace: string, options = {}) {
  await server.command('ACL', 'SETUSER', namespace, 'on', '>secret', ...aclRules(namespace).split(' '))
  return openSide(`redis://${namespace}:secret@127.0.0.1:${server.port}`, namespace, options)
}

/** Opens a namespace with these records, and checks its export and its indexes. */
async function filled(namespace: string, jobs: readonly MovedJob[], queues: readonly MovedQueue[] = []) {
  const side = await open(namespace)
  await side.close()
  await side.mover.import(FENCE, 'queue', queues)
  await side.mover.import(FENCE, 'job', jobs)
  await side.reopen()
  const pages = await pagesOf(side.mover, 'job')
  expect(pages.flat()).toEqual(jobs)
  expect((await pagesOf(side.mover, 'queue')).flat()).toEqual(queues)
  expect(await redisMiscounts(server, [namespace])).toEqual([])
  return { ...side, pages }
}

test.each(['server', 'Cluster'])('a closed %s rejects connected clients, also for new names', async (kind) => {
  const connect = (options = {}) =>
    kind === 'server' ? open('closing', options) : openSide(cluster.url, 'closing', options)
  const { hf, backend, mover, close } = await connect(TOPICS)
  const register = (topic: string) =>
    backend.ask('topic.describe', { changes: [{ kind: 'register', topic, partitions: 2 }], backlogs: [] })
  const writes = [
    ...(await prepareWrites(hf)),
    () => register('new-topic'),
    () => hf.pause('default'),
    () => hf.maintain(),
  ]
  const { counts } = await hf.stats()
  await close()
  const before = await server.command('KEYS', 'hf:{closing:*')
  for (const write of writes)
    await expect(write(), String(write)).rejects.toMatchObject({ code: 'STORE_MOVED', retryable: false })
  expect(String(await server.command('KEYS', 'hf:{closing:*')).length).toBe(String(before).length)
  const { hf: reader } = await connect()
  expect((await reader.stats()).counts).toEqual(counts)
  expect([...(await reader.stream('orders').read())]).toHaveLength(1)
  expect(await reader.getSchedule('report')).toMatchObject({ id: 'report' })
  await mover.setMark(FENCE, { text: 'open', isClosed: false })
  for (const write of writes) await write()
  expect(await redisMiscounts(server, ['closing'])).toEqual([])
})

test('a job that is running when the store closes can still save its checkpoints', async () => {
  const { hf, mover, close } = await open('running')
  const { id } = await hf.enqueue('task', 1, { maxAttempts: 1 })
  const handler = handle(defineJob('task'), async (_input, ctx) => {
    await ctx.step('close', close)
    return ctx.step('open', () => mover.setMark(FENCE, { text: 'open', isClosed: false }))
  })
  await hf.worker({ handlers: [handler], concurrency: 1 })
  expect(await hf.result(id)).toBe(true)
})

test('a command that was overtaken cannot write, close or clear', async () => {
  const { mover, work } = await filled('fenced', [jobOf(1)])
  const refused = { code: 'INVALID_STATE' }
  await expect(mover.import(FENCE, 'job', [jobOf(2)])).rejects.toMatchObject(refused)
  await expect(mover.import(FENCE, 'job', [jobOf(3, { queue: 'new' })])).rejects.toMatchObject(refused)
  await expect(mover.clear(FENCE)).rejects.toMatchObject(refused)
  expect(await mover.setMark(FENCE, { text: 'late', isClosed: true })).toBe(false)
  expect(await work()).toEqual([1])
})

test('a large history is archived, read in bounded pages, and cleared', async () => {
  const payload = JSON.stringify('x'.repeat(MOVE_PAGE.bytes / 4))
  const large = { ...CANCELLED, payload, steps: [{ number: 1, at: 1, head: '{}', value: '1' }] }
  const small = (index: number) => ({
    queue: index % 50 ? 'often' : 'seldom',
    priority: index % 2,
    createdAt: index,
    updatedAt: index,
    runAt: index,
  })
  const jobs = Array.from({ length: 1_508 }, (_, index) => jobOf(index, index < 8 ? large : small(index)))
  const { hf, mover, pages, close, reopen, work } = await filled('large', jobs)
  expect(pages.map(({ length }) => length)).toEqual([4, 4, 1_000, 500])
  expect(Number(await server.command('MEMORY', 'USAGE', 'hf:{large:default}:defs'))).toBeLessThan(10_000)
  await close()
  await mover.clear(FENCE)
  await expect(hf.enqueue('task', 1)).rejects.toMatchObject({ code: 'STORE_MOVED' })
  await reopen()
  await hf.enqueue('task', 2)
  expect(await work()).toEqual([2])
  expect(await redisMiscounts(server, ['large'])).toEqual([])
})

test('a head stays first, followed by the jobs that were moved to the front', async () => {
  const behind = { sequence: 'account', state: 'waiting' } as const
  const fields = [behind, { ...behind, frontRank: -1 }, { sequence: 'account' }, { ...behind, frontRank: -2 }]
  const { work } = await filled(
    'front',
    fields.map((each, index) => jobOf(index, each)),
  )
  expect(await work()).toEqual([2, 3, 1, 0])
})

test('a topic keeps its old partitions first, and a started job ahead of a replay', async () => {
  const old = { partition: 0, keyHash: 0, isInOldPartition: true } as const
  const jobs = [
    jobOf(1, { ...old, position: 20, leaseEpoch: 1, workerId: 'worker' }),
    jobOf(2, { ...old, position: 30 }),
    jobOf(3, { partition: 0, keyHash: 0, position: 40 }),
    jobOf(4, { ...old, position: 10 }),
  ]
  const { work } = await filled('topic', jobs, [{ ...PLAIN, topic: { partitions: 2, partitionsBefore: 1 } }])
  expect(await work()).toEqual([1, 4, 2, 3])
})

test('a fair queue takes turns from its first claim', async () => {
  const jobs = ['a', 'a', 'a', 'b'].map((concurrencyKey, index) => jobOf(index, { concurrencyKey }))
  expect(await (await filled('fair', jobs, [{ ...PLAIN, fair: true }])).work()).toEqual([0, 3, 1, 2])
})

test('a job that no index lists fails the move', async () => {
  const { mover, close } = await filled('damaged', [jobOf(1), jobOf(2)])
  await server.command('LPOP', 'hf:{damaged:default}:fifo')
  await close()
  await expect(pagesOf(mover, 'job')).rejects.toMatchObject({ code: 'STORE_CORRUPT' })
})

test('a full server can be left, with its named limits and the keys of jobs that it has deleted early', async () => {
  const { hf, backend, work } = await open('full')
  const { id } = await hf.enqueue('task', 1, { idempotencyKey: 'charge' })
  await work()
  await backend.ask('limit.change', {
    id: 'api:',
    windows: [{ limit: 1, perMs: 3_600_000 }],
    changes: [{ kind: 'pause', forMs: 1 }],
  })
  await server.command('DEL', ...['defs', 'run', 'outputs', 'completed'].map((role) => `hf:{full:default}:${role}`))
  await server.command('CONFIG', 'SET', 'maxmemory', '1')
  onTestFinished(async () => void (await server.command('CONFIG', 'SET', 'maxmemory', '0')))
  const folder = await ServerFolder.make('moved')
  onTestFinished(() => folder.remove())
  const [file, options] = [`sqlite:${folder.path}/jobs.db`, { namespace: 'full', logger: silent }]
  await moveStore({ from: server.url, to: file, ...options })
  expect(await moveStore({ from: file, to: cluster.url, ...options })).toMatchObject({
    records: { limit: { count: 1 } },
  })
  expect((await (await openSide(cluster.url, 'full')).hf.enqueue('task', 1, { idempotencyKey: 'charge' })).id).toBe(id)
})

test('the waiters of a named limit survive a move, in keys that no volatile policy evicts', async () => {
  const limit = defineLimit('api', [{ limit: 5, per: '1d' }])
  const handlers = [handle(defineJob('call'), (_, ctx) => ctx.take(limit))]
  const { hf } = await open('waiters')
  await hf.pauseLimit(limit, { for: '1d' })
  await hf.enqueueMany([1, 2, 3].map((input) => ({ job: 'call', input })))
  await hf.runUntilEmpty({ handlers })
  await hf.close()
  const keys = (await server.command('KEYS', 'hf:{waiters}:named_limit*')) as string[]
  expect(await Promise.all(keys.map((key) => server.command('PTTL', key)))).toEqual([-1, -1, -1, -1])
  const folder = await ServerFolder.make('waiters')
  onTestFinished(() => folder.remove())
  const file = `sqlite:${folder.path}/jobs.db`
  await moveStore({ from: server.url, to: file, namespace: 'waiters', logger: silent })
  await moveStore({ from: file, to: cluster.url, namespace: 'waiters', logger: silent })
  const target = (await openSide(cluster.url, 'waiters')).hf
  await target.resumeLimit(limit)
  await target.runUntilEmpty({ handlers })
  expect((await target.stats()).counts).toMatchObject({ completed: 3 })
})

test('accepts an enqueue beside concurrent ones for a queue that is already closed', async () => {
  const { hf, close } = await open('half-closed')
  const queues = ['closed', 'open']
  for (const queue of queues) await hf.enqueue('plain', null, { queue })
  await close()
  // A move closes one queue after another. This restores the state in between.
  const [prefix, other] = ['hf:{half-closed:open}', await open('all-open')]
  await other.hf.enqueue('plain', null, { queue: 'open' })
  await server.command('DEL', `${prefix}:closed`)
  await server.command('COPY', 'hf:{all-open:open}:meta', `${prefix}:meta`, 'REPLACE')
  const offers = await Promise.all(Array.from({ length: 20 }, (_, index) => offerJob(hf, queues[index % 2])))
  expect(offers.map((id) => id !== null)).toEqual(offers.map((_, index) => index % 2 === 1))
  expect((await hf.stats('open')).total).toBe(11)
  const both = hf.enqueueMany(queues.map((queue) => ({ job: 'plain', input: null, options: { queue } })))
  await expect(both).rejects.toMatchObject({ code: 'STORE_MOVED', details: { outcome: 'unknown' } })
})
