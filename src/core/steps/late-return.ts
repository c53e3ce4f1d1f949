/**
 * A wait inside an async function can lose a `Promise.race` without Holdfast seeing it. The job is then suspended in that
 * wait while its handler goes on, and the handler returns after its attempt has ended.
 */
import type { JobId } from '../job.ts'

/** Asks the next run to keep its slot until the handler has returned. Its value is `LateReturn.afterMs`. */
export const LATE_RETURN_SIGNAL = '~returned'

export interface LateReturn {
  readonly id: JobId
  readonly leaseEpoch: number
  /** The time from the suspension to the return. */
  readonly afterMs: number
}
