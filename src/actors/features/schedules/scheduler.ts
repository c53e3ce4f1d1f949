/**
 * The scheduler fires schedules, whatever handlers its worker has. It does not poll: each heartbeat reply carries the
 * time of the next tick (when a schedule next creates a job), so the scheduler makes no calls while there are no
 * schedules. The holder of the lock fires each tick, and a few other workers check that it did.
 *
 * States:
 * - idle: no tick is known.
 * - armed: `timer` is set for the next tick.
 * - firing: `inFlight` is set, and new work waits until it finishes.
 */
import type { Clock, TimerHandle, Timers } from '../../../core/clock.ts'
import type { HoldfastError } from '../../../core/errors.ts'
import { warnOfError } from '../../../core/telemetry.ts'
import { Actor } from '../../kernel/actor.ts'
import { HEARTBEAT_GAP_MS, type TaskLocks } from '../../kernel/task-locks.ts'
import { type Fired, type FiringContext, type FiringQuery, fireDue } from './firing.ts'
import { TickWatch } from './tick-watch.ts'

/** Jitter for the timer. Several processes can know the same tick, and the later ones find it already fired. */
const SPREAD_MS = 25
/** The retry delay after a failed call, or while a due schedule cannot be read by this process. */
const RETRY_MS = 1_000
/** About this many workers watch a tick, whatever the size of the fleet: those whose heartbeats come last before it. */
const WATCHERS = 4
/** Every heartbeat reveals an overdue tick. This spread keeps a large fleet from rushing to help a busy holder. */
const WATCH_SPREAD_MS_PER_WORKER = 20

export interface SchedulerOptions extends FiringContext {
  readonly clock: Clock
  readonly timers: Timers
  /** One-shot mode. The scheduler fires only in `fireAll`, and ignores ticks that become due after the first call. */
  readonly isOneShot: boolean
  /** The listeners for schedules that this client creates. The scheduler is in this set while it is active. */
  readonly listeners: Set<Pick<Scheduler, 'next'>>
  readonly locks: TaskLocks
  readonly workerCount: () => number
  readonly onStoreTime?: (timeMs: number) => void
  /** Called after jobs were created. */
  readonly onFired: () => void
}

type SchedulerMessage =
  | { readonly type: 'next'; readonly inMs: number }
  | { readonly type: 'ended'; readonly scheduleId: string }
  | { readonly type: 'due' }
  | { readonly type: 'finished'; readonly inMs: number | null; readonly continues: boolean }

export class Scheduler extends Actor<SchedulerMessage> {
  private timer: TimerHandle = null
  /** The monotonic time at which `timer` fires. */
  private firesAt = 0
  private inFlight: Promise<void> | null = null
  private isDue = false
  /** Schedules with a run that just finished, which may unblock their next tick. */
  private readonly unblocked = new Set<string>()
  /** In one-shot mode, the store's time at the first call. Later ticks are not fired. */
  private fireUntil: number | null = null
  /** In one-shot mode, the schedules blocked by an unfinished run. The next `fireAll` checks them again. */
  private readonly blocked: string[] = []
  private createdJobs = 0
  private readonly tickWatch: TickWatch

  constructor(private readonly options: SchedulerOptions) {
    super('scheduler')
    const { locks, random, workerCount } = options
    const spreadMs = (): number =>
      locks.isStandby('schedules') ? 0 : random.next() * WATCH_SPREAD_MS_PER_WORKER * workerCount()
    const onNext = (inMs: number): void => {
      if (locks.isStandby('schedules')) this.onNextTick(inMs)
    }
    this.tickWatch = new TickWatch(options, { spreadMs, onNext, onStalled: () => this.tell({ type: 'next', inMs: 0 }) })
  }

  /** Reports a tick that this client has stored. The holder of the lock may not learn of it in time. */
  next(inMs: number): void {
    if (inMs <= HEARTBEAT_GAP_MS) this.tell({ type: 'next', inMs })
    else this.onNextTick(inMs)
  }

  /** Reports that the store's next tick is due in `inMs` milliseconds. */
  onNextTick(inMs: number): void {
    const { locks, workerCount } = this.options
    if (this.state !== 'active') return
    if (locks.holds('schedules')) this.tell({ type: 'next', inMs })
    else if (locks.isStandby('schedules') || inMs * workerCount() <= WATCHERS * HEARTBEAT_GAP_MS)
      this.tickWatch.watch(inMs)
  }

  /** Reports that a run has finished, which may unblock the schedule's next tick. */
  onRunFinished(scheduleId: string): void {
    this.tell({ type: 'ended', scheduleId })
  }

  /** Fires all due schedules. Returns true if jobs were created since the previous call. */
  async fireAll(): Promise<boolean> {
    this.isDue ||= this.fireUntil === null
    // The worker is idle now, so the runs that blocked these schedules may have finished.
    for (const id of this.blocked.splice(0)) this.unblocked.add(id)
    this.fireIfDue()
    while (this.inFlight !== null) await this.inFlight
    const { createdJobs } = this
    this.createdJobs = 0
    return createdJobs > 0
  }

  protected override onStart(): void {
    this.options.listeners.add(this)
  }

  protected override async onStop(): Promise<void> {
    this.options.listeners.delete(this)
    this.tickWatch.stop()
    this.options.timers.clear(this.timer)
    await this.inFlight
  }

  protected override onRestart(): void {
    this.armTimer(RETRY_MS)
  }

  protected override receive(message: SchedulerMessage): void {
    switch (message.type) {
      case 'next':
        this.armTimer(message.inMs)
        return
      case 'ended':
        this.unblocked.add(message.scheduleId)
        this.fireIfDue()
        return
      case 'due':
        this.timer = null
        this.isDue = true
        this.fireIfDue()
        return
      case 'finished':
        this.inFlight = null
        // A worker that has stepped in keeps firing frequent ticks, until another worker is faster.
        if (message.inMs !== null && message.continues) this.next(message.inMs)
        else if (message.inMs !== null) this.onNextTick(message.inMs)
        this.fireIfDue()
        return
      default:
        message satisfies never
    }
  }

  /**
   * Sets the timer unless it already fires earlier. If the tick is removed later, that costs one needless check.
   */
  private armTimer(inMs: number): void {
    const { clock, timers, random, isOneShot } = this.options
    if (isOneShot || this.state !== 'active') return
    const waitMs = Math.max(0, inMs) + SPREAD_MS * random.next()
    const dueAt = clock.monotonic() + waitMs
    if (this.timer !== null && this.firesAt <= dueAt) return
    timers.clear(this.timer)
    this.firesAt = dueAt
    this.timer = timers.set(() => this.tell({ type: 'due' }), waitMs, true)
  }

  private fireIfDue(): void {
    if (this.inFlight !== null || this.state !== 'active') return
    if (!this.isDue && this.unblocked.size === 0) return
    const { createdJobs, isDue } = this
    this.inFlight = this.fire().then(
      (inMs) => void this.tell({ type: 'finished', inMs, continues: isDue && this.createdJobs > createdJobs }),
      (error: HoldfastError) => {
        warnOfError(this.options.warn, error, 'could not fire schedules; retrying')
        this.tell({ type: 'finished', inMs: RETRY_MS, continues: true })
      },
    )
  }

  /** Returns the time until the next check. */
  private async fire(): Promise<number | null> {
    const ids = [...this.unblocked]
    const { isDue } = this
    this.unblocked.clear()
    this.isDue = false
    let inMs = ids.length === 0 ? null : (await this.firePage({ ids })).nextInMs
    while (isDue) {
      const { due, jobs, nextInMs } = await this.firePage({})
      // A schedule that this process cannot read stays due. Checking it again at once would be a busy loop.
      inMs = nextInMs === 0 ? RETRY_MS : nextInMs
      if (due === 0) break
      // Another worker has probably fired this page first.
      if (jobs === 0 && !this.options.locks.holds('schedules')) break
    }
    return inMs
  }

  private async firePage(query: FiringQuery): Promise<Fired> {
    const { options, fireUntil } = this
    const fired = await fireDue(options, { ...query, ...(fireUntil !== null && { until: fireUntil }) })
    options.onStoreTime?.(fired.nowMs)
    if (options.isOneShot) {
      this.fireUntil ??= fired.nowMs
      this.blocked.push(...fired.blocked)
    }
    this.createdJobs += fired.jobs
    if (fired.jobs > 0) options.onFired()
    return fired
  }
}
