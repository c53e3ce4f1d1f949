/** Tests streams on Redis with missing keys, a lossy failover, a migrating slot, and an unreachable Cluster node. */
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { RedisBackend } from '#dist/src/backends/redis/backend.js'
import type { RedisLocation } from '#dist/src/backends/redis/connection/location.js'
import { slotOf } from '#dist/src/backends/redis/connection/slot-map.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { QueueKeys, streamsKey } from '#dist/src/backends/redis/key.js'
import { retryUntil } from '../../../support/event.ts'
import { failureOf } from '../../../support/failure-of.ts'
import { recount } from '../../../support/redis/recount/recount.ts'
import { miscounts, RedisStage } from '../../../support/redis/stage.ts'
import { storeOptions } from '../../../support/store-options.ts'
import { dumpOf } from '../../../system/faults/cluster/cluster-scene.ts'
import { startThreeNodes, type ThreeNodes } from '../../../system/faults/cluster/three-nodes.ts'

const STREAM = 'orders'
let stage: RedisStage
beforeEach(() => {
  stage = new RedisStage()
  return () => stage.clear()
})

async function open(where: string | RedisLocation): Promise<RedisBackend> {
  const location = typeof where === 'string' ? parseRedisUrl(where) : where
  const raw = await RedisBackend.open({ ...storeOptions(stage.namespace), location })
  stage.defer(() => raw.close())
  return raw
}

const keyOf = (role: string, partition = 0): string =>
  new QueueKeys(stage.namespace, `$${STREAM}/${partition}`).key(role)

const make = (raw: RedisBackend, partitions = 1) =>
  raw.call('stream.describe', { changes: [{ stream: STREAM, partitions, keep: null }], names: [STREAM] })

let nonces = 0
async function publish(
  raw: RedisBackend,
  count: number,
  partition = 0,
  payload = '1',
): Promise<readonly number[] | null> {
  nonces += 1
  const events = Array.from({ length: count }, () => ({ partition, type: 'made', key: null, payload }))
  return (await raw.call('stream.publish', { stream: STREAM, nonce: `n${nonces}`, resend: false, events })).offsets
}

async function read(raw: RedisBackend, after = 0, partition = 0) {
  const { pages } = await raw.call('stream.read', { reads: [{ stream: STREAM, partition, after, limit: 100 }] })
  return { ...pages[0], events: pages[0]?.events.map(({ offset }) => offset) }
}

type Changes = Parameters<typeof RedisBackend.prototype.call<'stream.group'>>[1]['changes']
const group = (raw: RedisBackend, ...changes: Changes) =>
  raw.call('stream.group', { stream: STREAM, group: 'billing', changes })
const hold = { kind: 'hold', partition: 0, holder: 'a', leaseMs: 60_000, epoch: null, from: 'start' } as const

const pruneAll = (raw: RedisBackend) =>
  raw.call('stream.prune', {
    ...{ stream: STREAM, through: null, olderThanMs: null, events: 0, force: false, limit: 100 },
  })

it('leaves no key of a deleted stream, even if a client with a cached record publishes to it', async () => {
  const server = await stage.server()
  const [raw, other] = [await open(server.url), await open(server.url)]
  await make(other, 2)
  await publish(other, 3, 1)
  await group(other, hold)
  await raw.call('stream.delete', { stream: STREAM, limit: 100 })
  expect(await publish(other, 1, 1)).toBeNull()
  expect(await server.command('KEYS', '*orders*')).toEqual([])
  expect(await server.command('EXISTS', streamsKey(stage.namespace))).toBe(0)
})

it('treats events deleted by hand as a gap and does not reuse their offsets', async () => {
  const server = await stage.server()
  const raw = await open(server.url)
  await make(raw)
  await publish(raw, 3)
  await server.command('DEL', keyOf('events'))
  expect(await read(raw)).toEqual({ events: [], first: 4, end: 3 })
  expect(await publish(raw, 2)).toEqual([4, 5])
  expect(await read(raw)).toEqual({ events: [4, 5], first: 4, end: 5 })
  expect(await miscounts(server, stage.namespace)).toEqual([])
})

it('rejects a publish to a partition whose counter is missing instead of reusing an offset', async () => {
  const server = await stage.server()
  const raw = await open(server.url)
  await make(raw)
  await publish(raw, 3)
  await pruneAll(raw)
  await server.command('DEL', keyOf('meta'))
  expect(await failureOf(publish(raw, 2))).toMatchObject({ code: 'STORE_CORRUPT', outcome: 'refused' })
  await server.command('HSET', keyOf('meta'), 'end', 3)
  expect(await publish(raw, 2)).toEqual([4, 5])
  expect(await miscounts(server, stage.namespace)).toEqual([])
})

it('does not let a consumer skip events that reuse offsets after a lossy failover', async () => {
  const primary = await stage.server()
  const link = await stage.proxy(primary)
  const replica = await stage.server({ replicaOf: link })
  const proxy = await stage.proxy(primary)
  const raw = await open(proxy.url)
  await make(raw)
  await publish(raw, 3)
  const { epoch = 0 } = (await group(raw, hold)).positions[0] ?? {}
  await retryUntil(
    async () => (await replica.command('HEXISTS', keyOf('positions'), 'billing')) === 1,
    'the replica has all',
  )
  link.set('blackhole')
  expect(await publish(raw, 2)).toEqual([4, 5])
  expect((await read(raw)).events).toEqual([1, 2, 3, 4, 5])

  await primary.kill()
  await replica.command('REPLICAOF', 'NO', 'ONE')
  proxy.retarget(replica)
  proxy.reset()
  await retryUntil(() => publish(raw, 3).catch(() => undefined), 'it is the primary')
  expect((await read(raw, 3)).events).toEqual([4, 5, 6])
  const ack = { kind: 'ack', partition: 0, offset: 5 } as const
  expect((await group(raw, { ...ack, epoch }, { ...hold, epoch })).outcomes).toEqual(['lost', 'lost'])
  const again = await group(raw, hold)
  expect([again.outcomes, again.positions[0]?.offset]).toEqual([['done'], 0])
  expect(again.positions[0]?.epoch).toBeGreaterThan(epoch)
  expect((await group(raw, { ...ack, epoch: again.positions[0]?.epoch ?? 0 })).outcomes).toEqual(['done'])
  expect(await miscounts(replica, stage.namespace)).toEqual([])
})

it('rejects publishes on a full server, but lets consumers read and prune to free memory', async () => {
  const server = await stage.server()
  const raw = await open(server.url)
  await make(raw)
  const used = /used_memory:(\d+)/.exec(String(await server.command('INFO', 'memory')))?.[1]
  await server.command('CONFIG', 'SET', 'maxmemory', Number(used) + 2_000_000)
  const large = 'x'.repeat(50_000)
  let taken = 0
  const fill = async (): Promise<never> => {
    for (;;) taken += (await publish(raw, 1, 0, large))?.length ?? 0
  }
  expect(await failureOf(fill())).toMatchObject({ code: 'STORE_FULL', outcome: 'notDone' })
  const late = await open(server.url)
  await make(late)
  const epoch = (await group(late, hold)).positions[0]?.epoch ?? 0
  expect((await read(late)).events?.length).toBe(taken)
  expect((await group(late, { kind: 'ack', partition: 0, offset: taken, epoch })).outcomes).toEqual(['done'])
  expect(await pruneAll(late)).toMatchObject({ removed: taken })
  expect(await publish(raw, 1, 0, large)).toEqual([taken + 1])
})

it('restores the position of a group that the stream record lost, and prunes past other lost groups', async () => {
  const server = await stage.server()
  const raw = await open(server.url)
  await make(raw)
  await publish(raw, 5)
  const [record] = (await server.command('HVALS', streamsKey(stage.namespace))) as string[]
  await raw.call('stream.group', { stream: STREAM, group: 'other', changes: [{ kind: 'join', from: 'start' }] })
  await group(raw, { kind: 'join', from: 'end' }, { kind: 'seek', partition: 0, offset: 2 })
  // Restore the old stream record, as a failover of only its slot would.
  await server.command('HSET', streamsKey(stage.namespace), STREAM, record ?? '')
  const next = await open(server.url)
  expect((await group(next, { kind: 'join', from: 'end' })).positions[0]?.offset).toBe(2)
  expect(await pruneAll(next)).toMatchObject({ removed: 2 })
})

describe('in a Cluster', () => {
  let cluster: ThreeNodes
  beforeAll(async () => {
    cluster = await startThreeNodes()
  })
  afterAll(() => cluster.stop())

  const PARTITIONS = Array.from({ length: 16 }, (_, partition) => partition)
  const ownerOf = (partition: number) => cluster.ownerOf(slotOf(keyOf('meta', partition)))
  const faults = async () => recount(await dumpOf(cluster, stage.namespace), stage.namespace)

  it("stores a publish once and in order while the partition's slot migrates", async () => {
    const raw = await open(cluster.url)
    await make(raw)
    await publish(raw, 2)
    const slot = slotOf(keyOf('meta'))
    const from = await ownerOf(0)
    const to = cluster.nodes.find((node) => node !== from) ?? from
    await cluster.beginMove(slot, to)
    const [first = '', ...others] = (await from.command('CLUSTER', 'GETKEYSINSLOT', slot, 10)) as string[]
    await from.command('MIGRATE', '127.0.0.1', to.port, first, 0, 1000)
    expect(await failureOf(publish(raw, 2))).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'notDone' })
    const published = retryUntil(() => publish(raw, 2).catch(() => undefined), 'the move has ended')
    for (const key of others) await from.command('MIGRATE', '127.0.0.1', to.port, key, 0, 1000)
    await cluster.endMove(slot, to)
    expect(await published).toEqual([3, 4])
    expect(await publish(raw, 1)).toEqual([5])
    expect((await read(raw)).events).toEqual([1, 2, 3, 4, 5])
    expect(await faults()).toEqual([])
  })

  it("lets a group work while a partition is unreachable, and keeps that partition's events for it", async () => {
    const whole = await open(cluster.url)
    await make(whole, PARTITIONS.length)
    for (const partition of PARTITIONS) await publish(whole, 1, partition)
    const owners = await Promise.all(PARTITIONS.map(ownerOf))
    const home = await cluster.ownerOf(slotOf(streamsKey(stage.namespace)))
    const away = owners.findIndex((owner) => owner !== home)
    const node = owners[away] ?? home
    const partition = owners.findIndex((owner) => owner !== node)
    const proxy = await stage.proxy(node)
    const natMap = { [`127.0.0.1:${node.port}`]: { host: '127.0.0.1', port: proxy.port } }
    const raw = await open({ ...parseRedisUrl(cluster.url), driver: { natMap } })
    await raw.call('stream.describe', { changes: [], names: null })
    proxy.set('blackhole')
    const begun = await group(raw, { ...hold, partition })
    expect([begun.outcomes, begun.positions.length]).toEqual([['done'], PARTITIONS.length])
    const epoch = begun.positions[partition]?.epoch ?? 0
    const isDone = PARTITIONS.map((each) => (each === partition ? 1 : 0))
    const { positions } = await group(raw, { kind: 'ack', partition, offset: 1, epoch })
    expect(positions.map(({ offset }) => offset)).toEqual(isDone)
    expect(await pruneAll(whole)).toMatchObject({ removed: 1 })
    expect((await read(whole, 0, away)).events).toEqual([1])
    expect((await group(whole)).positions.map(({ offset }) => offset)).toEqual(isDone)
    expect(await faults()).toEqual([])
  })
})
