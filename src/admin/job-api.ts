/** The request and response types of the data API for jobs. The conventions in `api.ts` apply. */

import type { AttemptRecord, JobId, JobRecord, JobRelative, JobState, WaitFilter } from '../core/job.ts'
import type { BulkError } from '../definitions/bulk.ts'
import type { AfterHook } from '../definitions/job-requests.ts'
import type { StepRecord } from '../definitions/step.ts'
import type { Explanation } from '../observe/explain/explain.ts'
import type { ListedLimitWait } from '../observe/explain/listed-limit-waits.ts'
import type { Unsearched } from '../observe/inputs/unsearched.ts'
import type { Cause } from './causes.ts'

export interface ApiResponse {
  readonly nowMs: number
  /** For a request with the header `x-holdfast-poll`: the least time before the next poll. Absent if there is none. */
  readonly pauseMs?: number
}

/** The response of `POST jobs`. If `deduplicated` is true, `id` is the ID of an existing job. */
export interface EnqueuedJob extends ApiResponse {
  readonly id: string
  readonly deduplicated: boolean
}

/** A job count. `isMore` means that counting stopped at `count`. */
export interface Count {
  /** In a count of dead letters: how many of them were replayed. Absent if none was. */
  readonly replayed?: number
  readonly count: number
  readonly isMore: boolean
}

/** One row of a job list. */
export type JobRow = Pick<
  JobRecord,
  | 'id'
  | 'type'
  | 'queue'
  | 'state'
  | 'createdAt'
  | 'updatedAt'
  | 'runAt'
  | 'startedAt'
  | 'finishedAt'
  | 'attempts'
  | 'maxAttempts'
  | 'workerId'
  | 'dlqCode'
  | 'replayOf'
  | 'label'
  | 'waitingFor'
  | 'replayed'
  | 'cancelled'
> & {
  /** The job's distinct keys, shortened. Absent if it has none. */
  readonly keys?: readonly string[]
  /** The first entries of the metadata, as shortened `name=value` texts. Absent if there are none. */
  readonly meta?: readonly string[]
  /** The named limit that the job waits for. Set only by `GET jobs`. */
  readonly limit?: ListedLimitWait
  /** The message type, if the job belongs to an entity. */
  readonly message?: string
  /** The last error, on one line. In `GET jobs`, a job in the backoff of a step has that step's error. */
  readonly failure: string | null
  /** A fraction from 0 to 1, a text, or null if the handler has not reported progress. */
  readonly progress: number | string | null
}

/**
 * A job filter. Its query parameters are `state` (comma-separated), `queue`, `partition`, `type`, `key`, `sequence`,
 * `concurrencyKey`, `cause`, `worker`, `waitingFor`, `replayed`, `text`, `meta.NAME`, `since` and `until`.
 * `text` searches the ID, type, label, keys, metadata, awaited signals and error.
 * `since` and `until` bound the enqueue time, in epoch milliseconds or as a duration before now, such as `2h`.
 */
export interface JobFilter {
  readonly states?: readonly JobState[]
  readonly waitingFor?: WaitFilter
  readonly replayed?: boolean
  readonly queue?: string
  readonly partition?: number
  readonly type?: string
  readonly concurrencyKey?: string
  readonly key?: string
  readonly sequence?: string
  readonly cause?: string
  readonly worker?: string
  readonly text?: string
  readonly meta?: Readonly<Record<string, string>>
  readonly since?: number
  readonly until?: number
}

/** `GET jobs?FILTER&input=…&limit=50&cursor=…`, newest first. */
export interface Jobs extends ApiResponse {
  /**
   * The filter with absolute times. A bulk operation that uses it affects the jobs that the user saw, or is rejected if
   * it has `input`. A server that cannot search inputs omits `input`.
   */
  readonly filter: JobFilter & { readonly input?: string }
  /** With `input`: the jobs of this page whose input could not be searched. */
  readonly unsearched?: readonly Unsearched[]
  /** With `input`: true if the inputs passed through `redact` before the search. */
  readonly isRedacted?: boolean
  readonly jobs: readonly JobRow[]
  /** With `watched`: when the shared page was read from the store. */
  readonly readAt?: number
  /** Null on the last page. */
  readonly cursor: string | null
  /** The number of jobs that were checked against the filter for this page. */
  readonly looked: number
  /** The total number of matches, or null if the store has no counter for this filter. */
  readonly total: Count | null
}

/** `GET jobs/:queue/:id`. Responds with 404 and JOB_NOT_FOUND if the job does not exist. */
export interface Job extends ApiResponse {
  readonly job: Omit<JobRecord, 'progress'> & { readonly progress: unknown }
  readonly attempts: readonly AttemptRecord[]
  readonly explanation: Explanation
  readonly parents: readonly JobRelative[]
  readonly children: { readonly count: number; readonly first: readonly JobRelative[] }
  /** The `jobMachine` transitions that the job has taken, in order. */
  readonly way: readonly Transition[]
  readonly cause: string | null
  readonly hasOutput: boolean
  /** True if the job has emitted a value. */
  readonly hasLiveOutput: boolean
  /** True if `redact` has changed the sequence key or the entity key, so that a link to it would lead nowhere. */
  readonly isSequenceRedacted: boolean
  /** True if the job's graph contains other jobs. */
  readonly hasRelatives: boolean
  /** True if the job has triggered a failure hook, which may undo its steps, even if the hook job is hidden. */
  readonly hasTriggeredHook: boolean
  /** The step names of the `ctx.invoke` and `ctx.invokeMany` calls that have not ended. */
  readonly openCalls: readonly string[]
  /** The key of `explanation.limit`. Absent if it has none, with `redact`, or if the user may not see inputs. */
  readonly limitKey?: string
}

/** A state transition and how often it was taken. `from` is null for the enqueue. */
export interface Transition {
  readonly from: JobState | null
  readonly to: JobState
  readonly times: number
}

/** `GET jobs/:queue/:id/values`. Responds with 403 unless the user may see inputs. */
export interface JobValues extends ApiResponse {
  readonly input: unknown
  readonly output: unknown
  readonly hasOutput: boolean
  /** The parts that are too large to display. `GET …/values?part=input&as=file` downloads a part in full. */
  readonly tooLong: readonly ('input' | 'output')[]
  /** The sizes of those parts as JSON. */
  readonly bytes: { readonly input?: number; readonly output?: number }
}

/** `GET jobs/:queue/:id/values?part=input&as=preview&input=…`: one line of the input, near the match of `input`. */
export interface InputPreview extends ApiResponse {
  readonly preview: string
}

/**
 * `run` numbers the runs that recorded a step, from 1. It is 0 for steps that a replay copied from the original job.
 */
export type StepRow = Omit<StepRecord, 'value'> & { readonly run: number }

/**
 * `GET jobs/:queue/:id/steps?name=…&failed=1&from=0&limit=50`, ordered by step number. Without `from`, returns the last
 * steps.
 */
export interface JobSteps extends ApiResponse {
  readonly steps: readonly StepRow[]
  /** The offset of this page among the matching steps. */
  readonly from: number
  readonly matching: number
  readonly total: number
  readonly failed: number
}

/**
 * `GET jobs/:queue/:id/steps/:number`. Responds with 403 unless the user may see inputs. `?as=file` downloads a value
 * that is too large to display.
 */
export interface StepValue extends ApiResponse {
  readonly value: unknown
  readonly hasValue: boolean
  readonly isTooLong: boolean
  /** The size as JSON of a value that is too large to display. */
  readonly bytes?: number
}

/** `GET jobs/:queue/:id/logs?after=…` */
export interface JobLogs extends ApiResponse {
  readonly lines: readonly {
    readonly attempt: number | null
    readonly at: number | null
    readonly level: string
    readonly text: string
    readonly fields: Readonly<Record<string, unknown>>
  }[]
  /** Set if lines before or among these are no longer stored. */
  readonly hasGap?: true
  /** Pass this cursor as `after` to get the next lines. */
  readonly after: string | null
}

/** `GET jobs/:queue/:id/output?after=…` returns live output. Responds with 403 unless the user may see inputs. */
export interface JobOutput extends ApiResponse {
  /** `value` is null if it is too large to display. */
  readonly entries: readonly {
    readonly attempt: number
    readonly value: unknown
    readonly isTooLong?: true
    /** The size as JSON of a value that is too large to display. */
    readonly bytes?: number
    readonly step?: string
    readonly withdrawn?: readonly string[]
  }[]
  /** Pass this cursor as `after` to get the next values. */
  readonly after: string | null
  /** True if more values are stored already. */
  readonly more: boolean
  readonly isFinished: boolean
}

/** `POST jobs/:queue/:id/replay|cancel|retry|signal|remove`. Requests with the same `requestId` act once. */
export interface JobActionRequest {
  readonly requestId: string
  /** For `replay`: replaces the input of the original job. */
  readonly input?: unknown
  readonly queue?: string
  readonly runAt?: number
  readonly fromStep?: string
  readonly resume?: boolean
  readonly afterHook?: AfterHook
  readonly reuseKeys?: boolean
  readonly once?: boolean
  /** For `signal`: the signal name. */
  readonly name?: string
  readonly value?: unknown
  /** For `cancel`: revokes the lease of a running job. */
  readonly force?: boolean
  /**
   * For `retry`: names the wait to end, by the `leaseEpoch` that the job had during it. If that wait is over, the
   * request fails with 409.
   */
  readonly leaseEpoch?: number | null
}

export interface JobActionResult extends ApiResponse {
  readonly outcome: string
  /** The ID of the new job after a replay. Null for other actions. */
  readonly id: JobId | null
  /** For `cancel`: the sub-jobs and dependent jobs that were cancelled too. Absent if there are none. */
  readonly related?: number
}

/** A group of dead letters with the same cause. See `causes.ts` for the grouping rules. */
export interface CauseInfo extends Cause {
  /** Set on the error of callers or hooks that all failed after the same error: the ID of that error. */
  readonly firstCause?: string
  /** Set if all jobs have the same role. A `caller` failed with its sub-job, and is not a sub-job itself. */
  readonly role?: 'caller' | 'sub-job' | 'hook'
  /** Set if all jobs are sub-jobs whose callers the user may not see. A redrive continues them only through those. */
  readonly hasHiddenCallers?: true
  readonly types: readonly string[]
  readonly count: number
  /** How many of `count` were replayed. Absent if none was. */
  readonly replayed?: number
  readonly firstAt: number
  readonly lastAt: number
  /** True if this cause first appeared in the last 24 hours and at least one other cause is older. */
  readonly isNew: boolean
  /** The most recent dead letter. */
  readonly sample: JobId
  /** The number of dead letters in each of the last 24 hours. */
  readonly lastDay: readonly number[]
}

/** `GET causes?queue=…&type=…` */
export interface Causes extends ApiResponse {
  /** The largest group comes first. */
  readonly causes: readonly CauseInfo[]
  /** The number of dead letters scanned so far. */
  readonly looked: number
  /** True once the scan has read all dead letters. Until then, later responses include more. */
  readonly isOver: boolean
}

/**
 * `POST operations`: acts on all jobs that matched at `asOf`. Responds with 409 if their number differs from `expect`
 * by 10 % or more.
 */
export interface OperationRequest {
  readonly requestId: string
  readonly action: 'redrive' | 'replay' | 'cancel' | 'retry' | 'remove'
  readonly filter: JobFilter
  readonly ids?: readonly JobId[]
  readonly asOf: number
  /** The number of matching jobs that the user saw, or null to skip the check. */
  readonly expect: number | null
  /** Spreads the start of replays over this duration. 0 starts them all immediately. */
  readonly overMs: number
  /** Also replays the jobs that were cancelled because these jobs failed or were cancelled. */
  readonly children?: boolean
  /** Reuses the results of finished steps. Without it, a failed job that has such steps counts as failed. */
  readonly resume?: boolean
  readonly afterHook?: AfterHook
  /** Default true with `resume`. */
  readonly reuseKeys?: boolean
}

/** `POST operations/count` takes the body of `POST operations`, and changes nothing. */
export interface OperationCount extends ApiResponse {
  /** The jobs that the operation would act on. */
  readonly total: Count
  /** The other matching jobs, which `retry` skips because they sleep or wait. */
  readonly waiting: number
}

/** The response of `POST operations`, `GET operations/:id` and `DELETE operations/:id`, which stops the operation. */
export interface Operation extends ApiResponse {
  readonly id: JobId
  /** A redrive is a `replay` with `isRedrive`. */
  readonly action: Exclude<OperationRequest['action'], 'redrive'>
  readonly isRedrive?: true
  readonly state: 'waiting' | 'running' | 'done' | 'stopped' | 'failed'
  readonly done: number
  /** The sub-jobs and dependent jobs that were cancelled too, and are not part of `done`. Absent if there are none. */
  readonly related?: number
  readonly skipped: number
  readonly failed: number
  /** Why the first jobs failed. */
  readonly errors: readonly BulkError[]
  readonly total: number | null
  readonly by: string | null
  readonly startedAt: number | null
  readonly message: string | null
}
