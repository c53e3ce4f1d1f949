/** Changes a job that has not started. The job is locked first, so a concurrent claim gets all changes or none. */
import { editedMetadata } from '../../../core/origin.ts'
import type { EditResult, JobEdit } from '../../protocol/index.ts'
import { type ChildRow, parseWaits } from '../dependencies/release.ts'
import { type FoundRow, readObject, readState, writeObject } from '../jobs/row.ts'
import { atomically, change, type Plan, read } from '../plan.ts'
import type { LockedRow } from '../steps/signals.ts'

interface EditedRow extends LockedRow {
  readonly metadata: string | null
  readonly lease_epoch: number
}

export const edit = (request: JobEdit): Plan<EditResult> =>
  atomically(function* (): Plan<EditResult> {
    const { id, payload = null, priority = null, runAt = null, delayMs = null } = request
    const [job] = yield* read<EditedRow>('job_lock', [{ id }])
    if (job === undefined) {
      const [finished] = yield* read<FoundRow>('job_find', [{ id }])
      if (finished === undefined) return { outcome: 'not_found' }
      return { outcome: 'started', state: readState(finished.state, id) }
    }
    if (yield* hasStarted(job)) return { outcome: 'started', state: readState(job.state, id) }
    if (job.state === 'waiting' && (runAt ?? delayMs) !== null) yield* setDelayAfterParents(id, delayMs)
    const stored = readObject<Record<string, unknown>>(job.metadata, id, 'metadata')
    const metadata = editedMetadata(stored, request)
    const fields = { payload, priority, run_at: runAt, delay_ms: delayMs, metadata: writeObject(metadata) }
    const row = { ...fields, seq: job.seq, sets_metadata: metadata === stored ? 0 : 1 }
    const [edited = job] = yield* read<{ state: string }>('job_edit', [row])
    return { outcome: 'edited', state: readState(edited.state, id) }
  })

/** A job that a worker prefetched and released has not started. */
function* hasStarted({ id, state, awaits, lease_epoch: leaseEpoch }: EditedRow): Plan<boolean> {
  if (state === 'running' || awaits !== null || (yield* read('attempt_list', [{ id }])).length > 0) return true
  // A release with a delay clears `awaits`, so only the checkpoints then show an earlier suspension.
  return leaseEpoch > 0 && (yield* read('step_list', [{ query: 0, id, after: 0, bytes: 0, limit: 1 }])).length > 0
}

/** Sets the delay that starts when the job's parents have finished. A job that waits without parents is unchanged. */
function* setDelayAfterParents(id: string, delayMs: number | null): Plan<void> {
  const [child] = yield* read<ChildRow>('child_find', [{ id }])
  const waits = parseWaits(child?.waits ?? null, id)
  if (waits.parents.length > 0) yield* change('child_set', [{ id, waits: writeObject({ ...waits, delayMs }) }])
}
