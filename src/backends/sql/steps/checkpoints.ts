/**
 * Stores the step checkpoints of jobs and the signals sent to them, each in its own table. The job's row counts its
 * signals, so a signal that arrives while the job is being suspended is not missed.
 */

import { createHash } from 'node:crypto'
import type { JobDefinition, JobId } from '../../../core/job.ts'
import {
  type JobSteps,
  type JobUpdate,
  LAST_CHECKPOINT,
  type LeaseRef,
  type NewSignal,
  outcomeWhenFinished,
  type Reply,
  type Request,
  SIGNALS_MAX,
  type SignalOutcome,
  STEPS_PAGE,
  signalsAfter,
} from '../../protocol/index.ts'
import { type FoundRow, readObject, readPayload } from '../jobs/row.ts'
import { atomically, byId, change, defer, groupBy, type Plan, type Row, read, write } from '../plan.ts'
import { readSignalName } from './signal-names.ts'

/** Must run in the transaction of the job update that locked the job. */
export function* addSteps(updates: readonly (LeaseRef & JobUpdate)[]): Plan<void> {
  const rows = updates.flatMap(({ id, token, steps = [] }) =>
    steps.map(({ number, head, value, takes = null }): Row => ({ id, token, number, head, value, takes })),
  )
  yield* defer(change('step_add', rows))
}

/**
 * A signal row whose key has this prefix names a replay that continues the finished job. No other key starts with it.
 */
export const REPLAY_KEY = '>'
/** A job from `holdfast move` has only the digests of its earlier signal keys, because Redis stores no more. */
export const DIGEST_KEY = '#sha1:'
export const digestKey = (key: string): string => DIGEST_KEY + createHash('sha1').update(key).digest('hex')
/** Each signal needs a distinct key, even if its sender gave none. */
export const unnamedKey = (number: number): string => `~${number}`

/** Gives new replays the checkpoints and signals of their sources, and records each replay under its source. */
export function* continueSources(jobs: readonly JobDefinition[]): Plan<void> {
  const rows = jobs.flatMap(({ id, steps = [] }) =>
    steps.map(({ number, head, value }): Row => ({ id, number, head, value })),
  )
  yield* change('step_copy', rows)
  const links = jobs.flatMap((job) =>
    job.steps === undefined || job.replayOf === null ? [] : [{ job, source: job.replayOf }],
  )
  yield* linkReplays({ links: links.map(({ job, source }) => ({ source, replay: job.id })) })
  for (const { id, signals = [] } of jobs) for (const signal of signals) yield* storeSignal({ id, ...signal })
  // The sources are locked now. A signal was either kept before this read, or will be forwarded.
  const kept = yield* readSignals(links.map(({ source }) => source))
  for (const [index, { job }] of links.entries())
    for (const signal of signalsAfter(job.signalsSeen, kept[index]?.signals))
      yield* storeSignal({ id: job.id, ...signal })
}

export function* linkReplays({ links }: Request<'job.linkReplays'>): Plan<Reply<'job.linkReplays'>> {
  const rows = links.map(({ source, replay }) => ({ id: source, key: REPLAY_KEY + replay }))
  yield* change('signal_forward', rows)
  return {}
}

function* readSignals(ids: readonly JobId[]): Plan<readonly (JobSteps | null)[]> {
  return (yield* steps({ queries: ids.map((id) => ({ id, after: LAST_CHECKPOINT })) })).jobs
}

interface KeyRow {
  readonly id: string
  readonly key: string
}

const replayIdsIn = (rows: readonly KeyRow[] = []): readonly JobId[] =>
  rows.flatMap(({ key }) => (key.startsWith(REPLAY_KEY) ? key.slice(REPLAY_KEY.length) : []))

export function* replays({ ids }: Request<'job.replays'>): Plan<Reply<'job.replays'>> {
  const queries = [...new Set(ids)].map((id) => ({ id, key: '', digest: '' }))
  const rowsById = groupBy(yield* read<KeyRow>('signal_finished', queries), ({ id }) => id)
  return { replays: ids.map((id) => replayIdsIn(rowsById.get(id))) }
}

interface StepJobRow {
  readonly id: string
  readonly signals: number
  readonly now: number
}

interface StepRow {
  /** The index of the query that this row answers. */
  readonly query: number
  readonly number: number
  readonly at: number
  readonly head: string
  readonly value: unknown
  /** The number of the job's last checkpoint, which may be on a later page. */
  readonly last: number
}

interface SignalRow {
  readonly query: number
  readonly number: number
  readonly at: number
  readonly name: string
  readonly value: unknown
}

/**
 * Size limits for the checkpoints of one job and for a whole reply. They are soft: each job gets at least one
 * checkpoint.
 */
const PAGE_BYTES = 512 * 1024
const REPLY_BYTES = 16 * PAGE_BYTES

/** Uses three statements in one round trip for any number of jobs, because many suspended jobs may resume at once. */
export function* steps({ queries, headsOnly }: Request<'job.steps'>): Plan<Reply<'job.steps'>> {
  const bytes = headsOnly ? 0 : Math.min(PAGE_BYTES, Math.ceil(REPLY_BYTES / queries.length))
  const pages = queries.map(({ id, after }, query) => ({ query, id, after, bytes, limit: STEPS_PAGE }))
  // Read the signal count first. A signal that arrives after it causes at worst one extra wake-up.
  const foundJobs = yield* defer(read<StepJobRow>('step_find_job', pages))
  const foundSteps = yield* defer(read<StepRow>('step_list', pages))
  const foundSignals = yield* defer(read<SignalRow>('signal_list', headsOnly ? [] : pages))
  const jobRows = yield* foundJobs
  const jobsById = new Map(jobRows.map((job) => [job.id, job]))
  const stepsByQuery = groupBy(yield* foundSteps, (row) => row.query)
  const signalsByQuery = groupBy(yield* foundSignals, (row) => row.query)
  const jobs = queries.map(({ id }, query) => {
    const job = jobsById.get(id)
    return job === undefined ? null : toJobSteps(job, stepsByQuery.get(query) ?? [], signalsByQuery.get(query) ?? [])
  })
  return { jobs, nowMs: jobRows[0]?.now ?? 0 }
}

function toJobSteps(
  { id, signals: signalCount }: StepJobRow,
  rows: readonly StepRow[],
  signals: readonly SignalRow[],
): JobSteps {
  const lastOnPage = rows.at(-1)
  return {
    steps: rows.map(({ number, at, head, value }) => ({ number, at, head, value: readPayload(value, id, 'value') })),
    more: lastOnPage !== undefined && lastOnPage.number < lastOnPage.last,
    signals: signals.map(({ number, at, name, value }) => ({
      number,
      at,
      name: readSignalName(name),
      value: readPayload(value, id, 'value'),
    })),
    signalCount,
  }
}

/** A job row that is locked until the transaction ends. */
export interface LockedRow {
  readonly seq: number
  readonly id: string
  readonly state: string
  readonly awaits: string | null
  readonly signals: number
}

export function* signal({ signals }: Request<'job.signal'>): Plan<Reply<'job.signal'>> {
  const outcomes: SignalOutcome[] = []
  for (const newSignal of signals) outcomes.push(yield* atomically(() => storeSignal(newSignal)))
  return { outcomes }
}

/**
 * PostgreSQL archives the unconsumed signals of a job in one value, which must stay below the 256 MB limit of jsonb.
 */
const SIGNAL_BYTES_MAX = 64 * 1024 * 1024

function* storeSignal(newSignal: NewSignal): Plan<SignalOutcome> {
  const { id, name, key, value } = newSignal
  const locking = yield* defer(read<LockedRow>('job_lock', byId([id])))
  const lookup = { id, key, digest: digestKey(key) }
  const [inbox] = yield* read<{ is_known: number; waiting: number; bytes: number }>('signal_find', [lookup])
  const [job] = yield* locking
  if (job === undefined) return yield* signalFinished(newSignal)
  if (inbox?.is_known === 1) return 'stored'
  if ((inbox?.waiting ?? 0) >= SIGNALS_MAX || (inbox?.bytes ?? 0) >= SIGNAL_BYTES_MAX) return 'full'
  const awaits = readObject<readonly string[]>(job.awaits, id, 'awaits') ?? []
  const wakes = job.state === 'scheduled' && awaits.includes(name)
  yield* defer(write('signal_add', [{ seq: job.seq, number: job.signals + 1, key, name, value, wakes: wakes ? 1 : 0 }]))
  return wakes ? 'delivered' : 'stored'
}

function* signalFinished({ id, name, key, value, keepIf }: NewSignal): Plan<SignalOutcome> {
  const [job] = yield* read<FoundRow>('job_find', byId([id]))
  if (job === undefined) return 'not_found'
  const mayKeep = job.state === keepIf
  if (mayKeep) yield* defer(read('signal_lock_finished', byId([id])))
  const digest = digestKey(key)
  const rows = yield* read<KeyRow>('signal_finished', [{ id, key, digest }])
  const isDuplicate = rows.some((row) => row.key === key || row.key === digest)
  const outcome = outcomeWhenFinished(replayIdsIn(rows), isDuplicate)
  if (outcome !== 'already_terminal' || !mayKeep) return outcome
  if (isDuplicate) return 'stored'
  const [inbox = null] = yield* readSignals([id])
  if (inbox === null) return 'not_found'
  const bytes = inbox.signals.reduce((sum, each) => sum + Buffer.byteLength(each.value), 0)
  if (inbox.signals.length >= SIGNALS_MAX || bytes >= SIGNAL_BYTES_MAX) return 'full'
  yield* defer(change('signal_keep', [{ id, number: inbox.signalCount + 1, key, name, value }]))
  return 'stored'
}

/**
 * Sends suspended jobs an unnamed signal, which ends their current wait. Runs in the transaction that promotes them.
 */
export function* wake(ids: readonly JobId[]): Plan<void> {
  const jobs = yield* read<LockedRow>('job_lock', byId(ids))
  const suspended = jobs.filter(({ state, awaits }) => state === 'scheduled' && awaits !== null)
  const rows = suspended.map(({ seq, signals }): Row => {
    const number = signals + 1
    // `wakes` is 0, because the promotion that follows queues the job.
    return { seq, number, key: unnamedKey(number), name: '', value: '', wakes: 0 }
  })
  yield* defer(write('signal_add', rows))
}
