/**
 * A module host whose slots are the threads of one piscina pool. Each thread runs one task at a time, and piscina never
 * gets more tasks than it has threads, so a dying thread affects only its own task. Threads return outcomes as data, so
 * a rejection means that the thread died.
 *
 * A custom load balancer picks the thread for each task. That is how the host knows which thread a run is in, and how
 * it keeps tasks away from a thread that has reached `maxJobsPerThread` while its replacement starts.
 */
import { createRequire } from 'node:module'
import type { Worker } from 'node:worker_threads'
import type { Piscina } from 'piscina'
import type { LoadReply, RunReply, ThreadData } from '../../../workers/handler-protocol.ts'
import { queueMicrotask, succeedsWithin } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import type { Isolation } from '../../definitions/isolation.ts'
import { MODULE_URL, type WorkerRole, workerFile } from '../../worker-file.ts'
import {
  type HostOptions,
  IDLE_MS,
  ModuleHost,
  moduleInvalid,
  STOP_DEADLINE_MS,
  unsendableInput,
} from './module-host.ts'
import type { RunMessage } from './run-message.ts'
import { ThreadChannels } from './thread-channels.ts'
import { handlerEnvironment, inheritedFlags } from './thread-environment.ts'
import { crashOutcome, PoolRun, runMessage, withdrawnOutcome } from './thread-run.ts'

type Library = typeof import('piscina')
type Balancer = NonNullable<ConstructorParameters<typeof Piscina>[0]>['loadBalancer'] & {}

function resourceLimitOptions({ maxHeapMb, maxYoungHeapMb, stackMb }: Isolation): object {
  const limits = {
    ...(maxHeapMb === null ? {} : { maxOldGenerationSizeMb: maxHeapMb }),
    ...(maxYoungHeapMb === null ? {} : { maxYoungGenerationSizeMb: maxYoungHeapMb }),
    ...(stackMb === null ? {} : { stackSizeMb: stackMb }),
  }
  return Object.keys(limits).length === 0 ? {} : { resourceLimits: limits }
}

export class ThreadHost extends ModuleHost {
  readonly #piscina: Piscina
  /** The symbol under which piscina passes a task's own data to the load balancer. */
  readonly #queueOptions: symbol
  readonly #channels: ThreadChannels
  readonly #warmThreadCount: number
  /** The job count of each thread, tracked only with `maxJobsPerThread`, and the last run of each retiring thread. */
  readonly #jobCounts = new Map<number, number>()
  readonly #retiring = new Map<number, PoolRun>()
  #onPort: () => void = () => undefined

  constructor(options: HostOptions) {
    super(options)
    const { isolation, moduleUrls } = options
    this.#warmThreadCount = this.warmCount
    this.#channels = new ThreadChannels(this.runs, options.timers, () => this.#onPort())
    const { Piscina, queueOptionsSymbol } = loadPiscina()
    this.#queueOptions = queueOptionsSymbol
    this.#piscina = new Piscina({
      filename: workerFile(),
      name: 'onTask',
      argv: ['handler-worker' satisfies WorkerRole],
      minThreads: this.#warmThreadCount,
      maxThreads: options.slots,
      concurrentTasksPerWorker: 1,
      // 'sync' would stop the thread's event loop between tasks. It is also slower: with no-op tasks in bare piscina,
      // 64 in flight and 2 threads on 2 cores, disabled ran 33 k/s, sync 26 k/s and async 25 k/s (November 2026).
      atomics: 'disabled',
      idleTimeout: isolation.idleTimeoutMs ?? IDLE_MS,
      recordTiming: false,
      execArgv: inheritedFlags(),
      env: handlerEnvironment(process.env),
      workerData: { modules: moduleUrls, uses: options.uses } satisfies ThreadData,
      loadBalancer: this.#chooseThread,
      ...resourceLimitOptions(isolation),
    })
    // piscina rereads its options each time, so from now on the threads that are already running can time out too.
    if (isolation.idleTimeoutMs !== null) this.#piscina.options.minThreads = 0
    this.#piscina.on('message', (message: unknown) => this.#channels.accept(message))
    this.#piscina.on('error', (error: unknown) => {
      options.onIdleCrash(error)
      this.#failQueuedRuns(error)
    })
  }

  get size(): number {
    return this.#piscina.threads.length
  }

  async load(): Promise<void> {
    // Ports are counted as they arrive, because the first threads may time out before the last one has started.
    let portCount = this.#channels.count
    const allPortsArrived = new Promise<void>((resolve) => {
      this.#onPort = () => {
        portCount += 1
        if (portCount >= this.#warmThreadCount) resolve()
      }
    })
    for (const moduleIndex of this.options.moduleUrls.keys()) await this.#loadInAll(moduleIndex)
    if (portCount < this.#warmThreadCount) await allPortsArrived
  }

  /** A run that is still in piscina's queue while a thread starts ends immediately, without waiting for that thread. */
  abort(run: PoolRun): void {
    if (run.thread.id !== null) {
      this.#channels.abort(run)
      return
    }
    run.endTask()
    this.finishRun(run, withdrawnOutcome(run), 0)
  }

  protected send(run: PoolRun): void {
    const message = runMessage(run) as RunMessage & Record<symbol, PoolRun>
    message[this.#queueOptions] = run
    try {
      this.#piscina.run(message, { signal: run }).then(
        (reply: RunReply) => {
          this.#terminateIfRetiring(run)
          this.handleReply(run, reply)
        },
        (error: unknown) => this.#onDeath(run, error),
      )
    } catch (error) {
      // No thread could be created, but the task remains in piscina's queue. Emptying it makes it a no-op.
      Reflect.set(message, 'length', 0)
      this.#onDeath(run, error)
    }
  }

  protected terminate(run: PoolRun): Promise<void> | null {
    const thread = run.thread.id === null ? undefined : this.#threadOf(run.thread.id)
    const exited = thread && new Promise<void>((resolve) => thread.once('exit', () => resolve()))
    run.endTask()
    return exited ?? null
  }

  /** Tasks and service messages use different ports, so the remaining messages are handled before the outcome. */
  protected drainMessages(run: PoolRun, sentMessages: number | null): void {
    this.#channels.drain(run, sentMessages)
    if (run.abortReason !== null) this.#channels.forget(run)
  }

  /** If piscina has already given the thread its next run, the thread is left to finish that run. */
  protected discard(run: PoolRun): void {
    const { id } = run.thread
    const thread = id === null ? undefined : this.#threadOf(id)
    const hasAnotherRun = [...this.runs.values()].some((other) => other !== run && other.thread.id === id)
    if (thread === undefined || hasAnotherRun) return
    this.#markRetiring(thread, run)
    void thread.terminate()
  }

  protected onResized(): void {
    const { options } = this.#piscina
    options.maxThreads = this.slots + this.#retiring.size
    if (this.options.isolation.idleTimeoutMs === null) options.minThreads = this.warmCount
  }

  protected async terminateAll(): Promise<void> {
    const workers = this.#piscina.threads
    const haveExited = await succeedsWithin(this.#piscina.destroy(), STOP_DEADLINE_MS, this.options.timers)
    if (!haveExited) for (const worker of workers) worker.unref()
    this.#channels.close()
  }

  /** Sends one load task per warm thread. All of them are idle, so each gets exactly one. */
  async #loadInAll(moduleIndex: number): Promise<void> {
    const path = this.pathOf(moduleIndex)
    const replies = await Promise.all(
      Array.from({ length: this.#warmThreadCount }, () =>
        this.#piscina.run(moduleIndex).catch((error: unknown) => {
          const { message } = toFailure(error)
          throw moduleInvalid(path, `handler module ${path}: its thread died while loading it: ${message}`, error)
        }),
      ),
    )
    const problem = (replies as LoadReply[]).find((reply) => reply !== null)
    if (typeof problem === 'string') throw moduleInvalid(path, problem)
  }

  #threadOf(id: number): Worker | undefined {
    return this.#piscina.threads.find(({ threadId }) => threadId === id)
  }

  /** The load balancer: returns the thread for a task, or null if no thread is free. */
  readonly #chooseThread: Balancer = (task, workers) => {
    const freeThread = workers.find(
      (each) => each.currentUsage === 0 && !each.destroyed && !this.#retiring.has(each.id),
    )
    if (freeThread === undefined) return null
    const run: unknown = Reflect.get(task, this.#queueOptions)
    if (run instanceof PoolRun) {
      run.thread.id = freeThread.id
      this.#countJob(freeThread.id, run)
    }
    return freeThread
  }

  /**
   * Counts a job against `maxJobsPerThread`. A thread's last job starts a replacement, which loads while that job runs,
   * so capacity never drops.
   */
  #countJob(threadId: number, run: PoolRun): void {
    const { maxJobs } = this.options.isolation
    if (maxJobs === null) return
    const jobs = (this.#jobCounts.get(threadId) ?? 0) + 1
    this.#jobCounts.set(threadId, jobs)
    const thread = jobs < maxJobs ? undefined : this.#threadOf(threadId)
    if (thread === undefined) return
    this.#markRetiring(thread, run)
    queueMicrotask(() => this.#piscina.run(run.parts.module).catch(() => undefined))
  }

  /** Gives the thread no more runs, and raises the thread limit so that a replacement can start. */
  #markRetiring(thread: Worker, run: PoolRun): void {
    const { threadId } = thread
    this.#retiring.set(threadId, run)
    this.onResized()
    thread.once('exit', () => {
      this.#retiring.delete(threadId)
      this.#jobCounts.delete(threadId)
      this.onResized()
    })
  }

  /**
   * Terminates a retiring thread after its last run. piscina may assign that run before the previous one is reported.
   */
  #terminateIfRetiring(run: PoolRun): void {
    const { id } = run.thread
    if (this.#retiring.size === 0 || id === null || this.#retiring.get(id) !== run) return
    void this.#threadOf(id)?.terminate()
  }

  /** A killed run ends when its thread has exited, not when piscina rejects its task. */
  #onDeath(run: PoolRun, error: unknown): void {
    if (run.state === 'killed' || run.state === 'lost') return
    this.finishRun(run, uncloneableInputOutcome(run, error) ?? crashOutcome(run, error), null)
  }

  /**
   * Fails the runs in piscina's queue when no thread is left and none can be created. They would otherwise wait
   * forever.
   */
  #failQueuedRuns(error: unknown): void {
    if (this.#piscina.threads.length > 0) return
    for (const run of [...this.runs.values()]) {
      if (run.state !== 'sent') continue
      this.#onDeath(run, error)
      run.endTask()
    }
  }
}

/**
 * Loads piscina with `require` so that bundlers leave it out: it starts its threads from a file in its own package
 * folder. Throws DEPENDENCY_MISSING.
 */
function loadPiscina(): Library {
  try {
    return createRequire(MODULE_URL)('piscina') as Library
  } catch (cause) {
    throw new HoldfastError(
      'DEPENDENCY_MISSING',
      'handler threads need the package piscina, which is not bundled. Install it next to the bundle: npm install piscina@5',
      { details: { dependency: 'piscina', outcome: 'refused' }, cause },
    )
  }
}

/** piscina also rejects a task whose input cannot be cloned. Returns the outcome for that case, and null otherwise. */
function uncloneableInputOutcome(run: PoolRun, error: unknown): ReturnType<typeof unsendableInput> | null {
  if (!(error instanceof Error) || error.name !== 'DataCloneError') return null
  try {
    structuredClone(run.parts.task.input)
    return null
  } catch {
    return unsendableInput(run, error.message)
  }
}
