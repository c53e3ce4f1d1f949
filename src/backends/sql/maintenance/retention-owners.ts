/** The ages that workers have recorded for their job types (see `retention-messages.ts`). */
import type { JobId } from '../../../core/job.ts'
import {
  OWNER_ACTIVE_MS,
  OWNER_REFRESH_MS,
  OWNER_RETENTION_MS,
  type OwnerAges,
  type Reply,
  type Request,
} from '../../protocol/index.ts'
import { atLeastOwnerAge, type UnattendedFinish } from '../../shared/retention.ts'
import { byId, change, type Plan, read } from '../plan.ts'
import { recordTypes } from './type-records.ts'

export interface AgeColumns {
  readonly cancelled_ms: number | null
  readonly is_cancelled_set: number
  readonly dead_ms: number | null
}

export const ageColumns = ({ cancelledMs, isCancelledSet, deadMs }: OwnerAges): AgeColumns => ({
  cancelled_ms: cancelledMs,
  is_cancelled_set: Number(isCancelledSet),
  dead_ms: deadMs,
})

export const storedAges = (row: AgeColumns): OwnerAges => ({
  cancelledMs: row.cancelled_ms,
  isCancelledSet: row.is_cancelled_set === 1,
  deadMs: row.dead_ms,
})

export function* recordOwners({ owners, types = [] }: Request<'retention.record'>): Plan<Reply<'retention.record'>> {
  const periods = { keep_ms: OWNER_RETENTION_MS, refresh_ms: OWNER_REFRESH_MS, active_ms: OWNER_ACTIVE_MS }
  const rows = owners.map(({ queue, type, ...ages }, index) => ({
    ...{ queue, type, ...ageColumns(ages), ...periods },
    prunes: Number(index === 0),
  }))
  yield* change('retention_owner_set', rows)
  yield* recordTypes(types)
  return {}
}

/** Raises the retention of jobs that are about to finish without their workers. It runs at most one statement. */
export function* withOwnerAges<Job extends { readonly id: JobId; readonly retentionMs: number | null }>(
  jobs: readonly Job[],
  finishOf: (job: Job) => UnattendedFinish,
): Plan<readonly Job[]> {
  const ids = jobs.filter(({ retentionMs }) => retentionMs !== null).map(({ id }) => id)
  const rows = yield* read<AgeColumns & { readonly id: JobId }>('retention_owner_find', byId(ids))
  const owners = new Map(rows.map((row) => [row.id, storedAges(row)]))
  return jobs.map((job) => ({
    ...job,
    retentionMs: atLeastOwnerAge(owners.get(job.id), finishOf(job), job.retentionMs),
  }))
}
