/**
 * What running jobs say of themselves: progress in the row of the job, lines in a table of their own, so that the hot row stays
 * small. `recorded` of a job says that there is something of it beside its row. Lines have numbers, so that a note may come twice.
 */
import type { Ack, AckResult, JobUpdate, LeaseRef, Reply, Request, StoredLine } from '../../protocol/index.ts'
import { atomically, byId, change, missed, type Plan, type Row, read, write } from '../plan.ts'
import { addSteps } from '../steps/checkpoints.ts'
import type { FoundRow } from './row.ts'

type LeasedNote = LeaseRef & JobUpdate

export function* note({ notes }: Request<'job.update'>): Plan<Reply<'job.update'>> {
  const hasSteps = notes.some(({ steps }) => steps !== undefined)
  // Nobody may take the job between its note and the records of its steps.
  const applied = yield* hasSteps ? atomically(() => store(notes)) : store(notes)
  const without = notes.filter((_, index) => applied[index] !== true)
  const known = yield* knownIds(without.map(({ id }) => id))
  const ackResults = notes.map(({ id }, index): AckResult => {
    if (applied[index] === true) return 'applied'
    return known.has(id) ? 'leaseLost' : 'gone'
  })
  return { ackResults }
}

export function* knownIds(ids: readonly string[]): Plan<ReadonlySet<string>> {
  const rows = yield* read<FoundRow>('job_find', byId(ids))
  return new Set(rows.map(({ id }) => id))
}

export const leaseName = ({ id, token }: LeaseRef): string => `${id} ${token}`

/** What attempts that end now had not told yet. */
export function* storeFinalUpdates(acks: readonly Ack[]): Plan<void> {
  if (!acks.some(({ note: last }) => last !== undefined)) return
  yield* store(acks.flatMap(({ id, token, note: last }) => (last === undefined ? [] : [{ id, token, ...last }])))
}

/** Which of them were of a lease that holds its job. */
function* store(notes: readonly LeasedNote[]): Plan<readonly boolean[]> {
  // A statement for many rows changes each job once.
  if (new Set(notes.map(leaseName)).size < notes.length) {
    const each: boolean[] = []
    for (const one of notes) each.push(...(yield* store([one])))
    return each
  }
  const outcome = yield* write('job_update', notes.map(noteRow))
  const refused = new Set(missed(notes, outcome))
  const lines = notes.filter((one) => !refused.has(one)).flatMap(lineRows)
  yield* change('log_add', lines)
  yield* addSteps(notes.filter((one) => !refused.has(one)))
  return outcome.written
}

/** Old lines make room for the new ones. */
function noteRow({ id, token, progress, lines, keepLines, steps }: LeasedNote): Row {
  return {
    id,
    token,
    progress,
    has_lines: lines.length > 0 || steps !== undefined ? 1 : 0,
    first_number: lines[0]?.number ?? 0,
    room: Math.max(0, keepLines - lines.length),
  }
}

const lineRows = ({ id, token, lines, keepLines }: LeasedNote): readonly Row[] =>
  (keepLines === 0 ? [] : lines.slice(-keepLines)).map(({ number, text }) => ({ id, token, number, line: text }))

interface LineRow {
  readonly id: string
  readonly lease_epoch: number
  readonly number: number
  readonly line: string
}

export function* logs({ queries }: Request<'job.logs'>): Plan<Reply<'job.logs'>> {
  const found: (readonly StoredLine[])[] = []
  for (const { id, after, limit } of queries) {
    const { leaseEpoch, number } = after ?? { leaseEpoch: -1, number: 0 }
    const rows = yield* read<LineRow>('log_list', [{ id, lease_epoch: leaseEpoch, number, limit }])
    found.push(rows.map((row) => ({ leaseEpoch: row.lease_epoch, number: row.number, text: row.line })))
  }
  return { logs: found }
}
