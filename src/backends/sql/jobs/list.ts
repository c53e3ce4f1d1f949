/**
 * Lists jobs in pages, newest first. A query that no index covers scans a few thousand sequence numbers at a time, so
 * that it can stop when its time budget is used up and report how far it got.
 */
import type { Clock } from '../../../core/clock.ts'
import { isTerminal, JOB_STATES, type JobState, TERMINAL_STATES } from '../../../core/job.ts'
import type { ListQuery, Reply, Request, StoredJob } from '../../protocol/index.ts'
import { sequenceBefore } from '../../shared/cursor.ts'
import { type Plan, type Row, read } from '../plan.ts'
import { type JobRow, readJob, writeObject } from './row.ts'

/** The size of the first scan window, in sequence numbers. The window grows if it held few jobs and shrinks if many. */
const FIRST_WINDOW = 5_000
const SCANNED = { few: 10_000, many: 40_000 } as const
/** Up to this many live jobs, the state indexes are faster than a table scan. */
const CANDIDATES_MAX = 5_000

export function* list(query: Request<'job.list'>, clock: Pick<Clock, 'monotonic'>): Plan<Reply<'job.list'>> {
  const before = sequenceBefore(query.cursor)
  if (!Number.isSafeInteger(before)) return { jobs: [], cursor: null }
  const filter = yield* filterOf(query)
  if (query.budgetMs !== undefined && isSlow(filter))
    return yield* listWithin(filter, { before, endsAt: clock.monotonic() + query.budgetMs, clock })
  // The extra row shows whether there is a next page.
  const rows = yield* rowsOf(filter, { before, floor: 0, limit: query.limit + 1 })
  const page = rows.slice(0, query.limit)
  return { jobs: page.map(readListed), cursor: rows.length > query.limit ? cursorAfter(page) : null }
}

const cursorAfter = (page: readonly JobRow[]): string | null => {
  const last = page.at(-1)
  return last === undefined ? null : String(last.seq)
}

interface Filter {
  readonly query: ListQuery
  /** The requested live states. Null means all of them. */
  readonly live: readonly JobState[] | null
  readonly ended: readonly JobState[]
  /** The sequence numbers of the live jobs that may match. Null if there are too many to list. */
  readonly few: readonly number[] | null
}

const LIVE_STATES = JOB_STATES.filter((state) => !isTerminal(state))
/** Every queue name sorts between these two values. */
const ALL_QUEUES = { first: '', last: '~' } as const

function* filterOf(query: ListQuery): Plan<Filter> {
  const { states, queue } = query
  const live = states?.filter((state) => !isTerminal(state)) ?? null
  const finished = TERMINAL_STATES.filter((state) => states === null || states.includes(state))
  if (live?.length === 0) return { query, live, ended: finished, few: [] }
  if (live === null && queue === null) return { query, live, ended: finished, few: null }
  const queues = queue === null ? ALL_QUEUES : { first: queue, last: queue }
  const row = { ...queues, states: JSON.stringify(live ?? LIVE_STATES), limit: CANDIDATES_MAX }
  const [found] = yield* read<{ seqs: string | null }>('list_few', [row])
  return { query, live, ended: finished, few: JSON.parse(found?.seqs ?? 'null') as readonly number[] | null }
}

/** Returns true if the query may have to scan many jobs per match. */
function isSlow({ query: { type, queue }, live, few }: Filter): boolean {
  return type !== null || (few === null && (queue !== null || live !== null))
}

/** Returns false if the query is fast regardless of what the store contains. */
export function maySearch({ type, queue, states }: ListQuery): boolean {
  return type !== null || (states?.some((state) => !isTerminal(state) && state !== 'running') ?? queue !== null)
}

interface Limits {
  readonly before: number
  readonly endsAt: number
  readonly clock: Pick<Clock, 'monotonic'>
}

function* listWithin(filter: Filter, { before: first, endsAt, clock }: Limits): Plan<Reply<'job.list'>> {
  const { limit } = filter.query
  const rows: JobRow[] = []
  let before = filter.query.cursor === null ? yield* nextUpperBound(filter, first) : first
  let window = FIRST_WINDOW
  let scanned = 0
  do {
    const floor = Math.max(0, before - window)
    rows.push(...(yield* rowsOf(filter, { before, floor, limit: limit - rows.length })))
    const end = rows.length < limit ? floor : (rows.at(-1)?.seq ?? floor)
    const jobs = yield* countBetween(filter, before, end)
    scanned += jobs
    before = end
    // Jump over a gap. A window that kept growing across it would take in all older jobs at once.
    if (jobs === 0) before = yield* nextUpperBound(filter, before)
    else if (jobs < SCANNED.few) window *= 4
    else if (jobs > SCANNED.many) window = Math.ceil(window / 2)
  } while (rows.length < limit && before > 1 && clock.monotonic() < endsAt)
  return { jobs: rows.map(readListed), cursor: before <= 1 ? null : String(before), looked: scanned }
}

/** Returns true if the query scans the whole archive without an index. */
const scansArchive = ({ query, ended: finished }: Filter): boolean =>
  query.queue === null && finished.includes('completed')

/** Returns the sequence number of the next job that the scan would reach, plus one. */
function* nextUpperBound(filter: Filter, before: number): Plan<number> {
  const bounds = { before, floor: 0, limit: 1 }
  const query = { ...filter.query, type: null }
  const finished = scansArchive(filter) ? TERMINAL_STATES : filter.ended
  const live = yield* liveRows({ ...filter, query: { ...query, queue: null }, live: null }, bounds)
  const archived = yield* archivedRows({ ...filter, query, ended: finished }, bounds)
  return Math.max(0, ...[...live, ...archived].map(({ seq }) => seq)) + 1
}

function* countBetween(filter: Filter, before: number, floor: number): Plan<number> {
  const { query, ended: finished, few } = filter
  const every = scansArchive(filter)
  const row = { queue: query.queue, before, floor, live: few === null ? 1 : 0, every: every ? 1 : 0 }
  const [probe] = yield* read<{ jobs: number }>('list_probe', [
    { ...row, states: JSON.stringify(every ? [] : finished) },
  ])
  return (probe?.jobs ?? 0) + between(few ?? [], { before, floor }).length
}

const between = (seqs: readonly number[], { before, floor }: Omit<Bounds, 'limit'>): readonly number[] =>
  seqs.filter((seq) => seq < before && seq >= floor)

interface Bounds {
  /** The exclusive upper bound of the sequence numbers. `floor` is the inclusive lower bound. */
  readonly before: number
  readonly floor: number
  readonly limit: number
}

/**
 * Returns the newest matching jobs, up to `limit`. Live jobs are read first, so a job that finishes between the two
 * reads is seen twice instead of being missed.
 */
function* rowsOf(filter: Filter, bounds: Bounds): Plan<readonly JobRow[]> {
  const live = yield* liveRows(filter, bounds)
  const archived = yield* archivedRows(filter, bounds)
  const rows = [...new Map([...live, ...archived].map((row) => [row.seq, row])).values()]
  return rows.sort((a, b) => b.seq - a.seq).slice(0, bounds.limit)
}

function* liveRows({ query: { queue, type }, live, few }: Filter, bounds: Bounds): Plan<readonly JobRow[]> {
  const row = { ...bounds, queue, type, states: live === null ? null : JSON.stringify(live) }
  if (few === null) return yield* read<JobRow>('job_list', [row])
  const seqs = between(few, bounds)
  return seqs.length === 0 ? [] : yield* read<JobRow>('job_list_few', [{ ...row, seqs: JSON.stringify(seqs) }])
}

/** Picks the index that fits the query, because the archive may contain millions of jobs. */
function* archivedRows({ query: { queue, type }, ended: finished }: Filter, bounds: Bounds): Plan<readonly JobRow[]> {
  const row = { ...bounds, type }
  if (queue !== null)
    return yield* read<JobRow>(
      'archive_list_queue',
      finished.map((state) => ({ ...row, queue, state })),
    )
  if (finished.length === TERMINAL_STATES.length) return yield* read<JobRow>('archive_list', [{ ...row, state: null }])
  // Most archived jobs are completed, so a scan from the newest finds them quickly. The other states have an index.
  const rowsIn = (isCompleted: boolean): readonly Row[] =>
    finished.filter((state) => (state === 'completed') === isCompleted).map((state) => ({ ...row, state }))
  return [
    ...(yield* read<JobRow>('archive_list', rowsIn(true))),
    ...(yield* read<JobRow>('archive_list_state', rowsIn(false))),
  ]
}

/**
 * Decodes a listed job. A corrupt row must not fail the whole page, so it is listed with its readable fields and with
 * the decoding error as its failure.
 */
function readListed(row: JobRow): StoredJob {
  try {
    return readJob(row)
  } catch (error) {
    const failure = writeObject({
      code: 'STORE_CORRUPT',
      message: error instanceof Error ? error.message : String(error),
    })
    return readJob({ ...row, payload: '', metadata: null, retry: null, progress: null, last_failure: failure })
  }
}
