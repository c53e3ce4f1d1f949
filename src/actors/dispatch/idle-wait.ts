/**
 * The dispatcher's wait between calls. The wait ends on a wake-up (a hint from the store that a job may be ready),
 * at the next due time or at the next poll, whichever comes first. Only an idle dispatcher asks the store for wake-ups.
 * While wake-ups are reliable, it polls half as often.
 */
import type { TimerHandle, Timers } from '../../core/clock.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { Random } from '../../core/random.ts'
import type { WakeUps } from './notifier.ts'

const POLL_JITTER = 0.2
/** The poll interval is multiplied by this factor while wake-ups are reliable. */
const RELIABLE_FACTOR = 2

export interface IdleWaitOptions {
  readonly timers: Timers
  readonly random: Random
  readonly wakeUps: WakeUps
  readonly pollMs?: number | undefined
  readonly wake: () => void
}

export class IdleWait {
  private timer: TimerHandle = null
  /** True while the dispatcher asks for wake-ups. */
  isListening = false

  constructor(private readonly options: IdleWaitOptions) {}

  /** Restarts the wait. `isIdle` means that slots are free and the store had no more jobs for them. */
  begin(dueInMs: number | null, isIdle: boolean): void {
    const { timers, random, wakeUps, pollMs = DEFAULTS.pollMs, wake } = this.options
    this.isListening = isIdle
    wakeUps.setEnabled(isIdle)
    const baseIntervalMs = isIdle && wakeUps.isReliable ? RELIABLE_FACTOR * pollMs : pollMs
    const jitteredIntervalMs = baseIntervalMs * (1 + POLL_JITTER * (2 * random.next() - 1))
    timers.clear(this.timer)
    const waitMs = dueInMs === null ? jitteredIntervalMs : Math.min(jitteredIntervalMs, Math.max(0, dueInMs))
    this.timer = timers.set(wake, waitMs)
  }

  /** Stops asking for wake-ups. The poll timer keeps running as a fallback. */
  interrupt(): void {
    this.isListening = false
    this.options.wakeUps.setEnabled(false)
  }

  /** Stops both the poll timer and the wake-ups. */
  end(): void {
    this.options.timers.clear(this.timer)
    this.interrupt()
  }
}
