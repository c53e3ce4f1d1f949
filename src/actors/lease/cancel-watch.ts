/**
 * Lets a worker notice cancellations before its next regular lease renewal.
 *
 * The reply to a renewal reports that a job was cancelled or taken over. The watch therefore renews early when the
 * store sends a hint that some job was cancelled, and once per second if the store sends no such hints. Very short jobs
 * never trigger a renewal.
 */
import type { TimerHandle, Timers } from '../../core/clock.ts'
import type { JobActor } from '../attempt/job-actor.ts'
import { Actor } from '../kernel/actor.ts'

/** Hints that arrive within this time share one renewal. */
const DEBOUNCE_MS = 200
const POLL_MS = 1_000
/** An attempt younger than this will probably finish before the reply arrives. */
const MIN_AGE_MS = 150

type CancelWatchMessage = { readonly type: 'hint' } | { readonly type: 'due' } | { readonly type: 'poll' }

export interface CancelWatchOptions {
  readonly timers: Timers
  readonly keeper: { readonly actors: readonly JobActor[]; renewNow(): Promise<void> }
  /** Returns true while the store reliably delivers cancellation hints. */
  readonly hasReliableHints: () => boolean
}

export class CancelWatch extends Actor<CancelWatchMessage> {
  private debounceTimer: TimerHandle = null
  private pollTimer: TimerHandle = null

  constructor(private readonly options: CancelWatchOptions) {
    super('cancel-watch')
  }

  /** Reports that a running job may have been cancelled. */
  onHint(): void {
    this.tell({ type: 'hint' })
  }

  protected override onStart(): void {
    this.pollTimer = this.options.timers.set(() => this.tell({ type: 'poll' }), POLL_MS, true)
  }

  protected override onStop(): void {
    this.options.timers.clear(this.pollTimer)
    this.options.timers.clear(this.debounceTimer)
    this.debounceTimer = null
  }

  protected override onRestart(): void {
    this.onStop()
    this.onStart()
  }

  protected override receive(message: CancelWatchMessage): void {
    switch (message.type) {
      case 'hint':
        this.armDebounceTimer()
        return
      case 'due':
        this.debounceTimer = null
        // The hint may be about an attempt that is still too young, so check again later.
        if (!this.renewIfWorthwhile() && this.running.length > 0) this.armDebounceTimer()
        return
      case 'poll':
        if (!this.options.hasReliableHints()) this.renewIfWorthwhile()
        this.onStart()
        return
      default:
        message satisfies never
    }
  }

  private get running(): readonly JobActor[] {
    return this.options.keeper.actors.filter(({ isOver }) => !isOver)
  }

  private armDebounceTimer(): void {
    this.debounceTimer ??= this.options.timers.set(() => this.tell({ type: 'due' }), DEBOUNCE_MS, true)
  }

  private renewIfWorthwhile(): boolean {
    if (!this.running.some(({ durationMs }) => durationMs >= MIN_AGE_MS)) return false
    void this.options.keeper.renewNow()
    return true
  }
}
