/** Runs one application through the public API, records what its handlers did, and applies the rules common to all jobs. */
import { isDeepStrictEqual } from 'node:util'
import {
  type ConnectOptions,
  type ContractOptions,
  defineJob,
  type EnqueueOptions,
  type Holdfast,
  handle,
  isHoldfastError,
  JOB_STATES,
  type JobContext,
  type JobContract,
  type JobState,
  retry,
} from 'holdfast'
import { pino } from 'pino'
import { WaitError } from '../../../support/wait.ts'
import type { Application, Job } from './application.ts'
import type { Environment, Process } from './environment.ts'
import { executeBlock, type Mutable } from './feature.ts'

export interface WorkerProcess extends Process {
  /** True from the moment the application starts to stop or kill the process. */
  isStopping: boolean
  /** True if the process had no time to store the state of its jobs. */
  wasKilled: boolean
}

/** One call of a handler. Retries, suspensions and restarts cause several executions with the same job id. */
export interface Execution {
  readonly job: Job
  readonly jobId: string
  /** Names the unit of work: the job's name, plus the tick if a schedule enqueued it. A replay has the same name. */
  readonly work: string
  readonly input: object
  readonly ctx: JobContext
  readonly process: WorkerProcess
  readonly startedAt: number
  /** Positions in the history, as returned by `Run.log`. */
  readonly start: number
  end: number | null
  outcome: 'returned' | 'threw' | 'aborted' | 'killed' | null
  /** Set if the outcome is `threw`. */
  error?: unknown
}

export interface Violation {
  readonly rule: string
  readonly detail: string
}

export const isFinished = (state: JobState): boolean => ['completed', 'cancelled', 'dlq'].includes(state)

/** Returns a `catch` callback that turns JOB_NOT_FOUND into null. Retention can remove any finished job. */
export function nullIfNotFound(error: unknown): null {
  if (isHoldfastError(error) && error.code === 'JOB_NOT_FOUND') return null
  throw error
}

export function groupBy<T>(values: readonly T[], keyOf: (value: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>()
  for (const value of values) groups.set(keyOf(value), [...(groups.get(keyOf(value)) ?? []), value])
  return groups
}

export const jobIdsOf = (executions: readonly { readonly jobId: string }[]): string[] => [
  ...new Set(executions.map(({ jobId }) => jobId)),
]

/** The interval at which the application polls the store. */
export const POLL_MS = 250

export const logger = pino({ level: 'silent' })

export class Run {
  readonly application: Application
  readonly environment: Environment
  readonly connectOptions: Mutable<ConnectOptions> = { logger }
  /** Retries and crashes never run out, so only a PermanentError can dead-letter a job. */
  readonly contractOptions: Mutable<ContractOptions> = { retry: retry.fixed(100, 300), maxCrashes: 100 }
  readonly workerOptions = { count: 1, concurrency: 6 }
  readonly workers: WorkerProcess[] = []
  readonly executions: Execution[] = []
  readonly violations: Violation[] = []
  readonly history: string[] = []
  /** The situations that the application reached. The test requires each of them in some application. */
  readonly reached = new Set<string>()
  /** Set when the API cannot reveal what happened to a job. The final checks are then skipped. */
  isInconclusive = false
  wasAnyWorkerKilled = false
  isOver = false
  durationMs = 0
  #operator!: Process
  #pendingTasks = 0
  readonly #startedAt: number
  readonly #contracts = new Map<Job, JobContract>()
  readonly #ids = new Map<Job, string>()
  readonly #labels = new Map<string, string>()

  constructor(application: Application, environment: Environment) {
    this.application = application
    this.environment = environment
    this.#startedAt = environment.now()
  }

  /** The client of the process that enqueues, signals, cancels and replays. It has no worker and never restarts. */
  get hf(): Holdfast {
    return this.#operator.hf
  }

  sleep(ms: number): Promise<void> {
    return this.#operator.sleep(ms)
  }

  contractOf(job: Job): JobContract {
    return this.#contracts.get(job) as JobContract
  }

  /** The id that `enqueueMany` returned. Replays and scheduled jobs have other ids. */
  idOf(job: Job): string {
    return this.#ids.get(job) as string
  }

  /** A short name for a job id, such as `job2#1`. */
  label(jobId: string, work = 'job'): string {
    const label = this.#labels.get(jobId) ?? `${work}#${this.#labels.size}`
    this.#labels.set(jobId, label)
    return label
  }

  /** Appends a line to the history and returns its position, which orders events that have the same timestamp. */
  log(text: string): number {
    return this.history.push(`${String(this.environment.now() - this.#startedAt).padStart(7)} ms  ${text}`)
  }

  expect(rule: string, holds: boolean, detail: string): void {
    if (holds || this.isOver) return
    this.violations.push({ rule, detail })
    this.log(`VIOLATION: ${detail}`)
  }

  /** Starts background work. The application does not finish before the work does. */
  spawn(task: () => Promise<void>): void {
    this.#pendingTasks += 1
    this.daemon(() => task().finally(() => (this.#pendingTasks -= 1)))
  }

  /** Starts background work that the application does not wait for. The work must stop when `isOver` is set. */
  daemon(task: () => Promise<void>): void {
    task().catch((error: unknown) => this.expect('API calls succeed', false, String(error)))
  }

  /** Polls until the job has finished. Returns null if retention has removed it. */
  async finalState(jobId: string): Promise<JobState | null> {
    for (; !this.isOver; await this.sleep(POLL_MS)) {
      const record = await this.hf.get(jobId)
      if (record === null || isFinished(record.state)) return record?.state ?? null
    }
    return null
  }

  isPrevented(job: Job): boolean {
    return this.application.features.some((feature) => feature.prevents?.(job, this))
  }

  async startWorker(index: number): Promise<void> {
    const { jobs, features } = this.application
    const process = {
      ...(await this.environment.startProcess(this.connectOptions)),
      isStopping: false,
      wasKilled: false,
    }
    this.workers[index] = process
    if (this.isOver) return process.kill()
    await process.hf.worker({
      handlers: [
        ...jobs.map((job) =>
          handle(this.contractOf(job), (input, ctx) => this.#execute(job, input as object, ctx, process)),
        ),
        ...features.flatMap((feature) => feature.handlers?.(this) ?? []),
      ],
      concurrency: this.workerOptions.concurrency,
      lease: this.environment.lease,
      // No handler blocks the event loop, so the thread that renews leases would only cost CPU.
      maxBlocked: 0,
    })
  }

  endExecution(execution: Execution, outcome: Execution['outcome'], reason = ''): void {
    if (execution.outcome !== null) return
    execution.outcome = outcome
    execution.end = this.log(`${this.label(execution.jobId)} ${outcome} ${reason}`)
  }

  async #execute(job: Job, input: object, ctx: JobContext, process: WorkerProcess): Promise<unknown> {
    const { recordId: jobId, scheduledFor, signal } = ctx
    const work = scheduledFor === null ? job.name : `${job.name}@${scheduledFor.getTime() - this.#startedAt}`
    const start = this.log(`${this.label(jobId, work)} starts`)
    const startedAt = this.environment.now()
    const execution: Execution = { job, jobId, work, input, ctx, process, startedAt, start, end: null, outcome: null }
    this.executions.push(execution)
    signal.addEventListener('abort', () => this.endExecution(execution, 'aborted', signal.reason?.code))
    const scope = { run: this, ctx, execution, path: '' }
    try {
      for (const trait of job.traits) await trait.beforeHandler?.(scope)
      await executeBlock(job.statements, scope, 's')
      // A handler that has been aborted must not report success, or the history would miss the completion.
      signal.throwIfAborted()
    } catch (error) {
      if (execution.outcome === null) execution.error = error
      this.endExecution(execution, 'threw', String(error))
      this.expect('API calls succeed', !(error instanceof TypeError), `${this.label(jobId)} threw ${error}`)
      throw error
    }
    this.endExecution(execution, 'returned')
    return { work, jobId }
  }

  async play(): Promise<this> {
    await this.environment.drive(this.#play())
    return this
  }

  async #play(): Promise<void> {
    try {
      await this.#start()
      await this.environment.watch(this.#waitUntilIdle(), () => this.history.length)
      this.durationMs = this.environment.now() - this.#startedAt
      if (this.violations.length > 0 || this.isInconclusive) return
      for (const feature of this.application.features) await feature.check?.(this)
      await this.#checkJobs()
    } catch (error) {
      if (error instanceof WaitError) throw new WaitError(`${error.message}\n${await this.#describeStall()}`)
      this.expect('API calls succeed', false, String(error))
    } finally {
      this.isOver = true
      await Promise.all([this.#operator, ...this.workers].map((process) => process?.kill()))
    }
  }

  async #start(): Promise<void> {
    const { features, settings, jobs } = this.application
    for (const feature of features) Object.assign(this.connectOptions, feature.connect)
    for (const setting of settings) setting.configure?.(this)
    const requests = jobs.map((job) => {
      const contract = { ...this.contractOptions }
      const enqueue: Mutable<EnqueueOptions> = {}
      for (const trait of job.traits) trait.configure?.(job, { contract, enqueue }, this)
      this.#contracts.set(job, defineJob(job.name, contract))
      return { job: this.contractOf(job), input: {}, as: job.name, options: enqueue }
    })
    this.#operator = await this.environment.startProcess(this.connectOptions)
    for (const job of jobs) for (const trait of job.traits) await trait.setUp?.(job, this)
    for (let index = 0; index < this.workerOptions.count; index++) await this.startWorker(index)
    for (const [index, { id }] of (await this.hf.enqueueMany(requests)).entries()) {
      const job = jobs[index] as Job
      this.#ids.set(job, id)
      this.label(id, job.name)
    }
    for (const setting of settings) this.spawn(async () => setting.operate?.(this))
    for (const job of jobs) for (const trait of job.traits) this.spawn(async () => trait.operate?.(job, this))
  }

  /** Counts are not a snapshot on every store, so the application must look idle twice with no event in between. */
  async #waitUntilIdle(): Promise<void> {
    let idleAt: number | null = null
    while (this.violations.length === 0 && !this.isOver) {
      await this.sleep(2 * POLL_MS)
      const position = this.history.length
      const isIdle = this.#pendingTasks === 0 && (await this.#unfinishedStates()).length === 0
      if (isIdle && idleAt === this.history.length) return
      idleAt = isIdle ? position : null
      if (this.environment.now() - this.#startedAt > this.environment.limitMs)
        this.expect('every job finishes', false, await this.#describeStall())
    }
  }

  async #unfinishedStates(): Promise<JobState[]> {
    const { counts } = await this.hf.stats()
    return JOB_STATES.filter((state) => !isFinished(state) && counts[state] > 0)
  }

  async #describeStall(): Promise<string> {
    const lines = ['the application did not finish']
    for (const state of await this.#unfinishedStates())
      for (const { id, type } of (await this.hf.list({ state })).jobs)
        lines.push(`${this.label(id, type)} is ${state}: ${(await this.hf.explain(id))?.summary}`)
    return lines.join('\n  ')
  }

  async #checkJobs(): Promise<void> {
    const byWork = groupBy(this.executions, ({ work }) => work)
    for (const job of this.application.jobs) {
      if (this.isPrevented(job)) byWork.delete(job.name)
      else byWork.set(job.name, byWork.get(job.name) ?? [])
    }
    for (const [work, executions] of byWork) {
      const returned = executions.filter(({ outcome }) => outcome === 'returned')
      const ids = jobIdsOf(returned)
      this.expect('each job completes once', ids.length === 1, `${work} completed as ${ids.length} jobs`)
      this.expect(
        'a handler that returned runs again only after a restart',
        returned.every(
          ({ jobId, start, process }) =>
            process.isStopping || !executions.some((later) => later.jobId === jobId && later.start > start),
        ),
        `${work} ran again after it had returned`,
      )
      for (const jobId of ids) await this.#checkOutput(work, jobId)
    }
  }

  async #checkOutput(work: string, jobId: string): Promise<void> {
    const record = await this.hf.get(jobId)
    // With short retention the record may be gone, or may remain without its output because something else needs it.
    const hasExpired = this.connectOptions.retention?.completed !== undefined && record?.hasOutput !== true
    const isReadable =
      record === null
        ? hasExpired
        : record.state === 'completed' && (hasExpired || isDeepStrictEqual(record.output, { work, jobId }))
    const found = record === null ? 'missing' : `${record.state} with the output ${JSON.stringify(record.output)}`
    this.expect('the output of a completed job is readable', isReadable, `${this.label(jobId)} is ${found}`)
  }
}
