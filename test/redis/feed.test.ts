/** What a queue tells of the ends of its jobs comes to the feed once, whoever carries it, and wherever one who does dies. */
import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import type { RedisServers } from '#dist/src/backends/redis/connection/servers.js'
import { RedisSession } from '#dist/src/backends/redis/session.js'
import { RedisStore } from '#dist/src/backends/redis/store.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import { RedisServer } from '../support/redis-server.ts'
import { open } from './opening.ts'
import { job } from './support.ts'

const QUEUES = { listFor: () => null, ready: () => {}, left: () => {}, strange: () => {}, soon: () => {} }
/** Nothing is carried but by who reads. */
const timers = { ...systemTimers, set: () => null }
const OPTIONS = { clock: systemClock, timers, queues: QUEUES, onEnded: () => {} }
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

/** A process of its own, whose next call of `broken.name` does not come through. */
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

const look = { changes: [{ stream: FEED, partitions: 2, keep: null, isFed: true }], names: [FEED] }

async function keysIn({ handlers }: RedisStore): Promise<readonly (string | null)[]> {
  await handlers['stream.describe']({ changes: [], names: [FEED] })
  const reads = [0, 1].map((partition) => ({ stream: FEED, partition, after: 0, limit: 1_000 }))
  const { parts } = await handlers['stream.read']({ reads })
  return parts.flatMap((part) => part?.events.map(({ key }) => key) ?? []).sort()
}

it('what was carried and not cut comes once; what was cut nowhere comes', async () => {
  const broken = { name: '' }
  const [one, other] = [processOf(broken), processOf({ name: '' })]
  await one.handlers['stream.describe'](look)
  const ids: string[] = []
  for (const name of ['XTRIM', 'feed_relay', 'XRANGE', 'XTRIM']) {
    const some = Array.from({ length: 60 }, (_, index) => job(`${ids.length + index}`))
    await other.handlers['job.enqueue']({ jobs: some })
    // An entry for each, so that there are several rounds.
    for (const { id } of some) await other.handlers['job.cancel']({ ids: [id], force: false, keepMs: 0 })
    ids.push(...some.map(({ id }) => id))
    broken.name = name
    await expect(keysIn(one)).rejects.toThrow('away')
    expect(broken.name).toBe('')
    const both = await Promise.all([keysIn(other), keysIn(one)])
    expect(both[0]).toEqual([...ids].sort())
  }
})

it('a process sends an event once, though it reads and looks at the same time', async () => {
  const one = processOf({ name: '' })
  await one.handlers['stream.describe'](look)
  const ended = job('1')
  await one.handlers['job.enqueue']({ jobs: [ended] })
  await one.handlers['job.cancel']({ ids: [ended.id], force: false, keepMs: 0 })
  const run = vi.spyOn(real, 'run')
  const command = real.command.bind(real)
  // As on a busy server: the look has come to the queue before the read has cut it.
  vi.spyOn(real, 'command').mockImplementation(async (name, key, args) => {
    for (let trip = 0; name === 'XTRIM' && trip < 20; trip += 1) await command('TIME', key, [])
    return command(name, key, args)
  })
  const reads = [{ stream: FEED, partition: 0, after: 0, limit: 1 }]
  await Promise.all([one.handlers['stream.read']({ reads }), keysIn(one)])
  expect(run.mock.calls.filter(([{ name }]) => name === 'feed_relay')).toHaveLength(1)
})

it('a queue that was dropped and comes again goes on telling', async () => {
  const [one, other] = [processOf({ name: '' }), processOf({ name: '' })]
  await one.handlers['stream.describe'](look)
  const end = async ({ handlers }: RedisStore, id: string) => {
    const again = job(id, { id: `again/${id}`, queue: 'again' })
    await handlers['job.enqueue']({ jobs: [again] })
    await handlers['job.cancel']({ ids: [again.id], force: false, keepMs: 0 })
  }
  await end(one, '1')
  expect(await one.session.run('queue_drop', 'again', [])).toBe(0)
  expect(await keysIn(one)).toEqual(['again/1'])
  expect(await one.session.run('queue_drop', 'again', [])).toBe(1)
  await end(other, '2')
  expect(await keysIn(one)).toEqual(['again/1', 'again/2'])
})
