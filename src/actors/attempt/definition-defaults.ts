/**
 * Applies the worker's job definition to a job whose producer did not have it: a job from SQL, HTTP, the CLI or an
 * importer, or one that was enqueued before a deployment. A setting that is stored with the job always wins.
 */
import { decodeValue } from '../../backends/codec.ts'
import type { ClaimedJob } from '../../backends/protocol/index.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { type Override, originOf } from '../../core/origin.ts'
import type { Warn } from '../../core/telemetry.ts'
import type { HandlerTable } from '../../definitions/handler-table.ts'
import type { JobContract } from '../../definitions/job-definition.ts'
import { type QueueRetention, type Retention, retentionOf } from '../../definitions/retention.ts'

/** True if the enqueue explicitly set the option to its default, which the stored value alone cannot show. */
const overrides = ({ metadata }: Pick<ClaimedJob, 'metadata'>, option: Override): boolean =>
  originOf(metadata)?.overrides?.includes(option) === true

/** Fills in the timeout and `keepResult`. Returns the same object if there is nothing to fill in. */
export function withDefaults(job: ClaimedJob, contract: JobContract | undefined): ClaimedJob {
  if (contract === undefined) return job
  const timeoutMs = job.timeoutMs ?? (overrides(job, 'timeout') ? null : contract.timeoutMs)
  const keepResultMs = job.keepResultMs ?? contract.keepResultMs
  return timeoutMs === job.timeoutMs && keepResultMs === job.keepResultMs ? job : { ...job, timeoutMs, keepResultMs }
}

/**
 * Returns the job's effective `maxCrashes`: that of its definition, unless the enqueue chose one. `withDefaults` leaves
 * the field alone, because workers and reapers must decide from the same stored value whether a job may be prefetched.
 */
export const crashLimit = (job: Pick<ClaimedJob, 'maxCrashes' | 'metadata'>, ofDefinition = job.maxCrashes): number =>
  job.maxCrashes === DEFAULTS.maxCrashes && !overrides(job, 'maxCrashes') ? ofDefinition : job.maxCrashes

/** Returns the retention of a job that this worker finishes. */
export const retentionFor = (
  { retention, handlers }: { readonly retention: Retention; readonly handlers: HandlerTable },
  job: ClaimedJob,
): QueueRetention => retentionOf(retention, job, handlers.get(job)?.contract.retention)

/** The store applies these keys before it leases the job, so a worker can only report that a key is missing. */
export function warnIfKeyMissing(job: ClaimedJob, { concurrencyKey, sequence }: JobContract, warn: Warn): void {
  if (sequence !== undefined && lacksKey(job, 'sequence', sequence))
    warn(
      { code: 'SEQUENCE_KEY_MISSING', job_id: job.id, type: job.type },
      `the definition of '${job.type}' puts this job in a sequence, but the job was enqueued without one, so it may overlap or overtake the jobs with its key. Enqueue it with the definition, or pass sequence`,
    )
  if (concurrencyKey !== undefined && lacksKey(job, 'concurrencyKey', concurrencyKey))
    warn(
      { code: 'CONCURRENCY_KEY_MISSING', job_id: job.id, type: job.type },
      `the definition of '${job.type}' gives this job a concurrency key, but the job was enqueued without one, so no limit or pause per key applies to it. Enqueue it with the definition, or pass the key`,
    )
}

function lacksKey(job: ClaimedJob, option: 'concurrencyKey' | 'sequence', keyOf: (input: never) => unknown): boolean {
  if (job[option] !== undefined || overrides(job, option)) return false
  try {
    return keyOf(decodeValue(job.payload) as never) !== null
  } catch {
    // The key function has never seen this input. The schema or the handler reports what is wrong with it.
    return false
  }
}
