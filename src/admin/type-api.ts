/** The response types of the data API for job types. */
import type { OutcomeCounts } from '../core/worker-outcomes.ts'
import type { Finding } from '../observe/findings/finding.ts'
import type { Chart, Overview, RetriedError } from './api.ts'
import type { ApiResponse } from './job-api.ts'

/** Durations in milliseconds. They are null if no attempt has finished. */
export type Durations = Readonly<Record<'p50' | 'p95' | 'p99', number | null>>

export interface ReleaseOutcomes extends OutcomeCounts {
  /** Null for the workers without a `release`. */
  readonly release: string | null
  readonly workers: number
}

export interface WorkerOutcomes extends OutcomeCounts, Pick<ReleaseOutcomes, 'release'> {
  readonly id: string
  readonly host: string
}

/** The attempts of the last 10 minutes, from the workers' heartbeats. The highest failure rate comes first. */
export interface FleetOutcomes {
  readonly byRelease: readonly ReleaseOutcomes[]
  /** Up to 50 workers. `moreWorkers` counts the others. */
  readonly byWorker: readonly WorkerOutcomes[]
  readonly moreWorkers: number
}

/** `failed` counts attempts and step tries, and includes `dead`. */
export interface AttemptTotals extends Readonly<Record<'completed' | 'failed' | 'dead' | 'cancelled', number>> {
  /** Set if the store has too many cancelled jobs to read, so that `cancelled` is a lower bound. */
  readonly hasMoreCancelled?: true
}

export interface JobTypeRow extends Pick<JobTypeDetail, 'queues' | 'totals'> {
  readonly type: string
  readonly runP95Ms: number | null
  readonly waitP95Ms: number | null
}

/** `GET types?hours=auto|1|6|24|168` */
export interface JobTypes extends ApiResponse {
  /** The period of the figures. */
  readonly hours: number
  /** The types with a finished attempt or a cancelled job in that period, by name. */
  readonly types: readonly JobTypeRow[]
}

/** `GET types/:type?queue=…&hours=auto|1|6|24|168` */
export interface JobTypeDetail extends ApiResponse, FleetOutcomes, Pick<Overview, 'releases'> {
  /** The period of `queues`, `totals`, `runMs` and `waitMs`. */
  readonly hours: number
  /** The queues in which attempts have finished. */
  readonly queues: readonly string[]
  readonly totals: AttemptTotals
  readonly runMs: Durations
  readonly waitMs: Durations
  /** Throughput, duration and queue latency. */
  readonly charts: Readonly<Record<'ended' | 'run' | 'wait', Chart>>
  /** The top errors of the attempts that were retried in the last hour. `GET causes` has those of the dead letters. */
  readonly retried: readonly RetriedError[]
  /** The workers and releases on which this type fails far more often than on their peers. */
  readonly verdicts: readonly Finding[]
}
