/** Adds the options `unique` and `debounce` to a job, and rejects the options that conflict with them. */
import { invalidArgument } from '../../core/errors.ts'
import type { Deduplication, JobDefinition } from '../../core/job.ts'
import { conflictsWithDebounce, type ParsedDeduplication } from '../../definitions/deduplication.ts'
import type { EnqueueOptions } from '../../definitions/job-definition.ts'

export function withDeduplication(
  job: JobDefinition,
  { unique, debounce }: ParsedDeduplication<string>,
  options: EnqueueOptions,
  sender: () => string,
): JobDefinition {
  if (job.idempotencyKey !== null) {
    const name = unique === undefined ? 'debounce' : 'unique'
    throw invalidArgument(
      'idempotencyKey',
      `cannot be combined with ${name}. Omit idempotencyKey, or pass ${name}: null to use it for this job`,
    )
  }
  let deduplication: Deduplication
  if (debounce !== undefined) {
    if (options.delay !== undefined) throw conflictsWithDebounce('delay')
    if (options.runAt !== undefined) throw conflictsWithDebounce('runAt')
    if (job.after !== undefined) throw conflictsWithDebounce('after')
    if (job.keyHash !== undefined) throw conflictsWithDebounce('topic')
    const { key, wait: waitMs, maxWait: maxWaitMs = null } = debounce
    deduplication = { kind: 'debounce', key, waitMs, maxWaitMs, sender: sender() }
  } else if (unique === undefined) return job
  else if (unique.for === undefined) deduplication = { kind: 'unique', key: unique.key }
  else deduplication = { kind: 'throttle', key: unique.key, forMs: unique.for }
  return Object.assign(job, { deduplication })
}
