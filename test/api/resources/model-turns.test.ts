/** Tests how models share devices, in virtual time. The worker is real, and the threads of the models are simulated. */
import { defineJob, handle, type JobContract } from 'holdfast'
import { expect, it, onTestFinished, vi } from 'vitest'
import { Admission } from '#dist/src/actors/features/admission/admission.js'
import type { AnyHandler } from '#dist/src/actors/features/admission/capacity.js'
import type { Model } from '#dist/src/actors/pool/model.js'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const LOAD_MS = 2_000
/** Longer than the interval at which a worker reads priorities. */
const JOB_MS = 400
const [faces, search, speech] = [defineJob('faces'), defineJob('search'), defineJob('speech')]
const film = defineJob('film', { queue: 'films' })

interface Input {
  readonly priority: number
  readonly ms: number
}

interface Start extends Input {
  readonly type: string
  readonly at: number
}

interface Options {
  readonly inline?: readonly JobContract[]
  /** How long each model took at startup. */
  readonly firstLoadMs?: number
  /** A further job type of the last model. */
  readonly sibling?: JobContract
  /** The job type whose model fails to load. */
  readonly broken?: JobContract
  readonly failsToReadFront?: boolean
}

/** The worker has one GPU, and the first model is loaded. */
async function start(modelJobs: readonly JobContract[], options: Options = {}) {
  const { inline = [], firstLoadMs = LOAD_MS, sibling, broken, failsToReadFront } = options
  const pass = (ms: number) => new Promise<void>((resolve) => process.set(resolve, ms))
  const { world, process, client } = virtualClient((store) => ({
    call: async (type, request) => {
      await pass(1)
      if (failsToReadFront && type === 'queue.front') throw new Error('the read failed')
      return store.call(type, request)
    },
  }))
  const hf = await client
  const started: Start[] = []
  const evict = (): void => {
    for (const model of models.filter(({ loadedCount }) => loadedCount > 0)) {
      expect(model.pinCount).toBe(0)
      model.loadedCount = 0
      queueMicrotask(model.onChange)
    }
  }
  const models = modelJobs.map((job, index) => ({
    ...{ footprint: { gpu: 1 }, limit: 1, loadMs: firstLoadMs, awaitsClaim: false },
    ...{ loadedCount: index === 0 ? 1 : 0, pendingCount: 0, pinCount: 0 },
    onChange: (): void => undefined,
    pin(change: number): void {
      this.pinCount += change
    },
    async addCopy(): ReturnType<Model['addCopy']> {
      evict()
      this.pendingCount = 1
      await pass(LOAD_MS)
      Object.assign(this, { pendingCount: 0, loadedCount: job === broken ? 0 : 1, loadMs: LOAD_MS })
      queueMicrotask(this.onChange)
      return job === broken ? { code: 'HANDLER_MODULE_INVALID', message: 'broken' } : null
    },
  }))
  const handlers = [...modelJobs, ...(sibling ? [sibling] : []), ...inline].map((job) => {
    const run = async (input: unknown): Promise<void> => {
      if (inline.includes(job)) evict()
      started.push({ ...(input as Input), type: job.type, at: world.time })
      await pass((input as Input).ms)
    }
    return handle(job, run, { needs: { gpu: 1 } })
  })
  // A pool would announce its models before the first claim.
  const spy = vi.spyOn(Admission.prototype, 'planClaim').mockImplementation(function (this: Admission, ...args) {
    spy.mockRestore()
    const ofHandlers = sibling ? [...models, ...models.slice(-1)] : models
    this.setModels(new Map(ofHandlers.map((model, index) => [handlers[index] as AnyHandler, model])))
    return this.planClaim(...args)
  })
  onTestFinished(() => spy.mockRestore())
  await settledAt(world, hf.worker({ handlers, resources: { gpu: 1 } }))
  const add = (jobs: readonly JobContract[], priority = 0, ms = JOB_MS): Promise<number> =>
    settledAt(world, hf.enqueueMany(jobs.map((job) => ({ job, input: { priority, ms }, options: { priority } }))))
  const until = async (condition: () => boolean): Promise<void> => {
    await world.run(world.time + 600_000, condition)
    expect(condition()).toBe(true)
  }
  const firstOf = async (job: JobContract): Promise<Start> => {
    await until(() => started.some(({ type }) => type === job.type))
    return started.find(({ type }) => type === job.type) as Start
  }
  return { hf, world, started, add, until, firstOf, wait: (ms: number) => settledAt(world, pass(ms)) }
}

const times = (count: number, ...jobs: JobContract[]): JobContract[] => Array(count).fill(jobs).flat()

// Guarantees: W17.
it.each(seeds(8))('starts jobs by priority across the turns of models (seed %i)', async (seed) => {
  const random = new SeededRandom(seed)
  const { started, add, until, wait } = await start([faces, search, speech])
  const added: { readonly priority: number; readonly at: number }[] = []
  for (let burst = 0; burst < 12; burst += 1) {
    const [priority, count] = [random.pick([-1, 0, 0, 5, 9]), random.pick([1, 1, 3, 30])]
    const at = await add(times(count, random.pick([faces, search, speech])), priority, random.integer(JOB_MS, 900))
    added.push(...Array(count).fill({ priority, at }))
    await wait(random.pick([0, 500, 5_000]))
  }
  await until(() => started.length === added.length)
  // A more urgent job may wait for a check, the running job, and a load that was already decided with its first job.
  const graceMs = 300 + 900 + LOAD_MS + 900
  const overtakers = started.filter(({ priority, at }, index) => {
    const due = added.filter((job) => job.priority > priority && job.at < at - graceMs)
    const unstarted = (level: number): number =>
      due.filter((job) => job.priority === level).length -
      started.slice(0, index).filter((job) => job.priority === level).length
    return due.some((job) => unstarted(job.priority) > 0)
  })
  expect(overtakers).toEqual([])
})

it.each([
  ['another model', [faces, search], [], JOB_MS],
  ['another model, among prefetched jobs', [faces, search], [], 2],
  ['another model, among long jobs', [faces, search], [], 5_000],
  ['a handler without a model', [faces], [search], JOB_MS],
])('ends a turn for an urgent job of %s', async (_name, models, inline, ms) => {
  const { add, firstOf, wait } = await start(models, { inline })
  await add(times(3_000, faces), 0, ms)
  await wait(500)
  const addedAt = await add([search], 1)
  expect((await firstOf(search)).at - addedAt).toBeLessThan(ms + LOAD_MS + 500)
})

it('gives another queue its turn, while a lower priority waits', async () => {
  const { started, add, firstOf } = await start([faces, search, film])
  await add([search])
  await add(times(100, faces), 5)
  await add([search], 4)
  await firstOf(faces)
  await add(times(100, film))
  await firstOf(search)
  const turns = started.map(({ type }) => type).filter((type, index, all) => type !== all[index - 1])
  expect(turns.slice(0, 4)).toEqual(['faces', 'film', 'faces', 'film'])
  expect(started.filter(({ type }) => type === 'faces')).toHaveLength(100)
})

// Guarantees: W17.
it('gives a model its turn for another queue, although it also has a job with a lower priority', async () => {
  const { add, firstOf } = await start([faces, search], { sibling: film })
  await add([search], -1)
  await add(times(200, faces))
  const addedAt = await add([film])
  expect((await firstOf(film)).at - addedAt).toBeLessThan(15_000)
})

it.each([3_000, 10_000])('gives the next rate limit tokens to urgent jobs, at one job in %i ms', async (per) => {
  // The model of the backlog starts cold, so that the store reports its jobs as skipped.
  const { hf, world, started, add, until } = await start([search, faces])
  await settledAt(world, hf.setPolicy('default', { rate: { limit: 1, per } }))
  await add(times(20, faces))
  await until(() => started.length === 1)
  await add(times(3, search), 1)
  await until(() => started.length === 5)
  expect(started.map(({ type }) => type)).toEqual(['faces', 'search', 'search', 'search', 'faces'])
})

it('gives a model whole turns while the model of an urgent job fails to load', async () => {
  const { started, add, wait } = await start([faces, search], { broken: search })
  await add(times(200, faces))
  await add([search], 1)
  await wait(60_000)
  expect(started.length).toBeGreaterThan(75)
})

it('takes turns if the priorities cannot be read', async () => {
  const { add, firstOf } = await start([faces, search], { failsToReadFront: true })
  await add(times(200, faces))
  const addedAt = await add([search], 1)
  expect((await firstOf(search)).at - addedAt).toBeLessThan(15_000)
})

it('runs a job after each load, although urgent jobs keep arriving', async () => {
  const { started, add, wait } = await start([search, faces])
  await add(times(100, faces))
  for (let second = 0; second < 30; second += 1) await add([search], 1, 10).then(() => wait(1_000))
  expect(started.filter(({ type }) => type === 'faces').length).toBeGreaterThan(4)
})

it('does not let a download at startup lengthen the turns', async () => {
  const { started, add, until } = await start([faces, search], { firstLoadMs: 300_000 })
  await add(times(200, faces, search))
  await until(() => started.length === 400)
  const changes = started.filter(({ type }, index) => type !== started[index - 1]?.type)
  const turns = changes.slice(1).map(({ at }, index) => at - (changes[index]?.at ?? 0) - LOAD_MS)
  expect(Math.max(...turns)).toBeLessThan(5 * 2 * LOAD_MS + 1_000)
})

it.each([
  [20, 0],
  [100, 0],
  [1_000, 5],
])('runs 200 alternating jobs of %i ms and priority %i nearly as fast as sorted ones', async (ms, priority) => {
  const drain = async (jobs: readonly JobContract[]): Promise<number> => {
    const { world, started, add, until } = await start([faces, search])
    await add(jobs, priority, ms)
    await until(() => started.length === 200)
    return world.time
  }
  const sortedMs = await drain([...times(100, faces), ...times(100, search)])
  expect(await drain(times(100, faces, search))).toBeLessThanOrEqual(1.5 * sortedMs)
})
