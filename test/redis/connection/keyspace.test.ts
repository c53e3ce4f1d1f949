/**
 * Tests keyspace versioning: the first start, concurrent starts, newer and older versions, and interrupted migrations.
 */
import { setImmediate } from 'node:timers/promises'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { openServers } from '#dist/src/backends/redis/connection/connect.js'
import type { RedisServers } from '#dist/src/backends/redis/connection/servers.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { type KeyspaceStep, openKeyspace } from '#dist/src/backends/redis/keyspace.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import { systemRandom } from '#dist/src/core/random.js'
import { gate, rejection, within } from '../../support/event.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { openBackend } from '../support.ts'

const NAMESPACE = 'versions'
const KEY = `hf:{${NAMESPACE}}:keyspace`
const PROVISIONAL = `${KEY}:provisional`
const LOCK = `${KEY}:lock`

let server: RedisServer
let pool: readonly RedisServers[]

beforeAll(async () => {
  server = await RedisServer.start()
  pool = await Promise.all(
    Array.from({ length: 20 }, () =>
      openServers(parseRedisUrl(server.url), {
        namespace: NAMESPACE,
        clock: systemClock,
        random: systemRandom,
        warn: () => {},
        openDeadlineMs: 10_000,
      }),
    ),
  )
})
afterAll(async () => {
  await Promise.all(pool.map((servers) => servers.close()))
  await server.stop()
})
beforeEach(() => server.command('FLUSHALL'))

const first = (): RedisServers => pool[0] as RedisServers
const open = (servers: RedisServers, steps?: readonly KeyspaceStep[]): Promise<void> =>
  openKeyspace(servers, {
    namespace: NAMESPACE,
    timers: systemTimers,
    random: systemRandom,
    ...(steps === undefined ? {} : { steps }),
  })

/** Creates a migration step that records its start and end in a Redis list. */
const noting =
  (name: string): KeyspaceStep =>
  async (servers) => {
    await servers.command('RPUSH', 'ran', ['ran', `${name} begins`])
    await setImmediate()
    await servers.command('RPUSH', 'ran', ['ran', `${name} ends`])
  }
const ran = () => server.command('LRANGE', 'ran', 0, -1)

describe('the first start', () => {
  test('writes only the version, with the archive on', async () => {
    await open(first())
    expect(await server.command('KEYS', '*')).toEqual([PROVISIONAL])
    expect(await server.command('GET', PROVISIONAL)).toBe('1.1')
  })

  test('writes the version once when 20 clients start concurrently', async () => {
    await Promise.all(pool.map((servers) => open(servers)))
    expect(await server.command('KEYS', '*')).toEqual([PROVISIONAL])
    expect(await server.command('GET', PROVISIONAL)).toBe('1.1')
  })

  test('leaves the archive off if the namespace has queues, but has lost its version', async () => {
    await server.command('ZADD', `hf:{${NAMESPACE}}:lanes`, 1, 'mail')
    await open(first())
    expect(await server.command('GET', KEY)).toBe('1')
  })

  test('keeps a provisional version until a later release migrates it', async () => {
    await open(first())
    await server.command('ZADD', `hf:{${NAMESPACE}}:lanes`, 1, 'mail')
    await open(first())
    expect(await server.command('GET', KEY)).toBeNull()
    await open(first(), [noting('one')])
    expect(await server.command('GET', KEY)).toBe('2.1')
    expect(await ran()).toEqual(['one begins', 'one ends'])
  })

  test('runs no migration on an empty keyspace', async () => {
    await open(first(), [noting('one')])
    expect(await server.command('GET', KEY)).toBe('2.1')
    expect(await ran()).toEqual([])
  })
})

describe('a different version', () => {
  test.each(['2', '99', 'x', '1.5'])('rejects the unknown version %s and leaves it unchanged', async (version) => {
    await server.command('SET', KEY, version)
    const error = await rejection(openBackend(server.url, NAMESPACE))
    expect(error.code).toBe('STORE_SCHEMA_TOO_NEW')
    expect((error as HoldfastError).details.outcome).toBe('refused')
    expect(await server.command('GET', KEY)).toBe(version)
    expect(await server.command('KEYS', '*')).toEqual([KEY])
  })

  test('is migrated by one of ten concurrent clients, running each step once and in order', async () => {
    await server.command('SET', KEY, 1)
    const steps = [noting('one'), noting('two'), noting('three')]
    await Promise.all(pool.slice(0, 10).map((servers) => open(servers, steps)))
    expect(await ran()).toEqual(['one begins', 'one ends', 'two begins', 'two ends', 'three begins', 'three ends'])
    expect(await server.command('GET', KEY)).toBe('4')
    expect(await server.command('EXISTS', LOCK)).toBe(0)
  })

  test('is rejected by an older release after the migration', async () => {
    await server.command('SET', KEY, 1)
    await open(first(), [noting('one')])
    expect((await rejection(open(first()))).code).toBe('STORE_SCHEMA_TOO_NEW')
  })
})

describe('an interrupted migration step', () => {
  test('blocks other clients until its lock expires, and is then rerun', async () => {
    await server.command('SET', KEY, 1)
    // Simulate a process that died halfway through a step while holding the lock.
    await server.command('SET', LOCK, 'of the dead', 'PX', 60_000)
    await server.command('RPUSH', 'ran', 'half')
    const opening = open(first(), [noting('one')])
    expect(await ran()).toEqual(['half'])
    await server.command('PEXPIRE', LOCK, 600)
    await within(opening, 'the next migrator')
    expect(await ran()).toEqual(['half', 'one begins', 'one ends'])
    expect(await server.command('EXISTS', LOCK)).toBe(0)
  })

  test('leaves the version unchanged and releases the lock if it fails', async () => {
    await server.command('SET', KEY, 1)
    const failing: KeyspaceStep = () => Promise.reject(new HoldfastError('STORE_UNAVAILABLE', 'away'))
    expect((await rejection(open(first(), [failing]))).code).toBe('STORE_UNAVAILABLE')
    expect(await server.command('GET', KEY)).toBe('1')
    expect(await server.command('EXISTS', LOCK)).toBe(0)
    await open(first(), [noting('one')])
    expect(await server.command('GET', KEY)).toBe('2')
  })

  test('changes neither version nor lock if it resumes after losing the lock', async () => {
    await server.command('SET', KEY, 1)
    const [slow, other] = [pool[1] as RedisServers, pool[2] as RedisServers]
    const [begun, goOn] = [gate(), gate()]
    const held: KeyspaceStep = async () => {
      begun.open()
      await goOn.passed
    }
    const late = open(slow, [held, noting('two')])
    await begun.passed
    // The lock expires, another process runs both steps, and a third process takes the lock.
    await server.command('DEL', LOCK)
    await open(other, [noting('one'), noting('two')])
    expect(await server.command('GET', KEY)).toBe('3')
    await server.command('SET', LOCK, 'of a third', 'PX', 60_000)
    goOn.open()
    await within(late, 'the slow migrator')
    expect(await server.command('GET', KEY)).toBe('3')
    expect(await server.command('GET', LOCK)).toBe('of a third')
    expect(await ran()).toEqual(['one begins', 'one ends', 'two begins', 'two ends'])
  })
})
