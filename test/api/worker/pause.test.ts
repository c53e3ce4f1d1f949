/** Tests how a pause or a new limit affects jobs that a worker has claimed but not started. Runs in virtual time. */
import { defineJob, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { gate } from '../../support/event.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: Q9.

const task = defineJob<number>('task')

/** A worker with 2 slots that has prefetched jobs. `slowDown` changes how long the following jobs take. */
async function prefetchingWorker() {
  const virtual = virtualClient(() => ({}))
  const { client, world, process } = virtual
  const startTimes: number[] = []
  let durationMs = 1
  const handler = handle(task, () => {
    startTimes.push(world.time)
    return new Promise<void>((resolve) => process.set(resolve, durationMs))
  })
  await settledAt(world, client.enqueueMany(Array.from({ length: 500 }, (_, input) => ({ job: task, input }))))
  await client.worker({ handlers: [handler], concurrency: 2 })
  await world.run(world.time + 20)
  expect((await client.stats()).counts.running).toBeGreaterThan(10)
  const slowDown = (ms: number): void => {
    durationMs = ms
  }
  return { ...virtual, startTimes, slowDown }
}

describe('jobs that are claimed but not started', () => {
  it('do not start after pause() resolves', async () => {
    const { client, world, startTimes } = await prefetchingWorker()
    await client.pause('default')
    const before = startTimes.length
    await world.run(world.time + 1_000)
    expect(startTimes).toHaveLength(before)
    expect((await client.stats()).counts).toMatchObject({ running: 0, completed: before, queued: 500 - before })
  })

  it('stay prefetched when another queue is paused', async () => {
    const { client } = await prefetchingWorker()
    const { running } = (await client.stats()).counts
    await client.pause('other')
    expect((await client.stats()).counts.running).toBe(running)
  })

  it('obey a rate limit after setPolicy() resolves', async () => {
    const { client, world, startTimes } = await prefetchingWorker()
    await client.setPolicy('default', { rate: { limit: 1, per: '1h' } })
    const before = startTimes.length
    await world.run(world.time + 1_000)
    expect(startTimes).toHaveLength(before + 1)
  })

  it.each([1, 15, 40, 500])(
    'start within 100 ms of a pause from another process, or not at all: jobs of %i ms',
    async (ms) => {
      const { client, store, world, startTimes, slowDown } = await prefetchingWorker()
      slowDown(ms)
      await store.call('queue.policy', { changes: [{ queue: 'default', paused: true }] })
      const pausedAt = world.time
      await world.run(pausedAt + 5_000)
      expect(Math.max(...startTimes) - pausedAt).toBeLessThanOrEqual(100)
      expect((await client.stats()).counts.running).toBe(0)
    },
  )

  it('are released by pause() while their input is being validated', async () => {
    const { client, world } = virtualClient(() => ({}))
    const validation = gate()
    const validate = async (value: unknown) => {
      await validation.passed
      return { value: value as number }
    }
    const checked = defineJob('checked', { input: { '~standard': { version: 1, vendor: 'test', validate } } })
    const attempts: number[] = []
    await settledAt(world, client.enqueue('checked', 1))
    await client.worker({ handlers: [handle(checked, (_input, ctx) => void attempts.push(ctx.attempt))] })
    await world.run(world.time + 10)
    expect((await client.stats()).counts.running).toBe(1)
    await client.pause('default')
    validation.open()
    await world.run(world.time + 1_000)
    expect(attempts).toEqual([])
    await client.resume('default')
    await world.run(world.time + 1_000)
    expect(attempts).toEqual([1])
  })
})
