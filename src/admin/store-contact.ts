/**
 * Tells a slow store from an unavailable one. Old counts prove neither, because a slow count repeats less often by
 * design. A probe decides instead. It runs only while the counts are old, so a fast store gets no extra calls.
 */
import type { DataSource } from './data-source.ts'

const PROBE_AFTER_MS = 3_000

export class StoreContact {
  /** On the local clock, like all times of this class. */
  #respondedAt = Number.NEGATIVE_INFINITY
  #hasProbeFailed = false
  #isProbing = false

  constructor(private readonly source: DataSource) {}

  /** Returns the time since the store's last response, or null unless a probe has failed since then. */
  silentForMs(countedAt: number): number | null {
    if (countedAt > this.#respondedAt) this.#recordResponse(countedAt)
    const ageMs = this.source.now() - this.#respondedAt
    if (Math.abs(ageMs) >= PROBE_AFTER_MS && !this.#isProbing) void this.#probe()
    return this.#hasProbeFailed ? ageMs : null
  }

  #recordResponse(at: number): void {
    this.#respondedAt = at
    this.#hasProbeFailed = false
  }

  async #probe(): Promise<void> {
    this.#isProbing = true
    try {
      await this.source.explainReader.backend.ask('store.health', {})
      this.#recordResponse(this.source.now())
    } catch {
      this.#hasProbeFailed = true
    }
    this.#isProbing = false
  }
}
