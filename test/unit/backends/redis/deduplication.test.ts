/**
 * Tests the Redis-specific parts of unique and debounced jobs: the raw keys after each way that a job can finish, the
 * wake-up of a worker for a follow-up, every place in which a job can wait, and jobs that were deleted by hand.
 */
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Ack, ClaimedJob, JobEdit } from '#dist/src/backends/protocol/index.js'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { QueueKeys, wakeKey } from '#dist/src/backends/redis/key.js'
import type { Deduplication, JobDefinition } from '#dist/src/core/job.js'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { retryUntil } from '../../../support/event.ts'
import { miscounts } from '../../../support/redis/stage.ts'
import { claim, job, openBackend } from '../../../support/redis/support.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'

let clock: ServerClock
let server: RedisServer
let backend: RedisBackend
let namespace = ''
let tests = 0

beforeAll(async () => {
  clock = await ServerClock.make()
  server = await RedisServer.start({ env: clock.env })
})
beforeEach(async () => {
  clock.set(0)
  tests += 1
  namespace = `keys${tests}`
  backend = await openBackend(server.url, namespace)
  return () => backend.close()
})
afterAll(async () => {
  await server.stop()
  await clock.remove()
})

const HOUR_MS = 3_600_000
const UNIQUE: Deduplication = { kind: 'unique', key: 'k "é" 1' }
const debounce = (waitMs = 0, sender = 'sender00'): Deduplication => ({
  kind: 'debounce',
  key: UNIQUE.key,
  waitMs,
  maxWaitMs: null,
  sender,
})
const failure = { code: 'X', message: 'x' }

const keyOf = (role: string): string => new QueueKeys(namespace, 'mail').key(role)
const enqueue = async (...jobs: JobDefinition[]) => (await backend.call('job.enqueue', { jobs, resend: false })).results
const get = async (id: string) => (await backend.call('job.get', { ids: [`mail/${id}`] })).jobs[0]
const edit = (id: string, fields: Omit<JobEdit, 'id'>) => backend.call('job.edit', { id: `mail/${id}`, ...fields })
const maintain = () => backend.call('store.maintain', { limit: 100, deadRetentionMs: null })
const holders = async () => (await backend.call('job.keyHolders', { queue: 'mail', type: 'send', key: UNIQUE.key })).ids
const expectConsistent = async () => expect(await miscounts(server, namespace)).toEqual([])

async function claimJobs(limit = 1, types?: readonly string[]): Promise<readonly ClaimedJob[]> {
  const claims = [{ ...claim(limit), ...(types && { types }) }]
  return (await backend.call('job.ackAndClaim', { acks: [], claims, resend: false })).claimResults[0]?.jobs ?? []
}

/** Claims the next job, and returns the fields that every ack for it has. */
async function start(retentionMs: number | null = null) {
  const [{ id = '', token = '' } = {}] = await claimJobs()
  return { id, token, durationMs: 1, retentionMs }
}

const ack = (each: Ack) => backend.call('job.ackAndClaim', { acks: [each], claims: [], resend: false })
const complete = async (retentionMs: number | null) =>
  ack({ ...(await start(retentionMs)), kind: 'complete', output: '1', outputRetentionMs: null })

describe('the owner of a key passes it to its follow-up, and a worker is woken', () => {
  const purge = (cursor: string | null) =>
    backend.call('queue.purge', { queue: 'mail', states: ['queued'], olderThanMs: 0, limit: 9, cursor })
  const ENDINGS: Readonly<Record<string, () => Promise<unknown>>> = {
    'completes and is retained': () => complete(null),
    'completes and is not retained': () => complete(0),
    'is dead-lettered': async () => ack({ ...(await start()), kind: 'dead', code: 'X', failure, crashes: 0 }),
    'is reaped': async () => {
      const decision = { ...(await start(0)), kind: 'dead', code: 'X', failure, crashes: 3 } as const
      clock.set(2 * HOUR_MS)
      await backend.call('lease.reap', { decisions: [decision], limit: 0 })
    },
    'is cancelled': () => backend.call('job.cancel', { ids: ['mail/a'], force: false, retentionMs: null }),
    'is removed': () => backend.call('job.remove', { ids: ['mail/a'] }),
    'is purged': () => purge(null),
    'passes its deadline': () => {
      clock.set(2 * HOUR_MS)
      return maintain()
    },
  }

  it.each(Object.entries(ENDINGS))('when the owner %s', async (_ending, finish) => {
    const owner = job('a', { deduplication: UNIQUE, deadlineAt: Date.now() + HOUR_MS })
    // The follow-up is not due, so nothing but its release can be the reason for the wake-up.
    const results = await enqueue(owner, job('b', { deduplication: debounce(9 * HOUR_MS) }))
    expect(results).toMatchObject([{ state: 'queued' }, { outcome: 'created', state: 'waiting' }])
    expect(await get('b')).toMatchObject({ state: 'waiting', followUpOf: 'mail/a' })
    const { queues } = await backend.call('queue.stats', { queues: ['mail'] })
    expect(queues[0]?.counts).toMatchObject({ waiting: 1, scheduled: 0, queued: 1 })
    await expectConsistent()
    await server.command('DEL', wakeKey(namespace, 'mail'))

    await finish()
    expect(await holders()).toEqual(['mail/b'])
    expect(await get('b')).toMatchObject({ state: 'scheduled', deduplication: { kind: 'debounce', key: UNIQUE.key } })
    await retryUntil(async () => (await server.command('EXISTS', wakeKey(namespace, 'mail'))) === 1, 'a wake-up')
    await expectConsistent()

    await backend.call('job.remove', { ids: ['mail/b'] })
    expect(await server.command('EXISTS', keyOf('dedupe'))).toBe(0)
    await expectConsistent()
  })

  it('when the parent of the owner fails', async () => {
    const after = { parents: ['other/p'], onFailure: 'cancel' } as const
    await enqueue(job('a', { deduplication: UNIQUE, after }), job('b', { deduplication: debounce() }))
    await expectConsistent()
    await server.command('DEL', wakeKey(namespace, 'mail'))
    const keep = { cancelledRetentionMs: null, deadRetentionMs: null }
    const notifications = [{ child: 'mail/a', parent: 'other/p', parentOutcome: 'failed', failure, ...keep } as const]
    await backend.call('dependency.notify', { notifications, lostAfterMs: 0 })
    expect(await get('b')).toMatchObject({ state: 'queued' })
    await retryUntil(async () => (await server.command('EXISTS', wakeKey(namespace, 'mail'))) === 1, 'a wake-up')
    await expectConsistent()
  })

  it('so that the call that completes the owner also claims the follow-up', async () => {
    await enqueue(job('a', { deduplication: debounce() }))
    const running = await start(0)
    await enqueue(job('b', { deduplication: debounce() }), job('c', { deduplication: debounce(), payload: '3' }))
    expect(await claimJobs()).toEqual([])
    const acks = [{ ...running, kind: 'complete', output: null, outputRetentionMs: null } as const]
    const { claimResults } = await backend.call('job.ackAndClaim', { acks, claims: [claim(5)], resend: false })
    expect(claimResults[0]?.jobs).toMatchObject([{ id: 'mail/b', payload: '3' }])
    await expectConsistent()
  })
})

describe('debounce', () => {
  it('does not let a resent enqueue overwrite a newer input of any sender', async () => {
    const first = job('2', { deduplication: debounce(), payload: '2' })
    await enqueue(job('1', { deduplication: debounce() }), first)
    await enqueue(job('0', { deduplication: debounce(0, 'sender01'), payload: '"newest"' }))
    const { results } = await backend.call('job.enqueue', { jobs: [first], resend: true })
    expect(results).toEqual([{ outcome: 'deduplicated', id: 'mail/1', state: 'queued' }])
    expect(await get('1')).toMatchObject({ payload: '"newest"' })
  })

  it('applies the last input of a call that takes several scripts', async () => {
    const jobs = Array.from({ length: 600 }, (_, n) => job(`${n}`, { deduplication: debounce(), payload: `${n}` }))
    await enqueue(...jobs)
    expect(await claimJobs(9)).toMatchObject([{ id: 'mail/0', payload: '599' }])
  })

  it('replaces a job that is parked for its concurrency key, and keeps its signals', async () => {
    await backend.call('queue.policy', { changes: [{ queue: 'mail', maxPerKey: 1 }] })
    await enqueue(job('busy', { concurrencyKey: 't' }), job('a', { concurrencyKey: 't', deduplication: debounce() }))
    expect(await claimJobs(2)).toHaveLength(1)
    expect(await server.command('ZCARD', keyOf('parked'))).toBe(1)
    await backend.call('job.signal', { signals: [{ id: 'mail/a', name: 'go', key: 'k', value: '1' }] })
    await enqueue(job('b', { deduplication: debounce(), payload: '2', priority: 4 }))
    await expectConsistent()
    expect(await claimJobs(2)).toMatchObject([{ id: 'mail/a', payload: '2', resumed: true }])
  })
})

describe('an edit', () => {
  it('changes the input of a job without moving it in `fifo`', async () => {
    await enqueue(job('a'), job('b'), job('c'))
    expect(await edit('b', { payload: Uint8Array.of(0, 10, 255) })).toEqual({ outcome: 'edited', state: 'queued' })
    expect(await server.command('LLEN', keyOf('fifo'))).toBe(3)
    await expectConsistent()
    expect(await claimJobs(3)).toMatchObject([
      { id: 'mail/a' },
      { payload: Uint8Array.of(0, 10, 255) },
      { id: 'mail/c' },
    ])
  })

  it('moves a job from `fifo` to `ready`, to `scheduled` and back', async () => {
    await enqueue(job('a'), job('b'))
    for (const [fields, state] of [
      [{ priority: 3 }, 'queued'],
      [{ delayMs: HOUR_MS }, 'scheduled'],
      [{ priority: 5 }, 'scheduled'],
      [{ runAt: 1_000 }, 'queued'],
    ] as const) {
      expect(await edit('b', fields)).toEqual({ outcome: 'edited', state })
      await expectConsistent()
    }
    expect(await claimJobs(2)).toMatchObject([{ id: 'mail/b' }, { id: 'mail/a' }])
  })

  it('moves a job that is parked for a worker with its handler', async () => {
    await enqueue(job('a', { concurrencyKey: 't' }))
    await claimJobs(1, ['other'])
    await claimJobs(1, ['other'])
    expect(await server.command('ZCARD', keyOf('parked'))).toBe(1)
    expect(await edit('a', { delayMs: HOUR_MS })).toEqual({ outcome: 'edited', state: 'scheduled' })
    await expectConsistent()
  })

  it('replaces metadata whose text looks like JSON, and keeps the other options', async () => {
    const others = { concurrencyKey: '"metadata":{', traceId: '}' }
    await enqueue(
      job('a', { ...others, deduplication: UNIQUE, metadata: { a: { b: '}"\\', metadata: {} } } }),
      job('b'),
    )
    for (const metadata of [{ c: '{\\' }, null, { d: [{}] }]) {
      for (const id of ['a', 'b']) await edit(id, { metadata })
      expect(await get('a')).toMatchObject({ ...others, deduplication: UNIQUE })
      expect([(await get('a'))?.metadata, (await get('b'))?.metadata]).toEqual([metadata, metadata])
    }
  })
})

describe('maintenance', () => {
  it('removes expired throttle periods', async () => {
    await enqueue(job('a', { deduplication: { kind: 'throttle', key: UNIQUE.key, forMs: HOUR_MS } }))
    await complete(0)
    await maintain()
    expect(await holders()).toEqual(['mail/a'])
    await expectConsistent()
    clock.set(2 * HOUR_MS)
    await maintain()
    expect(await server.command('EXISTS', keyOf('dedupe'), keyOf('throttles'))).toBe(0)
  })
})

describe('with an owner that was deleted by hand', () => {
  it('the key is free, and removing the old job does not free it again', async () => {
    await enqueue(job('a', { deduplication: UNIQUE }))
    await server.command('HDEL', keyOf('defs'), 'a')
    expect(await holders()).toEqual([])
    expect(await enqueue(job('b', { deduplication: UNIQUE }))).toMatchObject([{ outcome: 'created' }])
    // Restore the old job's reference to the key, as a partial restore of a backup would.
    await server.command('HSET', keyOf('dedupe'), 'a', `u\nsend\n${UNIQUE.key}`)
    await backend.call('job.remove', { ids: ['mail/a'] })
    expect(await holders()).toEqual(['mail/b'])
    expect(await server.command('HLEN', keyOf('dedupe'))).toBe(2)
  })

  it.each([
    ['the next enqueue', () => enqueue(job('c', { deduplication: UNIQUE }))],
    ['maintenance', maintain],
  ])('%s releases the follow-up', async (_by, repair) => {
    await enqueue(job('a', { deduplication: UNIQUE }), job('b', { deduplication: debounce() }))
    await server.command('HDEL', keyOf('defs'), 'a')
    await repair()
    expect(await holders()).toEqual(['mail/b'])
    expect(await claimJobs(9)).toMatchObject([{ id: 'mail/b' }])
  })
})
