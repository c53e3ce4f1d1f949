/**
 * Tells a slow connection from a dead one, so that a timeout does not interrupt every try to transfer a large value.
 * A download shows its progress. An upload disappears into the buffers of the kernel and of proxies, so it gets a time
 * allowance for its size.
 */
import type { Clock } from '../../core/clock.ts'

/** Less data than this never extends a timeout. */
const LARGE_BYTES = 128 * 1024
/** An upload times out if it is slower than about 500 kB per second. */
const BYTES_PER_MS = 500

export function requestBytes(args: readonly unknown[]): number {
  let bytes = 0
  for (const value of args)
    if (typeof value === 'string') bytes += value.length < 1024 ? value.length : Buffer.byteLength(value)
    else if (ArrayBuffer.isView(value)) bytes += value.byteLength
    else if (Array.isArray(value)) bytes += requestBytes(value)
    else if (typeof value === 'object' && value !== null && 'length' in value) bytes += Number(value.length)
  return bytes
}

/** The transfers of one connection, whose server answers requests in order. */
export class Transfers {
  readonly #uploads: number[] = []
  #uploadedBy = Number.NEGATIVE_INFINITY

  constructor(private readonly clock: Pick<Clock, 'monotonic'>) {}

  /** Records a request. Returns true if it is large, in which case `finishUpload` must follow its reply. */
  startUpload(args: readonly unknown[]): boolean {
    const bytes = requestBytes(args)
    if (bytes < LARGE_BYTES) return false
    if (this.#uploads.push(bytes) === 1) this.#allowForNextUpload()
    return true
  }

  finishUpload(): void {
    this.#uploads.shift()
    this.#allowForNextUpload()
  }

  /** Returns the extra time for a call whose timeout has passed. `bytesRead` arrived during that timeout. */
  extensionMs(timeoutMs: number, bytesRead: number): number {
    if (bytesRead >= LARGE_BYTES) return timeoutMs
    return Math.max(0, Math.min(timeoutMs, this.#uploadedBy + timeoutMs - this.clock.monotonic()))
  }

  /** Only the oldest upload counts, so a backlog does not delay the detection of a dead connection. */
  #allowForNextUpload(): void {
    this.#uploadedBy = this.clock.monotonic() + (this.#uploads[0] ?? 0) / BYTES_PER_MS
  }
}
