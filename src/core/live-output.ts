/** The limits and errors of `ctx.emit`, which handler threads share with the main thread. */
import { HoldfastError } from './errors.ts'

/** Millions of tiny values take far more memory than their size, so an attempt's small values have their own total. */
export const SMALL_VALUES = { belowBytes: 1024, bytesMax: 16 * 1024 * 1024 } as const

/** No job emits this many values, so a query from here returns the length of the live output without its content. */
export const BEYOND_LAST_VALUE = 2 ** 31 - 1

/** The maximum size of a job's live output, over all attempts. */
export const liveOutputBytesMax = (payloadBytesMax: number): number =>
  Math.max(SMALL_VALUES.bytesMax, 4 * payloadBytesMax)

/**
 * A value with this key previews a result that is stored elsewhere. It is stored under a step of the same name, so a
 * resumed run can repeat it. If it exceeds a limit, it and the later previews are dropped, and the job continues.
 */
export const PREVIEW = '~chat-preview'

export const isPreview = (value: unknown): boolean => typeof value === 'object' && value !== null && PREVIEW in value

export const liveOutputFull = (limit: number): HoldfastError =>
  new HoldfastError(
    'BAD_EMIT',
    `ctx.emit: the live output of the job exceeds the limit of ${limit} bytes. Store large data elsewhere and emit its location`,
    { details: { reason: 'job_limit', limit } },
  )

/** Converts the INVALID_PAYLOAD or PAYLOAD_TOO_LARGE error of an emitted value. */
export const unstorableValue = ({ message, details }: Pick<HoldfastError, 'message' | 'details'>): HoldfastError =>
  new HoldfastError('BAD_EMIT', `ctx.emit: ${message}`, { details: { ...details, reason: 'value' } })
