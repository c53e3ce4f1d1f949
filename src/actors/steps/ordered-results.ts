/**
 * Delivers step results in the order of their checkpoint numbers, one per tick of the event loop. The handler's control
 * flow then depends only on the stored order and not on timing, so every run takes the same path.
 */
import type { Timers } from '../../core/clock.ts'

interface Waiting {
  readonly number: number
  readonly go: () => void
}

export class OrderedResults {
  readonly #defer: Timers['defer']
  /** Sorted in descending order, so the next result is the last element. */
  readonly #waiting: Waiting[] = []
  #isSorted = true
  #idle: (() => void)[] = []
  #isDue = false

  constructor(defer: Timers['defer']) {
    this.#defer = defer
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0
  }

  /** Resolves when the result with this number may be delivered. */
  whenNext(number: number): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push({ number, go: resolve })
      this.#isSorted = this.#waiting.length === 1
      this.#schedule()
    })
  }

  /** Resolves when no result is left to deliver, after at least one tick. */
  whenEmpty(): Promise<void> {
    return new Promise((resolve) => {
      this.#idle.push(resolve)
      this.#schedule()
    })
  }

  #schedule(): void {
    if (this.#isDue) return
    this.#isDue = true
    this.#defer(() => {
      this.#isDue = false
      this.#next()
    })
  }

  #next(): void {
    if (!this.#isSorted) this.#waiting.sort((one, other) => other.number - one.number)
    this.#isSorted = true
    const first = this.#waiting.pop()
    if (first !== undefined) {
      first.go()
      if (this.#waiting.length > 0 || this.#idle.length > 0) this.#schedule()
      return
    }
    const idle = this.#idle
    this.#idle = []
    for (const go of idle) go()
  }
}
