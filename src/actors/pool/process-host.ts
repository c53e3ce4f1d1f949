/**
 * A module host whose slots are child processes. Each process runs one attempt at a time and can always be killed. A
 * process that dies fails only its own attempt, and the next attempt gets a fresh process.
 */
import type { RunReply } from '../../../workers/handler-protocol.ts'
import { succeedsWithin } from '../../core/clock.ts'
import { toFailure } from '../../core/failure.ts'
import type { Failure } from '../../core/job.ts'
import { HandlerProcess, type ProcessListener } from './handler-process.ts'
import {
  type HostOptions,
  IDLE_MS,
  ModuleHost,
  moduleInvalid,
  STOP_DEADLINE_MS,
  unsendableInput,
} from './module-host.ts'
import { crashOutcome, type PoolRun } from './thread-run.ts'

/** How long a disconnected process gets to exit before it is killed. */
const EXIT_GRACE_MS = 1_000

export class ProcessHost extends ModuleHost implements ProcessListener {
  readonly #children = new Set<HandlerProcess>()
  /** A stack: the most recently freed process is reused first, so that the others can reach their idle timeout. */
  readonly #idle: HandlerProcess[] = []
  readonly #idleTimers = new Map<HandlerProcess, unknown>()
  #isStopped = false

  constructor(options: HostOptions) {
    super(options)
    for (let count = 0; count < this.warmCount; count += 1) this.#idle.push(this.#spawn())
  }

  get size(): number {
    return [...this.#children].filter(({ isEnding }) => !isEnding).length
  }

  async load(): Promise<void> {
    const children = [...this.#children]
    for (const moduleIndex of this.options.moduleUrls.keys()) {
      const path = this.pathOf(moduleIndex)
      const failOnExit = async (child: HandlerProcess): Promise<never> => {
        await child.exited
        const { message } = child.exitReason
        throw moduleInvalid(path, `handler module ${path}: its process died while loading it: ${message}`)
      }
      const problems = await Promise.all(
        children.map((child) => Promise.race([child.load(moduleIndex), failOnExit(child)])),
      )
      const problem = problems.find((each) => each !== null)
      if (typeof problem === 'string') throw moduleInvalid(path, problem)
    }
    for (const child of children) this.#armIdleTimer(child)
  }

  abort(run: PoolRun): void {
    this.#childOf(run)?.abort(run)
  }

  protected send(run: PoolRun): void {
    this.#assign(run, this.#takeIdle() ?? this.#spawn())
  }

  #assign(run: PoolRun, child: HandlerProcess): void {
    try {
      child.start(run)
    } catch (error) {
      this.#makeIdle(child)
      this.finishRun(run, unsendableInput(run, toFailure(error).message), 0)
      return
    }
    // If this is the process's last job, its replacement loads the module while the job runs.
    if (this.#hasReachedMaxJobs(child)) this.#spawnSuccessor(run)
  }

  protected terminate(run: PoolRun): Promise<void> | null {
    const child = this.#childOf(run)
    child?.kill()
    return child?.exited ?? null
  }

  /** A process has one ordered channel, so an outcome never overtakes a message. */
  protected drainMessages(): void {}

  /** `onReply` has already ended the process. */
  protected discard(): void {}

  protected onResized(): void {
    for (const child of [...this.#idle]) {
      if (this.#children.size <= this.slots) return
      this.#dismiss(child)
    }
  }

  protected async terminateAll(): Promise<void> {
    this.#isStopped = true
    const children = [...this.#children]
    for (const child of children) {
      if (this.#idle.includes(child)) this.#dismiss(child)
      else child.kill()
    }
    const exited = Promise.all(children.map((child) => child.exited))
    if (await succeedsWithin(exited, STOP_DEADLINE_MS, this.options.timers)) return
    for (const child of children) child.kill()
  }

  onReply(child: HandlerProcess, run: PoolRun, reply: RunReply): void {
    const [_sentCount, _output, _failure, _omitted, isUnloaded] = reply
    if (isUnloaded === true || this.#isStopped || this.#hasReachedMaxJobs(child) || child.isEnding) child.end()
    else this.#makeIdle(child)
    this.handleReply(run, reply)
  }

  /** Kills a disconnected process that does not exit, for example because a handler keeps it busy. */
  onDisconnect(child: HandlerProcess): void {
    const { timers } = this.options
    const timer = timers.set(() => child.kill(), EXIT_GRACE_MS, true)
    void child.exited.then(() => timers.clear(timer))
  }

  onExit(child: HandlerProcess, run: PoolRun | null, error: Failure): void {
    this.#children.delete(child)
    const wasIdle = this.#removeFromIdle(child)
    if (run !== null) {
      if (run.state === 'sent') this.finishRun(run, crashOutcome(run, error), null)
    } else if (wasIdle && !this.#isStopped) this.options.onIdleCrash(new Error(error.message, { cause: error }))
  }

  /**
   * Resends the run to a fresh process. This happens at most once, because a fresh process that dies fails its attempt.
   */
  onExitBeforeStart(child: HandlerProcess, run: PoolRun): void {
    if (this.#isStopped || run.state !== 'sent') {
      this.onExit(child, run, child.exitReason)
      return
    }
    this.#children.delete(child)
    try {
      this.#assign(run, this.#spawn())
    } catch (error) {
      this.finishRun(run, crashOutcome(run, error), null)
    }
  }

  #spawn(): HandlerProcess {
    const child = new HandlerProcess(this.options, this)
    this.#children.add(child)
    return child
  }

  #hasReachedMaxJobs({ jobCount }: HandlerProcess): boolean {
    const { maxJobs } = this.options.isolation
    return maxJobs !== null && jobCount >= maxJobs
  }

  #spawnSuccessor(run: PoolRun): void {
    if (this.#idle.length > 0) return
    const successor = this.#spawn()
    this.#idle.push(successor)
    void successor.load(run.parts.module).then((problem) => {
      if (problem === null) this.#armIdleTimer(successor)
      else if (this.#idle.includes(successor)) this.#dismiss(successor)
    })
  }

  #childOf(run: PoolRun): HandlerProcess | undefined {
    for (const child of this.#children) if (child.isRunning(run)) return child
    return undefined
  }

  #takeIdle(): HandlerProcess | undefined {
    for (let child = this.#idle.pop(); child !== undefined; child = this.#idle.pop()) {
      this.#removeFromIdle(child)
      if (!child.isEnding) return child
    }
    return undefined
  }

  #makeIdle(child: HandlerProcess): void {
    this.#idle.push(child)
    this.#armIdleTimer(child)
  }

  /** Starts the idle timeout of a process. Call it only once the process has loaded its modules. */
  #armIdleTimer(child: HandlerProcess): void {
    const { timers, isolation } = this.options
    const isKeptWarm = isolation.idleTimeoutMs === null && this.#children.size <= this.warmCount
    if (isKeptWarm || !this.#idle.includes(child)) return
    const idleMs = isolation.idleTimeoutMs ?? IDLE_MS
    const timer = timers.set(() => this.#dismiss(child), idleMs, true)
    this.#idleTimers.set(child, timer)
  }

  #dismiss(child: HandlerProcess): void {
    this.#removeFromIdle(child)
    child.end()
  }

  #removeFromIdle(child: HandlerProcess): boolean {
    this.options.timers.clear(this.#idleTimers.get(child))
    this.#idleTimers.delete(child)
    const index = this.#idle.indexOf(child)
    if (index >= 0) this.#idle.splice(index, 1)
    return index >= 0
  }
}
