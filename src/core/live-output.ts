/** The limits and errors of `ctx.emit`, which handler threads share with the main thread. */
import { HoldfastError } from './errors.ts'

/** The maximum size of a job's live output, over all attempts. */
export const LIVE_OUTPUT_BYTES_MAX = 16 * 1024 * 1024

export const liveOutputFull = (): HoldfastError =>
  new HoldfastError(
    'BAD_EMIT',
    `ctx.emit: the live output of the job exceeds the limit of ${LIVE_OUTPUT_BYTES_MAX} bytes. Store large data elsewhere and emit its location`,
    { details: { reason: 'job_limit', limit: LIVE_OUTPUT_BYTES_MAX } },
  )

/** Converts the INVALID_PAYLOAD or PAYLOAD_TOO_LARGE error of an emitted value. */
export const unstorableValue = ({ message, details }: Pick<HoldfastError, 'message' | 'details'>): HoldfastError =>
  new HoldfastError('BAD_EMIT', `ctx.emit: ${message}`, { details: { ...details, reason: 'value' } })
