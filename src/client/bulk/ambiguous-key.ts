/** Tenants and documents often both have serial ids, so the filter `key` can match the jobs of several tenants. */
import { invalidArgument } from '../../core/errors.ts'
import type { JobId, JobRecord } from '../../core/job.ts'
import type { BulkTask } from '../../definitions/bulk-task.ts'
import { parseDeduplicationKey } from '../../definitions/deduplication.ts'

/** Returns a check for each selected job. It throws once the jobs have matched `key` in both ways. */
export function ambiguousKeyCheck({ filter, ids }: BulkTask): (job: JobRecord) => void {
  // Jobs that were chosen by id are not selected by their key.
  if (filter.key === undefined || ids !== undefined) return () => undefined
  const key = parseDeduplicationKey(filter.key, 'key')
  let byConcurrencyKey: JobId | undefined
  let byOtherKey: JobId | undefined
  return ({ id, concurrencyKey }) => {
    if (concurrencyKey === key) byConcurrencyKey ??= id
    else byOtherKey ??= id
    if (byConcurrencyKey === undefined || byOtherKey === undefined) return
    throw invalidArgument(
      'filter.key',
      `is ambiguous, so no job was changed. It is the concurrency key of ${byConcurrencyKey}, but the idempotency, unique or debounce key of ${byOtherKey}. To select a tenant, use the filter concurrencyKey (--concurrency-key). For another kind of key, look the job up, and change it by its id`,
    )
  }
}
