/** Counts the memory of one request against a limit that all requests of the process share. */
import { Refusal } from './refusal.ts'

/** An open connection takes about as much. Such a request is always accepted, so large uploads cannot block it. */
const SMALL_BYTES = 64 * 1024

export interface MemoryPool {
  readonly limit: number
  used: number
}

export class Reservation {
  readonly #pool: MemoryPool
  #bytes = 0

  constructor(pool: MemoryPool) {
    this.#pool = pool
  }

  get bytes(): number {
    return this.#bytes
  }

  /** Throws status 413 if the request can never have that much, and 503 if it can after other requests have finished. */
  resize(bytes: number): void {
    const { limit, used } = this.#pool
    if (bytes > limit) {
      const fix = "Send less, or raise the server's --max-old-space-size"
      throw new Refusal(413, `the body would take more than ${limit} bytes of memory. ${fix}`, limit)
    }
    const total = used - this.#bytes + bytes
    if (total > limit && bytes > Math.max(SMALL_BYTES, this.#bytes)) {
      const problem = `the requests in progress would take more than ${limit} bytes of memory`
      throw new Refusal(503, `${problem}. Send this request again later`, limit)
    }
    this.#pool.used = total
    this.#bytes = bytes
  }
}
