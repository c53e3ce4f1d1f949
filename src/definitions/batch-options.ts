/** Validates the batch options of `handleBatch()` and `inThread()`. */
import { HoldfastError, invalidArgument } from '../core/errors.ts'
import { parseFlag, parseInteger, refuseUnknown } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { type Duration, parseSpan } from '../core/time/duration.ts'

/** How a worker groups jobs into batches. */
export interface BatchOptions {
  /** Maximum number of jobs in one batch, 1 to 10,000. A batch is also full when its inputs total 16 MiB. */
  readonly size: number
  /**
   * How long the oldest job waits for a batch to fill, counted from when that job became ready. With the default of 0,
   * the worker does not wait and runs the jobs that are ready. Maximum 1 hour. A job with a `deadline` waits at most
   * half of its remaining time, and `runUntilEmpty()` does not wait.
   */
  readonly maxWait?: Duration | Unset
  /**
   * Groups jobs by `concurrencyKey`, so that each batch contains jobs with only one key. Jobs without a key are batched
   * together. Default false.
   */
  readonly byKey?: boolean | Unset
}

/** Validated batch options. */
export interface BatchSettings {
  /** Maximum number of jobs in one batch. */
  readonly size: number
  /** How long the oldest job waits for a batch to fill, in milliseconds. */
  readonly maxWaitMs: number
  /** True if all jobs of a batch have the same `concurrencyKey`. */
  readonly byKey: boolean
}

const OPTIONS = ['size', 'maxWait', 'byKey']
const SIZE_MAX = 10_000
const WAIT_MS_MAX = 3_600_000

/**
 * `field` names the options object in errors, and `otherOptions` lists the options that the caller validates. Throws
 * INVALID_ARGUMENT or INVALID_DURATION.
 */
export function parseBatch(options: BatchOptions, field: string, otherOptions: readonly string[] = []): BatchSettings {
  refuseUnknown(options, new Set([...OPTIONS, ...otherOptions]), field)
  const size = parseInteger(options.size, `${field}.size`, 1, SIZE_MAX)
  const maxWaitMs =
    options.maxWait === undefined ? 0 : parseSpan(options.maxWait, `${field}.maxWait`, { maxMs: WAIT_MS_MAX })
  if (maxWaitMs > WAIT_MS_MAX)
    throw invalidArgument(`${field}.maxWait`, `expected at most 1h; got ${maxWaitMs} ms`, { max: WAIT_MS_MAX })
  return Object.freeze({ size, maxWaitMs, byKey: parseFlag(options.byKey, `${field}.byKey`) })
}

/** A partition has only one running job at a time, so its consecutive jobs cannot form a batch. */
export function batchInTopic(type: string, topic: string): HoldfastError {
  return new HoldfastError(
    'UNSUPPORTED',
    `batch: jobs of type '${type}' are in the topic '${topic}', which runs the jobs of a partition one at a time. Use an ordinary queue, or a stream consumer for ordered batches`,
    { details: { field: 'batch', type, topic } },
  )
}
