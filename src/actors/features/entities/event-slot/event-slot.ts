/**
 * One extra slot for the events, timers, results and cancellations of machines. It opens while tasks (promises) alone
 * use up a concurrency limit, because those tasks may run until an event cancels them.
 *
 * The slot has its own claims, which name only machines and lift the store's filled limits. A claim cannot tell tasks
 * from events, so a task that it returns is postponed. The slot polls, so that workers with room get such tasks first.
 */
import { isSuspect } from '../../../../backends/prefetch-rules.ts'
import type { Claim, ClaimResult, LiftedLimits } from '../../../../backends/protocol/index.ts'
import type { TimerHandle } from '../../../../core/clock.ts'
import { nonce } from '../../../../core/random.ts'
import { isTask, runsTasks } from '../../../../rules/entities/task.ts'
import { crashCountsOf } from '../../../attempt/attempt.ts'
import type { JobActor } from '../../../attempt/job-actor.ts'
import type { AnyHandler, Collaborator, ExtraClaims } from '../../../dispatch/collaborators.ts'
import type { Dispatcher } from '../../../dispatch/dispatcher.ts'
import type { Postponements } from '../postponements.ts'
import { FilledLimits, NONE_FILLED } from './filled-limits.ts'
import { type PostponedTask, PostponedTasks } from './postponed-tasks.ts'

/** Tasks that are shorter than this never open the slot. */
const CHECK_INTERVAL_MS = 200
/** A check may list all running jobs of a queue, so a slow check is followed by a pause of this many times its length. */
const PAUSE_FACTOR = 10
const PAUSE_MAX_MS = 2_000

/** Returns the machines that would lack the resources for a job even if only `tasks` were running. */
export type BlockedBy = (tasks: readonly JobActor[], machines: readonly AnyHandler[]) => readonly AnyHandler[]

/** True if one of the limits applies to a job with this key. */
const appliesTo = ({ queue, keys }: LiftedLimits, key: string | undefined): boolean =>
  queue || (key !== undefined && keys.includes(key))

export class EventSlot implements Collaborator, ExtraClaims {
  readonly #postponed: PostponedTasks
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

  constructor(
    private readonly dispatcher: Dispatcher,
    postponements: Postponements,
    private readonly blockedBy: BlockedBy,
  ) {
    const { env, queues } = dispatcher.options
    this.#machines = env.handlers.values().filter(runsTasks)
    this.#queues = new Set(queues.filter((queue) => this.#machines.some(({ contract }) => contract.queue === queue)))
    this.#postponed = new PostponedTasks(env, postponements, (queue) => dispatcher.wake(queue))
  }

  get expectsJobs(): boolean {
    return this.#postponed.isPromoting
  }

  stop(): void {
    this.#state = 'stopped'
    this.dispatcher.options.env.timers.clear(this.#timer)
  }

  /** True if `nextClaim` would return a claim. */
  get isClaimDue(): boolean {
    return this.#nextQueue() !== undefined
  }

  nextClaim(): Claim | null {
    const queue = this.#nextQueue()
    if (queue === undefined) return null
    this.#dueQueues.delete(queue)
    this.#hasTaskFinishedSinceClaim = false
    const { claims, options } = this.dispatcher
    const scope = { queues: [queue], limit: 1, isPrefetching: false }
    const claim = claims.build(scope, this.#loadedMachines, nonce(options.env.random))
    return { ...claim, omitsHandlers: true, lifted: this.#filledIn(queue) }
  }

  owns(claim: Claim): boolean {
    return claim.lifted !== undefined
  }

  onReply({ queues, lifted = NONE_FILLED }: Claim, result: ClaimResult, sentAt: number): void {
    this.#watchLimits(result)
    this.dispatcher.jobs.admit(result.jobs, sentAt, (actor, now) => this.#place(actor, lifted, now))
    if (result.more && result.jobs.length === 0) this.#claimAgain(queues)
    // This claim took the place of a regular one.
    this.dispatcher.wake()
  }

  onClaimResult(_claim: Claim, result: ClaimResult): boolean {
    this.#watchLimits(result)
    return false
  }

  /** A job that fits within all limits takes a regular slot. A task or a suspected poison job must wait for one. */
  #place(actor: JobActor, lifted: LiftedLimits, now: number): boolean {
    const { jobs, slots } = this.dispatcher
    const { env, job } = actor
    if (slots.free > 0 && !appliesTo(lifted, job.concurrencyKey) && jobs.tryHold(actor, now)) return true
    if (this.#occupant !== null) return false
    this.#occupant = actor
    if (isTask(job) || isSuspect(crashCountsOf(env, job))) jobs.releaseWithDelay(actor, this.#postponed.add(job))
    else this.#start(actor)
    return true
  }

  #start(actor: JobActor): void {
    const { slots, counts, options } = this.dispatcher
    options.keeper.hold(actor)
    slots.running += 1
    counts.started += 1
    // The lease of a late claim is verified first.
    void Promise.resolve()
      .then(() => actor.renewIfStalled())
      .then(() => actor.start(options.env.clock.monotonic()))
  }

  #claimAgain(queues: Iterable<string>): void {
    for (const queue of queues) this.#dueQueues.add(queue)
  }

  /** The tasks that fill a limit may run on a worker that is shutting down, so any throttled worker checks too. */
  #watchLimits({ limited = [], throttled = [] }: ClaimResult): void {
    for (const queue of limited)
      if (this.#queues.has(queue) && !this.#limitedQueues.has(queue))
        this.#limitedQueues.set(queue, new FilledLimits(this.dispatcher.options.backend, queue))
    if (throttled.some(({ queue, reason }) => this.#queues.has(queue) && reason !== 'RATE_EXCEEDED'))
      this.#scheduleCheck()
  }

  onStart(actor: JobActor): void {
    if (actor.env.handlers.get(actor.job)?.entity === undefined) return
    this.#postponed.delete(actor.job.id)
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
    this.#postponed.markStored(actor.job.id)
    if (this.#hasTaskFinishedSinceClaim) this.#promoteNext()
    this.#scheduleCheck()
  }

  #nextQueue(): string | undefined {
    if (this.#dueQueues.size === 0 || this.#occupant !== null || this.#state === 'stopped') return undefined
    const { running, total } = this.dispatcher.slots
    // An event may run beyond the slots only if tasks alone fill them. Other jobs free their slots without an event.
    const allowsEvent = running < total || running <= this.#tasks.size
    if (!allowsEvent || this.#loadedMachines.length === 0) return undefined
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
    return this.#tasks.size >= this.dispatcher.slots.total || this.#blockedMachines.length > 0
  }

  get #blockedMachines(): readonly AnyHandler[] {
    return this.blockedBy([...this.#tasks], this.#machines)
  }

  get #loadedMachines(): readonly AnyHandler[] {
    return this.#machines.filter((handler) => this.dispatcher.options.env.pool?.moduleFailures.blocks(handler) !== true)
  }

  #filledIn(queue: string): LiftedLimits {
    return this.#limitedQueues.get(queue)?.current ?? NONE_FILLED
  }

  #promoteNext(): void {
    if (this.#postponed.size === 0 || this.#tasks.size >= this.dispatcher.slots.total) return
    const blockedTypes = this.#blockedMachines.map(({ contract }) => contract.type)
    this.#postponed.promote(
      ({ queue, type, concurrencyKey }: PostponedTask) =>
        !blockedTypes.includes(type) && !appliesTo(this.#filledIn(queue), concurrencyKey),
    )
  }

  #scheduleCheck(delayMs: number = CHECK_INTERVAL_MS): void {
    if (this.#state !== 'idle') return
    this.#state = 'checking'
    this.#timer = this.dispatcher.options.env.timers.set(() => void this.#check(), delayMs, true)
  }

  async #check(): Promise<void> {
    const { clock } = this.dispatcher.options.env
    const startedAt = clock.monotonic()
    for (const limits of this.#limitedQueues.values()) await limits.refresh()
    if (this.#state === 'stopped') return
    this.#state = 'idle'
    // A task may have finished on another worker, or a limit may have been raised.
    this.#promoteNext()
    this.#claimAgain(this.#queues)
    if (this.isClaimDue) this.dispatcher.wake()
    const pauseMs = Math.min(PAUSE_MAX_MS, PAUSE_FACTOR * (clock.monotonic() - startedAt))
    if (this.#tasks.size > 0 || this.#postponed.size > 0) this.#scheduleCheck(Math.max(CHECK_INTERVAL_MS, pauseMs))
  }
}
