/**
 * What the page and its server say to each other, under `BASE/api/`: shapes only. Values are JSON as the command line writes it (`$bigint`, `$bytes`),
 * times are epoch milliseconds on the store's clock, and every reply tells that clock as `nowMs`.
 */
import type { QueuePolicy, QueueStats, QueueUsage } from '../backends/protocol/index.ts'
import type { JobId, JobState } from '../core/job.ts'
import type { WorkerInfo } from '../worker/worker-list.ts'
import type { Answer, CauseInfo, Count, JobRow } from './job-api.ts'
import type { ServedGroup, ServedStream } from './server/stream-types.ts'

/** What somebody may do; `read` is what everybody may who is let in at all. */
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
] as const
export type Ability = (typeof ABILITIES)[number]

/** Every error, whatever the route: the product's codes. */
export interface Problem {
  readonly error: {
    readonly code: string
    readonly message: string
    readonly retryable: boolean
    readonly details?: Readonly<Record<string, unknown>>
  }
}

/** `GET session`: asked once, when the page opens. */
export interface Session extends Answer {
  readonly namespace: string
  /** `memory`, `sqlite`, `postgres` or `redis`. */
  readonly store: string
  readonly version: string
  readonly name: string | null
  readonly can: readonly Ability[]
  /** Whether inputs and outputs may be seen. */
  readonly inputs: boolean
  /** Only these queues are shown; null: all. */
  readonly queues: readonly string[] | null
  readonly has: {
    readonly schedules: boolean
    readonly topics: boolean
    readonly streams: boolean
    readonly limits: boolean
    readonly graphs: boolean
  }
  /** Where a trace is shown, with `{traceId}` in it. */
  readonly traceUrl: string | null
}

/** Something that somebody should do something about, worst first. */
export interface Verdict {
  readonly level: 'bad' | 'warn'
  readonly kind:
    | 'paused'
    | 'no_worker'
    | 'no_handler'
    | 'crowded_out'
    | 'worker_silent'
    | 'growing'
    | 'failing'
    | 'head_stuck'
    | 'schedule_held'
    | 'schedule_skipping'
  /** The queue, topic, worker or schedule that it is about; of failures in many queues, such as `Across 29 queues`. */
  readonly subject: string
  /** One sentence, without the subject in front. */
  readonly text: string
  readonly acts: readonly VerdictAct[]
}

/** `open`: a place in the page, such as `/queues/mail`. */
export type VerdictAct =
  | { readonly kind: 'resume'; readonly queue: string }
  | { readonly kind: 'open'; readonly label: string; readonly to: string }

export type Counts = Readonly<Record<JobState, Count>>

/** Lines of a chart. Each has a number for every step, null where nothing is known. */
export interface Chart {
  readonly from: number
  readonly everyMs: number
  readonly lines: readonly { readonly name: string; readonly values: readonly (number | null)[] }[]
}

/** `GET overview?hours=1|6|24|168` */
export interface Overview extends Answer {
  /** When the store was looked at; older than a few seconds: it does not answer. */
  readonly lookedAt: number
  readonly verdicts: readonly Verdict[]
  readonly counts: Counts
  readonly ready: number
  readonly slots: { readonly used: number; readonly all: number }
  readonly perSecond: { readonly completed: number; readonly failed: number }
  readonly waitP95Ms: number | null
  readonly charts: {
    /** A second: `completed`, `failed` (attempts), `dead letters`. */
    readonly ended: Chart
    /** Milliseconds until a start: `p50`, `p95`. */
    readonly wait: Chart
    /** The deepest queues by name, since this process has looked. */
    readonly ready: Chart
  }
  /** When workers of another release were first seen. */
  readonly releases: readonly { readonly name: string; readonly at: number }[]
  readonly causes: readonly (CauseInfo & Count)[]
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
  /** Live workers that take its jobs, and their slots. */
  readonly workers: number
  readonly slots: number
  /** Jobs of other queues hold all of these slots, and those that wait here have for a while. */
  readonly isCrowdedOut: boolean
  /** In the last minutes; null: nothing is known. */
  readonly perSecond: number | null
  /** Until nothing is ready, at this pace; null: it grows, stands, or nobody knows. */
  readonly doneInMs: number | null
  /** Ready jobs that it gains a second; null: not known yet. */
  readonly growth: number | null
  readonly lastHour: readonly (number | null)[]
}

/** `GET queues` */
export interface Queues extends Answer {
  /** Those that need somebody first. */
  readonly queues: readonly QueueRow[]
}

/** `GET queues/:queue` */
export interface QueueDetail extends Answer {
  readonly queue: QueueRow
  /** null: the store has no limits. */
  readonly usage: QueueUsage | null
  readonly workers: readonly WorkerInfo[]
  readonly types: readonly {
    readonly type: string
    readonly perSecond: number
    readonly p95Ms: number | null
    readonly failed: number
  }[]
  readonly chart: Chart
}

/** `POST queues/:queue`: what is not named stays as it is. Limits as `hf.setPolicy` takes them. */
export interface QueueAct {
  readonly requestId: string
  readonly paused?: boolean
  readonly reason?: string
  readonly limits?: Readonly<Record<string, unknown>>
}

/** `GET workers` */
export interface Workers extends Answer {
  readonly workers: readonly (WorkerInfo & { readonly jobs: readonly JobRow[] })[]
}

/** `GET schedules`; `POST schedules/:id/run|pause|resume`. */
export interface Schedules extends Answer {
  readonly schedules: readonly {
    readonly id: string
    readonly type: string
    readonly queue: string
    readonly cron: string | null
    readonly everyMs: number | null
    readonly timeZone: string | null
    readonly overlap: string
    readonly catchUp: string
    readonly isPaused: boolean
    readonly nextAt: number | null
    readonly next: readonly number[]
    readonly skipped: number
    readonly missed: number
    /** The last run that is still there. */
    readonly last: JobRow | null
  }[]
}

/** `GET topics`; `POST topics/:topic/fail-head` with `{ partition, id, reason, requestId }`. */
export interface Topics extends Answer {
  readonly topics: readonly {
    readonly topic: string
    readonly partitions: readonly {
      readonly partition: number
      readonly depth: number
      readonly head: { readonly id: JobId; readonly state: JobState; readonly ageMs: number } | null
      readonly owner: string | null
      readonly epoch: number | null
    }[]
  }[]
}

export interface StreamGroupRow extends ServedGroup {
  /** The partition that has stopped, else the one that is furthest behind; null: all is read. */
  readonly worst: number | null
  /** When the next event of that partition was published; null: nobody has looked. */
  readonly nextAt: number | null
}

/** `GET streams` */
export interface Streams extends Answer {
  readonly streams: readonly (Omit<ServedStream, 'groups'> & { readonly groups: readonly StreamGroupRow[] })[]
}
