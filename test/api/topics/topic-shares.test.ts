/**
 * Tests how live workers share the partitions of a topic. Ownership is only a preference, and no partition may starve.
 */
import { defineJob, handle, type JobContract } from 'holdfast'
import { beforeAll, describe, expect, it } from 'vitest'
import { hashOfKey, partitionOf } from '#dist/src/partitions/partition.js'
import { loadRendezvous } from '#dist/src/partitions/rendezvous.js'
import { withoutHints } from '../../support/faulty-backend.ts'
import { announceOwner } from '../../support/protocol.ts'
import { settledAt, type VirtualClient, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: K8.

const PARTITIONS = 16
const task = defineJob<number>('task', { topic: 'orders', key: (n) => n })

/** A round returns the worker of each partition whose jobs ran before other workers could steal them. */
async function scene(): Promise<
  VirtualClient & { round(leave?: () => Promise<void>): Promise<ReadonlyMap<number, string>> }
> {
  const virtual = virtualClient(() => ({}))
  const changes = [{ topic: 'orders', partitions: PARTITIONS, kind: 'register' as const }]
  await virtual.store.call('topic.describe', { changes, backlogs: [] })
  const round = async (leave = async () => {}): Promise<ReadonlyMap<number, string>> => {
    const options = { delay: 1_200 }
    const requests = Array.from({ length: 100 }, (_, input) => ({ job: task, input, options }))
    const enqueued = virtual.client.enqueueMany(requests)
    await settledAt(virtual.world, enqueued)
    const ids = (await enqueued).map(({ id }) => id)
    const dueAt = virtual.world.time + options.delay
    // Wait until the hint about these jobs has been handled.
    await virtual.world.run(virtual.world.time + 100)
    await settledAt(virtual.world, leave())
    await virtual.world.run(dueAt + 25)
    const { jobs } = await virtual.store.call('job.get', { ids })
    return new Map(
      jobs.flatMap((job) => (job?.state === 'completed' ? [[job.partition ?? -1, job.workerId ?? '']] : [])),
    )
  }
  return { ...virtual, round }
}

describe('partitions', () => {
  // Load the module first, or virtual time would advance while it loads.
  beforeAll(() => loadRendezvous().then(() => undefined))

  // Vary the timing, so that in some cases no heartbeat is due that would refresh the assignment.
  // Guarantees: K7.
  it.each([0, 700, 1_400, 2_100, 2_800, 3_500, 4_200])(
    'each have one live owner, and get a new owner at once when it stops: after %i ms',
    async (passedMs) => {
      const { client, world, round } = await scene()
      const handlers = [handle(task, () => {})]
      const [first] = [await client.worker({ id: 'a', handlers }), await client.worker({ id: 'b', handlers })]
      await world.run(10_000 + passedMs)
      const before = await round()
      expect([before.size, new Set(before.values())]).toEqual([PARTITIONS, new Set(['a', 'b'])])
      const after = await round(() => first.stop())
      expect([after.size, new Set(after.values())]).toEqual([PARTITIONS, new Set(['b'])])
    },
  )

  it('are taken over within 15 s from a worker that sends no heartbeats', async () => {
    const { client, store, world, round } = await scene()
    await announceOwner(store, 'silent', 'orders')
    await client.worker({ id: 'a', handlers: [handle(task, () => {})] })
    const before = await round()
    expect(before.size).toBeGreaterThan(2)
    expect(before.size).toBeLessThan(PARTITIONS - 2)
    await world.run(15_000)
    expect((await round()).size).toBe(PARTITIONS)
  })
})

describe('work stealing', () => {
  beforeAll(() => loadRendezvous().then(() => undefined))

  const other = defineJob<number>('other', { topic: 'orders', key: (n) => n })
  const keys = Array.from({ length: 100 }, (_, key) => key)

  /** Sets up a topic whose other worker is alive but claims nothing. */
  async function withStuckWorker(changes: Parameters<typeof virtualClient>[0] = () => ({})) {
    const virtual = virtualClient(changes)
    const register = { topic: 'orders', partitions: PARTITIONS, kind: 'register' as const }
    await virtual.store.call('topic.describe', { changes: [register], backlogs: [] })
    await announceOwner(virtual.store, 'stuck', 'orders')
    const enqueue = (job: JobContract<number>, inputs: readonly number[]): Promise<number> =>
      settledAt(virtual.world, virtual.client.enqueueMany(inputs.map((input) => ({ job, input }))))
    const sleep = (ms: number): Promise<void> => new Promise((resolve) => virtual.process.set(resolve, ms))
    return { ...virtual, enqueue, sleep }
  }

  it('claims every ready head within one poll plus 50 ms when no wake-up arrives', async () => {
    const { client, world, enqueue } = await withStuckWorker((store) => ({ subscribe: withoutHints(store).subscribe }))
    const started: number[] = []
    await client.worker({ id: 'a', poll: 500, handlers: [handle(task, (key) => void started.push(key))] })
    await world.run(1_000)
    // A poll interval has up to 20% jitter.
    await world.run((await enqueue(task, keys)) + 600 + 50)
    expect(started).toHaveLength(keys.length)
  })

  it('does not keep claiming for a head that no worker can run', async () => {
    let claims = 0
    const { client, world, enqueue } = await withStuckWorker((store) => ({
      call: (type, request) => {
        if (type === 'job.ackAndClaim') claims += 1
        return store.call(type, request)
      },
    }))
    await client.worker({ id: 'a', handlers: [handle(task, () => {})] })
    await enqueue(task, keys)
    await enqueue(other, keys)
    await world.run(1_000)
    claims = 0
    await world.run(6_000)
    // Two claims per poll, and a poll every 800 ms at most.
    expect(claims).toBeLessThanOrEqual(14)
  })

  it.each([200, 1_200])('steals while another queue keeps its only slot busy with jobs of %i ms', async (ms) => {
    for (const queues of [
      ['orders', 'default'],
      ['default', 'orders'],
    ]) {
      const { client, world, enqueue, sleep } = await withStuckWorker()
      const filler = defineJob<number>('filler')
      await enqueue(filler, keys)
      const started: number[] = []
      const handlers = [handle(task, (key) => void started.push(key)), handle(filler, () => sleep(ms))]
      await client.worker({ id: 'a', queues, concurrency: 1, handlers })
      await world.run(world.time + 10)
      const owners = (await client.topics())[0]?.partitions.map(({ owner }) => owner) ?? []
      const key = keys.find((each) => owners[partitionOf(hashOfKey(String(each)), PARTITIONS)] === 'stuck') ?? -1
      await world.run((await enqueue(task, [key])) + 1_000 + 4 * ms)
      expect(started).toEqual([key])
    }
  })

  it('gives partitions with a backlog to a worker that joins', async () => {
    const { client, world, enqueue, sleep } = await withStuckWorker()
    let runs = new Map<string, number>()
    const join = (id: string) => {
      const run = (): Promise<void> => {
        runs.set(id, (runs.get(id) ?? 0) + 1)
        return sleep(200)
      }
      return client.worker({ id, concurrency: 24, handlers: [handle(task, run)] })
    }
    await enqueue(
      task,
      Array.from({ length: 2_000 }, (_, key) => key),
    )
    await join('a')
    await world.run(1_000)
    await join('b')
    await world.run(11_000)
    runs = new Map()
    await world.run(13_000)
    // Each of the 16 partitions can run 10 jobs in 2 s.
    expect(Math.min(runs.get('a') ?? 0, runs.get('b') ?? 0)).toBeGreaterThanOrEqual(40)
    expect((runs.get('a') ?? 0) + (runs.get('b') ?? 0)).toBeGreaterThanOrEqual(150)
  })
})
