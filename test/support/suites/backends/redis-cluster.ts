/**
 * Describes a private Redis Cluster with adjustable clocks to the conformance harness. It has three primaries with one
 * replica each.
 */
import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll } from 'vitest'
import { REDIS_CAPABILITIES } from '#dist/src/backends/redis/backend.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { QueueKeys } from '#dist/src/backends/redis/key.js'
import { ServerClock } from '../../clock/server-clock.ts'
import { RedisCluster, slotOf } from '../../servers/redis-cluster.ts'
import type { StoreUnderTest } from '../harness.ts'
import { openRedis } from './archive-at-once.ts'

/** Starts the cluster for the calling test file. */
export function redisClusterStore(): StoreUnderTest {
  let clock: ServerClock
  let cluster: RedisCluster

  beforeAll(async () => {
    clock = await ServerClock.make()
    cluster = await RedisCluster.start({ appendOnly: true, appendFsync: 'always', env: clock.env })
  })
  afterAll(async () => {
    await cluster.stop()
    await clock.remove()
  })

  return {
    column: 'redis',
    capabilities: { ...REDIS_CAPABILITIES, durability: 'always' },
    open: async () => {
      const namespace = `test-${randomBytes(6).toString('hex')}`
      clock.set(0)
      return {
        url: cluster.url,
        namespace,
        backend: (options) => openRedis({ ...options, location: parseRedisUrl(cluster.url) }, true),
        reopen: async () => {
          await Promise.all(cluster.nodes.map((node) => node.restart()))
          await cluster.inOrder()
        },
        advance: async (ms) => clock.advance(ms),
        freeze: (atMs) => clock.freeze(atMs),
        openForChild: () => ({
          url: cluster.url,
          untilDrained: () => Promise.all(cluster.nodes.map((node) => node.command('PING'))),
        }),
        damageState: async (jobId, state) => {
          const [queue = '', id = ''] = jobId.split('/')
          const key = new QueueKeys(namespace, queue).key('defs')
          const master = await cluster.masterOf(slotOf(key))
          await master.command('HSET', key, id, state)
        },
        remove: async () => clock.set(clock.shiftMs),
      }
    },
  }
}
