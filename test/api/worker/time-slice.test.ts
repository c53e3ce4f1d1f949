/** Tests that synchronous handlers leave turns of the event loop to timers and signals. Runs in virtual time. */
import { defineJob, type Handler, handle, handleBatch, type WorkerOptions } from 'holdfast'
import { expect, it } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<number>('task')
const BLOCK_MS = 40
const SLOTS = 6

/** The input of a job is the time for which it blocks the event loop. */
function blocking() {
  const counts = { blocked: 0, released: 0 }
  const { world, client } = virtualClient((store) => ({
    call: (type, request) => {
      if ('acks' in request) counts.released += request.acks.filter(({ kind }) => kind === 'release').length
      return store.call(type, request)
    },
  }))
  const block = (ms: number): void => {
    if (ms > 0) counts.blocked += 1
    world.block(ms)
  }
  const start = async (instantJobs: number, options: Partial<WorkerOptions> = {}) => {
    const inputs: number[] = [...Array(instantJobs).fill(0), ...Array(100).fill(BLOCK_MS)]
    await client.enqueueMany(inputs.map((input) => ({ job: task, input })))
    return client.worker({ handlers: [handle(task, block)], concurrency: SLOTS, ...options })
  }
  const untilBlocked = (jobs: number): Promise<void> => world.run(world.time + 60_000, () => counts.blocked >= jobs)
  return { world, client, counts, block, start, untilBlocked }
}

it('a worker that is stopped between synchronous jobs starts no more of its prefetched jobs', async () => {
  const { world, client, counts, start, untilBlocked } = blocking()
  const worker = await start(50)
  await untilBlocked(1)
  await settledAt(world, worker.stop({ deadline: '1s' }))
  expect(counts).toEqual({ blocked: 1, released: 99 })
  expect((await client.stats()).counts).toMatchObject({ completed: 51, queued: 99 })
})

it('a worker releases its overdue prefetched jobs between synchronous jobs', async () => {
  const { client, counts, start, untilBlocked } = blocking()
  await start(50)
  await untilBlocked(8)
  expect(counts.blocked).toBe(8)
  expect((await client.stats()).counts.running).toBeLessThanOrEqual(2 * SLOTS)
})

it('a worker keeps the jobs that have a slot while they wait for their turn', async () => {
  const { counts, start, untilBlocked } = blocking()
  await start(0)
  await untilBlocked(1)
  expect(counts.blocked).toBe(1)
  await untilBlocked(100)
  expect(counts).toEqual({ blocked: 100, released: 0 })
})

it('a worker yields between synchronous batches', async () => {
  const { counts, block, start, untilBlocked } = blocking()
  const handlers: Handler[] = [handleBatch(task, () => block(BLOCK_MS), { size: 2 })]
  await start(0, { handlers })
  for (const batches of [1, 2, 20]) {
    await untilBlocked(batches)
    expect(counts.blocked).toBe(batches)
  }
})
