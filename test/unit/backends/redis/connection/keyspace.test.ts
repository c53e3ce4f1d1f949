/** Tests keyspace versioning: the first start, concurrent starts and unknown versions. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { openServers } from '#dist/src/backends/redis/connection/connect.js'
import type { RedisServers } from '#dist/src/backends/redis/connection/servers.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { openKeyspace } from '#dist/src/backends/redis/keyspace.js'
import { systemClock } from '#dist/src/core/clock.js'
import type { HoldfastError } from '#dist/src/core/errors.js'
import { systemRandom } from '#dist/src/core/random.js'
import { rejection } from '../../../../support/event.ts'
import { openBackend } from '../../../../support/redis/support.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'

const NAMESPACE = 'versions'
const KEY = `hf:{${NAMESPACE}}:keyspace`
const PROVISIONAL = `${KEY}:provisional`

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
const open = (servers: RedisServers): Promise<void> => openKeyspace(servers, NAMESPACE)

describe('the first start', () => {
  test('writes only the version, with the archive on', async () => {
    await open(first())
    expect(await server.command('KEYS', '*')).toEqual([KEY])
    expect(await server.command('GET', KEY)).toBe('1.1')
  })

  test('writes the version once when 20 clients start concurrently', async () => {
    await Promise.all(pool.map((servers) => open(servers)))
    expect(await server.command('KEYS', '*')).toEqual([KEY])
    expect(await server.command('GET', KEY)).toBe('1.1')
  })

  test('turns the archive on if the namespace has queues, but has lost its version', async () => {
    await server.command('ZADD', `hf:{${NAMESPACE}}:lanes`, 1, 'mail')
    await open(first())
    expect(await server.command('GET', KEY)).toBe('1.1')
  })

  test('writes nothing if the namespace has a provisional version', async () => {
    await server.command('SET', PROVISIONAL, '1.1')
    await open(first())
    expect(await server.command('GET', KEY)).toBeNull()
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
})
