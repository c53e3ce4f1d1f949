/** The public types of sub-jobs: jobs that a handler starts and waits for with `ctx.invoke` and `ctx.invokeMany`. */
import type { Failure, JobId } from '../core/job.ts'
import type { Unset } from '../core/options/unset.ts'

/** The options that `ctx.invoke` and `ctx.invokeMany` have in addition to those of `enqueue()`. */
export interface SubJobOptions<Settle extends boolean = boolean> {
  /**
   * Waits for all sub-jobs, and returns a `SubJobResult` for each instead of throwing INVOKE_FAILED at the first
   * failure. Default false.
   */
  readonly settle?: Settle | Unset
  /** Lets the sub-jobs continue when the caller finishes, is cancelled or is removed. Default false. */
  readonly detached?: boolean | Unset
}

/**
 * The outcome of a sub-job with `settle: true`, in the form of `Promise.allSettled`. `reason` has the `code`, `message`
 * and `name` of the failure.
 */
export type SubJobResult<Output> =
  { readonly status: 'fulfilled'; readonly value: Output } | { readonly status: 'rejected'; readonly reason: Failure }

/** The sub-jobs of one `ctx.invoke` or `ctx.invokeMany` call. */
export interface SubJobGroup {
  /** The step name of the call. */
  readonly step: string
  /** The job type of the sub-jobs. */
  readonly type: string
  /** The queue of the sub-jobs. */
  readonly queue: string
  /** The ids of the sub-jobs, in input order. A job may not be enqueued yet, or may have been deleted. */
  readonly ids: readonly JobId[]
}
