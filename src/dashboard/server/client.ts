/**
 * What dashboard and metrics need of a client: its own calls by their names, and a few that only they have. They say here what they need, since
 * a client offers both of them.
 */
import type { Capabilities } from '../../backends/capabilities.ts'
import type { QueuePolicy, QueueStats, QueueUsage, SeriesBucket, SeriesEveryMs } from '../../backends/protocol/index.ts'
import type { AttemptRecord, JobDetail, JobId, JobState } from '../../core/job.ts'
import type { EnqueueOptions, JobContract } from '../../definitions/job-definition.ts'
import type { JobPage, ListOptions, ReplayOptions } from '../../definitions/job-requests.ts'
import type { QueuePolicyOptions } from '../../definitions/queue-policy.ts'
import type { StepRecord } from '../../definitions/step.ts'
import type { Explanation } from '../../explain/explain.ts'
import type { WorkerOptions } from '../../worker/worker.ts'
import type { WorkerInfo } from '../../worker/worker-list.ts'
import type { ServedStream } from './stream-types.ts'

export interface ServedSchedule {
  readonly id: string
  readonly type: string
  readonly queue: string
  readonly cron: string | null
  readonly timeZone: string | null
  readonly everyMs: number | null
  readonly overlap: string
  readonly catchUp: string
  readonly isPaused: boolean
  readonly nextAt: number | null
  readonly next: readonly number[]
  readonly lastAt: number | null
  readonly lastJobId: JobId | null
  readonly skipped: number
  readonly lastSkippedAt: number | null
  readonly missed: number
}

export interface ServedPartition {
  readonly partition: number
  readonly depth: number
  readonly head: { readonly id: JobId; readonly state: JobState; readonly ageMs: number } | null
  readonly owner: string | null
  readonly epoch: number | null
}

export interface ServedLine {
  readonly cursor: string
  readonly at: number
  readonly level: string
  readonly msg: string
  readonly fields: Readonly<Record<string, unknown>>
  readonly attempt: number
}

/** Of a client as it is. */
export interface ServedCalls {
  readonly namespace: string
  readonly capabilities: Capabilities
  list(options: ListOptions): Promise<JobPage>
  enqueue(
    job: JobContract,
    input: unknown,
    options?: EnqueueOptions,
  ): Promise<{ readonly id: JobId; readonly deduplicated: boolean }>
  worker(options: WorkerOptions): Promise<{ stop(): Promise<void> }>
  get(id: JobId): Promise<JobDetail | null>
  attempts(id: JobId): Promise<readonly AttemptRecord[]>
  explain(id: JobId): Promise<Explanation | null>
  logs(id: JobId, options?: { readonly after?: string | null; readonly limit?: number }): Promise<readonly ServedLine[]>
  cancel(id: JobId, options?: { readonly force?: boolean }): Promise<string>
  remove(id: JobId): Promise<void>
  replay(id: JobId, options?: ReplayOptions): Promise<{ readonly id: JobId; readonly deduplicated: boolean }>
  retryNow(id: JobId): Promise<void>
  signal(id: JobId, name: string, value?: unknown, options?: { readonly key?: string }): Promise<string>
  steps(id: JobId): Promise<readonly StepRecord[]>
  pause(queue: string, note?: { readonly by?: string; readonly reason?: string }): Promise<void>
  resume(queue: string): Promise<void>
  setPolicy(queue: string, policy: QueuePolicyOptions): Promise<void>
  policies(): Promise<readonly QueuePolicy[]>
  workers(): Promise<readonly WorkerInfo[]>
  health(): Promise<{ readonly ok: boolean }>
  schedules(options?: { readonly next?: number }): Promise<readonly ServedSchedule[]>
  pauseSchedule(id: string): Promise<void>
  resumeSchedule(id: string): Promise<void>
  runSchedule(id: string): Promise<{ readonly id: JobId }>
  topics(): Promise<readonly { readonly topic: string; readonly partitions: readonly ServedPartition[] }[]>
  streams(): Promise<readonly ServedStream[]>
  failHead(
    topic: string,
    partition: number,
    options?: { readonly reason?: string; readonly id?: JobId },
  ): Promise<unknown>
}

/** Of a replay that is asked for more than once. */
export interface ReplayOnceOptions extends Omit<ReplayOptions, 'children' | 'runAt' | 'once'> {
  /** The same for the same wish. */
  readonly mark: string
  /** A dead letter that was replayed with this before then, by whatever wish, gets no other job while that one is kept. */
  readonly askedAt?: number
  /** By the place of its source in the list; null: now. */
  readonly runAt?: (index: number) => number | null
}

/** `gone`: the source is not there any more; `open`: it has not ended; `before`: another wish has replayed it. */
export type ReplayedOnce = { readonly id: JobId } | 'gone' | 'open' | 'before'

export interface Served extends ServedCalls {
  /** New jobs of ended ones. The same again, from any process, adds nothing. */
  replayOnce(ids: readonly JobId[], options: ReplayOnceOptions): Promise<readonly ReplayedOnce[]>
  /** As `steps` without their values, and cheap to ask again. */
  stepHeads(job: Pick<JobDetail, 'id' | 'createdAt'>): Promise<readonly StepRecord[]>
  /** `memory`, `sqlite`, `postgres` or `redis`. */
  readonly store: string
  readonly version: string
  now(): number
  /** Counts of what would have to be counted one by one may end behind `atMost`, as one more than it. */
  stats(options: { readonly atMost: number }): Promise<readonly QueueStats[]>
  /** null: the store has no limits. */
  usage(queue: string): Promise<QueueUsage | null>
  /** When the first event behind each place was published; null: there is none. */
  publishedAfter(
    places: readonly { readonly stream: string; readonly partition: number; readonly after: number }[],
  ): Promise<readonly (number | null)[]>
  series(request: { readonly everyMs: SeriesEveryMs; readonly since: number }): Promise<{
    readonly buckets: readonly SeriesBucket[]
    readonly nowMs: number
  }>
}
