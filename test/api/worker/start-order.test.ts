/** One worker starts jobs in the queue's order, whatever it prefetches and releases. Runs in virtual time. */
import { defineJob, type HandlerOptions, handle, retry } from 'holdfast'
import { expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Request } from '#dist/src/backends/protocol/index.js'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const JOBS = 400
const task = defineJob<number>('task')

/** Most calls and jobs are fast, and a few take longer than a prefetched job may wait. */
async function run(seed: number, ofHandler: HandlerOptions, ofWorker: { concurrency?: number; prefetch?: number }) {
  const random = new SeededRandom(seed)
  const seen = { started: [] as number[], released: 0, largestClaim: 0 }
  const pass = (ms: number) => new Promise<void>((resolve) => process.set(resolve, ms))
  const latency = () => pass(random.chance(0.1) ? random.integer(20, 90) : random.integer(0, 2))
  const ackAndClaim = async (store: Backend, request: Request<'job.ackAndClaim'>) => {
    seen.released += request.acks.filter(({ kind }) => kind === 'release').length
    await latency()
    // A store may run the claim of a call beside its acks, so the claim need not see released jobs.
    const { claimResults } = await store.call('job.ackAndClaim', { ...request, acks: [] })
    const reply = await store.call('job.ackAndClaim', { ...request, claims: [] })
    seen.largestClaim = Math.max(seen.largestClaim, claimResults[0]?.jobs.length ?? 0)
    await latency()
    return { ...reply, claimResults }
  }
  const { world, process, client } = virtualClient((store) => ({
    call: ((type, request) =>
      'acks' in request ? ackAndClaim(store, request) : store.call(type, request)) as Backend['call'],
  }))
  const jobs = Array.from({ length: JOBS }, (_, input) => ({
    job: task,
    input,
    // A last attempt is not prefetched, so the worker releases it.
    options: { priority: random.integer(0, 2), ...(random.chance(0.003) && { retry: retry.none() }) },
  }))
  await settledAt(world, client.enqueueMany(jobs))
  const work = (input: number): Promise<void> => {
    seen.started.push(input)
    // A run of slow jobs fills every slot.
    const isSlow = seen.started.length % 130 >= 110 || random.chance(0.005)
    return pass(isSlow ? random.integer(40, 150) : random.integer(0, 1))
  }
  void client.worker({ handlers: [handle(task, work, ofHandler)], ...ofWorker })
  await world.run(world.time + 120_000, () => seen.started.length >= JOBS)
  const inQueueOrder = jobs.toSorted((a, b) => b.options.priority - a.options.priority).map(({ input }) => input)
  expect(seen.started, `seed ${seed}`).toEqual(inQueueOrder)
  return seen
}

it.each([
  ['default settings', {}, {}],
  ['one slot', {}, { concurrency: 1 }],
  ['two slots', {}, { concurrency: 2 }],
  ['a limited handler and prefetch', { concurrency: 1 }, { prefetch: 100 }],
])('starts jobs in the order of the queue with %s', async (_name, ofHandler, ofWorker) => {
  let released = 0
  for (const seed of seeds(20)) released += (await run(seed, ofHandler, ofWorker)).released
  expect(released).toBeGreaterThan(0)
})

// Guarantees: W16.
it('leaves the jobs beyond the concurrency of a handler in the store', async () => {
  for (const seed of seeds(5))
    expect(await run(seed, { concurrency: 1 }, {}), `seed ${seed}`).toMatchObject({ largestClaim: 1, released: 0 })
})
