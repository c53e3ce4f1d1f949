/** What callers ask of jobs, and the page of a list: shapes only. */

import type { JobRecord, JobState } from '../core/job.ts'
import type { Duration } from '../core/time/duration.ts'
import type { Instant, LibraryInstant } from '../core/time/instant.ts'
import type { EnqueueOptions, JobContract } from './job-definition.ts'

/** One entry of `enqueueMany`. What its input is, its contract says. */
export interface EnqueueRequest<Input = unknown> {
  readonly job: JobContract<Input, never, unknown, never> | JobContract<Input, unknown, unknown, unknown> | string
  readonly input: NoInfer<Input>
  readonly options?: EnqueueOptions
  /** What `after` of other entries calls it; only within this call. */
  readonly as?: string
}

/** Entries of `enqueueMany`, each with an input that its own contract allows. */
export type EnqueueRequests<Inputs extends readonly unknown[]> = {
  readonly [Index in keyof Inputs]: EnqueueRequest<Inputs[Index]>
}

export interface ListOptions {
  /** Default: all. */
  readonly queue?: string
  /** @deprecated Use `queue`. */
  readonly lane?: string
  /** One state or several; `succeeded`, `canceled` and `failed` (the dead letters, `dlq`) are understood. */
  readonly state?: JobState | readonly JobState[] | 'succeeded' | 'canceled' | 'failed'
  /** Default: all. */
  readonly type?: string
  /** Only jobs with this `concurrencyKey`, or this `idempotencyKey`. */
  readonly key?: string
  /** Only jobs that this worker runs, or ran last. */
  readonly worker?: string
  /** Only jobs whose metadata has these values, compared as text, such as `{ tenant: 42 }`. */
  readonly metadata?: Readonly<Record<string, string | number | boolean>>
  /** Only jobs that were enqueued at this time or later. */
  readonly since?: Instant | LibraryInstant
  /** Only jobs that were enqueued before this time. */
  readonly until?: Instant | LibraryInstant
  /** 1 to 500, default 100. */
  readonly limit?: number
  /** From the page before. */
  readonly cursor?: string | null
  /**
   * The page may end after this time, with fewer jobs than `limit`, or none, and a cursor. Default: it looks on until it has some, or there
   * are no more.
   */
  readonly within?: Duration
}

export interface JobPage {
  /** Newest first, without inputs and outputs. */
  readonly jobs: readonly JobRecord[]
  /** Give it back for the next page; null: this was the last. */
  readonly cursor: string | null
  /** Jobs that were held against the options for this page. */
  readonly looked?: number
}

export interface ReplayOptions {
  /** Default: the queue of the source. */
  readonly queue?: string
  /** Default: now. */
  readonly runAt?: Instant | LibraryInstant
  /** Replays a job whose parents or their outputs are no longer stored. Default false: the replay is rejected with RESULT_NOT_KEPT. */
  readonly allowMissingParents?: boolean
  /** In place of the source's input. */
  readonly input?: unknown
  /** Also replays the jobs that were cancelled because this one failed, all the way down: they wait for its replay. A job with several failed parents is replayed once, and waits until each has been replayed. Default false. */
  readonly children?: boolean
  /** Goes on from this step: what was stored before it is taken over, it and all that came later is done again. */
  readonly fromStep?: string
  /** Takes over all steps that went well, and does only the others. Default false. */
  readonly resume?: boolean
  /**
   * While a replay that was made so, or by a replay of many dead letters, is kept, gives that one (`deduplicated`) and makes no other. Not with `queue`.
   * Default false.
   */
  readonly once?: boolean
}
