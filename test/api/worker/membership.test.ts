/** Tests worker heartbeats: one every five seconds, one in flight at a time, and a deregistration on stop. */
import { connect, defineJob, HoldfastError, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Request } from '#dist/src/backends/protocol/index.js'
import { outcomeIn } from '#dist/src/core/series.js'
import { silent } from '../../support/silent.ts'
import { settledAt, type VirtualClient, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<unknown>('task')
const handlers = [handle(task, () => {})]

it('warns once if a worker claims from none of the queues of its job definitions', async () => {
  const said: unknown[] = []
  const logger = Object.assign(Object.create(silent), { warn: (...line: unknown[]) => said.push(line) })
  const hf = await connect('memory:', { logger })
  // This job definition sets no queue, so each job may get its queue at enqueue.
  await hf.worker({ handlers, queues: ['mail'] })
  const mailers = [handle(defineJob('send', { queue: 'mail' }), () => {})]
  await hf.worker({ handlers: mailers, queues: ['mail', 'default'] })
  expect(said).toEqual([])
  for (const id of ['one', 'two']) await hf.worker({ handlers: mailers, queues: ['mial', 'post'], id })
  const text =
    "the worker claims from the queues mial, post, but its job definitions use mail. Check the worker's queues option"
  const docs = 'node_modules/holdfast/docs/reference/warnings.md#other_lanes'
  expect(said).toEqual([[{ code: 'OTHER_LANES', worker_id: 'one', docs }, text]])
  await hf.close()
})

type Answer = 'soon' | 'late' | 'never' | 'denied'

/** Wraps a store to record heartbeats with their times. `answer` controls how it replies to them. */
function recordingHeartbeats(): VirtualClient & {
  answer: Answer
  readonly heartbeats: { at: number; workers: number; gone: number; ended: number }[]
} {
  const heartbeats: { at: number; workers: number; gone: number; ended: number }[] = []
  const virtual = virtualClient((store) => ({
    call: async (type, request) => {
      if (type !== 'worker.heartbeat') return store.call(type, request)
      const { workers, stoppedWorkerIds: gone, series = [] } = request as Request<'worker.heartbeat'>
      const ended = series.reduce((sum, { numbers }) => sum + outcomeIn(numbers, 'completed'), 0)
      heartbeats.push({ at: virtual.world.time, workers: workers.length, gone: gone.length, ended })
      const { answer } = reported
      if (answer === 'denied') throw new HoldfastError('STORE_DENIED', 'no', { details: { outcome: 'refused' } })
      if (answer === 'never') return new Promise(() => {})
      if (answer === 'late') await new Promise<void>((resolve) => void virtual.process.set(resolve, 200))
      return store.call(type, request)
    },
  }))
  const reported = Object.assign(virtual, { answer: 'soon' as Answer, heartbeats })
  return reported
}

async function timeOf(virtual: VirtualClient, work: Promise<unknown>): Promise<number> {
  const before = virtual.world.time
  return (await settledAt(virtual.world, work)) - before
}

describe('a worker', () => {
  it('sends a heartbeat at startup and every five seconds', async () => {
    const virtual = recordingHeartbeats()
    await virtual.client.worker({ handlers })
    await virtual.world.run(60_000)
    expect(virtual.heartbeats[0]?.at).toBeLessThan(10)
    const gaps = virtual.heartbeats.slice(1).map(({ at }, index) => at - (virtual.heartbeats[index]?.at ?? 0))
    expect(gaps.length).toBeGreaterThanOrEqual(10)
    expect(gaps.length).toBeLessThanOrEqual(13)
    for (const gap of gaps) {
      expect(gap).toBeGreaterThanOrEqual(4_500)
      expect(gap).toBeLessThanOrEqual(5_500)
    }
  })

  it('resends the counts of a failed heartbeat, and sends the remaining counts on stop', async () => {
    const virtual = recordingHeartbeats()
    const { client, world, heartbeats } = virtual
    const worker = await client.worker({ handlers })
    await world.run(1_000)
    virtual.answer = 'denied'
    await settledAt(world, client.enqueue(task, null))
    await world.run(12_000)
    virtual.answer = 'soon'
    await world.run(24_000)
    const reported = heartbeats.map(({ ended }) => ended)
    expect(reported.filter((ended) => ended > 0).length).toBeGreaterThan(1)
    expect(reported.at(-1)).toBe(0)
    await settledAt(world, client.enqueueMany([task, task].map((job) => ({ job, input: null }))))
    await world.run(world.time + 100)
    await settledAt(world, worker.stop())
    expect(heartbeats.slice(reported.length).reduce((sum, { ended }) => sum + ended, 0)).toBe(2)
  })

  it('has at most one heartbeat in flight, however slow the store is', async () => {
    const virtual = recordingHeartbeats()
    virtual.answer = 'never'
    await virtual.client.worker({ handlers })
    await virtual.world.run(9_900)
    expect(virtual.heartbeats).toHaveLength(1)
    virtual.answer = 'soon'
    await virtual.world.run(30_000)
    expect(virtual.heartbeats.length).toBeGreaterThan(2)
  })

  it('deregisters after the heartbeat in flight, so that it is not registered again', async () => {
    const virtual = recordingHeartbeats()
    virtual.answer = 'late'
    const worker = await virtual.client.worker({ handlers })
    await virtual.world.run(5)
    virtual.answer = 'soon'
    expect(await timeOf(virtual, worker.stop())).toBeGreaterThanOrEqual(150)
    await virtual.world.run(virtual.world.time + 1_000)
    expect(virtual.heartbeats.map(({ workers, gone }) => [workers, gone])).toEqual([
      [1, 0],
      [0, 1],
    ])
    const listed = virtual.client.workers()
    await settledAt(virtual.world, listed)
    expect(await listed).toEqual([])
  })

  it('stops promptly when the store does not answer the deregistration', async () => {
    const virtual = recordingHeartbeats()
    const worker = await virtual.client.worker({ handlers })
    await virtual.world.run(1_000)
    virtual.answer = 'never'
    expect(await timeOf(virtual, worker.stop())).toBeLessThanOrEqual(450)
  })

  it('warns about failed heartbeats once per outage', async () => {
    const virtual = recordingHeartbeats()
    virtual.answer = 'denied'
    await virtual.client.worker({ handlers })
    await virtual.world.run(60_000)
    const reported = () => virtual.warnings.filter(({ msg }) => msg.includes("worker's heartbeat")).length
    expect([reported(), virtual.heartbeats.length > 10]).toEqual([1, true])
    virtual.answer = 'soon'
    await virtual.world.run(70_000)
    virtual.answer = 'denied'
    await virtual.world.run(120_000)
    expect(reported()).toBe(2)
  })

  it('reports its status and at most 200 job types', async () => {
    const virtual = recordingHeartbeats()
    const held = handle(task, () => new Promise<void>(() => {}))
    const others = Array.from({ length: 249 }, (_, index) => handle(defineJob(`type-${index}`), () => {}))
    const worker = await virtual.client.worker({ handlers: [held, ...others], concurrency: 3, queues: ['default'] })
    await virtual.client.enqueue(task, null)
    await virtual.world.run(6_000)
    const listOf = async () => {
      const listed = virtual.client.workers()
      await settledAt(virtual.world, listed)
      return (await listed)[0]
    }
    const listed = await listOf()
    expect(listed).toMatchObject({ running: 1, concurrency: 3, isStopping: false, moreTypes: 50, moreQueues: 0 })
    expect(listed?.types).toHaveLength(200)
    const stopped = worker.stop({ deadline: 20_000 })
    await virtual.world.run(virtual.world.time + 6_000)
    expect(await listOf()).toMatchObject({ isStopping: true, running: 1 })
    await settledAt(virtual.world, stopped)
    expect(await listOf()).toBeUndefined()
  })
})
