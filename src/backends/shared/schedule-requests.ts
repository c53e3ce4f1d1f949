/** Requests about schedules, as stores that look each up take them: changes in parts, and what a query leaves of those that it names. */
import type { ScheduleChange, ScheduleQuery, StoredSchedule } from '../protocol/index.ts'

/** Of changes that are made together. */
const JOBS_MAX = 1_000

/** None has two of the same schedule: the second is about what the first has made. */
export function batchesOf(changes: readonly ScheduleChange[]): readonly (readonly ScheduleChange[])[] {
  const batches: ScheduleChange[][] = []
  let ids = new Set<string>()
  let jobCount = 0
  for (const one of changes) {
    const { id, jobs = [] } = one
    if (batches.length === 0 || ids.has(id) || jobCount + jobs.length > JOBS_MAX) {
      batches.push([])
      ids = new Set()
      jobCount = 0
    }
    batches.at(-1)?.push(one)
    ids.add(id)
    jobCount += jobs.length
  }
  return batches
}

const lookAtOf = ({ lookAt }: StoredSchedule): number => lookAt ?? Number.POSITIVE_INFINITY

/** In the order in which the query wants them. */
export function amongNamed(
  found: readonly StoredSchedule[],
  { due, after, limit }: ScheduleQuery,
  nowMs: number,
): readonly StoredSchedule[] {
  const wanted = due
    ? found.filter((one) => lookAtOf(one) <= nowMs).sort((a, b) => lookAtOf(a) - lookAtOf(b))
    : found.filter(({ id }) => after === null || id > after).sort((a, b) => (a.id < b.id ? -1 : 1))
  return wanted.slice(0, limit)
}
