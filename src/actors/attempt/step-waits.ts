/**
 * The sleeps and waits for signals of one run that are not over. Each ends in place, by a timer or a signal that is found, as long as the run goes on; when
 * nothing else is left to do the run is put away until the first of them ends (`step-run.ts` sees to that).
 */
import type { StoredSignal } from '../../backends/protocol/index.ts'
import type { TimerHandle } from '../../core/clock.ts'
import type { StepMemory } from './step-memory.ts'

/** How often a run that goes on looks for signals. */
const LOOK_MS = 1_000

export interface OpenWait {
  /** null: it is a sleep. */
  readonly signal: string | null
  /** By the monotonic clock. */
  readonly endsAt: number
  /** By the clock of the store; null: not known before its beginning is stored. */
  readonly until: number | null
  /** How many results the handler had been given when it last began to wait for this one; -1: it does not. */
  awaitedAt: number
}

interface Entry {
  /** null: its time is over. */
  readonly end: (signal: StoredSignal | null) => void
  readonly fail: (reason: unknown) => void
  readonly timer: TimerHandle
}

export class StepWaits {
  readonly #memory: StepMemory
  readonly #open = new Map<OpenWait, Entry>()
  #looking: TimerHandle = null
  #isListening = false

  constructor(memory: StepMemory) {
    this.#memory = memory
  }

  get size(): number {
    return this.#open.size
  }

  get list(): readonly OpenWait[] {
    return [...this.#open.keys()]
  }

  /** Resolves with the signal that it waited for; null: the time is over. */
  end(wait: OpenWait): Promise<StoredSignal | null> {
    const { timers, clock } = this.#memory.owner.env
    const found = this.#find(wait)
    const leftMs = wait.endsAt - clock.monotonic()
    const isAllKnown = wait.signal === null || this.#memory.time.seenMs >= this.#untilOf(wait)
    if (found !== null || (leftMs <= 0 && isAllKnown)) return Promise.resolve(found)
    this.#listen()
    return new Promise((resolve, reject) => {
      const settling =
        <T>(settle: (value: T) => void) =>
        (value: T): void => {
          timers.clear(timer)
          this.#open.delete(wait)
          settle(value)
        }
      const [end, fail] = [settling(resolve), settling(reject)]
      const timer = timers.set(() => void this.#lastLook(wait).then(end, fail), leftMs)
      this.#open.set(wait, { end, fail, timer })
      this.#lookLater()
    })
  }

  /** A signal that came in time counts, though nobody has seen it yet. */
  async #lastLook(wait: OpenWait): Promise<StoredSignal | null> {
    if (wait.signal !== null) await this.#memory.look()
    // Another look may have ended it meanwhile: it must not take a second signal.
    return this.#open.has(wait) ? this.#find(wait) : null
  }

  /** An attempt that is told to end ends its waits; one that is over leaves them as they are. */
  #listen(): void {
    if (this.#isListening) return
    this.#isListening = true
    const { owner } = this.#memory
    const signal = owner.signal()
    signal.addEventListener('abort', () => {
      if (!owner.isOver) for (const { fail } of [...this.#open.values()]) fail(signal.reason)
    })
  }

  #find(wait: OpenWait): StoredSignal | null {
    return wait.signal === null ? null : this.#memory.takeSignal(wait.signal, this.#untilOf(wait))
  }

  #untilOf({ until, endsAt }: OpenWait): number {
    return until ?? this.#memory.time.storeAt(endsAt)
  }

  /** The run is over: nobody is told any more. */
  clear(): void {
    const { timers } = this.#memory.owner.env
    timers.clear(this.#looking)
    for (const { timer } of this.#open.values()) timers.clear(timer)
    this.#open.clear()
  }

  #lookLater(): void {
    if (this.#looking !== null || !this.list.some(({ signal }) => signal !== null)) return
    this.#looking = this.#memory.owner.env.timers.set(() => void this.#look(), LOOK_MS, true)
  }

  async #look(): Promise<void> {
    try {
      await this.#memory.look()
      for (const [wait, { end }] of [...this.#open]) {
        const found = this.#find(wait)
        if (found !== null) end(found)
      }
    } catch {
      // The attempt is over, or the store will not answer: whoever calls next is told.
    }
    this.#looking = null
    if (!this.#memory.owner.isOver) this.#lookLater()
  }
}
