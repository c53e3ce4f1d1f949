/**
 * One look at the store that all viewers share. It is taken when somebody asks and the last one is old enough, so that a process without a viewer asks
 * nothing; and never again before 20 times its duration has passed, so that looking costs a slow store a twentieth of its time at most. While the
 * store is away the old one stays, with its age.
 */

const SHARE = 20
/** Whoever asks gets the old one when the new one takes longer. */
const PATIENCE_MS = 300

export interface Seen<T> {
  readonly value: T
  /** When it was asked for, by `now`. */
  readonly at: number
}

export class Look<T> {
  readonly #ask: (before: T | null) => Promise<T>
  readonly #everyMs: (value: T) => number
  readonly #now: () => number
  #seen: Seen<T> | null = null
  #problem: unknown = null
  #running: Promise<void> | null = null
  #nextAt = Number.NEGATIVE_INFINITY
  #startedAt = Number.NEGATIVE_INFINITY
  #isChanged = false

  constructor(ask: (before: T | null) => Promise<T>, everyMs: number | ((value: T) => number), now: () => number) {
    this.#ask = ask
    this.#everyMs = typeof everyMs === 'number' ? () => everyMs : everyMs
    this.#now = now
  }

  /** Rejects only while the store has never answered. */
  async latest(): Promise<Seen<T>> {
    this.glance()
    if (this.#seen === null) await this.#running
    else if (this.#running !== null) await inTime(this.#running)
    // What has just ended began before the change.
    if (this.#isChanged && this.#running === null) await inTime(this.#start())
    if (this.#seen === null) throw this.#problem
    return this.#seen
  }

  /** What is there now, without waiting for anything newer; null: nothing yet. */
  glance(): Seen<T> | null {
    if (this.#running === null && this.#isDue()) void this.#start()
    return this.#seen
  }

  /** Somebody changed what it shows: whoever asks next sees that. */
  renew(): void {
    this.#isChanged = true
  }

  /** Also when the clock went back. */
  #isDue(): boolean {
    const now = this.#now()
    return this.#isChanged || now >= this.#nextAt || now < this.#startedAt
  }

  #start(): Promise<void> {
    const at = this.#now()
    this.#startedAt = at
    this.#isChanged = false
    const ended = (everyMs: number): void => {
      this.#nextAt = at + Math.max(everyMs, SHARE * (this.#now() - at))
      this.#running = null
    }
    this.#running = this.#ask(this.#seen?.value ?? null).then(
      (value) => {
        this.#seen = { value, at }
        ended(this.#everyMs(value))
      },
      (error: unknown) => {
        this.#problem = error
        // What took long was waiting for a store that is away: it is asked again soon.
        this.#nextAt = this.#now() + RETRY_MS
        this.#running = null
      },
    )
    return this.#running
  }
}

const RETRY_MS = 2_000

function inTime(work: Promise<void>): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, PATIENCE_MS)
    void work.then(() => {
      clearTimeout(timer)
      resolve()
    })
  })
}
