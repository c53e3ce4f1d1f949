/**
 * Stores updates from running jobs and reads their logs. Progress is stored in the job's row. Log lines have their own
 * table, which keeps the hot row small. The job's `has_history` column is set once it has rows in other tables. Log
 * lines are numbered, so resending an update is idempotent.
 */
import type { Ack, AckResult, JobUpdate, LeaseRef, Reply, Request, StoredLogLine } from '../../protocol/index.ts'
import { addChunks } from '../live-output/chunks.ts'
import { atomically, byId, change, type Plan, type Row, read, unwrittenItems, write } from '../plan.ts'
import { addSteps } from '../steps/checkpoints.ts'
import type { FoundRow } from './row.ts'

type LeasedUpdate = LeaseRef & JobUpdate

export function* updateJobs({ updates }: Request<'job.update'>): Plan<Reply<'job.update'>> {
  const hasSteps = updates.some(({ steps }) => steps !== undefined)
  // The transaction prevents another worker from claiming the job between the lease check and the checkpoint writes.
  const applied = yield* hasSteps ? atomically(() => storeUpdates(updates)) : storeUpdates(updates)
  const rejectedUpdates = updates.filter((_, index) => applied[index] !== true)
  const existingIds = yield* findExistingIds(rejectedUpdates.map(({ id }) => id))
  const ackResults = updates.map(({ id }, index): AckResult => {
    if (applied[index] === true) return 'applied'
    return existingIds.has(id) ? 'leaseLost' : 'gone'
  })
  return { ackResults }
}

export function* findExistingIds(ids: readonly string[]): Plan<ReadonlySet<string>> {
  const rows = yield* read<FoundRow>('job_find', byId(ids))
  return new Set(rows.map(({ id }) => id))
}

export const leaseMapKey = ({ id, token }: LeaseRef): string => `${id} ${token}`

/** Stores the unsent progress, log lines, checkpoints and live output that the acks carry. */
export function* storeFinalUpdates(acks: readonly Ack[]): Plan<void> {
  if (!acks.some(({ update }) => update !== undefined)) return
  yield* storeUpdates(acks.flatMap(({ id, token, update }) => (update === undefined ? [] : [{ id, token, ...update }])))
}

/** Stores updates and returns, for each, whether its lease was still valid. */
function* storeUpdates(updates: readonly LeasedUpdate[]): Plan<readonly boolean[]> {
  // A multi-row statement can change each job only once.
  if (new Set(updates.map(leaseMapKey)).size < updates.length) {
    const applied: boolean[] = []
    for (const update of updates) applied.push(...(yield* storeUpdates([update])))
    return applied
  }
  const outcome = yield* write('job_update', updates.map(updateRow))
  const refused = new Set(unwrittenItems(updates, outcome))
  const accepted = updates.filter((update) => !refused.has(update))
  yield* change('log_add', accepted.flatMap(lineRows))
  yield* addSteps(accepted)
  yield* addChunks(accepted)
  return outcome.written
}

/**
 * Returns the parameters of `job_update`. `room` is the number of old log lines that remain. `has_lines` sets the job's
 * `has_history`, so it also covers checkpoints and live output.
 */
function updateRow({ id, token, progress, lines, maxLogLines, steps, emitted }: LeasedUpdate): Row {
  return {
    id,
    token,
    progress,
    has_lines: lines.length > 0 || steps !== undefined || emitted !== undefined ? 1 : 0,
    first_number: lines[0]?.number ?? 0,
    room: Math.max(0, maxLogLines - lines.length),
  }
}

const lineRows = ({ id, token, lines, maxLogLines }: LeasedUpdate): readonly Row[] =>
  (maxLogLines === 0 ? [] : lines.slice(-maxLogLines)).map(({ number, text }) => ({ id, token, number, line: text }))

interface LineRow {
  readonly id: string
  readonly lease_epoch: number
  readonly number: number
  readonly line: string
}

export function* logs({ queries }: Request<'job.logs'>): Plan<Reply<'job.logs'>> {
  const pages: (readonly StoredLogLine[])[] = []
  for (const { id, after, limit } of queries) {
    const { leaseEpoch, number } = after ?? { leaseEpoch: -1, number: 0 }
    const rows = yield* read<LineRow>('log_list', [{ id, lease_epoch: leaseEpoch, number, limit }])
    pages.push(rows.map((row) => ({ leaseEpoch: row.lease_epoch, number: row.number, text: row.line })))
  }
  return { logs: pages }
}
