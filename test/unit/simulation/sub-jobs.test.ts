/**
 * Simulates trees of sub-jobs that have failure hooks and live output, with crashes, pauses, store outages and a faulty
 * network. An operator cancels, removes and replays jobs meanwhile.
 */
import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import { connectWith, type Holdfast } from '#dist/src/client/client.js'
import { delay } from '#dist/src/core/clock.js'
import { isHoldfastError, PermanentError } from '#dist/src/core/errors.js'
import { defineJob, type HookInput, handle, type JobContext, type Keep, retry } from '#dist/src/index.js'
import { seeds } from '../../support/seeds.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { type VirtualProcess, World } from '../../support/simulation/virtual-time.ts'
import { type Incarnation, runCalmly, runCrowd } from './crowd.ts'
import { type Faults, FaultyBackend, NO_FAULTS } from './faulty-backend.ts'
import { BARE_TYPE, type Emitted, HOOK_TYPES, hasEnded, SubJobStore, type TrackedJob } from './sub-job-store.ts'

const FAULTY_MS = 45_000
/** All jobs must finish within five minutes after the faults have ended. */
const FINISHING = { rounds: 60, jumpMs: 0 }
/** A pinned job is checked again with a backoff of up to an hour, so the store's clock skips an hour in each round. */
const DELETION = { rounds: 20, jumpMs: 3_600_000 }
const ROUND_MS = 5_000

const FAULTS: Faults = {
  ...{ delayMs: 40, late: 0.02, lateMs: 3_000, loseRequest: 0.003, refuse: 0.03 },
  ...{ cutReply: 0.05, loseReply: 0.003, duplicate: 0.04, dropHints: 0.2 },
}

interface Call {
  readonly isBare: boolean
  readonly inputs: readonly Task[]
  readonly options: { readonly concurrency?: number; readonly settle: boolean; readonly detached: boolean }
  /** The caller races the call against a sleep. */
  readonly timeoutMs: number | null
}

interface Task {
  readonly path: string
  /** An `endless` job finishes only if it is cancelled. */
  readonly kind: 'plain' | 'flaky' | 'failing' | 'endless'
  readonly calls: readonly Call[]
}

interface Result {
  readonly path: string
  readonly jobId: string
}

const patient = { retry: retry.fixed(100, 300), maxCrashes: 50 }
const onDead = defineJob<HookInput<Task>>('on-dead', { ...patient, queue: 'hooks' })
const onCancelled = defineJob<HookInput<Task>>('on-cancelled', { ...patient, queue: 'hooks' })
const root = defineJob<Task, Result>('root', { ...patient, onDead, onCancelled })
const part = defineJob<Task, Result>('part', { ...patient, onDead, onCancelled, queue: 'parts' })
/** Has no hooks and emits nothing, so that only its caller protects it from retention. */
const barePart = defineJob<Task, Result>(BARE_TYPE, { ...patient, queue: 'parts' })

function planTask(path: string, depth: number, random: SeededRandom, mayBeEndless = false): Task {
  const planCall = (_: unknown, number: number): Call => {
    const timeoutMs = random.chance(0.25) ? random.pick([500, 4_000]) : null
    const detached = random.chance(0.2)
    const inputs = Array.from({ length: random.integer(1, 2 * depth + 1) }, (_, index) =>
      planTask(
        `${path}.${number}:${index}`,
        random.chance(0.2) ? depth - 1 : 0,
        random,
        timeoutMs !== null && !detached,
      ),
    )
    const limit = random.chance(0.6) ? { concurrency: random.integer(1, 2) } : {}
    return {
      inputs,
      options: { ...limit, settle: random.chance(0.5), detached },
      timeoutMs,
      isBare: random.chance(0.4),
    }
  }
  const kind = random.pick(['plain', 'plain', 'plain', 'plain', 'plain', 'flaky', 'failing'] as const)
  const calls = Array.from({ length: depth === 0 ? 0 : random.integer(1, depth) }, planCall)
  return { path, kind: mayBeEndless && random.chance(0.4) ? 'endless' : kind, calls }
}

interface Scene {
  readonly store: SubJobStore
  readonly process: VirtualProcess
  readonly random: SeededRandom
}

async function invoke(planned: Call, name: string, ctx: JobContext, store: SubJobStore): Promise<void> {
  const { inputs, options, timeoutMs, isBare } = planned
  const hasFailed = ({ path }: Task): boolean =>
    [...store.jobs.values()].some(
      (job) => job.path === path && (job.wasRemoved || store.repeated.has(job.id) || job.state in HOOK_TYPES),
    )
  const call = ctx.invokeMany(name, isBare ? barePart : part, inputs, options)
  const results = await (timeoutMs === null
    ? call
    : Promise.race([call, ctx.sleep(`${name}:timeout`, timeoutMs)])
  ).catch((error: unknown) => {
    if (!isHoldfastError(error) || error.code !== 'INVOKE_FAILED') throw error
    store.expect(!options.settle && inputs.some(hasFailed), `${ctx.recordId}: ${name} failed without a cause`)
    throw new PermanentError('a sub-job failed')
  })
  if (results === undefined) return
  store.count('results')
  store.expect(results.length === inputs.length, `${ctx.recordId}: ${name} has ${results.length} results`)
  for (const [index, result] of results.entries()) {
    const input = inputs[index] as Task
    const output = 'status' in result ? (result.status === 'fulfilled' ? result.value : null) : result
    const isRight = output === null ? hasFailed(input) : output.path === input.path
    store.expect(isRight, `${ctx.recordId}: the result for ${input.path} is ${JSON.stringify(result)}`)
  }
}

async function runTask({ path, kind, calls }: Task, ctx: JobContext, scene: Scene): Promise<Result> {
  const { store, process, random } = scene
  let number = 0
  const emit = async (isLast = false): Promise<void> => {
    const value: Emitted = { leaseEpoch: ctx.leaseEpoch, number: ++number, isLast }
    if (store.jobs.get(ctx.recordId)?.isBare === false) await ctx.emit(value)
  }
  await emit()
  await ctx.step('work', async () => {
    await delay(random.integer(1, 600), process)
    await emit()
    if (kind === 'flaky' && random.chance(0.5)) throw new Error('temporary failure')
  })
  await Promise.all(calls.map((call, index) => invoke(call, `call${index}`, ctx, store)))
  if (kind === 'endless') await ctx.sleep('endless', '30d')
  if (kind === 'failing' && random.chance(0.7)) throw new PermanentError('permanent failure')
  await emit(true)
  return { path, jobId: ctx.recordId }
}

/** A viewer continues from its cursor after it has disconnected, or after its process has died. */
interface Viewer {
  readonly job: TrackedJob
  readonly values: Emitted[]
  cursor: string | null
  process: VirtualProcess | null
  isDone: boolean
}

async function view(viewer: Viewer, client: Holdfast, { store, process, random }: Scene): Promise<void> {
  const { job, values } = viewer
  viewer.process = process
  const watch = client.watch<Emitted>(job.id, { after: viewer.cursor })
  try {
    for await (const { value, cursor } of watch) {
      const isNext = isDeepStrictEqual(value, job.output[values.push(value) - 1])
      store.expect(isNext || store.repeated.has(job.id), `a viewer of ${job.id} got a wrong value at ${cursor}`)
      viewer.cursor = cursor
      if (random.chance(0.2)) return
    }
    const isComplete = watch.state === job.state && values.length === job.output.length
    const isExcused = store.repeated.has(job.id) || (watch.state === 'removed' && job.isDeleted)
    store.expect(isComplete || isExcused, `a viewer of ${job.id} ended early, with the state ${watch.state}`)
    if (isComplete) store.count('viewed to the end')
    viewer.isDone = true
  } catch (error) {
    const wasDeleted = isHoldfastError(error) && error.code === 'JOB_NOT_FOUND' && job.isDeleted
    store.expect(wasDeleted || store.repeated.has(job.id), `a viewer of ${job.id} failed: ${error}`)
    viewer.isDone = true
  } finally {
    viewer.process = null
  }
}

class Simulation {
  readonly world: World
  readonly store: SubJobStore
  readonly viewers: Viewer[] = []
  readonly random: SeededRandom
  readonly #retention: Readonly<Record<'completed' | 'cancelled' | 'dead', Keep>>
  readonly #replayed = new Set<TrackedJob>()

  constructor(seed: number) {
    this.random = new SeededRandom(seed)
    this.world = new World({ tieBreak: this.random.fork(), budget: 600_000 })
    this.store = new SubJobStore(this.world)
    const keep = (): Keep => this.random.pick([0, 0, 5_000])
    this.#retention = { completed: keep(), cancelled: keep(), dead: this.random.pick([0, 20_000, 20_000]) }
  }

  #connect(process: VirtualProcess, backend: FaultyBackend): Holdfast {
    const options = { logger: silent, callDeadline: 3_000, retention: this.#retention }
    return connectWith({ backend, clock: process, timers: process, random: this.random.fork(), options })
  }

  /** The producer's network is reliable, because a late copy of an enqueue creates a deleted job again. */
  startProducer(): Holdfast {
    const { random, store, world } = this
    const process = world.process('producer')
    const backend = new FaultyBackend(process, store, {
      faults: NO_FAULTS,
      random: random.fork(),
      hasCostlyCalls: false,
    })
    const client = this.#connect(process, backend)
    if (random.chance(0.5)) client.setPolicy('parts', { maxInFlight: 4, fair: random.chance(0.5) }).catch(() => {})
    const produce = (): void => {
      if (world.time >= FAULTY_MS) return
      const path = `root${world.time}`
      const first = { job: root, input: planTask(path, 2, random), as: 'first' }
      const child = { job: root, input: planTask(`${path}-child`, 1, random), options: { after: ['first'] } }
      client.enqueueMany([first, child].slice(0, random.chance(0.3) ? 2 : 1)).catch(() => {})
      for (const job of store.jobs.values()) {
        if (job.group !== null || job.state !== 'dlq' || job.isDeleted || this.#replayed.has(job)) continue
        this.#replayed.add(job)
        const options = { resume: random.chance(0.7), children: false, allowMissingParents: true }
        client.replay(job.id, options).catch(() => {})
      }
      process.set(produce, random.integer(1_000, 7_000))
    }
    // Workers apply retention rarely, which would hide a job that is unpinned too early.
    for (let at = 0; at < FAULTY_MS; at += 500) process.set(() => void client.maintain().catch(() => {}), at)
    produce()
    return client
  }

  readonly begin = ({ process, backend }: Incarnation): void => {
    const { store, world, viewers } = this
    const random = this.random.fork()
    const scene = { store, process, random }
    const client = this.#connect(process, backend)
    const handlers = [
      ...[root, part, barePart].map((job) => handle(job, (task, ctx) => runTask(task, ctx, scene))),
      ...[onDead, onCancelled].map((job) =>
        handle(job, ({ id, input }) =>
          store.expect(store.jobs.get(id)?.path === input.path, `wrong hook input: ${id}`),
        ),
      ),
    ]
    const work = (): void =>
      void client
        .worker({ handlers, poll: 2_000, lease: 6_000, concurrency: random.pick([1, 4, 10]) })
        .catch(() => process.set(work, 1_000))
    const act = (): void => {
      for (const viewer of viewers)
        if (!viewer.isDone && (viewer.process?.isKilled ?? true)) void view(viewer, client, scene)
      process.set(act, random.integer(200, 2_000))
      const stored = world.time < FAULTY_MS ? [...store.jobs.values()].filter(({ isDeleted }) => !isDeleted) : []
      if (stored.length === 0) return
      const job = random.pick(stored)
      const action = random.next()
      if (action < 0.05) client.remove(job.id).catch(() => {})
      else if (action < 0.15) {
        store.cancelledByOperator.add(job.id)
        client.cancel(job.id, { force: random.chance(0.3) }).catch(() => {})
      } else if (action < 0.5) viewers.push({ job, values: [], cursor: null, process: null, isDone: false })
    }
    work()
    act()
  }

  /** Lets time pass until `describe` returns no problems, or for at most `rounds`. */
  async settle(
    { rounds, jumpMs }: typeof DELETION,
    describe: () => readonly string[],
    onRound = (): void => {},
  ): Promise<readonly string[]> {
    for (let round = 0; round < rounds && describe().length > 0; round++) {
      this.store.jumpClock(jumpMs)
      onRound()
      await runCalmly(this.store, this.world.time + ROUND_MS, FAULTY_MS)
    }
    return describe()
  }
}

async function check(seed: number): Promise<void> {
  const simulation = new Simulation(seed)
  const { world, store, random, viewers, begin } = simulation
  const producer = simulation.startProducer()
  await runCrowd({ world, store, random, faults: FAULTS, faultyMs: FAULTY_MS, calmMs: 10_000, begin })
  // A caller that is never resumed stays unfinished, and so does an endless sub-job that outlives its caller.
  const unfinished = await simulation.settle(FINISHING, () => store.describeStored((job) => !hasEnded(job)))
  expect({ unfinished, problems: [...store.failures, ...store.violations] }).toEqual({ unfinished: [], problems: [] })
  const leftovers = await simulation.settle(
    DELETION,
    () => [
      ...store.describeStored(() => true),
      ...viewers.filter(({ isDone }) => !isDone).map(({ job }) => `a viewer of ${job.id} still waits`),
    ],
    () => void producer.maintain(),
  )
  for (const { id, state, hooks, wasRemoved, isBare, isClosure } of store.jobs.values())
    if (state in HOOK_TYPES && !wasRemoved && !isBare && !isClosure)
      store.expect(hooks.length > 0, `${id} has no hook job`)
  expect({ leftovers, problems: [...store.failures, ...store.violations] }).toEqual({ leftovers: [], problems: [] })
  expect(store.counts.get('sub-job')).toBeGreaterThan(0)
}

test.each(seeds(12))('sub-jobs and hook jobs are created once, and viewers get every value: seed %i', check)
