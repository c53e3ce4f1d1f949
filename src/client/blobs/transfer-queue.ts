/**
 * Limits the concurrent uploads, or downloads, of one client. Transfers that all started at once would share the link,
 * and all time out together. The directions have separate queues, so that uploads which hang do not block downloads.
 */
import type { HoldfastError } from '../../core/errors.ts'
import type { Engine } from '../../worker/engine.ts'
import type { BlobCalls } from './blob-calls.ts'

/** `min` transfers of any size may run. Latency limits small transfers, so more may run while they fit in `bytes`. */
const CONCURRENCY = { min: 4, max: 32, bytes: 16 * 1024 * 1024 } as const
/** Other processes may share the link too, so each retry gets twice the time, up to this factor. */
const RETRY_FACTOR_MAX = 16

export interface Transfer<T> {
  /** See `BlobCalls.run`. */
  readonly action: string
  readonly bytes: number
  /** 1 for the first try. */
  readonly tries: number
  call(signal: AbortSignal): Promise<T>
}

interface Entry {
  readonly bytes: number
  readonly queuedAt: number
  /** The highest number of transfers that have run at once since this one started. */
  peak: number
  start(): void
  reject(error: HoldfastError): void
}

/** The failures since the last successful transfer. Times are monotonic. */
export interface Outage {
  readonly error: HoldfastError
  readonly failures: number
  readonly since: number
  readonly lastAt: number
}

export class TransferQueue {
  outage: Outage | null = null
  successes = 0
  readonly #waiting = new Set<Entry>()
  readonly #active = new Set<Entry>()
  #activeBytes = 0

  constructor(
    private readonly context: Pick<Engine, 'backend' | 'clock'>,
    private readonly calls: BlobCalls,
  ) {}

  /** The time limit starts with the transfer, and allows for concurrent transfers. */
  run<T>({ action, bytes, tries, call }: Transfer<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const linkBytes = (): number => bytes * entry.peak * Math.min(2 ** (tries - 1), RETRY_FACTOR_MAX)
      const start = async (): Promise<void> => {
        const timeout = new AbortController()
        try {
          resolve(await this.calls.run(action, linkBytes, call, timeout))
          this.outage = null
          this.successes += 1
        } catch (error) {
          reject(error)
          this.#onFailure(error as HoldfastError, timeout.signal.aborted)
        }
        this.#active.delete(entry)
        this.#activeBytes -= bytes
        this.#startWaiting()
      }
      const entry: Entry = { bytes, queuedAt: this.context.clock.monotonic(), peak: 1, start, reject }
      this.#waiting.add(entry)
      this.#startWaiting()
    })
  }

  #startWaiting(): void {
    for (const entry of this.#waiting) {
      const fits = this.#activeBytes + entry.bytes <= CONCURRENCY.bytes
      if (this.#active.size >= (fits ? CONCURRENCY.max : CONCURRENCY.min)) return
      this.#waiting.delete(entry)
      this.#active.add(entry)
      this.#activeBytes += entry.bytes
      for (const each of this.#active) each.peak = Math.max(each.peak, this.#active.size)
      entry.start()
    }
  }

  /** If the blob store hangs, the last caller must not wait for the timeouts of all callers before it. */
  #onFailure(error: HoldfastError, hasTimedOut: boolean): void {
    const { clock, backend } = this.context
    const now = clock.monotonic()
    const { failures = 0, since = now } = this.outage ?? {}
    this.outage = { error, failures: failures + 1, since, lastAt: now }
    if (this.outage.failures < CONCURRENCY.min) return
    // One network fault breaks all running transfers at once, and the next ones may well succeed.
    if (!hasTimedOut && now - since < backend.deadlineMs) return
    for (const entry of this.#waiting) {
      if (now - entry.queuedAt < backend.deadlineMs) return
      this.#waiting.delete(entry)
      entry.reject(error)
    }
  }
}
