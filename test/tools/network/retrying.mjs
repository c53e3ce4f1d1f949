// Lets the programs of a case outlast a fault.
import { setTimeout as sleep } from 'node:timers/promises'

/** Repeats a call after each retryable error, as the manual advises for `connect` and for an idempotent enqueue. */
export async function retrying(call) {
  for (;;) {
    try {
      return await call()
    } catch (error) {
      if (!error.retryable) throw error
      await sleep(250)
    }
  }
}
