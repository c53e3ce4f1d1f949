/**
 * Tests that unsafe settings made after the store was opened are detected on the next connection, warned about once,
 * and shown in its facts.
 */
import { afterEach, expect, test } from 'vitest'
import { Cluster } from '#dist/src/backends/redis/connection/cluster.js'
import type { RedisServers } from '#dist/src/backends/redis/connection/servers.js'
import { SettingsCheck } from '#dist/src/backends/redis/connection/settings-check.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { eventually, retryUntil } from '../../../../support/event.ts'
import { INCREMENT, open, type Warning } from '../../../../support/redis/opening.ts'
import { RedisCluster, slotOf } from '../../../../support/servers/redis-cluster.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'

// Guarantees: D1.

const started: { stop(): Promise<void> }[] = []
afterEach(async () => {
  await Promise.all(started.splice(0).map((each) => each.stop()))
})

/** Kills the connections and resolves once the store has reconnected. */
async function reconnect(store: RedisServers, server: RedisServer): Promise<void> {
  const idOf = async (): Promise<number | null> => Number(await store.command('CLIENT', '', ['ID']).catch(() => null))
  const before = await idOf()
  await server.command('CLIENT', 'KILL', 'TYPE', 'normal')
  await eventually(async () => {
    const now = await idOf()
    return now !== 0 && now !== before
  }, 'another connection')
}

const codes = (warnings: readonly Warning[]): unknown[] => warnings.map(({ code }) => code)

test('warns once when a server starts evicting, and again if it was fixed in between', async () => {
  const server = await RedisServer.start({ appendOnly: true, maxMemory: '100mb', policy: 'noeviction' })
  started.push(server)
  const warnings: Warning[] = []
  const store = await open(server.url, {}, warnings)
  await reconnect(store, server)
  expect(warnings).toEqual([])
  await server.command('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru')
  for (const _ of [1, 2]) await reconnect(store, server)
  expect(codes(warnings)).toEqual(['EVICTION_POLICY'])
  expect(warnings[0]?.message).toContain(`127.0.0.1:${server.port} evicts keys`)
  expect(store.facts().maxmemoryPolicy).toBe('allkeys-lru')
  await server.command('CONFIG', 'SET', 'maxmemory-policy', 'noeviction')
  await reconnect(store, server)
  expect(store.facts().maxmemoryPolicy).toBe('noeviction')
  await server.command('CONFIG', 'SET', 'maxmemory-policy', 'volatile-lru')
  await reconnect(store, server)
  expect(codes(warnings)).toEqual(['EVICTION_POLICY', 'EVICTION_POLICY'])
})

test('warns when AOF is turned off, without repeating the warnings from opening', async () => {
  const server = await RedisServer.start({ appendOnly: true, maxMemory: '100mb', policy: 'volatile-lru' })
  started.push(server)
  const warnings: Warning[] = []
  const store = await open(server.url, {}, warnings)
  await server.command('CONFIG', 'SET', 'appendonly', 'no')
  await server.command('CONFIG', 'SET', 'appendfsync', 'no')
  for (const _ of [1, 2]) await reconnect(store, server)
  expect(codes(warnings)).toEqual(['EVICTION_POLICY', 'NO_PERSISTENCE'])
  expect(store.facts()).toMatchObject({ isAofEnabled: false, appendFsync: 'no' })
})

test.each([
  ['everysec', ['WRITES_MAY_BE_LOST']],
  ['always', []],
] as const)('warns after a restart only if it can lose writes: appendfsync %s', async (appendFsync, expected) => {
  const server = await RedisServer.start({ appendOnly: true, appendFsync })
  started.push(server)
  const warnings: Warning[] = []
  const store = await open(server.url, {}, warnings)
  await server.kill()
  await server.restart()
  await retryUntil(() => store.run(INCREMENT, ['n'], []), 'a call after the restart')
  await reconnect(store, server)
  expect(codes(warnings)).toEqual(expected)
})

test('checks the settings of a replica that is promoted in a Cluster', async () => {
  const cluster = await RedisCluster.start({ appendOnly: true, maxMemory: '100mb', nodeTimeoutMs: 500 })
  started.push(cluster)
  for (const node of cluster.nodes.slice(3)) await node.command('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru')
  const warnings: Warning[] = []
  const store = await open(cluster.url, {}, warnings)
  expect(warnings).toEqual([])
  expect(store.facts()).toMatchObject({ maxmemoryPolicy: 'noeviction', isCluster: true })
  const { promoted } = await cluster.failover(slotOf('{a}n'))
  await retryUntil(() => store.run(INCREMENT, ['{a}n'], []), 'a call after the failover')
  expect(codes(warnings)).toEqual(['WRITES_MAY_BE_LOST', 'EVICTION_POLICY'])
  expect(warnings[0]?.message).toContain(`127.0.0.1:${promoted.port} has failed over`)
  expect(warnings[1]?.message).toContain(`127.0.0.1:${promoted.port} evicts keys`)
  expect(store.facts().maxmemoryPolicy).toBe('allkeys-lru')
})

test('reports isCluster even while no node is known', async () => {
  const location = parseRedisUrl('redis+cluster://127.0.0.1:1')
  const store = new Cluster(location, {
    clock: systemClock,
    timers: systemTimers,
    random: systemRandom,
    callTimeoutMs: 100,
    clientName: 'holdfast:test',
    settings: new SettingsCheck(location, () => {}),
  })
  expect(store.facts()).toMatchObject({ isCluster: true, isAofEnabled: false })
  await store.close()
})
