/**
 * Tracks the job types whose handler module failed to load even in a fresh thread or process. Such a type is neither
 * claimed nor started during a backoff that doubles with each failure. Its jobs wait in the store without using
 * attempts, and other types continue. Module hosts record the failures. The dispatcher reads them before each claim,
 * and `health()` reports them.
 */
import type { TimerHandle, Timers } from '../../core/clock.ts'
import type { Failure } from '../../core/job.ts'

const BACKOFF_BASE_MS = 1_000
const BACKOFF_MAX_MS = 30_000

interface Backoff {
  readonly failure: Failure
  readonly failures: number
  /** The backoff timer, or null once the type may be tried again. */
  timer: TimerHandle | null
}

export class ModuleFailures {
  private readonly byType = new Map<string, Backoff>()

  /** `onRetry` is called when the backoff of a type ends. */
  constructor(
    private readonly timers: Timers,
    private readonly onRetry: () => void,
  ) {}

  recordFailure(type: string, failure: Failure): void {
    const previous = this.byType.get(type)
    // Runs that were already in flight do not extend the backoff.
    if (previous !== undefined && previous.timer !== null) return
    const failures = (previous?.failures ?? 0) + 1
    const backoff: Backoff = { failure, failures, timer: null }
    const onBackoffElapsed = (): void => {
      backoff.timer = null
      this.onRetry()
    }
    const backoffMs = Math.min(BACKOFF_MAX_MS, BACKOFF_BASE_MS * 2 ** (failures - 1))
    backoff.timer = this.timers.set(onBackoffElapsed, backoffMs, true)
    this.byType.set(type, backoff)
  }

  recordLoaded(type: string): void {
    if (this.byType.size === 0) return
    this.timers.clear(this.byType.get(type)?.timer ?? null)
    this.byType.delete(type)
  }

  /** Returns the failure that currently blocks the type, or null if its jobs may start. */
  blockedBy(type: string): Failure | null {
    const backoff = this.byType.get(type)
    return backoff === undefined || backoff.timer === null ? null : backoff.failure
  }

  /** Returns the types that may start. If no module has failed, this is the same array. */
  startable(types: readonly string[]): readonly string[] {
    return this.byType.size === 0 ? types : types.filter((type) => this.blockedBy(type) === null)
  }

  /** Returns true if all of these types are blocked. */
  blocksAll(types: ReadonlyMap<string, unknown>): boolean {
    return this.byType.size >= types.size && [...types.keys()].every((type) => this.blockedBy(type) !== null)
  }

  /** One message for each failed type. */
  get problems(): readonly string[] {
    return [...this.byType].map(([type, { failure }]) => `jobs of type '${type}' are blocked: ${failure.message}`)
  }

  stop(): void {
    for (const { timer } of this.byType.values()) this.timers.clear(timer)
    this.byType.clear()
  }
}
