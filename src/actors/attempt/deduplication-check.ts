/**
 * Reports jobs that bypassed the `unique` or `debounce` option of their definition, because their producer did not have
 * that definition. A claim does not return the key, so the check reads the job while its handler runs.
 */
import type { ClaimedJob, StoredJob } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import { originOf } from '../../core/origin.ts'
import type { WarnOnce } from '../../core/warnings.ts'
import type { JobContract } from '../../definitions/job-definition.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../kernel/job-reads.ts'

/** A producer repeats its mistake, so a busy worker finds it in a sample of each job type. */
const SAMPLE = { jobs: 100, everyMs: 1_000 } as const

export class DeduplicationCheck {
  readonly #samples = new Map<JobContract, { readonly until: number; jobsLeft: number }>()

  constructor(
    private readonly backend: BackendActor,
    private readonly clock: Clock,
    private readonly warnOnce: WarnOnce,
  ) {}

  check(job: ClaimedJob, contract: JobContract): void {
    if (contract.unique === undefined && contract.debounce === undefined) return
    if (job.attempt > 1 || isExempt(job) || !this.#addToSample(contract)) return
    const option = contract.unique === undefined ? 'debounce' : 'unique'
    this.backend.ask('job.get', { ids: [job.id], ...WITHOUT_VALUES }).then(
      ({ jobs: [stored] }) => {
        if (stored == null || stored.replayOf !== null || hasKey(stored)) return
        this.warnOnce(
          { code: 'DEDUPLICATION_KEY_MISSING', job_id: job.id, type: job.type, option },
          `the definition of '${job.type}' sets ${option}, but this job was enqueued without a key, so duplicates of it can run. Enqueue it with the definition, or pass ${option}`,
        )
      },
      // The check is only a diagnostic, and a failing store is reported by the worker's other calls.
      () => undefined,
    )
  }

  /** Counts a job against the sample of its type. Returns false if the current sample is full. */
  #addToSample(contract: JobContract): boolean {
    const now = this.clock.monotonic()
    let sample = this.#samples.get(contract)
    if (sample === undefined || now >= sample.until) {
      sample = { until: now + SAMPLE.everyMs, jobsLeft: SAMPLE.jobs }
      this.#samples.set(contract, sample)
    }
    sample.jobsLeft -= 1
    return sample.jobsLeft >= 0
  }
}

/** Scheduled jobs, sub-jobs and hook jobs cannot have a key. */
function isExempt({ metadata }: ClaimedJob): boolean {
  const { schedule, invokedBy, hookOf, overrides = [] } = originOf(metadata) ?? {}
  return (schedule ?? invokedBy ?? hookOf) !== undefined || overrides.includes('deduplication')
}

/** The importer's `unique.for` key only prevents a second import. No enqueue of the application uses it. */
const hasKey = ({ deduplication, metadata }: StoredJob): boolean =>
  deduplication !== undefined && !(deduplication.kind === 'throttle' && metadata?.bullmq !== undefined)
