/**
 * Hands results over by their numbers, each in a turn of the loop of its own, so that what a handler does next depends on the order in which they were
 * stored and not on when they were asked for: it takes the same way in every run.
 */
import type { Timers } from '../../core/clock.ts'

interface Waiting {
  readonly number: number
  readonly go: () => void
}

export class InOrder {
  readonly #defer: Timers['defer']
  /** The next one last, once they are sorted. */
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

  /** Resolves when it is the turn of this number. */
  turnOf(number: number): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push({ number, go: resolve })
      this.#isSorted = this.#waiting.length === 1
      this.#schedule()
    })
  }

  /** Resolves a turn later at the earliest, and when nothing is to be handed over. */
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
