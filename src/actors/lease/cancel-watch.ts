/**
 * Lets a worker notice cancellations before its next regular lease renewal.
 *
 * The reply to a renewal reports that a job was cancelled or taken over. The watch therefore renews early when a hint
 * suggests a cancellation, and once per second if the store sends no such hints. Very short jobs never trigger a
 * renewal.
 */
import type { TimerHandle, Timers } from '../../core/clock.ts'
import type { JobActor } from '../attempt/job-actor.ts'
import { Actor } from '../kernel/actor.ts'

/** Hints that arrive within this time share one renewal. */
const HEARD_MS = 200
const LOOK_MS = 1_000
/** An attempt younger than this will probably finish before the reply arrives. */
const YOUNG_MS = 150

type CancelWatchMessage = { readonly type: 'heard' } | { readonly type: 'due' } | { readonly type: 'look' }

export interface CancelWatchOptions {
  readonly timers: Timers
  readonly keeper: { readonly actors: readonly JobActor[]; renewNow(): Promise<void> }
  /** Returns true while the store reliably delivers cancellation hints. */
  readonly isTold: () => boolean
}

export class CancelWatch extends Actor<CancelWatchMessage> {
  private readonly options: CancelWatchOptions
  private heardTimer: TimerHandle = null
  private isArmed = false
  private lookTimer: TimerHandle = null

  constructor(options: CancelWatchOptions) {
    super('cancel-watch')
    this.options = options
  }

  /** Reports that a running job may have been cancelled. */
  heard(): void {
    this.tell({ type: 'heard' })
  }

  protected override onStart(): void {
    this.lookTimer = this.options.timers.set(() => this.tell({ type: 'look' }), LOOK_MS, true)
  }

  protected override onStop(): void {
    this.options.timers.clear(this.lookTimer)
    this.options.timers.clear(this.heardTimer)
    this.isArmed = false
  }

  protected override onRestart(): void {
    this.onStop()
    this.onStart()
  }

  protected override receive(message: CancelWatchMessage): void {
    switch (message.type) {
      case 'heard':
        this.arm()
        return
      case 'due':
        this.isArmed = false
        // The hint may be about an attempt that is still too young, so check again later.
        if (!this.renew() && this.running.length > 0) this.arm()
        return
      case 'look':
        if (!this.options.isTold()) this.renew()
        this.onStart()
        return
      default: {
        message satisfies never
      }
    }
  }

  private get running(): readonly JobActor[] {
    return this.options.keeper.actors.filter(({ isOver }) => !isOver)
  }

  private arm(): void {
    if (this.isArmed) return
    this.isArmed = true
    this.heardTimer = this.options.timers.set(() => this.tell({ type: 'due' }), HEARD_MS, true)
  }

  private renew(): boolean {
    if (!this.running.some(({ durationMs }) => durationMs >= YOUNG_MS)) return false
    void this.options.keeper.renewNow()
    return true
  }
}
