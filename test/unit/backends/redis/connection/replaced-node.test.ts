/** Tests the calls that are waiting for a Cluster primary when its replica takes over. */
import { expect, onTestFinished, test } from 'vitest'
import { slotOf } from '#dist/src/backends/redis/connection/slot-map.js'
import { eventually, retryUntil } from '../../../../support/event.ts'
import { INCREMENT, open } from '../../../../support/redis/opening.ts'
import { RedisCluster } from '../../../../support/servers/redis-cluster.ts'

test('a call that waits for a replaced primary fails with a retryable error', async () => {
  const cluster = await RedisCluster.start({ masters: 3, replicas: 1, nodeTimeoutMs: 60_000 })
  onTestFinished(() => cluster.stop())
  const old = await cluster.masterOf(slotOf('n'))
  const replica = await retryUntil(async () => {
    for (const node of cluster.nodes) {
      const [, , port, state] = (await node.command('ROLE')) as readonly unknown[]
      if (port === old.port && state === 'connected') return node
    }
  }, 'the replica')
  const store = await open(cluster.url)
  const codes = new Set<string>()
  let hasSucceeded = false
  /** Starts a call with every check, so that some are always waiting for the connection. */
  const callUntil = (isDone: () => boolean, what: string) =>
    eventually(() => {
      const succeed = () => {
        hasSucceeded = true
      }
      store.run(INCREMENT, ['n'], []).then(succeed, ({ code }) => codes.add(code))
      return isDone()
    }, what)
  await old.pause()
  await callUntil(() => codes.has('STORE_TIMEOUT'), 'the lost connection')
  await replica.command('CLUSTER', 'FAILOVER', 'TAKEOVER')
  await callUntil(() => hasSucceeded, 'the new primary')
  expect([...codes].sort()).toEqual(['STORE_TIMEOUT', 'STORE_UNAVAILABLE'])
})
