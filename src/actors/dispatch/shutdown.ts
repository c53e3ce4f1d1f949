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
import { candidatesFor } from './restart-loop.ts'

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
  /** The timers of each call to `drain`. The first deadline ends the wait for handlers. */
  private readonly deadlineTimers: TimerHandle[] = []
  /** Ends the wait for handlers. Null before and after that wait. */
  private endWait: (() => void) | null = null
  /** The result of `run`. Null until the first call to `drain`. */
  private draining: Promise<void> | null = null

  constructor(private readonly options: ShutdownOptions) {}

  /**
   * Starts the shutdown, and gives handlers `deadlineMs` to finish. A repeated call joins the same shutdown, and can
   * only shorten it. Resolves when all jobs are acknowledged or the store stops responding. The reaper recovers
   * unacknowledged jobs when their leases expire.
   */
  drain(deadlineMs: number): Promise<void> {
    if (this.draining === null) this.draining = this.run(deadlineMs)
    else this.addDeadline(deadlineMs)
    return this.draining
  }

  private addDeadline(deadlineMs: number): void {
    if (this.endWait === null) return
    const { timers, keeper } = this.options
    // The check for restart loops starts early, so that an unavailable store does not prolong the shutdown.
    const readAhead = (): void => {
      for (const actor of keeper.actors) if (actor.isActive && actor.lacksProgress) void candidatesFor(actor)
    }
    const readInMs = Math.max(0, deadlineMs - DEFAULTS.stopSilenceMs)
    this.deadlineTimers.push(timers.set(readAhead, readInMs), timers.set(this.endWait, deadlineMs))
  }

  private async run(deadlineMs: number): Promise<void> {
    const { timers, dispatcher } = this.options
    const deadlinePassed = new Promise<void>((resolve) => {
      this.endWait = resolve
    })
    this.addDeadline(deadlineMs)
    dispatcher.drain()
    // The dispatcher is quiet when it has no running or buffered job, no pending ack and no call in flight.
    await Promise.race([dispatcher.until(({ isQuiet }) => isQuiet), deadlinePassed])
    this.endWait = null
    for (const timer of this.deadlineTimers.splice(0)) timers.clear(timer)
    if (dispatcher.isQuiet) return
    await this.abortHandlers()
    await this.flushAcks()
  }

  /** Aborts the running handlers, and waits a bounded time for them to end. */
  private async abortHandlers(): Promise<void> {
    const { timers, dispatcher, keeper, killGraceMs } = this.options
    this.warnOfLastAttempts()
    for (const actor of keeper.actors) {
      // @guard shutdown-aborts-running-jobs
      actor.abort(abortReason('SHUTTING_DOWN', 'the worker is stopping', actor.job.id))
    }
    const handlersFinished = dispatcher.until(({ active, jobs }) => active + jobs.withoutSlot.size === 0)
    // A handler that ignores the abort is terminated after `killGraceMs`, and its thread or process has `lostAfterMs`
    // to exit. `stopSilenceMs` leaves time for one more reply from the store.
    await succeedsWithin(handlersFinished, killGraceMs + DEFAULTS.lostAfterMs + DEFAULTS.stopSilenceMs, timers)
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
    while (!dispatcher.isQuiet) {
      const repliesSeen = dispatcher.counts.answered
      const nextReply = dispatcher.until(({ isQuiet, counts }) => isQuiet || counts.answered > repliesSeen)
      await succeedsWithin(nextReply, DEFAULTS.stopSilenceMs, timers)
      if (dispatcher.counts.answered === repliesSeen) return
    }
  }
}
