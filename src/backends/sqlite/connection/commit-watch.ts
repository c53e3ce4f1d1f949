/** Polls the file for commits of other connections, on one schedule for each purpose. */
import type { TimerHandle, Timers } from '../../../core/clock.ts'
import type { Random } from '../../../core/random.ts'
import type { WatchPurpose } from './thread-messages.ts'

const POLL_MS: Readonly<Record<WatchPurpose, number>> = { jobs: 25, finishes: 25, jobHints: 10 }
/**
 * SQLite does not say what a commit has changed, so even a heartbeat makes every worker claim. That load would grow with
 * the square of the fleet. A pause after each wake-up limits all connections together to about 100 a second.
 * The workers of one connection wake together, so counting each of them would leave no worker awake during the pause.
 */
const PAUSE_MS_PER_CONNECTION = 10
/** Workers poll this often for cancellations on a store without wake-ups. */
const PAUSE_MS_MAX = 1_000

export interface WatchedFile {
  readonly connectionCount: number
  /** Reports a commit since the last poll for this purpose, and returns true if there was one. */
  poll(purpose: WatchPurpose): boolean
}

export class CommitWatch {
  readonly #timerByPurpose = new Map<WatchPurpose, TimerHandle>()

  constructor(
    private readonly file: WatchedFile,
    private readonly timers: Timers,
    private readonly random: Random,
  ) {}

  /** A watch starts with a poll. Otherwise a commit before the first tick would never be reported. */
  set(purpose: WatchPurpose, isWatching: boolean): void {
    this.timers.clear(this.#timerByPurpose.get(purpose) ?? null)
    if (isWatching) this.#poll(purpose)
  }

  stop(): void {
    for (const timer of this.#timerByPurpose.values()) this.timers.clear(timer)
  }

  #poll(purpose: WatchPurpose): void {
    const hasWokenWorkers = this.file.poll(purpose) && purpose === 'jobs'
    const waitMs = Math.max(POLL_MS[purpose], hasWokenWorkers ? this.#pauseMs() : 0)
    const timer = this.timers.set(() => this.#poll(purpose), waitMs, true)
    this.#timerByPurpose.set(purpose, timer)
  }

  /** The jitter spreads the connections over the pause, so that one of them finds a new job soon. */
  #pauseMs(): number {
    const meanMs = Math.min(PAUSE_MS_MAX, (this.file.connectionCount - 1) * PAUSE_MS_PER_CONNECTION)
    return Math.round(meanMs * (0.5 + this.random.next()))
  }
}
