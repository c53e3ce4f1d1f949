/** Reads one schedule, with the revision that a change to it must name. */
import { readRecord, type Schedule } from '../../../rules/schedules/schedule.ts'
import type { BackendActor } from '../../kernel/backend-actor.ts'

export interface ScheduleWithRevision {
  readonly revision: string
  readonly schedule: Schedule
}

/**
 * `found` is null if the schedule does not exist, and `nowMs` is the store's time. Throws UNSUPPORTED if only a later
 * Holdfast version can read the schedule.
 */
export async function readSchedule(
  backend: BackendActor,
  id: string,
): Promise<{ readonly found: ScheduleWithRevision | null; readonly nowMs: number }> {
  const { schedules, nowMs } = await backend.ask('schedule.list', { ids: [id], due: false, after: null, limit: 1 })
  const [stored] = schedules
  return { found: stored === undefined ? null : { revision: stored.revision, schedule: readRecord(stored) }, nowMs }
}
