/**
 * Job types whose handler module did not load in a fresh thread or process either. Nothing of such a type is claimed or started for a
 * while, which doubles with each failure, so that its jobs wait in the store, uncharged, and other types go on. Written by the hosts of
 * modules; read before each claim and by `health()`.
 */
import type { TimerHandle, Timers } from '../../core/clock.ts'
import type { Failure } from '../../core/job.ts'

const FIRST_MS = 1_000
const LONGEST_MS = 30_000

interface Trouble {
  readonly failure: Failure
  readonly failures: number
  /** null: it may be tried again. */
  timer: TimerHandle | null
}

export class ModuleTrouble {
  private readonly byType = new Map<string, Trouble>()
  private readonly timers: Timers
  private readonly onRetry: () => void

  /** `onRetry` is told when a type may be tried again. */
  constructor(timers: Timers, onRetry: () => void) {
    this.timers = timers
    this.onRetry = onRetry
  }

  failed(type: string, failure: Failure): void {
    const before = this.byType.get(type)
    // Others of its kind were under way.
    if (before !== undefined && before.timer !== null) return
    const failures = (before?.failures ?? 0) + 1
    const trouble: Trouble = { failure, failures, timer: null }
    const over = (): void => {
      trouble.timer = null
      this.onRetry()
    }
    trouble.timer = this.timers.set(over, Math.min(LONGEST_MS, FIRST_MS * 2 ** Math.min(failures - 1, 10)), true)
    this.byType.set(type, trouble)
  }

  loaded(type: string): void {
    if (this.byType.size === 0) return
    this.timers.clear(this.byType.get(type)?.timer ?? null)
    this.byType.delete(type)
  }

  /** Why nothing of the type may start now; null: it may. */
  heldFor(type: string): Failure | null {
    const trouble = this.byType.get(type)
    return trouble === undefined || trouble.timer === null ? null : trouble.failure
  }

  /** Those of the types that may start; the same array where all may. */
  startable(types: readonly string[]): readonly string[] {
    return this.byType.size === 0 ? types : types.filter((type) => this.heldFor(type) === null)
  }

  /** True when none of these may start. */
  isAll(types: ReadonlyMap<string, unknown>): boolean {
    return this.byType.size >= types.size && [...types.keys()].every((type) => this.heldFor(type) !== null)
  }

  /** A sentence for each type. */
  get problems(): readonly string[] {
    return [...this.byType].map(([type, { failure }]) => `jobs of the type '${type}' wait: ${failure.message}`)
  }

  stop(): void {
    for (const { timer } of this.byType.values()) this.timers.clear(timer)
    this.byType.clear()
  }
}
