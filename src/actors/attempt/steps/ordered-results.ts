/**
 * Delivers step results in the order of their checkpoint numbers, one per tick of the event loop. The handler's control
 * flow then depends only on the stored order and not on timing, so every run takes the same path.
 */
import type { Timers } from '../../../core/clock.ts'

interface PendingResult {
  readonly number: number
  readonly deliver: () => void
}

export class OrderedResults {
  /** The highest number that has been delivered. */
  highest = 0
  /** Returns a promise if the next result must wait for it. */
  beforeResult: (() => Promise<void> | null) | null = null
  readonly #defer: Timers['defer']
  /** Sorted in descending order, so the next result is the last element. */
  readonly #waiting: PendingResult[] = []
  #isSorted = true
  #emptyWaiters: (() => void)[] = []
  #isScheduled = false
  #holds = 0

  constructor(defer: Timers['defer']) {
    this.#defer = defer
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0 && this.#holds === 0
  }

  /** False while results or calls are waiting. A new step must not overtake either. */
  get isIdle(): boolean {
    return this.isEmpty && this.#emptyWaiters.length === 0
  }

  /** Resolves when the result with this number may be delivered. A fraction places it between two checkpoints. */
  whenNext(number: number): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push({ number, deliver: resolve })
      this.#isSorted = this.#waiting.length === 1
      this.#schedule()
    })
  }

  /** Resolves when no result is left to deliver, after at least one tick. */
  whenEmpty(): Promise<void> {
    return new Promise((resolve) => {
      this.#emptyWaiters.push(resolve)
      this.#schedule()
    })
  }

  /** Delivers nothing until `work` has settled. */
  holdDuring<T>(work: Promise<T>): Promise<T> {
    this.#holds += 1
    return work.finally(() => {
      this.#holds -= 1
      if (!this.isIdle) this.#schedule()
    })
  }

  #schedule(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    this.#defer(() => {
      this.#isScheduled = false
      if (this.#holds > 0) return
      const pause = this.isEmpty ? null : this.beforeResult?.()
      if (pause == null) this.#deliverNext()
      else void pause.then(() => this.#schedule())
    })
  }

  #deliverNext(): void {
    if (!this.#isSorted) this.#waiting.sort((left, right) => right.number - left.number)
    this.#isSorted = true
    const first = this.#waiting.pop()
    if (first !== undefined) {
      this.highest = Math.max(this.highest, Math.floor(first.number))
      first.deliver()
      if (this.#waiting.length > 0 || this.#emptyWaiters.length > 0) this.#schedule()
      return
    }
    const waiters = this.#emptyWaiters
    this.#emptyWaiters = []
    for (const resolve of waiters) resolve()
  }
}
