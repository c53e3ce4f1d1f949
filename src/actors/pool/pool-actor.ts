/**
 * All threads and processes that run handler modules. It creates one host for each pool before the first
 * claim. The worker's supervisor starts and stops it, and handler calls use `run`.
 *
 * Handlers with the same `inThread` options share a pool. A module gets a pool of its own if it exports `setup`, or if
 * one of its handlers has a `concurrency`, `holds` or a device, or loads on demand. Otherwise every shared member
 * would load a model.
 */
import { fileURLToPath } from 'node:url'
import type { Timers } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import { groupBy } from '../../core/values/chunks.ts'
import { environmentFor } from '../../definitions/environment.ts'
import type { ThreadHandler } from '../../definitions/handler.ts'
import { NO_RESOURCES } from '../../definitions/resources.ts'
import { runsTasks } from '../../rules/entities/task.ts'
import { DevicePool } from './device-pool.ts'
import { HandlerProcess, type ProcessOptions } from './handler-process.ts'
import { HandlerThread } from './handler-thread.ts'
import { LostSlots } from './lost-slots.ts'
import { canMeasureMemory, MemoryMonitor } from './memory-monitor.ts'
import type { Model } from './model.ts'
import { ModuleFailures } from './module-failures.ts'
import { type HostOptions, ModuleHost } from './module-host.ts'
import type { PoolMember } from './pool-member.ts'
import { ProgramWatcher } from './program-watcher.ts'
import type { ThreadServices } from './run-services.ts'
import type { ThreadOutcome, ThreadRun, ThreadTask } from './thread-run.ts'

export type PoolHandler = Pick<ThreadHandler, 'module' | 'isolation' | 'entity' | 'needs' | 'concurrency'>
type Handlers<Entry> = readonly [Entry, ...Entry[]]

export interface PoolOptions<Entry = PoolHandler>
  extends Partial<Pick<HostOptions, 'warn' | 'onIdleCrash' | 'devices'>> {
  /** The maximum number of threads or processes in each pool. */
  readonly threads: number
  readonly timers: Timers
  readonly modules: readonly Entry[]
  readonly metrics?: ProcessOptions['metrics']
  readonly onLateReturn?: ProcessOptions['onLateReturn']
  readonly lateServices?: ProcessOptions['lateServices']
  /** Returns how many attempts of a handler can run at once, apart from the limit of slots. */
  readonly maxRunning?: (handler: Entry) => number
  /** Records the threads and processes that cannot be terminated. */
  readonly lost?: LostSlots
  /** Called when a job type whose module did not load may be tried again. */
  readonly onRetry?: () => void
  /** Called at the end of `start`, with the handlers whose module is a model. */
  readonly onStarted?: (models: ReadonlyMap<Entry, Model>) => void
}

/** The state of one pool. */
export interface PoolStatus<Entry> {
  readonly handlers: Handlers<Entry>
  /** The number of threads or processes, and how many of them run a job. */
  readonly size: number
  readonly running: number
  readonly limit: number
  /** The resident memory of the processes and their programs. Null for threads, and where it cannot be measured. */
  readonly memoryMb: number | null
  readonly skippedFlags: readonly string[]
}

interface Route<Entry> {
  readonly handler: Entry
  readonly moduleIndex: number
  readonly host: ModuleHost
}

/** The part of the pool that attempts use. */
export type JobPool = Pick<PoolActor, 'run' | 'moduleFailures'>

const ignore = (): void => undefined

const SLOW_SETUP_MS = 1_000

const loadsOnDemand = ({ isolation }: PoolHandler): boolean => isolation.load === 'onDemand'

/**
 * Claims skip the jobs of a model, which makes the store rewrite their backlog. That is not worthwhile for a quick
 * `setup()`, such as one that opens a connection, unless the module can be unloaded or claims skip its jobs anyway.
 */
function isModel(handlers: Handlers<PoolHandler>, { footprint }: ModuleHost, setupMs: number | null): boolean {
  // The events of a machine are claimed beyond all limits, so its pool has to load on demand.
  if (handlers.some(runsTasks)) return false
  if (handlers.some(loadsOnDemand)) return true
  const isLimited = ({ needs, concurrency, isolation }: PoolHandler): boolean =>
    needs !== undefined || concurrency !== undefined || isolation.idleTimeoutMs !== null
  return footprint !== null || (setupMs !== null && (setupMs >= SLOW_SETUP_MS || handlers.some(isLimited)))
}

export class PoolActor<Entry extends PoolHandler = PoolHandler> {
  readonly name = 'pool'
  readonly moduleFailures: ModuleFailures
  readonly #options: PoolOptions<Entry>
  readonly #shared: Omit<ProcessOptions, 'isolation' | 'flags'> & Pick<HostOptions, 'devices' | 'lost' | 'onIdleCrash'>
  readonly #hosts = new Set<ModuleHost>()
  readonly #models = new Map<Entry, Model>()
  /** By module URL. */
  readonly #routes = new Map<string, Route<Entry>[]>()
  #state: 'new' | 'started' | 'stopped' = 'new'

  constructor(options: PoolOptions<Entry>) {
    const { timers, modules, warn = ignore, onIdleCrash = ignore } = options
    this.#options = options
    this.moduleFailures = new ModuleFailures(timers, () => options.onRetry?.())
    const onWatcherError = (error: unknown): void =>
      warn(
        { code: 'PROGRAMS_UNWATCHED' },
        `the watcher that ends programs after a crash has failed: ${toFailure(error).message}`,
      )
    if (modules.some(({ isolation }) => isolation.maxMemoryMb !== null) && !canMeasureMemory())
      warn({ code: 'MEMORY_LIMIT_UNENFORCED' }, 'maxMemoryMb cannot stop a running job, because /proc is not readable')
    this.#shared = {
      ...{ timers, warn, onIdleCrash, memory: new MemoryMonitor(timers), watcher: new ProgramWatcher(onWatcherError) },
      devices: options.devices ?? new DevicePool(NO_RESOURCES),
      lost: options.lost ?? new LostSlots(),
      metrics: options.metrics,
      onLateReturn: options.onLateReturn,
      lateServices: options.lateServices,
      modules: [...new Set(modules.map(({ module }) => module.href))],
      uses: modules.map(({ module, entity }) => ({
        href: module.href,
        entity: entity && { name: entity.name, version: entity.version, job: { queue: entity.job.queue } },
      })),
    }
  }

  /**
   * Starts the first threads and processes and loads the modules that do not load on demand, including their
   * `setup()`. On failure it stops them all and throws HANDLER_MODULE_INVALID with the path of the file.
   */
  async start(): Promise<void> {
    if (this.#state === 'new') this.#state = 'started'
    const byModule = groupBy(this.#options.modules, (handler) => `${this.#keyOf(handler)}\n${handler.module.href}`)
    const pools = groupBy([...byModule], ([key, handlers]) =>
      this.#isDedicated(handlers) ? key : this.#keyOf(handlers[0]),
    )
    try {
      await Promise.all([...pools.values()].map((modules) => this.#open(modules.map(([, handlers]) => handlers))))
    } catch (error) {
      await this.stop()
      throw error
    }
    this.#options.onStarted?.(this.#models)
  }

  /** A shutdown must not wait for a `setup()`, which can take minutes. */
  cancelStart(): Promise<void> {
    return this.stop()
  }

  /** Unlike a module that has loaded at startup, such a module may never load. */
  get hasOnDemandModules(): boolean {
    return this.#options.modules.some(loadsOnDemand)
  }

  /** The current number of threads and processes. */
  get size(): number {
    return [...this.#hosts].reduce((sum, host) => sum + host.members.length, 0)
  }

  /** Measures the memory of all handler processes, so call it sparingly. */
  status(): readonly PoolStatus<Entry>[] {
    const memoryOf = (member: PoolMember): number =>
      member instanceof HandlerProcess && process.platform !== 'win32'
        ? this.#shared.memory.residentMb(member)
        : Number.NaN
    return [...this.#handlersByHost()].map(([{ members, running, limit, skippedFlags }, handlers]) => {
      const memoryMb = members.reduce((sum, member) => sum + memoryOf(member), 0)
      const isMeasured = handlers[0].isolation.kind === 'process' && !Number.isNaN(memoryMb)
      return { handlers, size: members.length, running, limit, memoryMb: isMeasured ? memoryMb : null, skippedFlags }
    })
  }

  run(task: ThreadTask, services: ThreadServices): ThreadRun {
    const failure = this.moduleFailures.blockedBy(task.job.type, task.module)
    if (failure !== null) return finishedRun({ kind: 'unloaded', failure })
    const route = this.#routes
      .get(task.module.href)
      ?.find(({ handler }) => handler.isolation.key === task.isolation.key && handler.needs === task.needs)
    return route?.host.run(route.moduleIndex, task, services) ?? this.#rejectedRun(task)
  }

  /** Sets the limit of every pool from the worker's slots and the limits of its handlers. Running attempts continue. */
  resize(slots: number): void {
    for (const [host, handlers] of this.#handlersByHost()) host.resize(this.#limitOf(handlers, slots))
  }

  /**
   * Ends all threads and processes, so that none keeps this process alive. Idle ones run their `teardown()`. Running
   * attempts crash, and queued ones fail with SHUTTING_DOWN.
   */
  async stop(): Promise<void> {
    this.#state = 'stopped'
    this.moduleFailures.stop()
    this.#routes.clear()
    await Promise.all([...this.#hosts].map((host) => host.stop()))
  }

  #handlersByHost(): ReadonlyMap<ModuleHost, Handlers<Entry>> {
    const routes = groupBy([...this.#routes.values()].flat(), ({ host }) => host)
    const handlersOf = ([first, ...others]: Handlers<Route<Entry>>): Handlers<Entry> => [
      first.handler,
      ...others.map(({ handler }) => handler),
    ]
    return new Map([...routes].map(([host, ofHost]) => [host, handlersOf(ofHost)]))
  }

  /** Handlers can share a member only if it would get the same devices and the same environment for each of them. */
  #keyOf({ isolation, needs }: Entry): string {
    const relevantNeeds = typeof isolation.env === 'function' ? needs : this.#shared.devices.footprintOf({ needs })
    return `${isolation.key}\n${Object.entries(relevantNeeds ?? {}).sort()}`
  }

  #isDedicated(handlers: Handlers<Entry>): boolean {
    const { devices } = this.#shared
    return handlers.some(
      (handler) => loadsOnDemand(handler) || handler.concurrency !== undefined || devices.footprintOf(handler) !== null,
    )
  }

  /**
   * Opens one pool, given the handlers of each of its modules. Only an import shows whether a module exports `setup`.
   * The modules are therefore loaded in one member first, which leaves the pool together with such a module.
   */
  async #open(modules: readonly Handlers<Entry>[]): Promise<void> {
    const [first] = modules
    if (first === undefined) return
    const isDedicated = this.#isDedicated(first)
    const host = this.#createHost(first, isDedicated)
    if (loadsOnDemand(first[0])) {
      host.assign(this.#indexOf(first[0]))
      this.#addRoutes(first, host)
      this.#addIfModel(first, host, null)
      return
    }
    const sharing: Handlers<Entry>[] = []
    let member: PoolMember | null = null
    for (const handlers of modules) {
      const [loaded, setupMs] = await this.#preload(host, handlers, member)
      const ownHost = isDedicated ? host : setupMs !== null && this.#createHost(handlers, true)
      member = ownHost ? null : loaded
      if (ownHost) ownHost.adopt(loaded, host)
      else sharing.push(handlers)
      this.#addRoutes(handlers, ownHost || host)
      if (ownHost) this.#addIfModel(handlers, ownHost, setupMs)
    }
    const warmUp = async (start: PoolMember | null): Promise<void> => {
      let warm = start
      for (const handlers of sharing)
        if (warm?.loadedModules.has(this.#indexOf(handlers[0])) !== true)
          [warm] = await this.#preload(host, handlers, warm)
      if (warm !== null) host.adopt(warm, host)
    }
    await Promise.all(Array.from({ length: host.warmCount }, (_, index) => warmUp(index === 0 ? member : null)))
  }

  #addIfModel(handlers: Handlers<Entry>, host: ModuleHost, setupMs: number | null): void {
    if (isModel(handlers, host, setupMs)) for (const handler of handlers) this.#models.set(handler, host)
  }

  #preload(host: ModuleHost, [handler]: Handlers<Entry>, member: PoolMember | null): ReturnType<ModuleHost['preload']> {
    return host.preload(this.#indexOf(handler), fileURLToPath(handler.module), member)
  }

  #limitOf(handlers: Handlers<Entry>, slots: number): number {
    const total = handlers.reduce((sum, handler) => sum + (this.#options.maxRunning?.(handler) ?? slots), 0)
    // The dispatcher's event slot needs a member while promises use all others.
    return Math.min(slots, total) + (handlers.some(runsTasks) ? 1 : 0)
  }

  #indexOf({ module }: Entry): number {
    return this.#shared.modules.indexOf(module.href)
  }

  #addRoutes(handlers: Handlers<Entry>, host: ModuleHost): void {
    const { href } = handlers[0].module
    const routes = handlers.map((handler) => ({ handler, moduleIndex: this.#indexOf(handler), host }))
    if (this.#state === 'started') this.#routes.set(href, [...(this.#routes.get(href) ?? []), ...routes])
  }

  #createHost(handlers: Handlers<Entry>, isDedicated: boolean): ModuleHost {
    if (this.#state === 'stopped') throw notRunning()
    const [{ isolation, needs }] = handlers
    const options = { ...this.#shared, isolation }
    const Member = isolation.kind === 'thread' ? HandlerThread : HandlerProcess
    const host = new ModuleHost({
      ...{ ...options, isDedicated, moduleFailures: this.moduleFailures },
      limit: this.#limitOf(handlers, this.#options.threads),
      footprint: options.devices.footprintOf(handlers[0]),
      createMember: (devices, listener, flags) =>
        new Member(
          { ...options, flags },
          environmentFor(isolation.env, { ...isolation.holds, ...needs, ...devices?.names }),
          listener,
        ),
    })
    this.#hosts.add(host)
    return host
  }

  #rejectedRun(task: ThreadTask): ThreadRun {
    const message = `handler module ${task.module.href} is not registered with these isolation options`
    const refusal = this.#state === 'started' ? new HoldfastError('HANDLER_MODULE_INVALID', message) : notRunning()
    return finishedRun({ kind: 'failed', failure: toFailure(refusal) })
  }
}

const notRunning = (): HoldfastError => new HoldfastError('CLOSED', 'the pool of handler threads is not running')

/** Returns a run that has finished without ever reaching a thread. */
const finishedRun = (outcome: ThreadOutcome): ThreadRun => ({
  outcome: Promise.resolve(outcome),
  programSignalledAt: null,
  abort: ignore,
  kill: ignore,
})
