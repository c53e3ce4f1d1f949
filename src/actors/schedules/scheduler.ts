/**
 * Fires schedules in a worker, whatever handlers that has. It asks for nothing by itself: each beat brings the time of the next tick, and until
 * somebody makes a schedule there is none. States: at rest; `timer` set for the next tick; `underWay` while it fires, when all that comes waits.
 */
import type { Clock, TimerHandle, Timers } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { Actor } from '../kernel/actor.ts'
import { type Fired, type FiringContext, type FiringQuery, fireDue } from './firing.ts'

/** All processes know the same tick: whoever is a little late finds it fired, and need not try. */
const SPREAD_MS = 25
/** After a call that failed, or where there is a schedule that this process cannot read. */
const AGAIN_MS = 1_000

export interface SchedulerOptions extends FiringContext {
  readonly clock: Clock
  readonly timers: Timers
  /** Fires only when it is told to, and nothing that comes due later. */
  readonly isPassing: boolean
  /** Those that hear of schedules which this client makes: it is one of them while it is active. */
  readonly listeners: Set<Pick<Scheduler, 'next'>>
  /** Told when there are new jobs. */
  readonly onFired: () => void
}

type SchedulerMessage =
  | { readonly type: 'next'; readonly inMs: number }
  | { readonly type: 'ended'; readonly scheduleId: string }
  | { readonly type: 'due' }
  | { readonly type: 'over'; readonly inMs: number | null }

export class Scheduler extends Actor<SchedulerMessage> {
  private readonly options: SchedulerOptions
  private timer: TimerHandle = null
  /** By the monotonic clock. */
  private firesAt = 0
  private underWay: Promise<void> | null = null
  private isDue = false
  /** Schedules whose tick may have waited for a run that has ended. */
  private readonly awaited = new Set<string>()
  private until: number | null = null
  /** Of one that is passing: it does not wait for the poll. */
  private readonly held: string[] = []
  private jobs = 0

  constructor(options: SchedulerOptions) {
    super('scheduler')
    this.options = options
  }

  /** There is a tick in so many milliseconds. */
  next(inMs: number): void {
    this.tell({ type: 'next', inMs })
  }

  /** A run has ended that the next tick may wait for. */
  ended(scheduleId: string): void {
    this.tell({ type: 'ended', scheduleId })
  }

  /** Resolves when all that was due has been fired; true: there are new jobs since this was asked before. */
  async fireAll(): Promise<boolean> {
    this.isDue ||= this.until === null
    // What held them up may have ended: nothing runs here.
    for (const id of this.held.splice(0)) this.awaited.add(id)
    this.look()
    while (this.underWay !== null) await this.underWay
    const { jobs } = this
    this.jobs = 0
    return jobs > 0
  }

  protected override onStart(): void {
    this.options.listeners.add(this)
  }

  protected override async onStop(): Promise<void> {
    this.options.listeners.delete(this)
    this.options.timers.clear(this.timer)
    await this.underWay
  }

  protected override onRestart(): void {
    this.arm(AGAIN_MS)
  }

  protected override receive(message: SchedulerMessage): void {
    switch (message.type) {
      case 'next':
        this.arm(message.inMs)
        return
      case 'ended':
        this.awaited.add(message.scheduleId)
        this.look()
        return
      case 'due':
        this.timer = null
        this.isDue = true
        this.look()
        return
      case 'over':
        this.underWay = null
        this.arm(message.inMs)
        this.look()
        return
      default:
        message satisfies never
    }
  }

  /** A tick that has gone since it was told of costs one look. */
  private arm(inMs: number | null): void {
    const { clock, timers, random, isPassing } = this.options
    if (inMs === null || isPassing || this.state !== 'active') return
    const waitMs = Math.max(0, inMs) + SPREAD_MS * random.next()
    const at = clock.monotonic() + waitMs
    if (this.timer !== null && this.firesAt <= at) return
    timers.clear(this.timer)
    this.firesAt = at
    this.timer = timers.set(() => this.tell({ type: 'due' }), waitMs, true)
  }

  private look(): void {
    const { backend } = this.options.backend
    if (this.underWay !== null || this.state !== 'active' || !backend.capabilities.schedules) return
    if (!this.isDue && this.awaited.size === 0) return
    this.underWay = this.fire().then(
      (inMs) => void this.tell({ type: 'over', inMs }),
      (error: HoldfastError) => {
        if (error.code !== 'CLOSED')
          this.options.warn({ code: error.code, err: error.message }, 'schedules were not fired')
        this.tell({ type: 'over', inMs: AGAIN_MS })
      },
    )
  }

  /** Gives the time until the next look. */
  private async fire(): Promise<number | null> {
    const ids = [...this.awaited]
    const { isDue } = this
    this.awaited.clear()
    this.isDue = false
    let inMs = ids.length === 0 ? null : (await this.fireSome({ ids })).nextInMs
    while (isDue) {
      const { due, nextInMs } = await this.fireSome({})
      inMs = nextInMs === 0 ? AGAIN_MS : nextInMs
      if (due === 0) break
    }
    return inMs
  }

  private async fireSome(query: FiringQuery): Promise<Fired> {
    const { options, until } = this
    const fired = await fireDue(options, { ...query, ...(until !== null && { until }) })
    if (options.isPassing) {
      this.until ??= fired.nowMs
      this.held.push(...fired.held)
    }
    this.jobs += fired.jobs
    if (fired.jobs > 0) options.onFired()
    return fired
  }
}
