/** Decides when a message that waits for a timer or a promise checks again. A late check does not change the order. */
import { type Clock, delay, type Timers } from '../../../core/clock.ts'
import type { JobId } from '../../../core/job.ts'

const CHECK_MIN_MS = 5
const CHECK_MAX_MS = 1_000
/** Each held message adds this much to the longest interval, so that a large backlog does not keep the worker busy. */
const CHECK_SPACING_MS = 10
const SPACED_MAX_MS = 30_000

export class HeldMessages {
  /** Ordered by `checkedAt`. */
  readonly #held = new Map<JobId, { readonly since: number; readonly checkedAt: number }>()

  #longestDelayMs = 0
  #hasProgressed = true

  constructor(
    private readonly clock: Clock,
    private readonly timers: Timers,
  ) {}

  /** The interval is a quarter of the time that the message has been held, so it adds little to that delay. */
  nextCheckMs(id: JobId, holdMs: number): number {
    const now = this.clock.monotonic()
    const since = this.#held.get(id)?.since ?? now
    this.release(id)
    // Another worker may have handled a message.
    for (const [other, { checkedAt }] of this.#held) {
      if (now - checkedAt <= 2 * SPACED_MAX_MS) break
      this.release(other)
    }
    this.#held.set(id, { since, checkedAt: now })
    const maxMs = Math.min(SPACED_MAX_MS, Math.max(CHECK_MAX_MS, this.#held.size * CHECK_SPACING_MS))
    const delayMs = Math.ceil(Math.min(holdMs, maxMs, Math.max(CHECK_MIN_MS, this.#held.size, (now - since) / 4)))
    this.#longestDelayMs = this.#held.size === 1 ? delayMs : Math.max(this.#longestDelayMs, delayMs)
    return delayMs
  }

  onCommit(): void {
    this.#hasProgressed = true
  }

  /**
   * Lets an idle `runUntilEmpty` wait until the held messages are due. Returns false if there are none, or if nothing was
   * committed since the last wait.
   */
  async untilDue(): Promise<boolean> {
    if (this.#held.size === 0 || !this.#hasProgressed) return false
    this.#hasProgressed = false
    await delay(this.#longestDelayMs + CHECK_MIN_MS, this.timers)
    return true
  }

  release(id: JobId): void {
    this.#held.delete(id)
  }
}
