/**
 * Tests the Redis-specific parts of job dependencies: discovery by other processes, lost writes, corrupt keys and
 * script cost.
 */
import { randomBytes } from 'node:crypto'
import { beforeAll, beforeEach, expect, it } from 'vitest'
import type { FinishedParent } from '#dist/src/backends/protocol/index.js'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { QueueKeys } from '#dist/src/backends/redis/key.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import {
  due,
  notificationsFrom,
  notifyAll,
  notifyChild,
  putAfter,
  registerChild,
} from '../../../support/dependencies.ts'
import { claim, claimOne, complete, dead, definition, put, sendAck, stored } from '../../../support/protocol.ts'
import { miscounts } from '../../../support/redis/stage.ts'
import { openBackend } from '../../../support/redis/support.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'

let server: RedisServer
let namespace: string
let backends: RedisBackend[]

beforeAll(async () => {
  server = await RedisServer.start({ appendOnly: true, appendFsync: 'always' })
  return () => server.stop()
})
beforeEach(() => {
  namespace = `links-${randomBytes(6).toString('hex')}`
  backends = []
  return async () => {
    await Promise.all(backends.map((each) => each.close()))
  }
})

/** Opens a separate backend, as another process would. */
async function open(): Promise<RedisBackend> {
  const backend = await openBackend(server.url, namespace)
  backends.push(backend)
  return backend
}

const key = (role: string, queue = 'default'): string => new QueueKeys(namespace, queue).key(role)
const local = ({ id }: JobDefinition): string => id.slice(id.indexOf('/') + 1)
const completeUnkept = (job: Parameters<typeof complete>[0]) => ({ ...complete(job), retentionMs: 0 })
const sound = async (): Promise<void> => expect(await miscounts(server, namespace)).toEqual([])

it('discovers a dependency from another process before finishing the parent, and retains its output', async () => {
  const [worker, producer] = [await open(), await open()]
  const parent = await put(worker)
  const lease = await claimOne(worker)
  const child = await putAfter(producer, [parent], { queue: 'far' })
  const reply = await worker.call('job.ackAndClaim', { acks: [completeUnkept(lease)], claims: [], resend: false })
  const ended = { parent: parent.id, state: 'completed', isResolvedByReplay: false, children: [child.id] }
  expect(reply).toMatchObject({ ackResults: ['applied'], finishedParents: [ended] })
  expect(await stored(worker, parent.id)).toMatchObject({ state: 'completed', output: '"done"' })
  await sound()
})

it('discovers a dependency from another process in a queue that had only the feed', async () => {
  const [worker, producer] = [await open(), await open()]
  const feed = { stream: '$jobs', partitions: 1, keep: null, isFeedEnabled: true }
  await worker.call('stream.describe', { changes: [feed], names: [] })
  const [first, parent] = [await put(worker), await put(worker)]
  // The reply to this ack tells the worker that the queue has no dependencies.
  await sendAck(worker, completeUnkept(await claimOne(worker)))
  const lease = await claimOne(worker)
  const child = await putAfter(producer, [parent], { queue: 'far' })
  const reply = await worker.call('job.ackAndClaim', { acks: [completeUnkept(lease)], claims: [], resend: false })
  expect(reply).toMatchObject({
    ackResults: ['applied'],
    finishedParents: [{ parent: parent.id, children: [child.id] }],
  })
  expect(await stored(worker, parent.id)).toMatchObject({ state: 'completed', output: '"done"' })
  const { pages } = await worker.call('stream.read', { reads: [{ stream: '$jobs', partition: 0, after: 0, limit: 9 }] })
  expect(pages[0]?.events.map(({ type, key }) => `${type} ${key}`)).toEqual([
    `completed ${first.id}`,
    `completed ${parent.id}`,
  ])
})

it('removes all dependency keys from a queue when its last dependency is gone', async () => {
  const backend = await open()
  const parent = await put(backend)
  const child = await putAfter(backend, [parent])
  const lease = await claimOne(backend)
  const { finishedParents = [] } = await backend.call('job.ackAndClaim', {
    ...{ acks: [completeUnkept(lease)], claims: [], resend: false },
  })
  await notifyAll(backend, finishedParents.flatMap(notificationsFrom))
  await sendAck(backend, completeUnkept(await claimOne(backend)))
  await due(backend, { notified: finishedParents, forget: [parent.id] })
  await backend.call('store.maintain', { limit: 10, deadRetentionMs: null })
  expect(await server.command('HEXISTS', key('meta'), 'linked')).toBe(0)
  expect(await server.command('EXISTS', ...['defs', 'parents', 'children', 'waits'].map((role) => key(role)))).toBe(0)
  expect((await backend.call('job.states', { ids: [parent.id, child.id] })).states).toEqual([null, null])
  await sound()
})

it('removes parents that were retained only for their children when the last child finishes', async () => {
  const backend = await open()
  const parents = [await put(backend), await put(backend)]
  const children = [await putAfter(backend, parents), await putAfter(backend, parents)]
  const acks = (await claim(backend, { limit: 2 })).map(completeUnkept)
  const { finishedParents = [] } = await backend.call('job.ackAndClaim', { acks, claims: [], resend: false })
  await notifyAll(backend, finishedParents.flatMap(notificationsFrom))
  const statesOf = async (jobs: readonly JobDefinition[]) =>
    (await backend.call('job.states', { ids: jobs.map(({ id }) => id) })).states
  expect(await statesOf(children)).toEqual(['queued', 'queued'])
  await sendAck(backend, completeUnkept(await claimOne(backend)))
  expect(await statesOf(parents)).toEqual(['completed', 'completed'])
  await backend.call('job.cancel', { ids: children.map(({ id }) => id), force: false, retentionMs: null })
  expect(await statesOf(parents)).toEqual([null, null])
  await due(backend, { notified: finishedParents })
  expect(await server.command('EXISTS', ...['parents', 'children', 'released'].map((role) => key(role)))).toBe(0)
  await sound()
})

it('runs a waiting job whose open parents were deleted by hand', async () => {
  const backend = await open()
  const child = await putAfter(backend, [await put(backend, { queue: 'far' })])
  await server.command('DEL', key('open_parents'))
  await server.command('ZADD', key('questions'), 0, local(child))
  expect((await due(backend)).polls).toEqual([])
  expect((await claimOne(backend)).id).toBe(child.id)
})

it('notifies all children once one of them detects a parent that an earlier release finished', async () => {
  const backend = await open()
  const parent = await put(backend)
  const children = [await putAfter(backend, [parent]), await putAfter(backend, [parent])] as const
  const lease = await claimOne(backend)
  // An earlier release ignores this field. Deleting it simulates that.
  await server.command('HDEL', key('meta'), 'linked')
  expect(await sendAck(await open(), complete(lease))).toBe('applied')
  expect((await due(backend)).pendingParents).toEqual([])
  expect(await registerChild(backend, parent.id, children[0].id)).toEqual({
    state: 'completed',
    isResolvedByReplay: false,
  })
  const { pendingParents: ended } = await due(backend)
  expect(ended.map(({ state }) => state)).toEqual(['completed'])
  expect(ended[0]?.children).toContain(children[1].id)
  await sound()
})

it('needs no polling for a graph stored in one batch, unless an earlier release finishes part of it', async () => {
  const backend = await open()
  const [parent, other] = [definition(), definition()]
  const child = definition({ after: { parents: [parent.id, other.id], onFailure: 'cancel' } })
  const jobs = [{ ...parent, children: [child.id] }, { ...other, children: [child.id] }, child]
  const { results } = await backend.call('job.enqueue', { jobs })
  expect(results[2]).toEqual({ outcome: 'created', id: child.id, state: 'waiting', isStoredWithParents: true })
  expect(await server.command('EXISTS', key('children'), key('open_parents'))).toBe(0)
  const leases = await claim(backend, { limit: 2 })
  const askNow = async () => {
    await server.command('ZADD', key('questions'), 0, local(child))
    return (await due(backend)).polls
  }
  expect(await askNow()).toEqual([])
  for (const lease of leases) {
    await server.command('HDEL', key('meta'), 'linked')
    expect(await sendAck(await open(), complete(lease))).toBe('applied')
  }
  expect(await askNow()).toEqual([{ child: child.id, parents: [parent.id, other.id].sort() }])
  for (const { id } of [parent, other]) {
    expect(await registerChild(backend, id, child.id)).toEqual({ state: 'completed', isResolvedByReplay: false })
    await notifyChild(backend, id, child.id, 'completed')
  }
  expect((await claimOne(backend)).id).toBe(child.id)
  await sound()
})

it('resolves a child by polling when a failover lost its registration', async () => {
  const backend = await open()
  const parent = await put(backend, { queue: 'far' })
  const child = await putAfter(backend, [parent])
  await server.command('DEL', ...['parents', 'children'].map((role) => key(role, 'far')))
  const lease = await claimOne(backend, { queues: ['far'] })
  const reply = await backend.call('job.ackAndClaim', { acks: [dead(lease)], claims: [], resend: false })
  expect(reply.finishedParents).toBeUndefined()
  expect(await registerChild(backend, parent.id, child.id)).toEqual({ state: 'dlq', isResolvedByReplay: false })
  expect(await notifyChild(backend, parent.id, child.id, 'failed')).toBe('cancelled')
  await sound()
})

it('rejects keys of the wrong type before writing, and strands no child behind a corrupt record', async () => {
  const backend = await open()
  const parent = await put(backend)
  const child = await putAfter(backend, [parent])
  const lease = await claimOne(backend)
  const before = await server.command('GET', key('none'))
  expect(before).toBeNull()
  await server.command('RENAME', key('children'), key('aside-children'))
  await server.command('SET', key('children'), 'text')
  await expect(sendAck(backend, complete(lease))).rejects.toMatchObject({ code: 'STORE_CORRUPT' })
  expect(await stored(backend, parent.id).catch(() => null)).toBeNull()
  await server.command('RENAME', key('aside-children'), key('children'))
  expect((await stored(backend, parent.id)).state).toBe('running')

  await server.command('HSET', key('parents'), local(parent), 'no such record')
  expect(await sendAck(backend, complete(lease))).toBe('applied')
  expect(await registerChild(backend, parent.id, child.id)).toEqual({ state: 'completed', isResolvedByReplay: false })
  expect(await notifyChild(backend, parent.id, child.id, 'completed')).toBe('released')
})

it('does not let retained parents block the retention count for other jobs', async () => {
  const backend = await open()
  const parents = await Promise.all(Array.from({ length: 30 }, () => put(backend)))
  const dependencies = parents.map(({ id }) => ({ parent: id, child: 'far/child' }))
  await backend.call('dependency.create', { dependencies })
  const others = await Promise.all(Array.from({ length: 30 }, () => put(backend)))
  const leases = await claim(backend, { limit: 60 })
  await backend.call('job.ackAndClaim', { acks: leases.map((each) => complete(each)), claims: [], resend: false })
  const retentionCounts = { all: { completed: 0, cancelled: null, dlq: null }, queues: {} }
  const request = { limit: 10, deadRetentionMs: null, retentionCounts }
  const replies = []
  for (let round = 0; round < 4; round += 1) replies.push(await backend.call('store.maintain', request))
  expect(replies.map(({ pruned, more }) => [pruned, more])).toEqual([10, 10, 10, 0].map((count) => [count, count > 0]))
  const statesOf = async (jobs: readonly JobDefinition[]) =>
    new Set((await backend.call('job.states', { ids: jobs.map(({ id }) => id) })).states)
  expect(await statesOf(parents)).toEqual(new Set(['completed']))
  expect(await statesOf(others)).toEqual(new Set([null]))
  expect((await due(backend)).expiring).toHaveLength(30)
  await sound()
})

it('keeps registered children when a queue becomes a topic', async () => {
  const backend = await open()
  const parent = await put(backend)
  const child = await putAfter(backend, [parent], { queue: 'far' })
  await sendAck(backend, complete(await claimOne(backend)))
  const register = { kind: 'register', topic: 'default', partitions: 2 } as const
  await backend.call('topic.describe', { changes: [register], backlogs: null })
  const { pendingParents: ended } = await due(backend)
  expect(ended).toMatchObject([{ parent: parent.id, children: [child.id] }])
  expect(await registerChild(await open(), parent.id, child.id)).toMatchObject({ state: 'completed' })
  await sound()
})

it('does not convert a queue with a waiting job into a topic', async () => {
  const backend = await open()
  await putAfter(backend, [definition({ queue: 'far' })])
  const register = { kind: 'register', topic: 'default', partitions: 2 } as const
  expect((await backend.call('topic.describe', { changes: [register], backlogs: null })).topics).toEqual([])
})

/** Returns the average number of Redis commands per script call that `message` causes. */
async function commandsAScript(message: () => Promise<unknown>): Promise<number> {
  const counts = async (): Promise<readonly [all: number, scripts: number]> => {
    const lines = String(await server.command('INFO', 'commandstats')).matchAll(/cmdstat_([^:]*):calls=(\d+)/g)
    const calls = [...lines].map(([, name = '', count]) => [name, Number(count)] as const)
    const sum = (isCounted: (name: string) => boolean): number =>
      calls.reduce((total, [name, count]) => total + (isCounted(name) ? count : 0), 0)
    return [sum((name) => !name.startsWith('eval')), sum((name) => name.startsWith('eval'))]
  }
  const before = await counts()
  await message()
  const after = await counts()
  return (after[0] - before[0]) / Math.max(1, after[1] - before[1])
}

it('bounds the work of each script for a parent with 10,000 children', async () => {
  const backend = await open()
  const parent = await put(backend)
  const after = { parents: [parent.id], onFailure: 'cancel' } as const
  const jobs = Array.from({ length: 10_000 }, () => definition({ after }))
  const costs: number[] = []
  const cost = async (message: () => Promise<unknown>): Promise<unknown> => costs.push(await commandsAScript(message))
  for (let at = 0; at < jobs.length; at += 1_000) {
    const part = jobs.slice(at, at + 1_000)
    const dependencies = part.map(({ id }) => ({ parent: parent.id, child: id }))
    await cost(() => backend.call('dependency.create', { dependencies }))
    await cost(() => backend.call('job.enqueue', { jobs: part }))
  }
  const lease = await claimOne(backend)
  let ended: readonly FinishedParent[] = []
  const turn = { acks: [complete(lease)], claims: [], resend: false }
  await cost(async () => {
    ended = (await backend.call('job.ackAndClaim', turn)).finishedParents ?? []
  })
  while (ended.length > 0) {
    await cost(() => notifyAll(backend, ended.flatMap(notificationsFrom)))
    await cost(async () => {
      ended = (await due(backend, { notified: ended })).pendingParents
    })
  }
  expect((await backend.call('queue.stats', { queues: ['default'] })).queues[0]?.counts.queued).toBe(10_000)
  await cost(() => due(backend, { forget: [parent.id] }))
  await sound()
  // Each command takes about 2 µs.
  expect(Math.max(...costs)).toBeLessThan(2_500)
})

// In the second case, the range that is read for all parents ends after the first trigger of the last parent.
it.each([[[1, 1, 2, 1, 1, 1, 1, 1]], [[3, 2, 2, 2, 2, 2, 2, 2]]])(
  'reports and unpins adjacent parents with %j triggers in batches',
  async (counts) => {
    const backend = await open()
    const triggers = ['~hook/', '~output/', '~subjob/default/a']
    const jobs = counts.map((count, index) =>
      definition({ id: `default/job${index}`, children: triggers.slice(0, count) }),
    )
    await backend.call('job.enqueue', { jobs })
    const acks = []
    for (const _ of jobs) acks.push(completeUnkept(await claimOne(backend)))
    const { finishedParents = [] } = await backend.call('job.ackAndClaim', { acks, claims: [], resend: false })
    const byParent = (parents: readonly FinishedParent[]) =>
      Object.fromEntries(parents.map(({ parent, children }) => [parent, children]))
    expect(byParent(finishedParents)).toEqual(Object.fromEntries(jobs.map(({ id, children }) => [id, children])))

    const withSeveral = jobs.filter(({ children = [] }) => children.length > 1)
    const notified = jobs.map(({ id }) => ({ parent: id, children: triggers.slice(0, 1) }))
    const { pendingParents } = await due(backend, { notified })
    expect(byParent(pendingParents)).toEqual(
      Object.fromEntries(withSeveral.map(({ id, children = [] }) => [id, children.slice(1)])),
    )
    await sound()

    const ids = jobs.map(({ id }) => id)
    await due(backend, { forget: ids, finishedChildren: ids.map(() => 1), limit: 0 })
    await backend.call('store.maintain', { limit: 10, deadRetentionMs: null })
    const { states } = await backend.call('job.states', { ids })
    expect(states).toEqual(counts.map((count) => (count > 1 ? 'completed' : null)))
    await sound()
  },
)
