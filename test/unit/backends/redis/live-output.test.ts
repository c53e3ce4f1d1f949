/** Tests live output in every variant of the Lua scripts: deletion, the cost of large output, and notifications. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import {
  type Ack,
  type ClaimedJob,
  type LeaseRef,
  type OutputChunk,
  outputHint,
} from '#dist/src/backends/protocol/index.js'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import type { ServerClock } from '../../../support/clock/server-clock.ts'
import { eventually } from '../../../support/event.ts'
import { claim, claimOf, claimOne, complete, dead, put, retryIn, sendAck } from '../../../support/protocol.ts'
import { miscounts, RedisStage } from '../../../support/redis/stage.ts'
import { openBackend } from '../../../support/redis/support.ts'
import type { RedisServer } from '../../../support/servers/redis-server.ts'

const HOUR = 3_600_000
const stage = new RedisStage()
let server: RedisServer
let clock: ServerClock
let raw: RedisBackend

beforeAll(async () => {
  clock = await stage.clock()
  server = await stage.server({ appendFsync: 'no', env: clock.env })
})
beforeEach(async () => {
  await server.command('FLUSHALL')
  raw = await openBackend(server.url, 'n')
})
afterEach(() => raw.close())
afterAll(() => stage.clear())

const queueKey = (role: string): string => `hf:{n:default}:${role}`
const chunk = (end: number): OutputChunk => ({ end, data: `[${end}]` })
const chunks = (count: number, valuesPerChunk = 1) =>
  Array.from({ length: count }, (_, index) => chunk((index + 1) * valuesPerChunk))
const updateWith = (emitted: readonly OutputChunk[]) => ({ progress: null, lines: [], maxLogLines: 0, emitted })
const write = async ({ id, token }: LeaseRef, emitted: readonly OutputChunk[], backend = raw) =>
  (await backend.call('job.update', { updates: [{ id, token, ...updateWith(emitted) }] })).ackResults[0]
const read = async (id: string, after = 0) => (await raw.call('job.liveOutput', { queries: [{ id, after }] })).pages[0]
const maintain = () => raw.call('store.maintain', { limit: 100, deadRetentionMs: null })
const makeTopic = () =>
  raw.call('topic.describe', { changes: [{ kind: 'register', topic: 'default', partitions: 1 }], backlogs: [] })
const outputKeys = () => server.command('KEYS', '*:step*')

async function claimed(overrides: Partial<JobDefinition> = {}): Promise<ClaimedJob> {
  await put(raw, overrides)
  return claimOne(raw)
}

async function expectNoOutput(): Promise<void> {
  expect(await outputKeys()).toEqual([])
  expect(await miscounts(server, 'n')).toEqual([])
}

/** Counts the calls of a command that `work` causes, including calls from scripts. */
async function countCalls(command: string, work: () => Promise<unknown>): Promise<number> {
  await server.command('CONFIG', 'RESETSTAT')
  await work()
  const stats = String(await server.command('INFO', 'commandstats'))
  return Number(new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(stats)?.[1] ?? 0)
}

describe.each(['a queue', 'a queue with dependencies', 'a topic', 'a topic with dependencies'])('in %s', (form) => {
  const isTopic = form.includes('topic')
  const placement = isTopic ? { keyHash: 0 } : {}
  const wanted = isTopic ? { partitions: { default: [0] } } : {}
  const ack = (item: Ack) => raw.call('job.ackAndClaim', { acks: [item], claims: [claimOf(wanted)], resend: false })

  async function emittingJob(): Promise<ClaimedJob> {
    if (isTopic) await makeTopic()
    await put(raw, placement)
    if (form.includes('dependencies'))
      await put(raw, { ...placement, after: { parents: ['far/away'], onFailure: 'run' } })
    const job = await claimOne(raw, wanted)
    await write(job, chunks(2))
    expect(await miscounts(server, 'n')).toEqual([])
    return job
  }

  it('stores the chunks of a completion, also for a process that has not used the queue', async () => {
    const job = await emittingJob()
    await ack({ ...complete(job), update: updateWith(chunks(3)) })
    await raw.close()
    raw = await openBackend(server.url, 'n')
    expect(await read(job.id)).toEqual({ state: 'completed', last: 3, chunks: chunks(3) })
  })

  it.each<[string, (job: ClaimedJob) => Promise<unknown>]>([
    ['completes with zero retention', (job) => ack({ ...complete(job), retentionMs: 0 })],
    ['emits in its final ack', (job) => ack({ ...complete(job), retentionMs: 0, update: updateWith(chunks(3)) })],
    ['fails with zero retention', (job) => ack({ ...dead(job), retentionMs: 0 })],
    ['is cancelled by force', ({ id }) => raw.call('job.cancel', { ids: [id], force: true, retentionMs: 0 })],
    [
      'is reaped with zero retention',
      (job) => {
        clock.advance(HOUR)
        return raw.call('lease.reap', { decisions: [{ ...dead(job), retentionMs: 0 }], limit: 9 })
      },
    ],
    [
      'has outlived its retention',
      async (job) => {
        await ack({ ...complete(job), retentionMs: 1 })
        clock.advance(1_000)
        await maintain()
      },
    ],
    [
      'is removed',
      async (job) => {
        await ack(retryIn(job, HOUR))
        await raw.call('job.remove', { ids: [job.id] })
      },
    ],
    [
      'is purged',
      async (job) => {
        await ack(complete(job))
        await raw.call('queue.purge', {
          queue: 'default',
          states: ['completed'],
          olderThanMs: 0,
          limit: 9,
          cursor: null,
        })
      },
    ],
    [
      'is no longer pinned as a parent',
      async (job) => {
        const [parent, child] = [job.id, 'far/child']
        await raw.call('dependency.create', { dependencies: [{ parent, child }] })
        await ack({ ...complete(job), retentionMs: 0 })
        await maintain()
        expect(await read(parent)).toEqual({ state: 'completed', last: 2, chunks: chunks(2) })
        await raw.call('dependency.due', { notified: [{ parent, children: [child] }], forget: [parent], limit: 9 })
        clock.advance(1_000)
        await maintain()
      },
    ],
  ])('leaves no output of a job that %s', async (_how, end) => {
    const job = await emittingJob()
    await end(job)
    expect(await read(job.id)).toBeNull()
    await expectNoOutput()
  })
})

it('stores log lines, checkpoints and chunks from the same update, and deletes them together', async () => {
  const { id, token } = await claimed()
  const [lines, steps] = [[{ number: 1, text: '{}' }], [{ number: 1, head: '{}', value: '1' }]]
  await raw.call('job.update', { updates: [{ id, token, ...updateWith(chunks(2)), lines, maxLogLines: 9, steps }] })
  expect((await read(id))?.chunks).toEqual(chunks(2))
  expect((await raw.call('job.steps', { queries: [{ id, after: 0 }] })).jobs).toMatchObject([{ steps }])
  expect((await raw.call('job.logs', { queries: [{ id, after: null, limit: 9 }] })).logs).toMatchObject([lines])
  await sendAck(raw, { ...complete({ id, token }), retentionMs: 0 })
  await expectNoOutput()
})

it('finds the first chunk after every position', async () => {
  const job = await claimed()
  const stored = [1, 2, 9, 10, 11, 30, 31, 35].map(chunk)
  await write(job, stored)
  for (let after = 0; after <= 36; after += 1)
    expect((await read(job.id, after))?.chunks, `after ${after}`).toEqual(stored.filter(({ end }) => end > after))
})

it('ends a page at one megabyte, and returns a page for each job', async () => {
  const large = chunks(3).map(({ end }) => ({ end, data: '1'.repeat(600_000) }))
  const [first, second] = [await claimed(), await claimed()]
  for (const job of [first, second]) await write(job, large)
  const queries = [first.id, 'default/none', 'no-queue', second.id].map((id) => ({ id, after: 0 }))
  const { pages } = await raw.call('job.liveOutput', { queries })
  expect(pages.map((page) => page && [page.chunks.length, page.last])).toEqual([[2, 3], null, null, [2, 3]])
})

it('appends to and reads from long output with few commands', async () => {
  const job = await claimed()
  await write(job, chunks(4_096, 10))
  expect(await countCalls('hget', () => write(job, [chunk(40_961)]))).toBe(2)
  expect(await countCalls('hget', () => read(job.id, 40_960))).toBe(3)
  expect(await countCalls('hget', () => read(job.id, 20_005))).toBeLessThanOrEqual(2 + 13 + 500)
})

it('defers a large deletion to maintenance, and hides the leftovers from a later job with the same id', async () => {
  const [first, second] = [await claimed(), await claimed()]
  await write(first, chunks(6_000))
  await write(second, chunks(2))
  const acks = [first, second].map((job) => ({ ...complete(job), retentionMs: 0 }))
  await raw.call('job.ackAndClaim', { acks, claims: [], resend: false })
  expect(await server.command('HLEN', queueKey('steps'))).toBe(1_000 + 2 + 2)
  const job = await claimed({ id: first.id })
  expect(await read(job.id)).toEqual({ state: 'running', last: 0, chunks: [] })
  await write(job, [chunk(5)])
  await maintain()
  expect((await read(job.id))?.chunks).toEqual([chunk(5)])
  expect(await miscounts(server, 'n')).toEqual([])
})

describe('when a release without live output deletes a job', () => {
  async function orphanedId(): Promise<string> {
    const job = await claimed()
    await write(job, chunks(2))
    await server.command('DEL', ...['defs', 'run', 'leases'].map(queueKey))
    return job.id
  }

  it('maintenance deletes only that output', async () => {
    await orphanedId()
    const job = await claimed()
    await write(job, chunks(1))
    clock.advance(25 * HOUR)
    await maintain()
    expect((await read(job.id))?.chunks).toEqual(chunks(1))
    expect(await miscounts(server, 'n')).toEqual([])
  })

  it('a later job with the same id starts without output', async () => {
    const job = await claimed({ id: await orphanedId() })
    expect((await read(job.id))?.last).toBe(0)
    await write(job, chunks(1))
    expect((await read(job.id))?.chunks).toEqual(chunks(1))
    expect(await miscounts(server, 'n')).toEqual([])
  })

  it('the queue is dropped only after the output has been deleted', async () => {
    await orphanedId()
    await server.command('ZADD', 'hf:{n}:lanes', '0', 'default')
    await maintain()
    expect(await server.command('ZCARD', 'hf:{n}:lanes')).toBe(1)
    clock.advance(25 * HOUR)
    await maintain()
    expect(await server.command('KEYS', queueKey('*'))).toEqual([])
  })
})

it('reports a missing chunk instead of skipping it', async () => {
  const job = await claimed({ id: 'default/a' })
  await write(job, chunks(3))
  expect(await server.command('HDEL', queueKey('steps'), 'c2 1 a')).toBe(1)
  await expect(read(job.id)).rejects.toMatchObject({ code: 'STORE_CORRUPT' })
})

it('keeps the output of finished jobs when their queue becomes a topic', async () => {
  const job = await claimed()
  await sendAck(raw, { ...complete(job), update: updateWith(chunks(2)) })
  await makeTopic()
  expect((await read(job.id))?.chunks).toEqual(chunks(2))
})

describe('notifications', () => {
  async function open(url = server.url): Promise<RedisBackend> {
    const backend = await openBackend(url, 'n')
    onTestFinished(() => backend.close())
    return backend
  }

  function listen(backend: RedisBackend, id: string): { calls: number } {
    const counter = { calls: 0 }
    backend.onJobsFinished(outputHint(id), () => {
      counter.calls += 1
    })
    return counter
  }

  it('use one connection and no keys for any number of jobs, and resume after a lost connection', async () => {
    for (let count = 0; count < 20; count += 1) await put(raw)
    const [jobs, viewer] = [await claim(raw, { limit: 20 }), await open()]
    const counters = jobs.map(({ id }) => listen(viewer, id))
    const allCalled = (times: number) =>
      eventually(() => counters.every(({ calls }) => calls === times), `call ${times}`)
    // Every new subscription calls all listeners, because messages may have been missed.
    await allCalled(1)
    await Promise.all(jobs.map((job) => write(job, [chunk(1)])))
    await allCalled(2)
    expect(await server.command('CLIENT', 'KILL', 'TYPE', 'PUBSUB')).toBe(1)
    await allCalled(3)
    await Promise.all(jobs.map((job) => sendAck(raw, { ...complete(job), update: updateWith([chunk(2)]) })))
    await allCalled(4)
    expect(await server.command('KEYS', '*@*')).toEqual([])
  })

  it('call a listener in the writing process once', async () => {
    const [job, other] = [await claimed(), await claimed()]
    const [own, later] = [listen(raw, job.id), listen(raw, other.id)]
    await eventually(() => own.calls === 1, 'the subscription')
    await write(job, chunks(1))
    await write(other, chunks(1), await open())
    await eventually(() => later.calls === 2, 'the later message')
    expect(own.calls).toBe(2)
  })

  it('do not fail a write if the channel is denied, and still reach the same process', async () => {
    await server.command('ACL', 'SETUSER', 'limited', 'on', '>secret', '~*', '+@all', 'resetchannels')
    const backend = await open(`redis://limited:secret@127.0.0.1:${server.port}`)
    const job = await claimed()
    const counter = listen(backend, job.id)
    await server.command('CONFIG', 'RESETSTAT')
    for (const each of chunks(5)) expect(await write(job, [each], backend)).toBe('applied')
    expect(counter.calls).toBe(5)
    expect(String(await server.command('INFO', 'commandstats'))).toMatch(/cmdstat_publish:.*rejected_calls=1,/)
  })
})
