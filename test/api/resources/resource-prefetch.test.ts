/** Tests prefetching and priorities in workers whose handlers have `needs` or a `concurrency`, in virtual time. */
import { defineJob, type HandlerOptions, handle, type JobContract } from 'holdfast'
import { expect, it } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const ROUND_TRIP_MS = 2
const [small, big, film] = [defineJob('small'), defineJob('big'), defineJob('film', { queue: 'films' })]

async function start() {
  const seen = { calls: 0, released: [] as string[], started: [] as string[], cpu: 0, peakCpu: 0 }
  const pass = (ms: number) => new Promise<void>((resolve) => process.set(resolve, ms))
  const { world, process, client } = virtualClient((store) => ({
    call: async (type, request) => {
      if ('acks' in request) {
        seen.calls += 1
        seen.released.push(...request.acks.flatMap(({ kind, id }) => (kind === 'release' ? id : [])))
        await pass(ROUND_TRIP_MS)
      }
      return store.call(type, request)
    },
  }))
  const hf = await client
  const handler = (job: JobContract, options: HandlerOptions = {}) => {
    const run = async (ms: unknown): Promise<void> => {
      seen.started.push(job.type)
      seen.cpu += options.needs?.cpu ?? 0
      seen.peakCpu = Math.max(seen.peakCpu, seen.cpu)
      await pass(Number(ms))
      seen.cpu -= options.needs?.cpu ?? 0
    }
    return handle(job, run, options)
  }
  const add = (job: JobContract, durations: readonly number[], options = {}) =>
    settledAt(world, hf.enqueueMany(durations.map((input) => ({ job, input, options }))))
  const until = async (condition: () => boolean): Promise<void> => {
    await world.run(world.time + 120_000, condition)
    expect(condition()).toBe(true)
  }
  return { world, hf, seen, handler, add, until }
}

async function drain(ofSmall: HandlerOptions, ofFilm: HandlerOptions, concurrency: number) {
  const { world, hf, seen, handler, add, until } = await start()
  await add(small, Array(5_000).fill(3))
  void hf.worker({ handlers: [handler(small, ofSmall), handler(film, ofFilm)], concurrency, resources: { cpu: 4 } })
  await until(() => seen.started.length === 5_000)
  return { ...seen, ms: world.time }
}

it.each([
  ['needs', { needs: { cpu: 1 } }, {}, 4],
  ['needs and spare slots', { needs: { cpu: 1 } }, { needs: { cpu: 4 } }, 64],
  ['an idle handler with a limit', {}, { concurrency: 1 }, 4],
])('runs short jobs as fast with %s as without', async (_name, ofSmall, ofFilm, concurrency) => {
  const [plain, limited] = [await drain({}, {}, 4), await drain(ofSmall, ofFilm, concurrency)]
  expect(limited.ms).toBeLessThan(1.05 * plain.ms)
  expect(limited.calls).toBeLessThan(1.6 * plain.calls)
  expect(limited.peakCpu).toBeLessThanOrEqual(4)
  expect(limited.released).toEqual([])
})

it('releases prefetched jobs whose resources stay in use', async () => {
  const { hf, seen, handler, add, until } = await start()
  await add(small, [...Array(20).fill(1), 60_000, ...Array(20).fill(1)])
  void hf.worker({ handlers: [handler(small, { needs: { cpu: 1 } })], resources: { cpu: 1 } })
  await until(() => seen.released.length > 0)
  expect(seen.started).toHaveLength(21)
  await until(() => seen.started.length === 41)
  expect(seen.peakCpu).toBe(1)
})

it('does not prefetch the slow jobs of a limited handler beside short jobs', async () => {
  const { hf, seen, handler, add, until } = await start()
  await add(small, Array(2_000).fill(1))
  void hf.worker({ handlers: [handler(small), handler(film, { concurrency: 1 })] })
  await until(() => seen.started.length > 200)
  await add(film, Array(5).fill(1_000))
  await until(() => seen.started.length === 2_005)
  expect(seen.started.indexOf('film')).toBeLessThan(1_000)
  expect(seen.released).toEqual([])
})

// Guarantees: W17.
it('reserves for an urgent big job as soon as a claim has skipped it, even right after another big job', async () => {
  const { hf, seen, handler, add, until } = await start()
  await add(
    small,
    Array.from({ length: 400 }, (_, index) => 100 + 17 * (index % 7)),
  )
  const handlers = [handler(small, { needs: { cpu: 1 } }), handler(big, { needs: { cpu: 4 } })]
  void hf.worker({ handlers, resources: { cpu: 4 } })
  for (let round = 0; round < 3; round += 1) {
    seen.started.length = 0
    await until(() => seen.started.length >= 6)
    await add(big, [10_000], { priority: 10 })
    seen.started.length = 0
    await until(() => seen.started.includes('big'))
    expect(seen.started.indexOf('big')).toBeLessThanOrEqual(1)
  }
})
