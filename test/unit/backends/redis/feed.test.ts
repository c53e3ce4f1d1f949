/**
 * Tests that each job event is relayed from its queue to the feed exactly once, even if the relaying process fails
 * midway.
 */
import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import type { Ack } from '#dist/src/backends/protocol/index.js'
import type { RedisServers } from '#dist/src/backends/redis/connection/servers.js'
import { RedisSession } from '#dist/src/backends/redis/session.js'
import { RedisStore } from '#dist/src/backends/redis/store.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import { claimOf, complete, retryIn } from '../../../support/protocol.ts'
import { open } from '../../../support/redis/opening.ts'
import { job } from '../../../support/redis/support.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'

const QUEUES = { listFor: () => null, ready: () => {}, workRemains: () => {}, wakeOthers: () => {}, soon: () => {} }
/** Disables timers, so that events are relayed only by reads. */
const timers = { ...systemTimers, set: () => null }
const OPTIONS = { clock: systemClock, timers, queues: QUEUES, onFinished: () => {} }
const FEED = '$jobs'

let server: RedisServer
let real: RedisServers
let namespace: string
beforeAll(async () => {
  server = await RedisServer.start()
})
afterAll(() => server.stop())
beforeEach(async () => {
  real = await open(server.url)
  namespace = `feed-${randomBytes(6).toString('hex')}`
})

/** Simulates a separate process whose next call of `broken.name` fails. */
function processOf(broken: { name: string }): RedisStore {
  const fail = (name: string): boolean => {
    if (name !== broken.name) return false
    broken.name = ''
    return true
  }
  const away = () => Promise.reject(new HoldfastError('STORE_UNAVAILABLE', 'away', { details: { outcome: 'unknown' } }))
  const servers: RedisServers = {
    run: (script, keys, args) => (fail(script.name) ? away() : real.run(script, keys, args)),
    command: (name, key, args) => (fail(name) ? away() : real.command(name, key, args)),
    pop: (lists, timeoutMs) => real.pop(lists, timeoutMs),
    listen: () => {},
    isWaiting: false,
    onChange: () => () => {},
    settled: () => Promise.resolve(),
    facts: () => real.facts(),
    close: () => Promise.resolve(),
  }
  return new RedisStore(new RedisSession(servers, namespace), OPTIONS)
}

const look = { changes: [{ stream: FEED, partitions: 2, keep: null, isFeedEnabled: true }], names: [FEED] }

async function keysIn({ handlers }: RedisStore): Promise<readonly (string | null)[]> {
  await handlers['stream.describe']({ changes: [], names: [FEED] })
  const reads = [0, 1].map((partition) => ({ stream: FEED, partition, after: 0, limit: 1_000 }))
  const { pages } = await handlers['stream.read']({ reads })
  return pages.flatMap((part) => part?.events.map(({ key }) => key) ?? []).sort()
}

it('relays each event exactly once when any step of the relay fails', async () => {
  const broken = { name: '' }
  const [one, other] = [processOf(broken), processOf({ name: '' })]
  await one.handlers['stream.describe'](look)
  const ids: string[] = []
  for (const name of ['XTRIM', 'feed_relay', 'XRANGE', 'XTRIM']) {
    const some = Array.from({ length: 60 }, (_, index) => job(`${ids.length + index}`))
    await other.handlers['job.enqueue']({ jobs: some })
    // Cancel one job per call, so that there are enough entries for several relay rounds.
    for (const { id } of some) await other.handlers['job.cancel']({ ids: [id], force: false, retentionMs: 0 })
    ids.push(...some.map(({ id }) => id))
    broken.name = name
    await expect(keysIn(one)).rejects.toThrow('away')
    expect(broken.name).toBe('')
    const both = await Promise.all([keysIn(other), keysIn(one)])
    expect(both[0]).toEqual([...ids].sort())
  }
})

it('relays an event once when a process reads and describes the feed concurrently', async () => {
  const one = processOf({ name: '' })
  await one.handlers['stream.describe'](look)
  const ended = job('1')
  await one.handlers['job.enqueue']({ jobs: [ended] })
  await one.handlers['job.cancel']({ ids: [ended.id], force: false, retentionMs: 0 })
  const run = vi.spyOn(real, 'run')
  const command = real.command.bind(real)
  // Delay XTRIM as a busy server would, so that the describe reaches the queue before the read has trimmed it.
  vi.spyOn(real, 'command').mockImplementation(async (name, key, args) => {
    for (let trip = 0; name === 'XTRIM' && trip < 20; trip += 1) await command('TIME', key, [])
    return command(name, key, args)
  })
  const reads = [{ stream: FEED, partition: 0, after: 0, limit: 1 }]
  await Promise.all([one.handlers['stream.read']({ reads }), keysIn(one)])
  expect(run.mock.calls.filter(([{ name }]) => name === 'feed_relay')).toHaveLength(1)
})

it.each([0, null])('gives each job of a large ack its own type and attempt (retention %s)', async (retentionMs) => {
  const { handlers } = processOf({ name: '' })
  const feed = { stream: FEED, partitions: 1, keep: null, isFeedEnabled: true, reportsAllChanges: true }
  await handlers['stream.describe']({ changes: [feed], names: [] })
  const jobs = Array.from({ length: 45 }, (_, index) => job(`${index}`, { type: `type-${index % 4}` }))
  await handlers['job.enqueue']({ jobs })
  const ackAndClaim = (acks: readonly Ack[]) =>
    handlers['job.ackAndClaim']({ acks, claims: [claimOf({ queues: ['mail'], limit: 45 })], resend: false })
  const firstLeases = (await ackAndClaim([])).claimResults[0]?.jobs ?? []
  const retried = firstLeases.filter((_, index) => index % 3 === 0)
  const secondLeases = (await ackAndClaim(retried.map((lease) => retryIn(lease, 0)))).claimResults[0]?.jobs ?? []
  expect(secondLeases).toHaveLength(15)
  // The first job is acknowledged with its stale token, so the completed jobs are offset from the acks.
  const leases = firstLeases.map((lease) => secondLeases.slice(1).find(({ id }) => id === lease.id) ?? lease)
  const { ackResults } = await ackAndClaim(leases.map((lease) => ({ ...complete(lease), retentionMs })))
  expect(ackResults).toEqual(jobs.map((_, index) => (index === 0 ? 'leaseLost' : 'applied')))

  const { pages } = await handlers['stream.read']({ reads: [{ stream: FEED, partition: 0, after: 0, limit: 1_000 }] })
  const values = pages[0]?.events.map(({ payload }) => JSON.parse(String(payload))) ?? []
  for (const [index, { id, type }] of jobs.entries()) {
    const attempt = index % 3 === 0 ? 2 : 1
    const change = { id, type, attempt, lane: 'mail', at: expect.any(Number) }
    const expected = [{ ...change, state: 'running' }, ...(index === 0 ? [] : [{ ...change, state: 'completed' }])]
    expect(values.filter((value) => value.id === id).slice(-expected.length)).toEqual(expected)
  }
  expect(values.filter(({ state }) => state === 'completed')).toHaveLength(44)
})

it('keeps writing events for a queue that was dropped and recreated', async () => {
  const [one, other] = [processOf({ name: '' }), processOf({ name: '' })]
  await one.handlers['stream.describe'](look)
  const end = async ({ handlers }: RedisStore, id: string) => {
    const again = job(id, { id: `again/${id}`, queue: 'again' })
    await handlers['job.enqueue']({ jobs: [again] })
    await handlers['job.cancel']({ ids: [again.id], force: false, retentionMs: 0 })
  }
  await end(one, '1')
  expect(await one.session.run('queue_drop', 'again', [])).toBe(0)
  expect(await keysIn(one)).toEqual(['again/1'])
  expect(await one.session.run('queue_drop', 'again', [])).toBe(1)
  await end(other, '2')
  expect(await keysIn(one)).toEqual(['again/1', 'again/2'])
})
