/**
 * Shuts a worker down gracefully. The worker stops claiming, and lets running handlers finish until a deadline. It then
 * aborts the remaining handlers, which returns their jobs to the queue. Finally, it sends the pending acks for as long
 * as the store keeps responding.
 */
import { succeedsWithin, type TimerHandle, type Timers } from '../../core/clock.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { Warn } from '../../core/telemetry.ts'
import { abortReason } from '../attempt/abort-reason.ts'
import { expectedAttempts } from '../attempt/attempt.ts'
import type { JobActor } from '../attempt/job-actor.ts'
import type { Dispatcher } from './dispatcher.ts'

export interface ShutdownOptions {
  readonly timers: Timers
  readonly dispatcher: Dispatcher
  /** The lease keeper. It has one actor for each job that this worker has leased. */
  readonly keeper: { readonly actors: readonly JobActor[] }
  /** How long an aborted handler may keep running before it is terminated or abandoned. */
  readonly killGraceMs: number
  readonly warn: Warn
}

export class Shutdown {
  /** One timer for each call to `drain`. The first timer to fire ends the wait for handlers. */
  private readonly deadlineTimers: TimerHandle[] = []
  /** Resolves the promise that `run` waits for. All deadline timers share it. */
  private onDeadline: () => void = () => {}
  /** The result of `run`. Null until the first call to `drain`. */
  private draining: Promise<void> | null = null

  constructor(private readonly options: ShutdownOptions) {}

  /**
   * Starts the shutdown, and gives handlers `deadlineMs` to finish. A repeated call joins the same shutdown, and can
   * only shorten it. Resolves when all jobs are acknowledged or the store stops responding. The reaper recovers
   * unacknowledged jobs when their leases expire.
   */
  drain(deadlineMs: number): Promise<void> {
    const { timers } = this.options
    const deadlinePassed = new Promise<void>((resolve) => {
      // Only the first call passes its promise to `run`, so a repeated call must not replace the resolver.
      this.onDeadline = this.draining === null ? resolve : this.onDeadline
    })
    // A shutdown that has started and has no timers is past its wait for handlers, so it needs no new deadline.
    if (this.draining === null || this.deadlineTimers.length > 0) {
      this.deadlineTimers.push(timers.set(() => this.onDeadline(), deadlineMs))
    }
    this.draining ??= this.run(deadlinePassed)
    return this.draining
  }

  private async run(deadlinePassed: Promise<void>): Promise<void> {
    const { timers, dispatcher, keeper, killGraceMs } = this.options
    dispatcher.drain()
    // The dispatcher is quiet when it has no running or buffered job, no pending ack and no call in flight.
    const becameQuiet = dispatcher.until((current) => current.isQuiet)
    await Promise.race([becameQuiet, deadlinePassed])
    for (const timer of this.deadlineTimers.splice(0)) timers.clear(timer)
    if (dispatcher.isQuiet) return
    this.warnOfLastAttempts()
    for (const actor of keeper.actors) {
      // @guard shutdown-aborts-running-jobs
      actor.abort(abortReason('SHUTTING_DOWN', 'the worker is stopping', actor.job.id))
    }
    const handlersFinished = dispatcher.until(({ active }) => active === 0)
    // A handler that ignores the abort is terminated after `killGraceMs`, and its thread or process has `lostAfterMs`
    // to exit. `stopSilenceMs` leaves time for one more reply from the store. The acks are flushed even on a timeout.
    await succeedsWithin(handlersFinished, killGraceMs + DEFAULTS.lostAfterMs + DEFAULTS.stopSilenceMs, timers)
    await this.flushAcks()
  }

  /** Warns that interrupted last attempts will run again, because returning a job to the queue uses no attempt. */
  private warnOfLastAttempts(): void {
    const { keeper, warn } = this.options
    const ids = keeper.actors
      .filter(({ isOver, env, job }) => !isOver && job.attempt >= expectedAttempts(env, job))
      .map(({ job }) => job.id)
    if (ids.length === 0) return
    warn(
      { code: 'LAST_ATTEMPT_INTERRUPTED', job_ids: ids },
      'the shutdown deadline interrupted jobs on their last attempt, and they will run again; raise the deadline, or make their handlers idempotent',
    )
  }

  /** Waits until all acks are delivered, or until the store has not replied for `stopSilenceMs`. */
  private async flushAcks(): Promise<void> {
    const { dispatcher, timers } = this.options
    // `counts.answered` counts the store's replies. A wait without a new reply ends the loop; -1 allows the first wait.
    for (let repliesSeen = -1; !dispatcher.isQuiet && dispatcher.counts.answered > repliesSeen; ) {
      repliesSeen = dispatcher.counts.answered
      const nextReply = dispatcher.until(({ isQuiet, counts }) => isQuiet || counts.answered > repliesSeen)
      await succeedsWithin(nextReply, DEFAULTS.stopSilenceMs, timers)
    }
  }
}
