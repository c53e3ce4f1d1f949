/**
 * The dispatcher keeps the slots of one worker filled. It claims jobs for the free slots, starts a job actor for each,
 * and acknowledges finished jobs in the same round trip.
 *
 * At most one claim is in flight. Jobs that finish meanwhile are acknowledged with the next claim, or in a separate
 * call once no job is running. If the backend supports overlapping calls and handlers are fast, the next claim is sent
 * before the jobs of the previous claim start.
 *
 * States:
 * - `active`: claims and starts jobs.
 * - `draining`: claims nothing, and waits for the running jobs and their acks.
 * - `stopped`: releases any jobs that a late reply still brings.
 */

import type { Ack, AckResult, Claim, ClaimedJob, ClaimResult } from '../../backends/protocol/index.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { JobActor, type JobHooks } from '../attempt/job-actor.ts'
import { Actor } from '../kernel/actor.ts'
import { Watch } from '../kernel/condition-watch.ts'
import { replayDelay } from '../schedules/replay-delay.ts'
import { AckQueue, givenBack, putsBack, type SentCall } from './ack-queue.ts'
import { CallsInFlight } from './calls-in-flight.ts'
import { ClaimHealth } from './claim-health.ts'
import { ClaimRequests } from './claim-request.ts'
import type { DispatcherMessage, DispatcherOptions } from './dispatcher-options.ts'
import { IdleWait } from './idle-wait.ts'
import { releaseClaimed } from './late-claims.ts'
import { HELD_MS, Prefetch } from './prefetch.ts'
import { isSuspect, Quarantine } from './quarantine.ts'
import { localDispatchers, type RecallReason } from './recall.ts'

export class Dispatcher extends Actor<DispatcherMessage> {
  private readonly options: DispatcherOptions
  private running = 0
  private readonly queue = new AckQueue()
  /** The maximum number of handlers that run at once. Change it with `resize`. */
  concurrency: number
  readonly claims: ClaimRequests
  private readonly inFlight = new CallsInFlight()
  private isScheduled = false
  private isClaimDue = true
  private isDraining = false
  private readonly prefetch: Prefetch
  private readonly overlaps: boolean
  private readonly wait: IdleWait
  private readonly watch = new Watch<Dispatcher>(this)
  private emptyClaim = false
  /** Queues that were recalled while a claim was unanswered. Their jobs in its reply are released. */
  private readonly recalled = new Set<string>()
  readonly pulse: ClaimHealth
  readonly trial: Quarantine
  /** The total number of handlers started and of replies received. */
  readonly counts = { started: 0, answered: 0 }

  constructor(options: DispatcherOptions) {
    super('dispatcher')
    this.options = options
    this.concurrency = options.concurrency
    this.prefetch = new Prefetch(options.prefetch)
    this.claims = new ClaimRequests(options)
    this.pulse = new ClaimHealth(() => options.env.clock.monotonic())
    this.overlaps = options.backend.backend.overlapsAcks
    const { timers, random } = options.env
    this.trial = new Quarantine(timers, () => this.wake())
    this.wait = new IdleWait({ ...options, timers, random, wake: () => this.wake() })
  }

  /** The number of running handlers. Handlers that were abandoned after their grace period do not count. */
  get active(): number {
    return this.running
  }

  resize(slots: number): void {
    this.concurrency = slots
    if (this.running >= slots) this.giveBack(this.trial.takeHeld())
    this.wake()
  }

  wake(queue: string | null = null): void {
    this.claims.queues.hint(queue)
    this.tell({ type: 'wake' })
  }

  /** Resolves as soon as `condition` is true. The condition is checked after every state change. */
  until(condition: (dispatcher: Dispatcher) => boolean): Promise<void> {
    return this.watch.until(condition)
  }

  /** True if no job is running, no ack is pending, and the last claim found no job to run. */
  get isIdle(): boolean {
    return this.isQuiet && this.emptyClaim && !this.isClaimDue
  }

  /** True if no job is running or prefetched, no ack is pending, and no call is in flight. */
  get isQuiet(): boolean {
    return this.taken === 0 && this.prefetch.size === 0 && this.queue.size === 0 && this.inFlight.isNone
  }

  /** Stops claiming and releases the jobs that have not started. */
  drain(): void {
    this.isDraining = true
    this.wait.end()
    if (this.inFlight.claim !== null) this.options.backend.withdraw(this.inFlight.claim)
    this.prefetch.unwatch(this.options.env.timers)
    this.giveBack([...this.prefetch.takeHeldSince(Number.POSITIVE_INFINITY), ...this.trial.takeHeld()])
    this.schedule()
  }

  /** Releases the jobs of `queue` that were claimed before it was paused or limited and have not started. */
  recall(queue: string, reason: RecallReason): void {
    const { queues, env, keeper } = this.options
    if (!queues.includes(queue)) return
    const isRecalled = ({ job }: JobActor): boolean => job.queue === queue
    const claim = this.inFlight.claim ?? this.queue.unansweredClaim
    // A new limit recalls only claims that prefetch. Other claims may have spent rate limit tokens, which a release does not refund.
    if (claim !== null && (reason === 'paused' || claim.limit > this.freeSlots)) this.recalled.add(queue)
    env.inContext(() => {
      this.giveBack([...this.prefetch.takeMatching(isRecalled), ...this.trial.takeHeld(isRecalled)])
      if (reason === 'paused') for (const actor of keeper.actors.filter(isRecalled)) actor.releaseIfValidating()
      this.schedule()
    })
  }

  protected override onStart(): void {
    localDispatchers(this.options.env.clock).add(this)
    this.schedule()
  }

  protected override onStop(): void {
    localDispatchers(this.options.env.clock).delete(this)
    this.drain()
  }

  protected override onRestart(): void {
    this.inFlight.forget()
    this.isScheduled = false
    this.isClaimDue = true
    this.schedule()
  }

  protected override receive(message: DispatcherMessage): void {
    switch (message.type) {
      case 'wake':
        this.isClaimDue = true
        this.fillSlots()
        if (this.isQuiet && !this.isScheduled) this.turn()
        else this.schedule()
        return
      case 'heldTooLong':
        this.heldTooLong()
        return
      case 'over':
        this.over(message.actor, message.ack)
        return
      case 'turned':
        this.inFlight.landed(message.turn)
        this.counts.answered += 1
        if (message.turn.claim !== null) this.pulse.ended(null)
        this.settled(message.turn, message.reply.ackResults)
        this.granted(message.turn, message.reply.claimResults[0])
        break
      case 'notTurned':
        this.inFlight.landed(message.turn)
        this.notTurned(message.turn, message.error)
        break
      default:
        message satisfies never
    }
    this.watch.look()
  }

  /** Defers the next call until the ready callbacks have run, so that jobs that finish together share one call. */
  private schedule(): void {
    if (this.isScheduled || !this.mayTurn) return
    this.isScheduled = true
    this.options.env.timers.defer(() => {
      this.isScheduled = false
      if (this.mayTurn) this.turn()
    })
  }

  /**
   * While a claim is in flight, acks are sent separately only if no job is running or prefetched. In that case there is
   * nothing left to batch them with, and waiting for the claim would only delay them.
   */
  private get mayTurn(): boolean {
    if (this.inFlight.isNone) return !this.prefetch.isResting
    return this.overlaps && this.inFlight.isOnlyClaim && this.running + this.prefetch.size === 0 && this.queue.size > 0
  }

  private turn(): void {
    const { backend, env } = this.options
    const sentAt = env.clock.monotonic()
    if (this.prefetch.isResting || this.isCatchingUp(sentAt)) return
    const endings = this.queue.take(backend.backend.limits.acksPerCall)
    const unanswered = this.queue.takeUnansweredClaim()
    // While draining, a limit of 0 asks only for the jobs that the original claim may have leased.
    const repeated = unanswered !== null && this.isDraining ? { ...unanswered, limit: 0 } : unanswered
    const claim = repeated ?? this.nextClaim(endings.length > 0)
    if (endings.length === 0 && claim === null) {
      if (this.isDraining || this.freeSlots <= 0 || !this.mayClaim) this.wait.interrupt()
      this.watch.look()
      return
    }
    this.wait.interrupt()
    const turn = { endings, claim, sentAt }
    if (!this.inFlight.isClaiming) this.isClaimDue = false
    this.inFlight.sent(turn)
    if (endings[0]?.actor.isInThread) this.prefetch.rest(env.timers, this.concurrency, () => this.schedule())
    if (claim !== null) this.pulse.sent()
    backend
      .ask('job.ackAndClaim', {
        acks: endings.map(({ ack }) => ack),
        claims: claim === null ? [] : [claim],
        resend: unanswered !== null,
      })
      .then(
        (reply) => {
          if (this.tell({ type: 'turned', turn, reply }) === 'stopped') releaseClaimed(reply.claimResults, this.options)
        },
        (error: HoldfastError) => this.tell({ type: 'notTurned', turn, error }),
      )
  }

  private get mayClaim(): boolean {
    return this.options.mayClaim?.() !== false && !this.trial.isOn
  }

  private get freeSlots(): number {
    return this.concurrency - this.taken - this.prefetch.size
  }

  /** The slots in use, plus the slot that is reserved for a suspected poison job. */
  private get taken(): number {
    return this.running + (this.trial.isHolding ? 1 : 0)
  }

  private nextClaim(isTurnAnyway: boolean): Claim | null {
    if (this.isDraining || this.inFlight.isClaiming || this.queue.hasSuspects || !this.mayClaim) return null
    if (!this.isClaimDue && !isTurnAnyway) return null
    const extra = this.claims.isMoreWorthHolding ? this.prefetch.extra(this.concurrency) : 0
    const free = this.freeSlots + extra
    // Claim half of the capacity per call, so that one half runs while the store prepares the other half.
    const most = this.overlaps && extra > 0 ? Math.ceil((this.concurrency + extra) / 2) : free
    return free <= 0 ? null : this.claims.next(Math.min(free, most))
  }

  private settled(turn: SentCall, ackResults: readonly AckResult[]): void {
    turn.endings.forEach((ending, index) => {
      this.options.keeper.drop(ending.actor)
      this.options.onSettled(ending, ackResults[index] ?? 'gone')
    })
  }

  private granted(turn: SentCall, grant: ClaimResult | undefined): void {
    if (grant === undefined || turn.claim === null) {
      // A concurrent claim could not see the jobs that this call requeued or unblocked, so claim again.
      this.isClaimDue ||= this.emptyClaim || putsBack(turn)
      this.fillSlots()
      if (this.isTurnDue) this.schedule()
      return
    }
    if (grant.deadlined.length > 0) this.options.onDeadlined(grant.deadlined)
    this.claims.answered(grant, this.options.env.clock.monotonic() - turn.sentAt)
    this.emptyClaim = grant.jobs.length === 0 && !grant.more
    if (grant.more) this.isClaimDue = true
    this.admit(grant.jobs, turn.sentAt)
    if (this.overlaps && this.claims.isMoreWorthHolding && this.prefetch.extra(this.concurrency) > 0) this.turn()
    this.fillSlots()
    this.prefetch.watch(this.options.env.timers, () => this.tell({ type: 'heldTooLong' }))
    if (this.inFlight.isClaiming) return
    if (this.isTurnDue) this.schedule()
    else this.waitFor(this.claims.nextChanceInMs(grant), this.freeSlots > 0 && this.mayClaim)
  }

  private get isTurnDue(): boolean {
    return this.queue.size > 0 || (this.isClaimDue && this.freeSlots > 0)
  }

  /** Accepts claimed jobs. They all pass through the prefetch buffer or the quarantine, even if a slot is free. */
  private admit(jobs: readonly ClaimedJob[], claimedAt: number): void {
    const { backend, env, keeper } = this.options
    const onOver: JobHooks['onOver'] = (actor, ack) => this.tell({ type: 'over', actor, ack })
    const startDelay: JobHooks['startDelay'] = (job) => replayDelay(backend, env, job)
    const [hooks, now] = [{ claimedAt, onOver, keeper, startDelay }, env.clock.monotonic()]
    for (const job of jobs) {
      const actor = new JobActor(job, env, hooks)
      if (!this.isDraining && !this.recalled.has(job.queue) && this.hold(actor, now)) keeper.hold(actor)
      else this.giveBack([actor])
    }
    if (this.recalled.size > 0) this.recalled.clear()
    // @guard late-claim-verifies-lease
    if (jobs.length > 0) keeper.doubt(claimedAt)
  }

  /**
   * Buffers a claimed job. Returns false if there is no room, and the job must be released. The store can return more
   * jobs than requested if a claim was resent and the original also arrived.
   */
  private hold(actor: JobActor, now: number): boolean {
    const free = this.concurrency - this.taken
    if (isSuspect(actor.job)) return free > 0 && this.trial.hold(actor)
    if (!this.prefetch.hasRoom(free)) return false
    this.prefetch.hold(actor, now)
    return true
  }

  /**
   * Starts buffered jobs while slots are free. A suspected poison job starts only after all acks were delivered and no
   * call is in flight.
   */
  private fillSlots(): void {
    while (this.running < this.concurrency && (this.trial.isHolding || this.prefetch.size > 0)) {
      const now = this.options.env.clock.monotonic()
      if (this.isCatchingUp(now)) return
      const dangerous = this.inFlight.isNone && this.queue.isEmpty ? this.trial.start() : null
      const actor = dangerous ?? (this.taken < this.concurrency ? this.prefetch.take() : undefined)
      if (actor === undefined) return
      this.running += 1
      this.counts.started += 1
      actor.start(now)
    }
  }

  /**
   * After a long pause of the process, leases must be renewed before any job is started, acknowledged or claimed.
   * Returns true while that renewal is pending, and wakes the dispatcher when it finishes.
   */
  private isCatchingUp(now: number): boolean {
    const renewal = this.options.keeper.afterGap(now)
    void renewal?.then(() => this.wake())
    return renewal !== null
  }

  /** Releases prefetched jobs that have waited too long for a slot, so that another worker can run them. */
  private heldTooLong(): void {
    const overdue = this.prefetch.takeHeldSince(this.options.env.clock.monotonic() - HELD_MS)
    this.giveBack(overdue)
    // Stop prefetching, or each claim would take the same jobs again while the slow handlers run.
    if (overdue.length > 0) this.prefetch.turnedSlow()
    this.prefetch.watch(this.options.env.timers, () => this.tell({ type: 'heldTooLong' }))
    this.schedule()
  }

  /**
   * Releases jobs that never started, without using an attempt. The lease keeper drops them first, so that it cannot
   * abort them and finish them a second time.
   */
  private giveBack(actors: readonly JobActor[]): void {
    for (const actor of actors) {
      this.options.keeper.drop(actor)
      this.queue.add(givenBack(actor, this.options.env))
    }
  }

  private over(actor: JobActor, decided: Ack | null): void {
    this.running -= 1
    this.claims.queues.hint(actor.job.queue)
    this.prefetch.record(actor.durationMs)
    const ack = decided ?? this.trial.releaseOfLost(actor)
    if (this.trial.ended(actor)) this.isClaimDue = true
    this.fillSlots()
    if (ack === null) {
      this.options.keeper.drop(actor)
      this.isClaimDue = true
      this.options.onLost(actor)
      this.watch.look()
    } else {
      this.options.keeper.limit(actor, null)
      this.queue.add({ actor, ack })
    }
    // Each thread finishes in its own tick. A thread without a job is idle until the next reply, so call at once.
    if (actor.isInThread && this.running < this.concurrency && this.mayTurn) this.turn()
    else this.schedule()
    if (this.isDraining) this.watch.look()
  }

  private notTurned(turn: SentCall, error: HoldfastError): void {
    if (turn.claim !== null) this.pulse.ended(error)
    const [only, another] = turn.endings
    if (!error.retryable && only !== undefined && another === undefined) {
      this.options.keeper.drop(only.actor)
      this.options.onLost(only.actor)
    } else this.queue.putBack(turn.endings, !error.retryable)
    if (turn.claim !== null) this.queue.rememberClaim(error.retryable ? turn.claim : null)
    this.isClaimDue = true
    if (error.code === 'CLOSED') return
    this.options.onError(error)
    // Do not ask for wake-ups while the store is unavailable.
    this.waitFor(null, false)
  }

  private waitFor(dueInMs: number | null, isIdle: boolean): void {
    if (this.isDraining && this.queue.size === 0) this.wait.end()
    else this.wait.begin(dueInMs, isIdle && !this.isDraining)
  }
}
