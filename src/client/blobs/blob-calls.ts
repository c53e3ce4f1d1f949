/** Calls the application's blob store with a time limit, and turns its failures into BLOB_UNAVAILABLE. */
import { closedError } from '../../actors/kernel/store-call.ts'
import { HoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import type { Engine } from '../../worker/engine.ts'

/** A transfer times out if it is slower than about 256 KiB per second. */
const BYTES_PER_MS = 256

export class BlobCalls {
  /** True if the last call has failed. */
  isFailing = false
  readonly #pending = new Set<AbortController>()
  #isClosed = false

  constructor(private readonly context: Pick<Engine, 'backend' | 'timers'>) {}

  /** `action` completes the sentence "the blob store could not". Settles even if `call` ignores the signal. */
  async run<T>(
    action: string,
    bytes: number,
    call: (signal: AbortSignal) => Promise<T>,
    controller = new AbortController(),
  ): Promise<T> {
    if (this.#isClosed) throw closedError()
    const { backend, timers } = this.context
    const { signal } = controller
    const limitMs = backend.deadlineMs + Math.ceil(bytes / BYTES_PER_MS)
    const timer = timers.set(() => controller.abort(new Error(`timed out after ${limitMs} ms`)), limitMs)
    this.#pending.add(controller)
    try {
      const result = await new Promise<T>((resolve, reject) => {
        signal.onabort = () => reject(signal.reason)
        Promise.resolve(call(signal)).then(resolve, reject)
      })
      this.isFailing = false
      return result
    } catch (cause) {
      this.isFailing = true
      if (this.#isClosed) throw closedError()
      throw unavailable(`the blob store could not ${action}: ${toFailure(cause).message}`, cause)
    } finally {
      signal.onabort = null
      timers.clear(timer)
      this.#pending.delete(controller)
    }
  }

  close(): void {
    this.#isClosed = true
    for (const controller of this.#pending) controller.abort()
  }
}

export const unavailable = (message: string, cause?: unknown): HoldfastError =>
  new HoldfastError('BLOB_UNAVAILABLE', message, { details: { outcome: 'notDone' }, cause })
