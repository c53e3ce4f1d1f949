/**
 * Runs one scenario with real clients and workers in simulated processes, until all jobs finish or the deadline passes.
 * Then passes the history to the checkers.
 */
import { createHash } from 'node:crypto'
import { pino } from 'pino'
import { connectWith, type Holdfast } from '#dist/src/client/client.js'
import { type HoldfastError, isHoldfastError, PermanentError } from '#dist/src/core/errors.js'
import { isTerminal } from '#dist/src/core/job.js'
import { handle } from '#dist/src/definitions/handler.js'
import type { JobContext } from '#dist/src/definitions/job-context.js'
import { defineJob, type JobContract } from '#dist/src/definitions/job-definition.js'
import { retry } from '#dist/src/definitions/retry-policy.js'
import { type BatchContext, type BatchJob, type Handler, handleBatch, RateLimited, Snooze } from '#dist/src/index.js'
import { loadRendezvous } from '#dist/src/partitions/rendezvous.js'
import type { Worker } from '#dist/src/worker/worker.js'
import { SeededRandom } from '../../support/simulation/random.ts'
import { type VirtualProcess, World } from '../../support/simulation/virtual-time.ts'
import {
  checkLiveness,
  checkNoneLost,
  checkNoneOrphaned,
  checkNoneTaken,
  checkPunctual,
  checkRunsExplained,
  checkSafety,
  type Violation,
} from './checkers.ts'
import { type Counts, FaultyBackend, NO_FAULTS, type SimulatedStore } from './faulty-backend.ts'
import type { DumpedJob, Effect, Produced, Run } from './history.ts'
import {
  BATCH_TYPE,
  batchProblem,
  ClaimLabellingStore,
  checkPostponements,
  checkUnique,
  checkUpdates,
  claimOf,
  type JobFeatures,
  type Postponement,
} from './job-features.ts'
import { checkLimits, checkRatePerKey, concurrencyKeyOf } from './limits.ts'
import { type Act, type Incident, livenessBoundMs, type PlannedJob, recoveryMs, type Scenario } from './scenario.ts'
import { checkOrder, customerOf } from './topics.ts'
import { WaitingRules } from './waiting-rules.ts'

const EVENT_BUDGET = 300_000
/** How often a run checks whether all jobs have finished, in virtual time. */
const LOOK_MS = 250
/** Hints make a worker read the partitions of its topics, but at most once in this time. */
const RESIZE_MS = 1_000

interface Input {
  readonly acts: readonly Act[]
  readonly postponement: Postponement | null
  readonly isUpdated: boolean
}

/** The part of the context that single jobs and the jobs of a batch share. */
type RunContext = Pick<JobContext, 'jobId' | 'attempt' | 'leaseEpoch' | 'signal' | 'progress'>

/** One incarnation of a process, with its clock, timers, store connection, client and workers. */
interface Incarnation {
  readonly process: VirtualProcess
  /** The thread that renews leases. */
  readonly thread: VirtualProcess
  readonly backend: FaultyBackend
  readonly client: Holdfast
  readonly workers: Worker[]
}

export interface Outcome {
  readonly run: Run
  readonly violations: readonly Violation[]
  readonly counts: Counts
  readonly hash: string
  readonly virtualMs: number
  readonly events: number
}

export class System {
  private readonly scenario: Scenario
  private readonly ownTypes: readonly Task[]
  private readonly random: SeededRandom
  private readonly world: World
  private readonly store: SimulatedStore
  private readonly effects: Effect[] = []
  private readonly produced = new Map<string, Produced>()
  private readonly violations: Violation[] = []
  private readonly alive: (Incarnation | null)[] = []
  private readonly postponedJobs = new Set<string>()
  private incarnations = 0
  private isHealed = false
  /** The engine logs errors only when an invariant of its own is broken. */
  private readonly logger = pino({ level: 'error' }, { write: (line) => this.report('R35', '', line.trim()) })

  constructor(scenario: Scenario) {
    this.scenario = scenario
    this.ownTypes = scenario.typeLeasesMs.map((lease, index) => defineJob(`task-${index}`, { lease }))
    this.random = new SeededRandom(scenario.seed + 2 ** 32)
    this.world = new World({ tieBreak: this.random.fork(), budget: EVENT_BUDGET })
    this.store = new ClaimLabellingStore(this.world)
  }

  async run(): Promise<Outcome> {
    const { scenario, world } = this
    // Load the module first, or virtual time would advance during the import.
    await loadRendezvous()
    this.limit()
    this.order()
    for (const index of scenario.slots.keys()) this.boot(index)
    for (const job of scenario.jobs) world.after(job.at, () => this.produce(job, this.featuresOf(job.ref)))
    for (const incident of scenario.incidents) world.after(incident.at, () => this.injectIncident(incident))
    const rules = new WaitingRules(this.store, this.losesWakeUps ? NO_FAULTS.delayMs : scenario.faults.delayMs)
    const { change = null } = scenario.topic ?? {}
    const resizedAt = change === null ? 0 : change.at + RESIZE_MS
    const checkFrom = this.losesWakeUps ? scenario.healAt + recoveryMs(scenario) : resizedAt
    await rules.run(scenario.healAt, checkFrom)
    this.heal()
    const deadline = scenario.healAt + livenessBoundMs(scenario)
    for (let at = scenario.healAt; at < deadline && !this.isDrained(); at += LOOK_MS)
      await rules.run(at + LOOK_MS, checkFrom)
    this.violations.push(...rules.violations)
    return this.judge(world.startMs + deadline)
  }

  private get losesWakeUps(): boolean {
    const { weather, faults, incidents } = this.scenario
    return weather !== 'calm' || faults.dropHints > 0 || incidents.length > 0
  }

  private limit(): void {
    const { limits } = this.scenario
    if (limits === null) return
    this.store.count('limited')
    const { keys, ...policy } = limits
    this.store.execute('queue.policy', { changes: [policy] }, { origin: 'operator', copy: 0 })
    this.store.execute('key.change', { queue: limits.queue, changes: keys }, { origin: 'operator', copy: 0 })
  }

  private order(): void {
    const { topic } = this.scenario
    if (topic === null) return
    this.store.count('ordered')
    const { queue, partitions, change } = topic
    const changeTopic = (kind: 'register' | 'repartition', count: number): void => {
      const changes = [{ topic: queue, partitions: count, kind }]
      this.store.execute('topic.describe', { changes, backlogs: [] }, { origin: 'operator', copy: 0 })
    }
    changeTopic('register', partitions)
    if (change === null) return
    this.store.count('repartition')
    this.world.after(change.at, () => changeTopic('repartition', change.partitions))
  }

  private boot(index: number): void {
    const { scenario } = this
    this.incarnations += 1
    const process = this.world.process(`p${index}.${this.incarnations}`)
    const thread = this.world.process(`${process.name}.thread`)
    const faults = this.isHealed ? NO_FAULTS : scenario.faults
    // Half of the processes pace their ack-and-claim calls.
    const hasCostlyCalls = this.incarnations % 2 === 0
    const backend = new FaultyBackend(process, this.store, {
      faults,
      random: this.random.fork(),
      hasCostlyCalls,
      thread,
    })
    const client = connectWith({
      backend,
      clock: process,
      timers: process,
      random: this.random.fork(),
      options: {
        logger: this.logger,
        callDeadline: scenario.callDeadlineMs,
        ...{ keepCompleted: 'forever', keepCancelled: 'forever', keepDead: 'forever' },
      },
    })
    const incarnation: Incarnation = { process, thread, backend, client, workers: [] }
    this.alive[index] = incarnation
    for (let number = 1; number <= scenario.workers; number += 1) {
      void this.startWorker(incarnation, { id: `${process.name}.${number}`, concurrency: scenario.slots[index] ?? 1 })
    }
  }

  private async startWorker(
    { client, process, workers }: Incarnation,
    options: { readonly id: string; readonly concurrency: number },
  ): Promise<void> {
    const { scenario } = this
    let started: Worker | null = null
    const worker = await client.worker({
      ...options,
      queues: scenario.queues,
      ...{
        lease: scenario.leaseMs,
        maxBlocked: scenario.maxBlockedMs,
        poll: this.losesWakeUps ? scenario.pollMs : '1h',
        reap: scenario.reapMs,
        killGrace: scenario.killGraceMs,
      },
      handlers: [
        ...this.batchHandlers(process),
        ...[TASK, ...this.ownTypes].map((type) =>
          handle(type, (input, ctx) => {
            if (started !== null && started.activeJobs > started.concurrency) {
              this.report('I15', ctx.recordId, `${started.activeJobs} run at once in ${started.concurrency} slots`)
            }
            return this.handler(process, input, ctx)
          }),
        ),
      ],
    })
    started = worker
    workers.push(worker)
    worker.on('completed', ({ jobId }) => this.heard(jobId, 'completed'))
    worker.on('dead', ({ jobId }) => this.heard(jobId, 'dlq'))
    worker.on('cancelled', ({ jobId }) => this.heard(jobId, 'cancelled'))
    worker.on('error', (error) => this.noteError(error))
  }

  private batchHandlers(process: VirtualProcess): Handler[] {
    const { batch } = this.scenario.features
    if (batch === null) return []
    const runBatch = async (jobs: readonly BatchJob<Input, string>[], { signal, progress }: BatchContext) => {
      const problem = batchProblem(jobs, batch)
      if (problem !== null) this.report('batch', jobs[0]?.id ?? '', problem)
      if (jobs.length > 1) this.store.count('batch of several jobs')
      const runs = jobs.map(async (job) => {
        const { leaseEpoch } = claimOf(job)
        try {
          const ctx = { jobId: job.id, attempt: job.attempt, leaseEpoch, signal, progress }
          job.complete(await this.handler(process, job.input, ctx))
        } catch (error) {
          // The job stays unmarked, so it must fail with the error of the whole batch.
          if (error instanceof ThrownAtOnce) throw error
          job.fail(error)
        }
      })
      for (const result of await Promise.allSettled(runs)) if (result.status === 'rejected') throw result.reason
    }
    return [handleBatch(BATCH_TASK, runBatch, batch)]
  }

  /** An event may only report a change that is already stored. */
  private heard(job: string, state: string): void {
    const [stored = null] = this.store.read('job.get', { ids: [job] }).jobs
    if (stored?.state !== state)
      this.report('R30', job, `told as ${state} while stored as ${stored?.state ?? 'absent'}`)
  }

  private noteError(error: HoldfastError): void {
    this.store.count(`worker error ${error.code}`)
    if (error.code === 'INTERNAL') this.report('R35', '', `${error.message}: ${String(error.cause)}`)
  }

  private report(invariant: string, job: string, message: string): void {
    this.violations.push({ invariant, job, at: this.world.time, message })
  }

  private handler(process: VirtualProcess, input: Input, ctx: RunContext): Promise<string> | string {
    const { jobId: job, attempt, leaseEpoch: epoch } = ctx
    this.effects.push({ kind: 'start', at: this.world.time, job, attempt, epoch, payload: JSON.stringify(input) })
    const end = (result: NonNullable<Effect['result']>): void => {
      this.effects.push({ kind: 'end', at: this.world.time, job, attempt, epoch, result })
    }
    if (input.postponement !== null && !this.postponedJobs.has(job)) {
      const { scope, ms } = input.postponement
      this.postponedJobs.add(job)
      this.store.count(`postponed ${scope}`)
      end('postponed')
      throw scope === 'job' ? new Snooze(ms) : new RateLimited(ms, { scope })
    }
    const act = input.acts[Math.min(attempt, input.acts.length) - 1] ?? { kind: 'return' }
    // The output identifies the claim, so a result stored for another claim is detected.
    const output = String(epoch)
    if (act.kind === 'return') {
      end('returned')
      return output
    }
    if (act.kind === 'throw') {
      end('threw')
      throw new ThrownAtOnce('thrown at once')
    }
    return perform(act, process, ctx).then(
      () => {
        end('returned')
        return output
      },
      (error: unknown) => {
        end('threw')
        throw error
      },
    )
  }

  private featuresOf(ref: string | null): JobFeatures {
    return this.scenario.features.jobs[Number(ref?.slice(1))] as JobFeatures
  }

  private produce(job: PlannedJob, { isBatched, uniqueKey, postponement, update }: JobFeatures): void {
    const incarnation = this.alive[job.process]
    if (incarnation === null || incarnation === undefined) return
    const { ref, queue, key } = job
    this.produced.set(ref, { ref, queue, key, status: 'ambiguous', id: null })
    const recordResult = (status: Produced['status'], id: string | null): void => {
      this.produced.set(ref, { ref, queue, key, status, id })
    }
    const isInTopic = queue === this.scenario.topic?.queue
    const options = {
      ...(isInTopic ? { topic: queue, key: customerOf(ref) } : { queue, priority: job.priority }),
      traceId: ref,
      idempotencyKey: key,
      unique: key === null ? uniqueKey : null,
      concurrencyKey: concurrencyKeyOf(ref),
      ...{ delay: job.delayMs, maxAttempts: job.attempts, maxCrashes: this.scenario.maxCrashes },
      ...(job.timeoutMs === null ? {} : { timeout: job.timeoutMs }),
      ...(job.deadlineInMs === null ? {} : { deadline: this.store.clock.now() + job.deadlineInMs }),
      retry: retry.exponential({
        attempts: job.attempts,
        ...{ base: this.scenario.retryBaseMs, cap: this.scenario.retryCapMs },
      }),
    }
    const singleType = (job.ownLease === null ? undefined : this.ownTypes[job.ownLease]) ?? TASK
    const type = isBatched && !isInTopic ? BATCH_TASK : singleType
    if (this.ownTypes.includes(type)) this.store.count('own lease')
    const { client, process } = incarnation
    const input = { acts: job.acts, postponement, isUpdated: false }
    client.enqueue(type, input, options).then(
      ({ id, deduplicated }) => {
        recordResult('ok', id)
        if (update === null || deduplicated) return
        const changes = { input: { ...input, isUpdated: true }, delay: update.delayMs }
        process.set(() => this.expectTypedError(id, client.update(id, changes)), update.afterMs)
      },
      (error: unknown) => {
        const isDefinite = isHoldfastError(error) && error.details.outcome === 'notDone'
        this.store.count(isDefinite ? 'enqueue failed' : 'enqueue ambiguous')
        recordResult(isDefinite ? 'failed' : 'ambiguous', null)
      },
    )
  }

  private injectIncident(incident: Incident): void {
    if (this.isHealed) return
    this.store.count(incident.kind)
    switch (incident.kind) {
      case 'storeJump':
        this.store.jumpClock(incident.byMs)
        return
      case 'storeDown':
        this.store.isDown = true
        this.world.after(incident.forMs, () => {
          this.store.isDown = false
        })
        return
      case 'pauseLane':
        this.pauseQueue(incident)
        return
      case 'wallJump':
        this.alive[incident.process]?.process.jumpWallClock(incident.byMs)
        return
      case 'crash':
      case 'pause':
      case 'block':
      case 'stop':
        this.disturb(incident)
        return
      default:
        this.operate(incident)
    }
  }

  private disturb({
    kind,
    process: index,
    forMs,
  }: Extract<Incident, { readonly forMs: number; readonly process: number }>): void {
    const incarnation = this.alive[index]
    if (incarnation === null || incarnation === undefined || incarnation.process.isPaused) return
    const { process, thread } = incarnation
    if (kind === 'pause' || kind === 'block') {
      const stopped = kind === 'pause' ? [process, thread] : [process]
      for (const each of stopped) each.pause()
      this.world.after(forMs, () => {
        for (const each of stopped) each.resume()
      })
      return
    }
    this.alive[index] = null
    const reboot = (): void => {
      if (this.alive[index] === null) this.boot(index)
    }
    if (kind === 'crash') {
      process.kill()
      thread.kill()
      this.world.after(forMs, reboot)
      return
    }
    // Stop gracefully with half the time to drain, then start a new incarnation.
    void (async () => {
      await Promise.all(incarnation.workers.map((worker) => worker.stop({ deadline: forMs / 2 })))
      await incarnation.client.close()
      reboot()
    })()
  }

  /** Pauses and resumes the queue directly in the store, so that a network fault cannot leave it paused. */
  private pauseQueue({ queue, forMs }: Extract<Incident, { readonly queue: string }>): void {
    const set = (paused: boolean): void => {
      this.store.execute('queue.policy', { changes: [{ queue, paused }] }, { origin: 'operator', copy: 0 })
    }
    set(true)
    this.world.after(Math.min(forMs, this.scenario.healAt - this.world.time), () => set(false))
  }

  private operate({ kind, process, job }: Extract<Incident, { readonly job: number }>): void {
    const client = this.alive[process]?.client
    // Most jobs finish quickly, so a random pick would rarely be an unfinished job.
    const fits = kind === 'retryNow' ? ['scheduled', 'retry_wait'] : ['scheduled', 'queued', 'running', 'retry_wait']
    const live = this.dump().filter(({ state }) => fits.includes(state))
    const id = live[job % Math.max(1, live.length)]?.id ?? this.produced.get(`r${job}`)?.id
    if (client === undefined || id === null || id === undefined) return
    const done = kind === 'retryNow' ? client.retryNow(id) : client.cancel(id, { force: kind === 'cancelByForce' })
    this.expectTypedError(id, done)
  }

  private expectTypedError(id: string, call: Promise<unknown>): void {
    call.catch((error: unknown) => {
      if (!isHoldfastError(error) || error.category === 'internal') this.report('R35', id, String(error))
    })
  }

  private heal(): void {
    this.isHealed = true
    this.store.isDown = false
    this.alive.forEach((incarnation, index) => {
      if (incarnation === null) this.boot(index)
      else {
        incarnation.backend.faults = NO_FAULTS
        for (const each of [incarnation.process, incarnation.thread]) if (each.isPaused) each.resume()
      }
    })
  }

  private dump(): readonly (DumpedJob & { readonly output: unknown; readonly leaseEpoch: number | null })[] {
    const ids = [...new Set(this.store.facts.flatMap((fact) => (fact.kind === 'enqueue' ? [fact.result] : [])))]
    return this.store.read('job.get', { ids }).jobs.flatMap((job) => {
      if (job === null) return []
      const { id, queue, idempotencyKey: key, state, attempts, finishedAt, output, leaseEpoch } = job
      return [{ id, queue, key, state, attempts, finishedAt, output, leaseEpoch }]
    })
  }

  private isDrained(): boolean {
    return this.dump().every(({ state }) => isTerminal(state)) && this.world.time >= this.lastProduction
  }

  private isTimed(id: string): boolean {
    // The producer may not have received the reply.
    const made = this.store.facts.find((fact) => fact.kind === 'enqueue' && fact.job === id)
    const ref = made?.kind === 'enqueue' ? made.ref : null
    return this.scenario.jobs.some((job) => job.ref === ref && (job.timeoutMs !== null || job.deadlineInMs !== null))
  }

  /** A batch ends only with its slowest job, so a timeout or a shutdown can replace the error of a job in it. */
  private certainPostponementOf(ref: string | null): Postponement | null {
    const { isBatched, postponement } = this.featuresOf(ref)
    const { jobs, weather } = this.scenario
    const isTimed = jobs.some((job) => job.ref === ref && (job.timeoutMs !== null || job.deadlineInMs !== null))
    return isTimed || (isBatched && weather === 'storm') ? null : postponement
  }

  private get lastProduction(): number {
    return Math.max(...this.scenario.jobs.map(({ at }) => at)) + LOOK_MS
  }

  private judge(deadline: number): Outcome {
    const { counts } = this.store
    // A closure is a child job, and this model has no dependencies. It has only one rule: no worker gets it.
    const closures = new Set(
      this.store.facts.flatMap((fact) => (fact.kind === 'enqueue' && fact.isClosure ? fact.job : [])),
    )
    for (const { kind, job } of this.store.facts)
      if (kind === 'grant' && closures.has(job)) this.report('F24', job, 'records a cancellation, but was claimed')
    const facts = this.store.facts.filter(({ job }) => !closures.has(job))
    const dump = this.dump().filter(({ id }) => !closures.has(id))
    const run: Run = { facts, effects: this.effects, produced: [...this.produced.values()], dump }
    const { scenario } = this
    for (const failure of this.store.failures) this.report('R35', '', String(failure))
    for (const { id, state, output, leaseEpoch } of dump) {
      if (state === 'completed' && output !== JSON.stringify(String(leaseEpoch))) {
        this.report('I26', id, `holds the output ${String(output)}, completed by epoch ${leaseEpoch}`)
      }
    }
    const hasEnoughSlots = scenario.jobs.length <= Math.min(...scenario.slots)
    const pausesJobs = scenario.features.jobs.some(({ postponement }) => (postponement?.scope ?? 'job') !== 'job')
    // A topic ignores the key settings that its queue had before.
    const { limits: planned, topic } = scenario
    const limits =
      planned !== null && planned.queue === topic?.queue ? { ...planned, ratePerKey: null, keys: [] } : planned
    const applied = facts.filter(
      (fact) => fact.kind !== 'policy' || fact.key === undefined || fact.queue !== topic?.queue,
    )
    const violations = [
      ...this.violations,
      ...checkSafety({ ...run, facts: applied }, concurrencyKeyOf),
      ...checkUnique(run),
      ...checkUpdates(run),
      ...checkPostponements(run, (ref) => this.certainPostponementOf(ref), scenario.topic?.queue),
      ...checkNoneLost(run),
      ...checkLiveness(run, deadline),
      ...(limits === null ? [] : [...checkLimits(run, limits), ...checkRatePerKey(run, limits)]),
      ...(scenario.topic === null ? [] : checkOrder(run, scenario.topic)),
      ...(scenario.weather === 'cuts' ? checkNoneOrphaned(run) : []),
      ...(scenario.weather === 'blocks' ? checkNoneTaken(run, (id) => this.isTimed(id)) : []),
      ...(scenario.weather === 'calm' ? checkRunsExplained(run, { faultFree: true }) : []),
      ...(scenario.weather === 'calm' &&
      hasEnoughSlots &&
      !pausesJobs &&
      scenario.limits === null &&
      scenario.topic === null
        ? checkPunctual(run, {
            calmFrom: this.world.startMs,
            boundMs: 1.2 * scenario.pollMs + 3 * scenario.faults.delayMs + 10,
          })
        : []),
    ]
    const hash = createHash('sha256')
      .update(JSON.stringify([facts, this.effects, run.produced, dump]))
      .digest('hex')
    return { run, violations, counts, hash, virtualMs: this.world.time, events: this.world.eventsFired }
  }
}

type Task = JobContract<Input, Input, string>

const TASK: Task = defineJob('task')
const BATCH_TASK: Task = defineJob(BATCH_TYPE)

class ThrownAtOnce extends Error {}

async function perform(act: Act, process: VirtualProcess, ctx: RunContext): Promise<void> {
  const pass = (ms: number): Promise<void> =>
    new Promise((resolve) => {
      process.set(resolve, ms)
    })
  switch (act.kind) {
    case 'permanent':
      throw new PermanentError('no retry can help')
    case 'workThenThrow':
      await pass(act.ms)
      throw new Error('thrown after work')
    case 'progress':
      await pass(act.ms / 2)
      await ctx.progress({ half: true })
      await pass(act.ms / 2)
      return
    case 'untilSignal':
      await new Promise((_, reject) => {
        ctx.signal.addEventListener('abort', () => reject(ctx.signal.reason as Error))
      })
      return
    case 'work':
    case 'deaf':
      await pass(act.ms)
      return
    default:
      return
  }
}
