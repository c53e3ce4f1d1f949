/**
 * Tests steps in every variant of the Lua scripts against a recount of the keys. Also covers Redis-specific bounded
 * removal and orphaned checkpoints.
 */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Ack, Checkpoint, ClaimedJob, LeaseRef } from '#dist/src/backends/protocol/index.js'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import type { ServerClock } from '../../../support/clock/server-clock.ts'
import {
  claim,
  claimOf,
  claimOne,
  complete,
  definition,
  put,
  release,
  retryIn,
  sendAck,
} from '../../../support/protocol.ts'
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

const keyOf = (role: string): string => `hf:{n:default}:${role}`
const localOf = (id: string): string => id.slice('default/'.length)
const records = (count: number, value = '1'): Checkpoint[] =>
  Array.from({ length: count }, (_, index) => ({ number: index + 1, head: '{}', value }))
const write = ({ id, token }: LeaseRef, steps: readonly Checkpoint[]) =>
  raw.call('job.update', { updates: [{ id, token, progress: null, lines: [], maxLogLines: 0, steps }] })
const read = async (...ids: string[]) =>
  (await raw.call('job.steps', { queries: ids.map((id) => ({ id, after: 0 })) })).jobs
const send = async (id: string, ...names: string[]) =>
  (await raw.call('job.signal', { signals: names.map((name) => ({ id, name, key: name, value: '1' })) })).outcomes
const wait = ({ id, token }: LeaseRef, seen = 0): Ack => ({
  ...{
    id,
    token,
    kind: 'wait',
    durationMs: 1,
    retentionMs: null,
    delayMs: HOUR,
    awaits: ['go\n"on"'],
    signalsSeen: seen,
  },
})
const maintain = () => raw.call('store.maintain', { limit: 100, deadRetentionMs: null })
const makeTopic = () =>
  raw.call('topic.describe', { changes: [{ kind: 'register', topic: 'default', partitions: 1 }], backlogs: [] })
const stepKeys = () => server.command('KEYS', '*:step*')

async function isSound(): Promise<void> {
  expect(await miscounts(server, 'n')).toEqual([])
}

describe.each(['a queue', 'a queue with limits', 'a queue with dependencies', 'a topic', 'a topic with dependencies'])(
  'in %s',
  (form) => {
    const isTopic = form.includes('topic')
    const terms: Partial<JobDefinition> = isTopic
      ? { keyHash: 0 }
      : form.includes('limits')
        ? { concurrencyKey: 'k' }
        : {}
    const wanted = isTopic ? { partitions: { default: [0] } } : {}

    /** Returns a running job with two checkpoints, one consumed signal and one pending signal. */
    async function running(): Promise<ClaimedJob> {
      if (isTopic) await makeTopic()
      if (form.includes('limits'))
        await raw.call('queue.policy', { changes: [{ queue: 'default', maxInFlight: 1, maxPerKey: 1 }] })
      const { id } = await put(raw, { ...terms, steps: records(1) })
      if (form.includes('dependencies'))
        await put(raw, { ...terms, after: { parents: ['far/away'], onFailure: 'run' } })
      const job = await claimOne(raw, wanted)
      expect(job).toMatchObject({ id, resumed: true })
      expect(await send(id, 'a', 'b', 'a')).toEqual(['stored', 'stored', 'stored'])
      await write(job, [{ number: 2, head: '{}', value: '', takes: 1 }])
      expect(await read(id)).toMatchObject([{ steps: [{ number: 1 }, { number: 2 }], signals: [{ name: 'b' }] }])
      return job
    }

    it('wakes a suspended job by signal, promotion or time, and blocks only its partition meanwhile', async () => {
      let job = await running()
      const { id } = job
      const wakers = [
        () => send(id, 'go\n"on"'),
        () => raw.call('job.promote', { ids: [id] }),
        () => clock.advance(2 * HOUR),
      ]
      for (const [round, wake] of wakers.entries()) {
        expect(await sendAck(raw, wait(job, 2 + round))).toBe('applied')
        expect(await sendAck(raw, release(job))).toBe('leaseLost')
        expect((await raw.call('job.states', { ids: [id] })).states).toEqual(['scheduled'])
        await put(raw, terms)
        const others = await claim(raw, wanted)
        expect(others).toHaveLength(isTopic ? 0 : 1)
        for (const other of others) await sendAck(raw, complete(other))
        await isSound()
        await wake()
        await isSound()
        job = await claimOne(raw, wanted)
        expect(job).toMatchObject({ id, attempt: 1, resumed: true })
      }
      await sendAck(raw, wait(job, 3))
      expect((await claimOne(raw, wanted)).id).toBe(id)
    })

    it.each<[string, (job: ClaimedJob) => Promise<unknown>]>([
      [
        'has zero retention',
        (job) =>
          raw.call('job.ackAndClaim', {
            acks: [{ ...complete(job), retentionMs: 0 }],
            claims: [claimOf(wanted)],
            resend: false,
          }),
      ],
      [
        'has outlived its retention',
        (job) =>
          sendAck(raw, { ...complete(job), retentionMs: 1 })
            .then(() => clock.advance(1_000))
            .then(maintain),
      ],
      [
        'is removed while suspended',
        (job) => sendAck(raw, wait(job, 2)).then(() => raw.call('job.remove', { ids: [job.id] })),
      ],
      [
        'is purged while suspended',
        (job) =>
          sendAck(raw, wait(job, 2)).then(() =>
            raw.call('queue.purge', {
              queue: 'default',
              states: ['scheduled'],
              olderThanMs: 0,
              limit: 9,
              cursor: null,
            }),
          ),
      ],
      ['is cancelled by force', ({ id }) => raw.call('job.cancel', { ids: [id], force: true, retentionMs: 0 })],
    ])('leaves no step data of a job that %s', async (_how, end) => {
      await end(await running())
      expect(await stepKeys()).toEqual([])
      await isSound()
    })
  },
)

it('creates no step keys for a job without steps', async () => {
  const { id } = await put(raw)
  await sendAck(raw, retryIn(await claimOne(raw), HOUR))
  await raw.call('job.promote', { ids: [id] })
  await sendAck(raw, complete(await claimOne(raw)))
  expect(await stepKeys()).toEqual([])
})

it('leaves the payload and options intact when a signal arrives before the first run', async () => {
  const own = { payload: new Uint8Array([10, 0, 255]), metadata: { a: '%1' } }
  await send((await put(raw, own)).id, 'a')
  expect(await claimOne(raw)).toMatchObject({ ...own, resumed: true })
})

it('marks a job as resumed again in a resent claim', async () => {
  await put(raw)
  await sendAck(raw, wait(await claimOne(raw)))
  clock.advance(2 * HOUR)
  const claims = [claimOf()]
  for (const resend of [false, true])
    expect((await raw.call('job.ackAndClaim', { acks: [], claims, resend })).claimResults[0]?.jobs).toMatchObject([
      { resumed: true },
    ])
})

it('ends a page at half a megabyte, and returns a page for each job', async () => {
  const steps = records(3, '1'.repeat(300_000))
  const pages = await read((await put(raw, { steps })).id, (await put(raw, { steps })).id)
  expect(pages.map((page) => `${page?.steps.length} ${page?.more}`)).toEqual(['2 true', '2 true'])
})

it('defers large removals to maintenance, and hides the leftovers from a later job with the same id', async () => {
  const ids: string[] = []
  for (const count of [10_000, 10_000, 2, 2]) ids.push((await put(raw, { steps: records(count) })).id)
  await raw.call('job.remove', { ids })
  expect(await server.command('ZCARD', keyOf('stepped'))).toBe(2)
  const { id } = await put(raw, { id: ids[3] ?? '' })
  expect(await read(id)).toMatchObject([{ steps: [] }])
  await write(await claimOne(raw), records(1, '2'))
  await maintain()
  expect(await read(id)).toMatchObject([{ steps: [{ value: '2' }] }])
  await isSound()
})

it('removes only the checkpoints that a release without steps has orphaned', async () => {
  const [gone, kept] = [await put(raw, { steps: records(2) }), await put(raw, { steps: records(2) })]
  await claimOne(raw, { limit: 1 })
  for (const role of ['defs', 'run']) await server.command('HDEL', keyOf(role), localOf(gone.id))
  await server.command('DEL', keyOf('leases'))
  expect(await miscounts(server, 'n')).toEqual([`default: stepped has ${localOf(gone.id)}, which is not in defs`])
  clock.advance(25 * HOUR)
  await maintain()
  await isSound()
  expect((await read(kept.id))[0]?.steps).toHaveLength(2)
})

it('stores no checkpoints for a replay that is deduplicated or already exists', async () => {
  const { id } = await put(raw, { idempotencyKey: 'once' })
  const jobs = [{ idempotencyKey: 'once' }, { id }].map((own) => definition({ ...own, steps: records(2) }))
  await raw.call('job.enqueue', { jobs })
  expect(await stepKeys()).toEqual([])
})

it('does not treat corrupt steps as missing, and keeps other jobs readable', async () => {
  const [bad, good] = [await put(raw, { steps: records(1) }), await put(raw, { steps: records(1) })]
  await server.command('HSET', keyOf('steps'), `h ${localOf(bad.id)}`, 'junk')
  await sendAck(raw, wait(await claimOne(raw, { limit: 1 })))
  expect(await read(bad.id, good.id)).toMatchObject([{ steps: [{ head: '' }] }, { steps: [{ head: '{}' }] }])
  await expect(send(bad.id, 'a')).rejects.toMatchObject({ code: 'STORE_CORRUPT' })
  const signals = [bad, good].map(({ id }) => ({ id, name: 'b', key: 'b', value: '1' }))
  const { outcomes, skippedIds } = await raw.call('job.signal', { signals, isShared: true })
  expect([skippedIds, outcomes[1]]).toEqual([[bad.id], 'stored'])
})

it('stores the signals of a replay once if one call has the replay twice', async () => {
  const replay = definition({ steps: records(2), signals: [{ name: 'go', key: 'k', value: '1' }] })
  await raw.call('job.enqueue', { jobs: [replay, replay], resend: true })
  expect(await read(replay.id)).toMatchObject([{ steps: { length: 2 }, signals: { length: 1 } }])
})

it('keeps the steps of finished jobs when their queue becomes a topic', async () => {
  const { id } = await put(raw, { steps: records(2) })
  await sendAck(raw, complete(await claimOne(raw)))
  await makeTopic()
  expect((await read(id))[0]?.steps).toHaveLength(2)
})
