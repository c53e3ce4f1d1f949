/**
 * Lists jobs in pages. A query that no index covers scans a few thousand sequence numbers at a time, so that it can
 * stop when its time budget is used up and report how far it got.
 *
 * A listing always moves from high *positions* to low ones. Newest first, a job's position is its sequence number.
 * Oldest first, the sequence numbers are mirrored. Cursors and `Bounds` hold positions.
 */
import type { Clock } from '../../../core/clock.ts'
import { isTerminal, JOB_STATES, type JobState, TERMINAL_STATES } from '../../../core/job.ts'
import type { ListQuery, Reply, Request, StoredJob } from '../../protocol/index.ts'
import { sequenceBefore } from '../../shared/cursor.ts'
import { type Plan, type Row, read } from '../plan.ts'
import { readOldestInFront } from './front.ts'
import { type JobRow, readJob, writeObject } from './row.ts'

/** The size of the first scan window, in sequence numbers. */
const FIRST_WINDOW = 5_000
/** The window grows if it held fewer jobs than `min`, and shrinks if it held more than `max`. */
const JOBS_PER_WINDOW = { min: 10_000, max: 40_000 } as const
/** The widths of successive reads of the archive. Live jobs, other namespaces and retention leave gaps in it. */
const POSITIONS_PER_JOB = [4, 64, Number.POSITIVE_INFINITY]
/** Up to this many live jobs, the state indexes are faster than a table scan. */
const CANDIDATES_MAX = 5_000

/** Oldest first, a position is `MIRROR - seq`. A listing without a cursor starts at `MIRROR + 1`, above all jobs. */
const MIRROR = Number.MAX_SAFE_INTEGER - 1

const positionOf = ({ isOldestFirst }: ListQuery, { seq }: JobRow): number => (isOldestFirst ? MIRROR - seq : seq)

/** Converts positions to the sequence numbers that the statements take. */
const toSequences = ({ isOldestFirst }: ListQuery, { before, floor }: Range): Range =>
  isOldestFirst ? { before: MIRROR - floor + 1, floor: MIRROR - before + 1 } : { before, floor }

type ListStatement =
  | 'job_list_sequence'
  | 'archive_list_sequence'
  | 'job_list'
  | 'job_list_by_seq'
  | 'archive_list'
  | 'archive_list_queue'
  | 'archive_list_state'

const readInOrder = (
  { isOldestFirst }: ListQuery,
  name: ListStatement,
  rows: readonly Row[],
): Plan<readonly JobRow[]> => read<JobRow>(isOldestFirst ? `${name}_ascending` : name, rows)

export function* list(query: Request<'job.list'>, clock: Pick<Clock, 'monotonic'>): Plan<Reply<'job.list'>> {
  const before = sequenceBefore(query.cursor)
  if (!Number.isSafeInteger(before)) return { jobs: [], cursor: null }
  if (query.sequenceHint !== undefined && (yield* read('archive_sequence_index', [{}])).length > 0)
    return toPage(query, yield* sequenceRows(query, { before, floor: 0, limit: query.limit + 1 }))
  const filter = yield* buildFilter(query)
  const front = filter.candidateSeqs === null ? yield* frontRows(filter) : []
  if (front.length > 0) return toPage(query, front)
  if (query.timeLimitMs !== undefined && isSlow(filter))
    return yield* listWithinBudget(filter, { before, endsAt: clock.monotonic() + query.timeLimitMs, clock })
  return toPage(query, yield* matchingRows(filter, { before, floor: 0, limit: query.limit + 1 }))
}

/** No index has a queue's jobs by age, so a scan for its oldest job passes the older jobs of all other queues. */
function* frontRows(filter: Filter): Plan<readonly JobRow[]> {
  const { queue, type, frontReadyBy } = filter.query
  if (queue === null || frontReadyBy === undefined) return []
  const job = yield* readOldestInFront(queue, type)
  if (job === undefined || job.run_at > frontReadyBy) return []
  return yield* liveRows({ ...filter, candidateSeqs: [job.seq] }, { before: MIRROR + 1, floor: 0, limit: 1 })
}

/** A row beyond the limit shows that there is a next page. */
function toPage(query: ListQuery, rows: readonly JobRow[]): Reply<'job.list'> {
  const page = rows.slice(0, query.limit)
  const cursorRow = rows.length > query.limit ? page.at(-1) : undefined
  return { jobs: page.map(readListed), cursor: cursorRow === undefined ? null : String(positionOf(query, cursorRow)) }
}

interface Filter {
  readonly query: ListQuery
  /** The requested live states. Null means all of them. */
  readonly liveStates: readonly JobState[] | null
  readonly finishedStates: readonly JobState[]
  /** The sequence numbers of the live jobs that may match. Null if there are too many to list. */
  readonly candidateSeqs: readonly number[] | null
}

const LIVE_STATES = JOB_STATES.filter((state) => !isTerminal(state))
/** Every queue name sorts between these two values. */
const ALL_QUEUES = { first: '', last: '~' } as const

function* buildFilter(query: ListQuery): Plan<Filter> {
  const { states, queue } = query
  const liveStates = states?.filter((state) => !isTerminal(state)) ?? null
  const finishedStates = TERMINAL_STATES.filter((state) => states === null || states.includes(state))
  if (liveStates?.length === 0) return { query, liveStates, finishedStates, candidateSeqs: [] }
  if (liveStates === null && queue === null) return { query, liveStates, finishedStates, candidateSeqs: null }
  const queues = queue === null ? ALL_QUEUES : { first: queue, last: queue }
  const row = { ...queues, states: JSON.stringify(liveStates ?? LIVE_STATES), limit: CANDIDATES_MAX }
  const [candidates] = yield* read<{ seqs: string | null }>('job_list_seqs', [row])
  const candidateSeqs = JSON.parse(candidates?.seqs ?? 'null') as readonly number[] | null
  return { query, liveStates, finishedStates, candidateSeqs }
}

/** Returns true if the query may have to scan many jobs per match. */
function isSlow({ query: { type, queue }, liveStates, candidateSeqs }: Filter): boolean {
  return type !== null || (candidateSeqs === null && (queue !== null || liveStates !== null))
}

/** Returns false if the query is fast regardless of what the store contains. */
export function maySearch({ type, queue, states }: ListQuery): boolean {
  if (type !== null) return true
  if (states === null) return queue !== null
  // Finished jobs have indexes for every filter, and running jobs are always few.
  return states.some((state) => !isTerminal(state) && state !== 'running')
}

interface SearchBudget {
  readonly before: number
  readonly endsAt: number
  readonly clock: Pick<Clock, 'monotonic'>
}

function* listWithinBudget(filter: Filter, budget: SearchBudget): Plan<Reply<'job.list'>> {
  const { before: startBefore, endsAt, clock } = budget
  const { limit } = filter.query
  const rows: JobRow[] = []
  let before = filter.query.cursor === null ? yield* nextUpperBound(filter, startBefore) : startBefore
  let windowSize = FIRST_WINDOW
  let scanned = 0
  do {
    const floor = Math.max(0, before - windowSize)
    rows.push(...(yield* matchingRows(filter, { before, floor, limit: limit - rows.length })))
    const lastRow = rows[limit - 1]
    const scannedDownTo = lastRow === undefined ? floor : positionOf(filter.query, lastRow)
    const jobsInWindow = yield* countBetween(filter, before, scannedDownTo)
    scanned += jobsInWindow
    before = scannedDownTo
    // Jump over a gap. A window that kept growing across it would take in all older jobs at once.
    if (jobsInWindow === 0) before = yield* nextUpperBound(filter, before)
    else if (jobsInWindow < JOBS_PER_WINDOW.min) windowSize *= 4
    else if (jobsInWindow > JOBS_PER_WINDOW.max) windowSize = Math.ceil(windowSize / 2)
  } while (rows.length < limit && before > 1 && clock.monotonic() < endsAt)
  return { jobs: rows.map(readListed), cursor: before <= 1 ? null : String(before), scannedCount: scanned }
}

/** Returns true if the query scans the whole archive without an index. */
const scansArchive = ({ query, finishedStates }: Filter): boolean =>
  query.queue === null && finishedStates.includes('completed')

/** Returns the position of the next job that the scan would reach, plus one. */
function* nextUpperBound(filter: Filter, before: number): Plan<number> {
  const bounds = { before, floor: 0, limit: 1 }
  const { metadataHint: _hint, startedHint: _started, exceptTypes: _except, ...query } = { ...filter.query, type: null }
  const finishedStates = scansArchive(filter) ? TERMINAL_STATES : filter.finishedStates
  const live = yield* liveRows({ ...filter, query: { ...query, queue: null }, liveStates: null }, bounds)
  const archived = yield* archivedRows({ ...filter, query, finishedStates }, bounds)
  return Math.max(0, ...[...live, ...archived].map((row) => positionOf(query, row))) + 1
}

/** Counts the jobs that the query examines between two positions, whether or not they match. */
function* countBetween(filter: Filter, before: number, floor: number): Plan<number> {
  const { query, finishedStates, candidateSeqs } = filter
  const scansWholeArchive = scansArchive(filter)
  const flags = { live: Number(candidateSeqs === null), every: Number(scansWholeArchive) }
  const states = JSON.stringify(scansWholeArchive ? [] : finishedStates)
  const range = toSequences(query, { before, floor })
  const [probe] = yield* read<{ jobs: number }>('job_list_scan_count', [
    { queue: query.queue, ...range, states, ...flags },
  ])
  return (probe?.jobs ?? 0) + seqsBetween(candidateSeqs ?? [], range).length
}

const seqsBetween = (seqs: readonly number[], { before, floor }: Range): readonly number[] =>
  seqs.filter((seq) => seq < before && seq >= floor)

interface Range {
  /** The exclusive upper bound. `floor` is the inclusive lower bound. */
  readonly before: number
  readonly floor: number
}

interface Bounds extends Range {
  readonly limit: number
}

/**
 * Returns the first matching jobs, up to `limit`. Live jobs are read first, so a job that finishes between the two
 * reads is seen twice instead of being missed.
 */
function* matchingRows(filter: Filter, bounds: Bounds): Plan<readonly JobRow[]> {
  const live = yield* liveRows(filter, bounds)
  // If live jobs fill the page, only the archived jobs before the last of them can be on it.
  const last = live[bounds.limit - 1]
  const floor = last === undefined ? bounds.floor : positionOf(filter.query, last)
  const archived = yield* archivedRows(filter, { ...bounds, floor })
  return mergeRows(filter.query, [...live, ...archived], bounds)
}

/** Like `matchingRows`, through the indexes of one sequence. */
function* sequenceRows(query: ListQuery, bounds: Bounds): Plan<readonly JobRow[]> {
  const { queue, type, states, sequenceHint: key = '' } = query
  const row = {
    ...bounds,
    ...toSequences(query, bounds),
    queue,
    key,
    type,
    hint: null,
    states: states && JSON.stringify(states),
  }
  const live = states?.every(isTerminal) ? [] : yield* readInOrder(query, 'job_list_sequence', [row])
  return mergeRows(query, [...live, ...(yield* readInOrder(query, 'archive_list_sequence', [row]))], bounds)
}

function mergeRows(query: ListQuery, rows: readonly JobRow[], { limit }: Bounds): readonly JobRow[] {
  const distinct = [...new Map(rows.map((row) => [row.seq, row])).values()]
  return distinct.sort((a, b) => positionOf(query, b) - positionOf(query, a)).slice(0, limit)
}

function* liveRows(filter: Filter, bounds: Bounds): Plan<readonly JobRow[]> {
  const { query, liveStates, candidateSeqs } = filter
  const row = {
    ...bounds,
    ...toSequences(query, bounds),
    queue: query.queue,
    type: query.type,
    hint: query.metadataHint ?? null,
    epoch_min: query.startedHint ? 1 : 0,
    except_types: query.exceptTypes?.length ? JSON.stringify(query.exceptTypes) : null,
    states: liveStates && JSON.stringify(liveStates),
  }
  if (candidateSeqs === null) return yield* readInOrder(query, 'job_list', [row])
  const seqs = seqsBetween(candidateSeqs, row)
  return seqs.length === 0 ? [] : yield* readInOrder(query, 'job_list_by_seq', [{ ...row, seqs: JSON.stringify(seqs) }])
}

/** Picks the index that fits the query, because the archive may contain millions of jobs. */
function* archivedRows({ query, finishedStates }: Filter, bounds: Bounds): Plan<readonly JobRow[]> {
  const { queue, type } = query
  const row = { ...bounds, ...toSequences(query, bounds), type }
  if (queue !== null)
    return yield* readInOrder(
      query,
      'archive_list_queue',
      finishedStates.map((state) => ({ ...row, queue, state, hint: query.metadataHint ?? null })),
    )
  if (finishedStates.length === TERMINAL_STATES.length) return yield* wholeArchiveRows(query, null, bounds)
  // Most archived jobs are completed, so a scan of all states finds them quickly. The other states have an index.
  const indexed = finishedStates.filter((state) => state !== 'completed').map((state) => ({ ...row, state }))
  return [
    ...(finishedStates.includes('completed') ? yield* wholeArchiveRows(query, 'completed', bounds) : []),
    ...(yield* readInOrder(query, 'archive_list_state', indexed)),
  ]
}

/**
 * PostgreSQL reads up to `limit` archived jobs of every queue within the bounds. So wide bounds are first narrowed to
 * the positions that follow the first match.
 */
function* wholeArchiveRows(query: ListQuery, state: JobState | null, bounds: Bounds): Plan<readonly JobRow[]> {
  const readBetween = (range: Bounds): Plan<readonly JobRow[]> =>
    readInOrder(query, 'archive_list', [{ ...range, ...toSequences(query, range), type: query.type, state }])
  if (bounds.limit === 1 || bounds.before - bounds.floor <= FIRST_WINDOW) return yield* readBetween(bounds)
  const rows = [...(yield* readBetween({ ...bounds, limit: 1 }))]
  if (rows[0] === undefined) return rows
  let before = positionOf(query, rows[0])
  for (const positionsPerJob of POSITIONS_PER_JOB) {
    const limit = bounds.limit - rows.length
    if (limit === 0 || before <= bounds.floor) break
    const floor = Math.max(bounds.floor, before - positionsPerJob * bounds.limit)
    rows.push(...(yield* readBetween({ before, floor, limit })))
    before = floor
  }
  return rows
}

/**
 * Decodes a listed job. A corrupt row must not fail the whole page, so it is listed with its readable fields and with
 * the decoding error as its failure.
 */
function readListed(row: JobRow): StoredJob {
  try {
    return readJob(row)
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    const failure = writeObject({ code: 'STORE_CORRUPT', message })
    return readJob({
      ...row,
      payload: '',
      metadata: null,
      retry: null,
      awaits: null,
      progress: null,
      last_failure: failure,
    })
  }
}
