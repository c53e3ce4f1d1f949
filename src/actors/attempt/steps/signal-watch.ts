/**
 * Makes a worker's running jobs read their signals when the store sends a hint. The jobs read in rounds, so that they
 * share one store call. A hint may concern no job at all: SQLite reports every commit of another connection.
 */
import { signalHint } from '../../../backends/protocol/index.ts'
import type { Clock, TimerHandle, Timers } from '../../../core/clock.ts'
import type { JobId } from '../../../core/job.ts'
import type { BackendActor } from '../../kernel/backend-actor.ts'

/** A round that finds nothing is followed by a pause of this many times its duration, which bounds the wasted work. */
const PAUSE_FACTOR = 5
const PAUSE_MS_MAX = 1_000

/** Reads a job's signals, and resolves with true if one is new. Never rejects. */
type Read = () => Promise<boolean>

interface SignalWatchOptions {
  readonly backend: BackendActor
  readonly clock: Pick<Clock, 'monotonic'>
  readonly timers: Timers
}

export class SignalWatch {
  readonly #due = new Set<Read>()
  #isBusy = false

  constructor(private readonly options: SignalWatchOptions) {}

  /** Calls `read` after hints, and once for the signals that arrived before. Returns a function that stops the calls. */
  add(id: JobId, read: Read): () => void {
    const onHint = (): void => {
      this.#due.add(read)
      this.#scheduleRound()
    }
    const unsubscribe = this.options.backend.backend.onJobsFinished(signalHint(id), onHint)
    onHint()
    return () => {
      unsubscribe()
      this.#due.delete(read)
    }
  }

  #scheduleRound(): void {
    if (this.#isBusy || this.#due.size === 0) return
    this.#isBusy = true
    this.options.timers.defer(() => void this.#runRound())
  }

  async #runRound(): Promise<void> {
    const { clock, timers } = this.options
    const startedAt = clock.monotonic()
    const reads = [...this.#due].map((read) => read())
    this.#due.clear()
    let timer: TimerHandle = null
    // One job's asynchronous schema may be slow, and must not delay the signals of the others for long.
    const timeout = new Promise<boolean[]>((resolve) => {
      timer = timers.set(() => resolve([true]), PAUSE_MS_MAX, true)
    })
    const found = await Promise.race([Promise.all(reads), timeout])
    timers.clear(timer)
    const finish = (): void => {
      this.#isBusy = false
      this.#scheduleRound()
    }
    if (found.includes(true)) finish()
    else timers.set(finish, Math.min(PAUSE_MS_MAX, (clock.monotonic() - startedAt) * PAUSE_FACTOR), true)
  }
}
