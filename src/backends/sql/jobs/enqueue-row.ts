/** Converts a new job to the parameters of the enqueue statements, and to its enqueue result. */
import type { JobDefinition, JobId, JobState } from '../../../core/job.ts'
import { JOB_FIELD_LIST } from '../../protocol/index.ts'
import { isWaiting } from '../dependencies/child.ts'
import type { Row } from '../plan.ts'

interface Created {
  readonly outcome: 'created'
  readonly id: JobId
  readonly state: JobState
}

/**
 * Returns the enqueue result for a job that was inserted at store time `now`. A job in a sequence is reported as
 * `waiting`. `joinSequences` corrects that if the job is the first of its sequence.
 */
export function createdAs(job: JobDefinition, now: number): Created {
  if (isWaiting(job) || job.sequence !== undefined) return { outcome: 'created', id: job.id, state: 'waiting' }
  return { outcome: 'created', id: job.id, state: runAtOf(job, now) > now ? 'scheduled' : 'queued' }
}

const runAtOf = ({ runAt, delayMs }: JobDefinition, now: number): number => runAt ?? now + delayMs

/** The job fields that map directly to a statement parameter. Other code stores the `separate` ones. */
const COLUMNS = JOB_FIELD_LIST.flatMap(([name, { sql }]) => (sql === 'separate' ? [] : [{ name, ...sql }]))
/** Rows are copied from this one, so that they share a shape and only the fields that are set need a write. */
const EMPTY_ROW: Row = Object.fromEntries([
  ...COLUMNS.map(({ param }) => [param, null]),
  ['admitted', 0],
  ['is_parent', 0],
])

/** Builds the parameters of `job_enqueue` for a job. `isAdmitted` bypasses the queue's enqueue rate limit. */
export function enqueueRow(job: JobDefinition, isAdmitted: boolean): Row {
  const row: Record<string, unknown> = { ...EMPTY_ROW }
  row.admitted = isAdmitted ? 1 : 0
  if (job.children !== undefined && job.children.length > 0) row.is_parent = 1
  for (const { name, param, type } of COLUMNS) {
    const value = job[name]
    if (value === null || value === undefined) continue
    if (type === 'json') row[param] = JSON.stringify(value)
    else row[param] = type === 'boolean' ? Number(value) : value
  }
  return row
}
