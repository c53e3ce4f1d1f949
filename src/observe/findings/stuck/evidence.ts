/** The data with which the rules of this folder compare a job. One instance serves one check. */
import type { BackendActor } from '../../../actors/kernel/backend-actor.ts'
import type { QueuePolicy, QueueStats, SeriesBucket, SeriesPoint, StoredJob } from '../../../backends/protocol/index.ts'
import type { JobRecord } from '../../../core/job.ts'
import type { SeriesNumbers } from '../../../core/series.ts'
import { typeKey } from '../../../core/suspect-jobs.ts'
import type { ListedWorker } from '../../../worker/worker-list.ts'
import { type Finding, finding } from '../finding.ts'
import { sumByType } from '../series-totals.ts'

/** A job is an outlier if it takes this many times as long as usual. */
export const OUTLIER_FACTOR = 20

const MINUTE_MS = 60_000
const RUNNING = { type: null, states: ['running'], limit: 100, cursor: null, isOldestFirst: true } as const
const COMPLETED = { states: ['completed'], limit: 20, cursor: null, timeLimitMs: 50 } as const
const COMPLETED_READS_MAX = 10

export interface StuckJob {
  readonly job: StoredJob
  readonly finding: Finding
}

/** `text` follows the job's type. It must not contain keys, errors or other queues, because nothing redacts it. */
export const stuck = (job: StoredJob, kind: Finding['kind'], text: string): readonly StuckJob[] => [
  { job, finding: { ...finding(kind, 'warn', `${job.type} ${text}`, job.queue), jobId: job.id } },
]

type Totals = ReadonlyMap<string, SeriesPoint>

export class Evidence {
  readonly backend: BackendActor
  readonly toRecord: (job: StoredJob) => JobRecord
  readonly #totals = new Map<number, Promise<Totals>>()
  readonly #running = new Map<string, Promise<readonly StoredJob[]>>()
  #policies: Promise<ReadonlyMap<string, QueuePolicy>> | undefined
  #completedReads = 0

  /** Without `minutes`, the statistics are read when a rule first needs them. */
  constructor(
    reader: Pick<Evidence, 'backend' | 'toRecord'>,
    readonly nowMs: number,
    readonly workers: readonly ListedWorker[],
    private readonly minutes?: readonly SeriesBucket[],
    readonly queues: readonly QueueStats[] = [],
  ) {
    this.backend = reader.backend
    this.toRecord = reader.toRecord
  }

  /** The attempts that have finished within `spanMs`, by queue and type. */
  totals(spanMs: number): Promise<Totals> {
    const totals = this.#totals.get(spanMs) ?? this.#readTotals(this.nowMs - spanMs - MINUTE_MS)
    this.#totals.set(spanMs, totals)
    return totals
  }

  async #readTotals(since: number): Promise<Totals> {
    const minutes = this.minutes ?? (await this.backend.ask('store.series', { everyMs: MINUTE_MS, since })).buckets
    return new Map(sumByType(minutes.filter(({ at }) => at > since)).map((point) => [typeKey(point), point]))
  }

  async attemptsOfType(job: StoredJob, spanMs: number): Promise<SeriesNumbers> {
    return (await this.totals(spanMs)).get(typeKey(job))?.numbers ?? []
  }

  /** The job types of the queue whose attempts have finished within `spanMs`. */
  async typesIn(queue: string, spanMs: number): Promise<readonly SeriesPoint[]> {
    return [...(await this.totals(spanMs)).values()].filter((point) => point.queue === queue)
  }

  /** The oldest running jobs of the queue. */
  runningIn(queue: string): Promise<readonly StoredJob[]> {
    const running =
      this.#running.get(queue) ?? this.backend.ask('job.list', { ...RUNNING, queue }).then(({ jobs }) => jobs)
    this.#running.set(queue, running)
    return running
  }

  async policyOf({ queue }: { readonly queue: string }): Promise<QueuePolicy | undefined> {
    this.#policies ??= this.backend
      .ask('queue.policy', { changes: [], withExpectedWaits: true })
      .then(({ policies }) => new Map(policies.map((policy) => [policy.queue, policy])))
    return (await this.#policies).get(queue)
  }

  /**
   * The longest time from `start` to the finish among the newest completed jobs of the type. Returns null if none is
   * retained, or if this check has used up its reads.
   */
  async longestCompleted({ queue, type }: StoredJob, start: 'createdAt' | 'startedAt'): Promise<number | null> {
    this.#completedReads += 1
    if (this.#completedReads > COMPLETED_READS_MAX) return null
    const { jobs } = await this.backend.ask('job.list', { ...COMPLETED, queue, type })
    const spans = jobs.flatMap(({ finishedAt, [start]: at }) =>
      finishedAt === null || at === null ? [] : finishedAt - at,
    )
    return spans.length === 0 ? null : Math.max(...spans)
  }
}
