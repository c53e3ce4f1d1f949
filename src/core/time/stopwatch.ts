/** Measures the time during which at least one of several calls is pending. */
import type { Clock } from '../clock.ts'

export class Stopwatch {
  #pending = 0
  #startedAt = 0
  #totalMs = 0

  constructor(private readonly clock: Pick<Clock, 'monotonic'>) {}

  /** Returns the time measured so far. A stopwatch can therefore be the clock of another one. */
  monotonic(): number {
    return this.#totalMs + (this.#pending === 0 ? 0 : this.clock.monotonic() - this.#startedAt)
  }

  runDuring<T>(call: Promise<T>): Promise<T> {
    if (this.#pending === 0) this.#startedAt = this.clock.monotonic()
    this.#pending += 1
    const onSettled = (): void => {
      if (this.#pending === 1) this.#totalMs = this.monotonic()
      this.#pending -= 1
    }
    call.then(onSettled, onSettled)
    return call
  }
}
