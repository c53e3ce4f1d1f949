/**
 * Finds the schedules that the overview warns about, at a cost that does not grow with their number. Stores index only
 * the due ones. To find those that skip ticks or wait for a job, each refresh reads the next page of all schedules.
 */
import { isOverdue, isSkipping } from '../../../observe/findings/rules.ts'
import type { ScheduleInfo } from '../../../rules/schedules/schedule-info.ts'
import type { DataSource } from '../data-source.ts'

const PAGE_SIZE = 1_000
const PROBLEMS_MAX = 200

export interface ScheduleScan {
  readonly schedules: readonly ScheduleInfo[]
  /** The id after which the next refresh continues, or null at the end. */
  readonly after: string | null
}

export async function scanSchedules(
  source: DataSource,
  previous: ScheduleScan | null,
  nowMs: number,
): Promise<ScheduleScan> {
  const start = previous?.after ?? null
  const page = await source.schedulePage({ after: start, limit: PAGE_SIZE }, 0)
  const after = page[PAGE_SIZE - 1]?.id ?? null
  if (start === null && after === null) return { schedules: page, after }
  const hasProblem = (schedule: ScheduleInfo): boolean => isOverdue(schedule, nowMs) || isSkipping(schedule, nowMs)
  const ids = (previous?.schedules ?? []).filter(hasProblem).map(({ id }) => id)
  const [due, known] = await Promise.all([
    source.findSchedules({ due: true, limit: PROBLEMS_MAX }),
    source.findSchedules({ ids, limit: PROBLEMS_MAX }),
  ])
  const byId = new Map([...due, ...known, ...page].filter(hasProblem).map((schedule) => [schedule.id, schedule]))
  return { schedules: [...byId.values()].slice(0, PROBLEMS_MAX), after }
}
