/** What page and server say to each other about jobs, as in `api.ts`. */

import type { AttemptRecord, JobId, JobRecord, JobRelative, JobState } from '../core/job.ts'
import type { StepRecord } from '../definitions/step.ts'
import type { Explanation } from '../explain/explain.ts'

export interface Answer {
  readonly nowMs: number
}

/** A count of jobs; `isMore`: there are more than that. */
export interface Count {
  readonly count: number
  readonly isMore: boolean
}

/** A job as a list shows it. */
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
> & {
  /** Of the last failure, on one line. */
  readonly failure: string | null
  /** Between 0 and 1, or a text; null: it said nothing. */
  readonly progress: number | string | null
}

/**
 * What jobs are chosen by, as parameters of an address: `state` (several with commas), `queue`, `type`, `key`, `cause`, `worker`, `text` (in id, key,
 * metadata and failure), `meta.NAME`, `since` and `until` (epoch milliseconds, or a duration such as `2h` ago) of their enqueueing.
 */
export interface JobFilter {
  readonly states?: readonly JobState[]
  readonly queue?: string
  readonly type?: string
  readonly key?: string
  readonly cause?: string
  readonly worker?: string
  readonly text?: string
  readonly meta?: Readonly<Record<string, string>>
  readonly since?: number
  readonly until?: number
}

/** `GET jobs?FILTER&limit=50&cursor=…`, the newest first. */
export interface Jobs extends Answer {
  readonly jobs: readonly JobRow[]
  /** null: there are no more. */
  readonly cursor: string | null
  /** Jobs that were held against the filter, on this page. */
  readonly looked: number
  /** Of all that match, where a counter knows it. */
  readonly total: Count | null
}

/** `GET jobs/:queue/:id`. 404 with JOB_NOT_FOUND says when such jobs are removed. */
export interface Job extends Answer {
  readonly job: Omit<JobRecord, 'progress'> & { readonly progress: unknown }
  readonly attempts: readonly AttemptRecord[]
  readonly explanation: Explanation
  readonly parents: readonly JobRelative[]
  readonly children: { readonly count: number; readonly first: readonly JobRelative[] }
  /** The moves of `jobMachine` that it made, in order. */
  readonly way: readonly Move[]
  readonly cause: string | null
  readonly hasOutput: boolean
}

/** `times`: how often. `from` null: it was enqueued. */
export interface Move {
  readonly from: JobState | null
  readonly to: JobState
  readonly times: number
}

/** `GET jobs/:queue/:id/values`: 403 unless inputs may be seen. */
export interface JobValues extends Answer {
  readonly input: unknown
  readonly output: unknown
  readonly hasOutput: boolean
  /** Parts that are too long to be shown; `GET …/values?part=input&as=file` gives them whole. */
  readonly tooLong: readonly ('input' | 'output')[]
}

/** `run`: 1, 2, 3 … of those that stored something; 0: a replay took it over. */
export type StepRow = Omit<StepRecord, 'value'> & { readonly run: number }

/** `GET jobs/:queue/:id/steps?name=…&failed=1&from=0&limit=50`, by number; without `from` the last ones. */
export interface JobSteps extends Answer {
  readonly steps: readonly StepRow[]
  /** How many of those that match stand before these. */
  readonly from: number
  readonly matching: number
  readonly total: number
  readonly failed: number
}

/** `GET jobs/:queue/:id/steps/:number`: 403 unless inputs may be seen. `?as=file` gives one that is too long. */
export interface StepValue extends Answer {
  readonly value: unknown
  readonly hasValue: boolean
  readonly isTooLong: boolean
}

/** `GET jobs/:queue/:id/logs?after=…` */
export interface JobLines extends Answer {
  readonly lines: readonly {
    readonly attempt: number | null
    readonly at: number | null
    readonly level: string
    readonly text: string
    readonly fields: Readonly<Record<string, unknown>>
  }[]
  /** Give it back as `after` for what comes next. */
  readonly after: string | null
}

/** `POST jobs/:queue/:id/replay|cancel|retry|signal|remove`. `requestId`: the same again acts once. */
export interface JobAct {
  readonly requestId: string
  /** Of `replay`: in place of the source's. */
  readonly input?: unknown
  readonly queue?: string
  readonly runAt?: number
  readonly fromStep?: string
  readonly resume?: boolean
  readonly once?: boolean
  /** Of `signal`. */
  readonly name?: string
  readonly value?: unknown
  /** Of `cancel`: takes it from its worker. */
  readonly force?: boolean
}

export interface JobActed extends Answer {
  readonly outcome: string
  /** Of the job that a replay made. */
  readonly id: JobId | null
}

/** Dead letters that failed alike: the same code, name and first own frame, and the same message but for numbers, ids and quoted words. */
export interface CauseInfo {
  readonly id: string
  readonly code: string
  readonly text: string
  /** The first own frame of the stack. */
  readonly frame: string | null
  readonly types: readonly string[]
  readonly count: number
  readonly firstAt: number
  readonly lastAt: number
  /** First seen within the last day, while others are older. */
  readonly isNew: boolean
  /** The newest one. */
  readonly sample: JobId
  /** Deaths in each hour of the last day. */
  readonly lastDay: readonly number[]
}

/** `GET causes?queue=…&type=…` */
export interface Causes extends Answer {
  /** By count. */
  readonly causes: readonly CauseInfo[]
  /** Dead letters that were looked at so far; `isOver` false: more come with the next looks. */
  readonly looked: number
  readonly isOver: boolean
}

/** `POST operations`: acts on all that match, as they were at `asOf`. 409 where the number that is found is not about `expect`. */
export interface OperationWish {
  readonly requestId: string
  readonly action: 'replay' | 'cancel' | 'retry' | 'remove'
  readonly filter: JobFilter
  readonly ids?: readonly JobId[]
  readonly asOf: number
  readonly expect: number | null
  /** Spreads replays over so long; 0: at once. */
  readonly overMs: number
  /** Also replays the jobs that were cancelled because these dead letters failed. */
  readonly children?: boolean
}

/** `GET operations/:id`; `DELETE` stops it. The reply to `POST operations` is the same. */
export interface Operation extends Answer {
  readonly id: JobId
  readonly action: OperationWish['action']
  readonly state: 'waiting' | 'running' | 'done' | 'stopped' | 'failed'
  readonly done: number
  readonly skipped: number
  readonly failed: number
  readonly total: number | null
  readonly by: string | null
  readonly startedAt: number | null
  readonly message: string | null
}
