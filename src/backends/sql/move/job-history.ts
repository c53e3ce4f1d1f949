/**
 * Converts between a moved job and its attempts, log lines, checkpoints and signals. They are rows of their own tables,
 * except that PostgreSQL keeps those of an archived job in three JSON columns.
 */

import type { Payload } from '../../../core/job.ts'
import { type MovedJob, validationField } from '../../protocol/index.ts'
import { buildHistory } from '../jobs/read.ts'
import { type AttemptRow, type JobRow, readObject, readPayload, valueText, writeObject } from '../jobs/row.ts'
import { groupBy, type Row } from '../plan.ts'
import { readSignalName, toPostgresName } from '../steps/signal-names.ts'
import { DIGEST_KEY, digestKey, REPLAY_KEY, unnamedKey } from '../steps/signals.ts'
import { packed, type Reader, STEP_BITS, type Writer } from './tables.ts'

type LogRow = Readonly<{ lease_epoch: number; number: number; line: string }>
type StepRow = Readonly<{ number: number; at: number; head: string; value: Payload }>
type SignalRow = Readonly<{
  number: number
  at: number
  key: string
  name: string | null
  value: Payload | null
  is_validated?: number | null
}>

export interface History {
  readonly attempts: readonly AttemptRow[]
  readonly logs: readonly LogRow[]
  readonly steps: readonly StepRow[]
  /** Includes the replays, whose numbers count down from -1. */
  readonly signals: readonly SignalRow[]
}

/** The optional columns are in only some of the job tables. */
export interface HistoryOwner extends JobRow {
  readonly trimmed_attempts: number | null
  readonly duration_ms?: number | null
  readonly has_history?: number
  readonly signals?: number | null
  readonly short_log?: string | null
  readonly history?: string | null
  readonly log?: string | null
  readonly steps?: string | null
}

/** Selects the checkpoints of these jobs on SQLite, with the columns that they have on PostgreSQL. */
export const sqliteSteps = (seqs: readonly number[]): string =>
  `SELECT step.*, job.value AS job_seq, step.seq - (job.value << ${STEP_BITS}) AS number
  FROM json_each('[${seqs.join()}]') AS job CROSS JOIN holdfast.job_step AS step
  WHERE step.seq > job.value << ${STEP_BITS} AND step.seq < (job.value + 1) << ${STEP_BITS} ORDER BY step.seq`

const POSTGRES_SIGNALS = `job_signal
  LEFT JOIN (SELECT *, 1 AS is_validated FROM holdfast.validated_signal) AS validated USING (job_seq, number)`

/** Reads the history of a page of jobs, and returns the function that looks one up. */
export async function readHistories(
  db: Reader,
  jobs: readonly HistoryOwner[],
): Promise<(job: HistoryOwner) => History> {
  const seqs = jobs.filter(({ has_history }) => has_history === 1).map(({ seq }) => seq)
  const select = (table: string, order: string): string =>
    `SELECT * FROM holdfast.${table} WHERE job_seq IN (${seqs.join()}) ORDER BY job_seq, ${order}`
  const bySeq = async <Selected>(text: string): Promise<ReadonlyMap<number, readonly Selected[]>> =>
    groupBy(seqs.length === 0 ? [] : await db.query<Selected & { job_seq: number }>(text), (row) => row.job_seq)
  const attempts = await bySeq<AttemptRow>(select('attempt', 'lease_epoch'))
  const logs = await bySeq<LogRow>(select('job_log', 'lease_epoch, number'))
  const steps = await bySeq<StepRow>(db.dialect === 'sqlite' ? sqliteSteps(seqs) : select('job_step', 'number'))
  const signals = await bySeq<SignalRow>(
    select(db.dialect === 'sqlite' ? 'job_signal' : POSTGRES_SIGNALS, 'abs(number)'),
  )
  return (job) => {
    if (job.has_history === undefined) return fromArchiveColumns(job)
    return {
      attempts: attempts.get(job.seq) ?? [],
      logs: logs.get(job.seq) ?? entriesIn<LogRow>(job, 'short_log'),
      steps: steps.get(job.seq) ?? [],
      signals: signals.get(job.seq) ?? [],
    }
  }
}

const entriesIn = <Entry>(job: HistoryOwner, column: 'short_log' | 'history' | 'log' | 'steps'): readonly Entry[] =>
  readObject<readonly Entry[]>(job[column] ?? null, job.id, column) ?? []

/** postgres/steps.sql describes the entries of `archive.steps`. */
function fromArchiveColumns(job: HistoryOwner): History {
  const attempts = entriesIn<Omit<AttemptRow, 'failure'> & { failure: object | null }>(job, 'history')
  const entries = entriesIn<StepRow | (Omit<SignalRow, 'number'> & { signal?: number })>(job, 'steps')
  return {
    attempts: attempts.map((attempt) => ({ ...attempt, failure: writeObject(attempt.failure) })),
    logs: entriesIn(job, 'log'),
    steps: entries.filter((entry) => 'head' in entry),
    signals: entries.flatMap((entry) => ('key' in entry ? { ...entry, number: entry.signal ?? -1 } : [])),
  }
}

export function toArchiveColumns({ attempts, logs, steps, signals }: History): Row {
  const toJson = (entries: readonly object[]): string | null => (entries.length === 0 ? null : JSON.stringify(entries))
  const signalEntries = signals.map(({ number, value, ...signal }) =>
    number < 0 ? { key: signal.key } : { signal: number, ...signal, value: value === null ? null : valueText(value) },
  )
  return {
    history: toJson(attempts.map((attempt) => ({ ...attempt, failure: JSON.parse(attempt.failure ?? 'null') }))),
    log: toJson(logs),
    steps: toJson([...steps.map((step) => ({ ...step, value: valueText(step.value) })), ...signalEntries]),
  }
}

export function historyFields(job: HistoryOwner, { attempts, logs, steps, signals }: History): Partial<MovedJob> {
  const { id, state, worker_id, lease_epoch, started_at, updated_at, finished_at, trimmed_attempts } = job
  const { attempts: attempt, duration_ms = null } = job
  const history = buildHistory(
    { id, state, attempt, worker_id, lease_epoch, started_at, updated_at, finished_at, duration_ms, trimmed_attempts },
    attempts.map((row) => ({ ...row, id })),
  )
  const replays = signals.flatMap(({ number, key }) => (number < 0 ? key.slice(REPLAY_KEY.length) : []))
  const received = signals.filter(({ number }) => number > 0)
  const count = job.signals ?? received.at(-1)?.number ?? 0
  const pending = received.flatMap(({ number, at, name, value, is_validated }) =>
    name === null
      ? []
      : {
          number,
          at,
          name: readSignalName(name),
          value: readPayload(value, id, 'value'),
          ...validationField(is_validated),
        },
  )
  return {
    ...(history.length > 0 && { history }),
    ...(logs.length > 0 && {
      logs: logs.map((row) => ({ leaseEpoch: row.lease_epoch, number: row.number, text: row.line })),
    }),
    ...(steps.length > 0 && {
      steps: steps.map(({ number, at, head, value }) => ({ number, at, head, value: readPayload(value, id, 'value') })),
    }),
    ...(count > 0 && { signals: { count, pending, keyDigests: [...new Set(received.flatMap(digestOf))].sort() } }),
    ...(replays.length > 0 && { replays }),
  }
}

function digestOf({ number, key }: SignalRow): readonly string[] {
  if (key === unnamedKey(number)) return []
  return [(key.startsWith(DIGEST_KEY) ? key : digestKey(key)).slice(DIGEST_KEY.length)]
}

export function historyOf(job: MovedJob, isPostgres: boolean): History {
  const { history = [], logs = [], steps = [] } = job
  return {
    attempts: history
      .filter(({ outcome }) => outcome !== 'succeeded')
      .map((record) => ({
        attempt: record.attempt,
        outcome: record.outcome,
        worker_id: record.workerId,
        lease_epoch: record.leaseEpoch,
        started_at: record.startedAt,
        finished_at: record.finishedAt ?? record.startedAt,
        duration_ms: record.durationMs,
        failure: writeObject(record.failure),
      })),
    logs: logs.map(({ leaseEpoch, number, text }) => ({ lease_epoch: leaseEpoch, number, line: text })),
    steps,
    signals: signalRows(job).map((row) => (isPostgres && row.name ? { ...row, name: toPostgresName(row.name) } : row)),
  }
}

/** A key only has to be in some row of its job, so the digests need not be next to their own signals. */
function signalRows({ signals, replays = [], updatedAt }: MovedJob): readonly SignalRow[] {
  const consumed = { at: updatedAt, name: null, value: null, is_validated: null }
  const rows: SignalRow[] = replays.map((id, index) => ({ ...consumed, number: -1 - index, key: REPLAY_KEY + id }))
  if (signals === undefined) return rows
  const pending = new Map(
    signals.pending.map(({ isValidated, ...signal }) => [
      signal.number,
      { ...signal, is_validated: isValidated ? 1 : null },
    ]),
  )
  for (let number = 1; number <= signals.count; number += 1) {
    const digest = signals.keyDigests[number - 1]
    const key = digest === undefined ? unnamedKey(number) : DIGEST_KEY + digest
    rows.push({ ...(pending.get(number) ?? consumed), number, key })
  }
  return rows
}

export async function insertHistories(db: Writer, jobs: readonly { seq: number; history: History }[]): Promise<void> {
  const rowsOf = (part: keyof History): readonly Row[] =>
    jobs.flatMap(({ seq, history }) => history[part].map((row) => ({ ...row, job_seq: seq })))
  await db.insert('attempt', rowsOf('attempts'))
  await db.insert('job_log', rowsOf('logs'))
  const signals = rowsOf('signals')
  await db.insert('job_signal', signals)
  if (db.dialect === 'postgres')
    await db.insert(
      'validated_signal',
      signals.filter((row) => row.is_validated === 1),
    )
  const steps = jobs.flatMap(({ seq, history }) =>
    history.steps.map((step) => ({ ...step, job_seq: seq, seq: packed(seq, STEP_BITS, step.number) })),
  )
  await db.insert('job_step', steps)
}
