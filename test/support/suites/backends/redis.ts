/** Describes a private Redis server with an adjustable clock to the conformance harness. */
import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll } from 'vitest'
import { REDIS_CAPABILITIES } from '#dist/src/backends/redis/backend.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { QueueKeys } from '#dist/src/backends/redis/key.js'
import { ServerClock } from '../../clock/server-clock.ts'
import { RedisServer } from '../../servers/redis-server.ts'
import type { StoreUnderTest } from '../harness.ts'
import { openRedis } from './archive-at-once.ts'

/** Starts the server for the calling test file. */
export function redisStore(): StoreUnderTest {
  let clock: ServerClock
  let server: RedisServer

  beforeAll(async () => {
    clock = await ServerClock.make()
    server = await RedisServer.start({ appendOnly: true, appendFsync: 'always', env: clock.env })
  })
  afterAll(async () => {
    await server.stop()
    await clock.remove()
  })

  return {
    column: 'redis',
    capabilities: { ...REDIS_CAPABILITIES, durability: 'always' },
    open: async () => {
      const namespace = `test-${randomBytes(6).toString('hex')}`
      clock.set(0)
      return {
        url: server.url,
        namespace,
        backend: (options) => openRedis({ ...options, location: parseRedisUrl(server.url) }, false),
        reopen: () => server.restart(),
        advance: async (ms) => clock.advance(ms),
        freeze: (atMs) => clock.freeze(atMs),
        // Redis reads from all ready connections before it writes a reply.
        openForChild: () => ({ url: server.url, untilDrained: () => server.command('PING') }),
        damageState: async (jobId, state) => {
          const [queue = '', id = ''] = jobId.split('/')
          await server.command('HSET', new QueueKeys(namespace, queue).key('defs'), id, state)
        },
        remove: async () => clock.set(clock.shiftMs),
      }
    },
  }
}
