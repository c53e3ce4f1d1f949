/**
 * Stores updates from running jobs and reads their logs. Progress is stored in the job's row. Log lines have their own
 * table, which keeps the hot row small. The job's `has_history` column is set once it has rows in other tables. Log
 * lines are numbered, so resending an update is idempotent.
 */
import type { Ack, AckResult, JobUpdate, LeaseRef, Reply, Request, StoredLogLine } from '../../protocol/index.ts'
import { addChunks } from '../live-output/chunks.ts'
import { atomically, byId, change, defer, type Plan, type Row, read, together, type Written, write } from '../plan.ts'
import { addSteps } from '../steps/checkpoints.ts'
import type { FoundRow } from './row.ts'

type LeasedUpdate = LeaseRef & JobUpdate

export function* updateJobs({ updates }: Request<'job.update'>): Plan<Reply<'job.update'>> {
  const hasSteps = updates.some(({ steps }) => steps !== undefined)
  // The transaction prevents another worker from claiming the job between the lease check and the checkpoint writes.
  const outcomes = yield* hasSteps ? atomically(() => storeUpdates(updates)) : storeUpdates(updates)
  const applied: boolean[] = []
  for (const outcome of outcomes) applied.push(...(yield* outcome).written)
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

/**
 * Stores updates. The deferred results say, in order, whether the lease of each update was still valid. Every statement
 * checks the token itself, so none has to wait for the result of another.
 */
function* storeUpdates(updates: readonly LeasedUpdate[]): Plan<readonly Plan<Written>[]> {
  // A multi-row statement can change each job only once.
  const hasDuplicates = new Set(updates.map(leaseMapKey)).size < updates.length
  const outcomes: Plan<Written>[] = []
  for (const batch of hasDuplicates ? updates.map((update) => [update]) : [updates]) {
    outcomes.push(yield* defer(write('job_update', batch.map(updateRow))))
    yield* defer(change('log_add', batch.flatMap(lineRows)))
    yield* addSteps(batch)
    yield* addChunks(batch)
  }
  return outcomes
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
  return { logs: yield* together(queries.map(readLog)) }
}

function* readLog({ id, after, limit }: Request<'job.logs'>['queries'][number]): Plan<readonly StoredLogLine[]> {
  const { leaseEpoch, number } = after ?? { leaseEpoch: -1, number: 0 }
  const rows = yield* read<LineRow>('log_list', [{ id, lease_epoch: leaseEpoch, number, limit }])
  return rows.map((row) => ({ leaseEpoch: row.lease_epoch, number: row.number, text: row.line }))
}
