/**
 * The request and response types of the data API under `BASE/api/`. Values use the CLI's JSON encoding (`$bigint`,
 * `$bytes`). Times are epoch milliseconds on the store's clock, and every response includes that clock as `nowMs`.
 */

import type { Pause, QueueMemory, QueuePolicy, QueueStats, QueueUsage } from '../backends/protocol/index.ts'
import type { JobState } from '../core/job.ts'
import type { KeyInfo } from '../definitions/key-policy.ts'
import type { GroupInfo, StreamInfo } from '../definitions/stream.ts'
import type { PartitionInfo } from '../definitions/topic.ts'
import type { LimitUsage } from '../observe/explain/limit-status.ts'
import type { Finding as SharedFinding } from '../observe/findings/finding.ts'
import type { ScheduleInfo } from '../rules/schedules/schedule-info.ts'
import type { ListedWorker } from '../worker/worker-list.ts'
import type { ApiResponse, CauseInfo, Count, JobRow } from './job-api.ts'

/** The permissions that `'act'` and `can: 'all'` grant. */
export const ABILITIES = [
  'replay',
  'cancel',
  'retry',
  'signal',
  'remove',
  'pause',
  'limit',
  'run',
  'fail-head',
  'send',
] as const
/** A permission that `authorize` can grant. A user has `enqueue` only if `can` lists it. */
export type Ability = (typeof ABILITIES)[number] | 'enqueue'

/** The body of every error response. `code` is a Holdfast error code. */
export interface Problem {
  readonly error: {
    readonly code: string
    readonly message: string
    readonly retryable: boolean
    readonly details?: Readonly<Record<string, unknown>>
  }
}

/** `GET session`: the store, its features and the current user's permissions. */
export interface Session extends ApiResponse {
  readonly namespace: string
  /** `memory`, `sqlite`, `postgres` or `redis`. */
  readonly store: string
  readonly version: string
  readonly name: string | null
  readonly can: readonly Ability[]
  /** Whether the user may see job inputs and outputs. */
  readonly inputs: boolean
  /** The queues that the user may see, or null for all queues. */
  readonly queues: readonly string[] | null
  readonly has: {
    readonly schedules: boolean
    readonly topics: boolean
    readonly streams: boolean
    readonly limits: boolean
    readonly graphs: boolean
  }
  /** The URL template for trace links. It contains `{traceId}`. */
  readonly traceUrl: string | null
}

/**
 * A problem that needs an operator's attention. Responses list findings under the key `verdicts`, most severe first.
 */
export interface Finding extends SharedFinding {
  /** The suggested actions. */
  readonly acts: readonly FindingAction[]
}

/** A suggested action. `open` links to a dashboard path, such as `/queues/mail`. */
export type FindingAction =
  | { readonly kind: 'resume'; readonly queue: string }
  | { readonly kind: 'resume_limit'; readonly limit: string }
  | { readonly kind: 'open'; readonly label: string; readonly to: string }

export type Counts = Readonly<Record<JobState, Count>>

/** Time-series data. Each line has one value per interval, or null where there is no data. */
export interface Chart {
  readonly from: number
  readonly everyMs: number
  /** The value of each line over the last 5 minutes, by its name. */
  readonly recent?: Readonly<Record<string, number | null>>
  readonly lines: readonly { readonly name: string; readonly values: readonly (number | null)[] }[]
}

/** `GET overview?hours=auto|1|6|24|168` */
export interface Overview extends ApiResponse {
  /** When the jobs were last counted. A slow count repeats less often. */
  readonly lookedAt: number
  /** When the store last responded. Absent while it responds. */
  readonly silentSince?: number
  /** Whether the user can see any entities, topics or streams. */
  readonly uses?: Readonly<Record<'entities' | 'topics' | 'streams', boolean>>
  /** The findings, most severe first. */
  readonly verdicts: readonly Finding[]
  /** The checks that are still running, so `verdicts` may be incomplete. Absent if there are none. */
  readonly pendingChecks?: readonly string[]
  readonly counts: Counts
  readonly ready: number
  readonly slots: { readonly used: number; readonly all: number }
  readonly perSecond: { readonly completed: number; readonly failed: number }
  readonly waitP95Ms: number | null
  /** The size of the database. Null if it is not known, or if the user can see only some queues. */
  readonly storeBytes: number | null
  readonly charts: {
    /** Throughput per second: `completed`, `failed` (attempts) and `dead letters`. */
    readonly ended: Chart
    /** Queue latency in milliseconds: `p50` and `p95`. */
    readonly wait: Chart
    /** Ready jobs in the largest queues, for the time that this process has been sampling them. */
    readonly ready: Chart
  }
  /** When the first worker of each release started. Only the workers of the user's queues count. */
  readonly releases: readonly { readonly name: string; readonly at: number }[]
  /** The top first causes. A count includes the callers and hooks that failed as a result. */
  readonly causes: readonly (CauseInfo & Count)[]
  /** The top errors of the attempts that were retried in the last hour. Absent if there are none. */
  readonly retried?: readonly RetriedError[]
  readonly slowest: readonly {
    readonly type: string
    readonly queue: string
    readonly p95Ms: number
    readonly count: number
  }[]
  readonly longest: readonly JobRow[]
}

export interface QueueRow {
  readonly queue: string
  readonly counts: Counts
  /** Queued jobs, plus delayed jobs and retries that are due. */
  readonly ready: Count
  readonly oldestReadyMs: QueueStats['oldestReadyMs']
  readonly policy: QueuePolicy
  /** The number of live workers that serve this queue. `slots` is their total concurrency. */
  readonly workers: number
  readonly slots: number
  /** True if jobs have been waiting for a while because other queues occupy all slots, or the resources that they need. */
  readonly isCrowdedOut: boolean
  /** Jobs finished per second in the last 5 minutes, or null if there is no data. */
  readonly perSecond: number | null
  /** Like `perSecond`, without dead-lettered and cancelled jobs. The screens call this figure throughput. */
  readonly completedPerSecond: number
  /**
   * The estimated time to drain the ready jobs. With `nextStartInMs`, it is the least time that the rate limit allows.
   * Otherwise it is null if the queue is not shrinking or its pace is unknown.
   */
  readonly doneInMs: number | null
  /** The time until the next job may start. Absent unless the queue's rate limit holds back its ready jobs. */
  readonly nextStartInMs?: number
  /** The starts that the rate limit has left. Set only if the ready jobs need more, so that `doneInMs` is unknown. */
  readonly startsLeft?: number
  /** The change in ready jobs per second, or null if there are too few samples. */
  readonly growth: number | null
  readonly lastHour: readonly (number | null)[]
}

export interface LimitRow extends LimitUsage {
  /** True if `key` is hidden. Absent otherwise. */
  readonly isRedacted?: boolean
}

/** `GET queues` */
export interface Queues extends ApiResponse, Pick<Overview, 'pendingChecks'> {
  /** The busiest keys of named limits. Absent if none is in use, or if the user may not view all queues. */
  readonly limits?: readonly LimitRow[]
  /** The number of keys in use. Absent unless `limits` omits some of them. */
  readonly limitCount?: Count
  /** Queues that need attention come first. */
  readonly queues: readonly QueueRow[]
  /** The overview's findings about queues, topics, workers and named limits. */
  readonly verdicts: readonly Finding[]
}

/** `GET queues/:queue`. With the parameter `fresh`, the policy is read again. */
export interface QueueDetail extends ApiResponse {
  /** False if the name has no jobs, limits, workers or recent history. */
  readonly exists: boolean
  readonly queue: QueueRow
  /** The overview's findings about this queue. */
  readonly verdicts: readonly Finding[]
  /** Null if the store does not support limits. */
  readonly usage: QueueUsage | null
  /** Null unless the store is Redis, and allows MEMORY USAGE. */
  readonly memory: QueueMemory | null
  /** Whether `GET queues/:queue/keys` is available. False for topics, and if the store does not support limits. */
  readonly supportsKeys: boolean
  readonly workers: readonly ListedWorker[]
  readonly types: readonly {
    readonly type: string
    /** Jobs finished per second in the last hour. */
    readonly perSecond: number
    /** Jobs completed per second in the last 5 minutes. */
    readonly completedPerSecond: number
    readonly p95Ms: number | null
    readonly failed: number
  }[]
  readonly chart: Chart
}

/** `POST queues/:queue`. Omitted fields are unchanged. `limits` has the format of `hf.setPolicy`. */
export interface QueueUpdate {
  readonly requestId: string
  readonly paused?: boolean
  readonly reason?: string
  /** When the pause ends. By default, it lasts until the queue is resumed. */
  readonly until?: number
  readonly limits?: Readonly<Record<string, unknown>>
  /** Fields of the policy as the user saw them, or null for absent ones. The request fails with 409 if they differ. */
  readonly seen?: Readonly<Record<string, unknown>>
}

export interface QueueUpdateResult extends ApiResponse {
  readonly outcome: 'done'
  /** The stored pause, after a request to pause. */
  readonly pause?: Pause
  /** The pause that a resume has ended. Absent if there was none. */
  readonly endedPause?: Pause
}

export interface KeyRow extends KeyInfo {
  /** True if `redact` changed the key. `key` then does not identify it in a filter or an update. */
  readonly isRedacted: boolean
}

/** `GET queues/:queue/keys` */
export interface QueueKeys extends ApiResponse {
  /** The keys with the most waiting and running jobs, followed by other keys with a pause or an override. */
  readonly keys: readonly KeyRow[]
  /** The ready jobs whose key is paused or at a limit, among all keys that were read. */
  readonly blocked: Count
  /** The number of keys that were read from the store. */
  readonly read: number
  /** True if the queue has more keys than were read, or the store examined only the front of the backlog. */
  readonly isPartial: boolean
}

/** `POST queues/:queue/keys`. Without `forMs`, a pause lasts until the key is resumed. */
export interface KeyUpdate {
  readonly requestId: string
  readonly key: string
  readonly paused?: boolean
  readonly reason?: string
  readonly forMs?: number
  /** Removes the key's override. Cannot be combined with `paused`. */
  readonly override?: null
  /** The request fails with 409 if one of these fields differs. */
  readonly seen?: Partial<Pick<KeyInfo, 'pause' | 'override'>>
}

/** `GET workers` */
export interface Workers extends ApiResponse {
  /** The workers and releases that fail far more often than their peers. Absent if there are none. */
  readonly verdicts?: readonly SharedFinding[]
  readonly workers: readonly (ListedWorker & { readonly jobs: readonly JobRow[] })[]
}

interface ScheduleRow
  extends Pick<ScheduleInfo, 'id' | 'type' | 'queue' | 'cron' | 'everyMs' | 'timeZone' | 'overlap' | 'catchUp'>,
    Pick<ScheduleInfo, 'isPaused' | 'nextAt' | 'next' | 'skipped' | 'missed'> {
  /** The most recent run, if it is still stored. */
  readonly last: JobRow | null
}

/** `GET schedules`; `POST schedules/:id/run|pause|resume`. */
export interface Schedules extends ApiResponse {
  readonly schedules: readonly ScheduleRow[]
  /** True if `limit` has cut the list short. */
  readonly hasMore: boolean
}

export interface ScheduleActionResult extends ApiResponse {
  readonly outcome: 'done'
  /** The job, after `run`. */
  readonly id: string | null
  /** True if `run` enqueued no job, because the job `id` already has its key. Absent otherwise. */
  readonly deduplicated?: true
  /** True if the schedule was already paused before `pause`, or active before `resume`. Absent otherwise. */
  readonly isUnchanged?: true
}

/** `GET topics`; `POST topics/:topic/fail-head` with `{ partition, id, reason, requestId }`. */
export interface Topics extends ApiResponse {
  readonly topics: readonly {
    readonly topic: string
    readonly isPaused: boolean
    readonly partitions: readonly PartitionInfo[]
  }[]
  /** What the `scheduled` and `waiting` head jobs wait for, by job ID. */
  readonly waits: Readonly<Record<string, JobRow['waitingFor']>>
}

export interface StreamGroupRow extends GroupInfo {
  /**
   * A stopped partition if there is one, otherwise the partition with the highest lag. Null if the group is caught up.
   */
  readonly worst: number | null
  /** When the next unread event of that partition was published, or null if that was not queried. */
  readonly nextAt: number | null
  /** Why the consumers have stopped a partition, as of their last heartbeats, even if they have died since. */
  readonly errors?: readonly string[]
}

/** `GET streams` */
export interface Streams extends ApiResponse {
  readonly streams: readonly (Omit<StreamInfo, 'groups'> & { readonly groups: readonly StreamGroupRow[] })[]
}

/** The retried attempts of one job type with the same error. `isMore` means that some attempts were not found. */
export interface RetriedError extends Count {
  readonly queue: string
  readonly type: string
  /** Null if no job with such an attempt was found. The count then covers all errors of the type. */
  readonly text: string | null
  /** The job with the newest of these attempts. */
  readonly sample: string | null
}
