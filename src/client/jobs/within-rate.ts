/** Lets a recovery wait for a queue's `enqueueRate`, which is meant to slow down only its producers. */
import { delay, type Timers } from '../../core/clock.ts'
import { isHoldfastError } from '../../core/errors.ts'

/** The wait notices an abort, a closed client or a changed limit this often. */
const WAIT_MS_MAX = 1_000

export async function withinRate<T>(enqueue: () => Promise<T>, timers: Timers, signal?: AbortSignal): Promise<T> {
  for (;;) {
    signal?.throwIfAborted()
    try {
      return await enqueue()
    } catch (error) {
      if (!isHoldfastError(error) || error.code !== 'ENQUEUE_RATE_EXCEEDED') throw error
      await delay(Math.min(Number(error.details.retryAfterMs), WAIT_MS_MAX), timers)
    }
  }
}
