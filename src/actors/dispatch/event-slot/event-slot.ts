/**
 * One extra slot for the events, timers, results and cancellations of machines. It opens while tasks (promises) alone
 * use up a concurrency limit, because those tasks may run until an event cancels them.
 *
 * The slot has its own claims, which name only machines and lift the store's filled limits. A claim cannot tell tasks
 * from events, so a task that it returns is postponed. The slot polls, so that workers with room get such tasks first.
 */
import type { ClaimResult, LiftedLimits } from '../../../backends/protocol/index.ts'
import type { TimerHandle } from '../../../core/clock.ts'
import { isTask, runsTasks } from '../../../entities/task.ts'
import type { JobActor } from '../../attempt/job-actor.ts'
import type { Admission } from '../admission/admission.ts'
import type { AnyHandler, Capacity } from '../admission/capacity.ts'
import type { DispatcherOptions } from '../dispatcher-options.ts'
import { FilledLimits, NONE_FILLED } from './filled-limits.ts'
import { type PostponedTask, PostponedTasks } from './postponed-tasks.ts'

/** Tasks that are shorter than this never open the slot. */
const CHECK_INTERVAL_MS = 200
/** A check may list all running jobs of a queue, so a slow check is followed by a pause of this many times its length. */
const PAUSE_FACTOR = 10
const PAUSE_MAX_MS = 2_000

interface Host {
  readonly capacity: Capacity
  readonly admission: Admission
  wake(queue?: string): void
}

export interface EventClaim {
  readonly queue: string
  readonly machines: readonly AnyHandler[]
  readonly lifted: LiftedLimits
}

/** True if one of the limits applies to a job with this key. */
export const appliesTo = ({ queue, keys }: LiftedLimits, key: string | undefined): boolean =>
  queue || (key !== undefined && keys.includes(key))

export class EventSlot {
  readonly postponed: PostponedTasks
  readonly #machines: readonly AnyHandler[]
  readonly #queues: Set<string>
  readonly #tasks = new Set<JobActor>()
  readonly #limitedQueues = new Map<string, FilledLimits>()
  /** The queues that may have an event for this slot. */
  readonly #dueQueues = new Set<string>()
  /** The job that runs in the slot or is being postponed, until the store has its ack. */
  #occupant: JobActor | null = null
  #hasTaskFinishedSinceClaim = false
  #timer: TimerHandle = null
  #state: 'idle' | 'checking' | 'stopped' = 'idle'

  /** Returns null for a worker without machines. */
  static for(options: DispatcherOptions, host: Host): EventSlot | null {
    return options.env.handlers.values().some(runsTasks) ? new EventSlot(options, host) : null
  }

  private constructor(
    private readonly options: DispatcherOptions,
    private readonly host: Host,
  ) {
    const { env, queues } = options
    this.#machines = env.handlers.values().filter(runsTasks)
    this.#queues = new Set(queues.filter((queue) => this.#machines.some(({ contract }) => contract.queue === queue)))
    this.postponed = new PostponedTasks(env, (queue) => host.wake(queue))
  }

  get isOccupied(): boolean {
    return this.#occupant !== null
  }

  stop(): void {
    this.#state = 'stopped'
    this.options.env.timers.clear(this.#timer)
  }

  /** True if `nextClaim` would return a claim. */
  get isClaimDue(): boolean {
    return this.#nextQueue() !== undefined
  }

  nextClaim(): EventClaim | null {
    const queue = this.#nextQueue()
    if (queue === undefined) return null
    this.#dueQueues.delete(queue)
    this.#hasTaskFinishedSinceClaim = false
    return { queue, machines: this.#loadedMachines, lifted: this.#filledIn(queue) }
  }

  claimAgain(queues: Iterable<string>): void {
    for (const queue of queues) this.#dueQueues.add(queue)
  }

  /** Returns the delay with which to release the job. */
  postpone(actor: JobActor): number {
    this.occupy(actor)
    return this.postponed.add(actor.job)
  }

  occupy(actor: JobActor): void {
    this.#occupant = actor
  }

  /** The tasks that fill a limit may run on a worker that is shutting down, so any throttled worker checks too. */
  onClaimResult({ limited = [], throttled = [] }: ClaimResult): void {
    for (const queue of limited)
      if (this.#queues.has(queue) && !this.#limitedQueues.has(queue))
        this.#limitedQueues.set(queue, new FilledLimits(this.options.backend, queue))
    if (throttled.some(({ queue, reason }) => this.#queues.has(queue) && reason !== 'RATE_EXCEEDED'))
      this.#scheduleCheck()
  }

  onStart(actor: JobActor): void {
    if (actor.env.handlers.get(actor.job)?.entity === undefined) return
    this.postponed.delete(actor.job.id)
    if (!isTask(actor.job)) return
    this.#tasks.add(actor)
    this.#queues.add(actor.job.queue)
    this.#scheduleCheck()
  }

  onFinished(actor: JobActor): void {
    if (!this.#tasks.delete(actor)) return
    this.#limitedQueues.get(actor.job.queue)?.onFinished(actor.job)
    this.#hasTaskFinishedSinceClaim = true
    this.#promoteNext()
  }

  /** Called when the store has the ack of a job, or its lease is lost. The jobs that it has enqueued now exist. */
  onDropped(actor: JobActor): void {
    if (actor !== this.#occupant) return
    this.#occupant = null
    this.#dueQueues.add(actor.job.queue)
    this.postponed.markStored(actor.job.id)
    if (this.#hasTaskFinishedSinceClaim) this.#promoteNext()
    this.#scheduleCheck()
  }

  #nextQueue(): string | undefined {
    if (this.#dueQueues.size === 0 || this.isOccupied || this.#state === 'stopped') return undefined
    if (!this.host.capacity.allowsEvent(this.#tasks.size) || this.#loadedMachines.length === 0) return undefined
    const isWorkerFilled = this.#isWorkerFilled
    for (const queue of this.#dueQueues) {
      const filled = this.#filledIn(queue)
      if (isWorkerFilled || filled.queue || filled.keys.length > 0) return queue
      this.#dueQueues.delete(queue)
    }
    return undefined
  }

  get #isWorkerFilled(): boolean {
    const [oldest] = this.#tasks
    if (oldest === undefined || oldest.durationMs < CHECK_INTERVAL_MS) return false
    return this.#tasks.size >= this.host.capacity.slots || this.#blockedMachines.length > 0
  }

  get #blockedMachines(): readonly AnyHandler[] {
    return this.host.admission.blockedBy([...this.#tasks], this.#machines)
  }

  get #loadedMachines(): readonly AnyHandler[] {
    return this.#machines.filter((handler) => this.options.env.pool?.moduleFailures.blocks(handler) !== true)
  }

  #filledIn(queue: string): LiftedLimits {
    return this.#limitedQueues.get(queue)?.current ?? NONE_FILLED
  }

  #promoteNext(): void {
    if (this.postponed.size === 0 || this.#tasks.size >= this.host.capacity.slots) return
    const blockedTypes = this.#blockedMachines.map(({ contract }) => contract.type)
    this.postponed.promote(
      ({ queue, type, concurrencyKey }: PostponedTask) =>
        !blockedTypes.includes(type) && !appliesTo(this.#filledIn(queue), concurrencyKey),
    )
  }

  #scheduleCheck(delayMs: number = CHECK_INTERVAL_MS): void {
    if (this.#state !== 'idle') return
    this.#state = 'checking'
    this.#timer = this.options.env.timers.set(() => void this.#check(), delayMs, true)
  }

  async #check(): Promise<void> {
    const { clock } = this.options.env
    const startedAt = clock.monotonic()
    for (const limits of this.#limitedQueues.values()) await limits.refresh()
    if (this.#state === 'stopped') return
    this.#state = 'idle'
    // A task may have finished on another worker, or a limit may have been raised.
    this.#promoteNext()
    this.claimAgain(this.#queues)
    if (this.isClaimDue) this.host.wake()
    const pauseMs = Math.min(PAUSE_MAX_MS, PAUSE_FACTOR * (clock.monotonic() - startedAt))
    if (this.#tasks.size > 0 || this.postponed.size > 0) this.#scheduleCheck(Math.max(CHECK_INTERVAL_MS, pauseMs))
  }
}
