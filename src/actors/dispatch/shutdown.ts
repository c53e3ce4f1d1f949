/**
 * Shuts a worker down gracefully. Calling `drain` again with an earlier deadline shortens the shutdown.
 *
 * States:
 * - working: `drain` has not been called.
 * - draining: the worker claims nothing, and handlers may finish until the deadline.
 * - aborting: the remaining handlers are aborted and their jobs are released.
 * - flushing: the worker sends the pending acks for as long as the store keeps responding.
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
  readonly keeper: { readonly actors: readonly JobActor[] }
  readonly killGraceMs: number
  readonly warn: Warn
}

export class Shutdown {
  /** One timer for each call to `drain`. The first timer to fire ends the wait for handlers. */
  private readonly deadlineTimers: TimerHandle[] = []
  private onDeadline: () => void = () => {}
  private draining: Promise<void> | null = null

  constructor(private readonly options: ShutdownOptions) {}

  /**
   * Resolves when all jobs are acknowledged or the store stops responding. The reaper recovers unacknowledged jobs when
   * their leases expire.
   */
  drain(deadlineMs: number): Promise<void> {
    const { timers } = this.options
    const deadlinePassed = new Promise<void>((resolve) => {
      this.onDeadline = this.draining === null ? resolve : this.onDeadline
    })
    // `run` removes all timers when the wait for handlers is over. A later deadline has no effect.
    if (this.draining === null || this.deadlineTimers.length > 0) {
      this.deadlineTimers.push(timers.set(() => this.onDeadline(), deadlineMs))
    }
    this.draining ??= this.run(deadlinePassed)
    return this.draining
  }

  private async run(deadlinePassed: Promise<void>): Promise<void> {
    const { timers, dispatcher, keeper, killGraceMs } = this.options
    dispatcher.drain()
    const becameQuiet = dispatcher.until((each) => each.isQuiet)
    await Promise.race([becameQuiet, deadlinePassed])
    for (const timer of this.deadlineTimers.splice(0)) timers.clear(timer)
    if (dispatcher.isQuiet) return
    this.warnOfLastAttempts()
    for (const actor of keeper.actors) {
      // @guard shutdown-aborts-running-jobs
      actor.abort(abortReason('SHUTTING_DOWN', 'the worker is stopping', actor.job.id))
    }
    const handlersFinished = dispatcher.until(({ active }) => active === 0)
    await succeedsWithin(handlersFinished, killGraceMs + DEFAULTS.lostAfterMs + DEFAULTS.stopSilenceMs, timers)
    await this.flushAcks()
  }

  /** A release uses no attempt, so a job that must not be retried still runs again. */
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
    for (let repliesSeen = -1; !dispatcher.isQuiet && dispatcher.counts.answered > repliesSeen; ) {
      repliesSeen = dispatcher.counts.answered
      const nextReply = dispatcher.until(({ isQuiet, counts }) => isQuiet || counts.answered > repliesSeen)
      await succeedsWithin(nextReply, DEFAULTS.stopSilenceMs, timers)
    }
  }
}
