/** The jobs that a worker reports as possibly stuck, and the thresholds that workers and findings share. */
import type { JobId } from './job.ts'

/** A running job is not suspected before it has been without progress for this long. */
export const QUIET_MS = 300_000
/** The same for a job that loops or waits. */
export const STUCK_MS = 600_000
/** This many runs without progress are a loop. */
export const LOOP_RUNS = 10
/** This many consecutive crashes are a loop. The default `maxCrashes` dead-letters the job at that point. */
export const LOOP_CRASHES = 3
/** A heartbeat names at most this many quiet jobs, and as many repeated ones. */
export const REPORTED_MAX = 25

/** A running job that has no time limit, and has not reported progress, stored a step or emitted a value for long. */
export interface QuietJob {
  readonly id: JobId
  readonly type: string
  readonly quietMs: number
  /** The longest earlier gap between two reports. Absent unless the attempt has reported regularly. */
  readonly paceMs?: number
}

/** A job that the worker has retried or postponed several times. */
export interface RepeatedJob {
  readonly id: JobId
  readonly type: string
  /** For how long its stored progress is known to be unchanged. */
  readonly unchangedMs: number
  /** How many times in a row it was postponed before its handler started. The job's history omits such runs. */
  readonly unstartedRuns: number
}

export interface SuspectJobs {
  readonly quiet: readonly QuietJob[]
  readonly repeated: readonly RepeatedJob[]
  /** Per job type, the last job that the worker suspended in the backoff of a step. Absent if there is none. */
  readonly inBackoff?: readonly { readonly id: JobId; readonly type: string }[]
}

/** Identifies a job type in one queue. A queue name contains no slash. */
export const typeKey = ({ queue, type }: { readonly queue: string; readonly type: string }): string =>
  `${queue}/${type}`
