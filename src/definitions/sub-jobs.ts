/** The public types of sub-jobs: jobs that a handler starts and waits for with `ctx.invoke` and `ctx.invokeMany`. */
import type { JobId } from '../core/job.ts'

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
