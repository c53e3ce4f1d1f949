/**
 * Divides a namespace's jobs into pages, in enqueue order. It reads only the number and the size of each job, so that
 * large values make a page shorter before they are loaded.
 */
import { MOVE_PAGE } from '../../mover.ts'
import { type Reader, STEP_BITS } from './tables.ts'

export interface ListedJob {
  readonly seq: number
  readonly bytes: number
  /** The queue of an archived job, and otherwise null. */
  readonly archived_in: string | null
}

/** A range of an index that has jobs in the order of `seq`. */
interface Source {
  readonly select: string
  readonly values: readonly string[]
  listed: readonly ListedJob[]
  /** All jobs up to this `seq` have been listed. */
  after: number
}

/** About this many listed jobs wait in memory, however many sources there are. */
const LISTED_MAX = 100_000
const LIST_LENGTH = { min: 20, max: 2 * MOVE_PAGE.records }

const sizeOf = (columns: readonly string[]): string =>
  columns.map((column) => `coalesce(octet_length(${column}), 0)`).join(' + ')

function historySize(stepCondition: string, failure: string): string {
  const sum = (table: string, columns: readonly string[], condition = 'job_seq = job.seq'): string =>
    `(SELECT coalesce(sum(${sizeOf(columns)}), 0) FROM holdfast.${table} WHERE ${condition})`
  return `CASE WHEN has_history THEN ${sum('attempt', [failure])} + ${sum('job_log', ['line'])}
    + ${sum('job_signal', ['key', 'value'])} + ${sum('job_step', ['head', 'value'], stepCondition)} ELSE 0 END`
}

const JOB_VALUES = ['payload', 'progress', 'metadata', 'last_failure']

function sourceOf(table: 'job' | 'archive', bytes: string, queue?: string): Source {
  // `+ 0` leaves the primary key as the only usable index.
  const select = `SELECT seq, ${bytes} AS bytes, ${table === 'job' ? 'NULL' : 'queue'} AS archived_in
    FROM holdfast.${table} AS job WHERE ${queue === undefined ? 'namespace_id + 0' : 'queue = ? AND namespace_id'} = :ns`
  return { select, values: queue === undefined ? [] : [queue], listed: [], after: 0 }
}

function sqliteSources(): readonly Source[] {
  const history = historySize(`seq > job.seq << ${STEP_BITS} AND seq < (job.seq + 1) << ${STEP_BITS}`, 'failure')
  return [
    sourceOf('job', `${sizeOf(JOB_VALUES)} + ${history}`),
    sourceOf('archive', `${sizeOf([...JOB_VALUES, 'output'])} + ${history}`),
  ]
}

/** The archive is indexed by `seq` only within each queue. */
async function postgresSources(db: Reader): Promise<readonly Source[]> {
  const sizeWith = (...json: readonly string[]): string =>
    sizeOf([...[...JOB_VALUES, ...json].map((column) => `${column}::text`), 'payload_bytes', 'progress_bytes'])
  const archived = `${sizeWith('output', 'history', 'log', 'steps')} + ${sizeOf(['output_bytes'])}`
  const queues = await db.query<{ queue: string }>(
    'SELECT DISTINCT queue FROM holdfast.archive WHERE namespace_id = :ns',
  )
  return [
    sourceOf('job', `${sizeWith('short_log')} + ${historySize('job_seq = job.seq', 'failure::text')}`),
    ...queues.map(({ queue }) => sourceOf('archive', archived, queue)),
  ]
}

/** Merges the sources. Each round yields the jobs up to the `seq` that every source has reached. */
async function* listJobs(db: Reader): AsyncGenerator<readonly ListedJob[]> {
  const sources = db.dialect === 'sqlite' ? sqliteSources() : await postgresSources(db)
  const limit = Math.min(LIST_LENGTH.max, Math.max(LIST_LENGTH.min, Math.floor(LISTED_MAX / sources.length)))
  for (let reached = 0; Number.isFinite(reached); ) {
    for (const source of sources) {
      const { select, values, listed, after } = source
      if (listed.length > limit / 2 || !Number.isFinite(after)) continue
      const rows = await db.query<ListedJob>(`${select} AND seq > ? ORDER BY seq LIMIT ${limit}`, [...values, after])
      source.listed = [...listed, ...rows]
      source.after = rows[limit - 1]?.seq ?? Number.POSITIVE_INFINITY
    }
    reached = sources.reduce((lowest, { after }) => Math.min(lowest, after), Number.POSITIVE_INFINITY)
    yield sources.flatMap(({ listed }) => listed.filter(({ seq }) => seq <= reached)).sort((a, b) => a.seq - b.seq)
    for (const source of sources) source.listed = source.listed.filter(({ seq }) => seq > reached)
  }
}

export async function* jobPages(db: Reader): AsyncGenerator<readonly ListedJob[]> {
  const page: ListedJob[] = []
  let bytes = 0
  for await (const jobs of listJobs(db))
    for (const job of jobs) {
      bytes += job.bytes
      if (page.push(job) < MOVE_PAGE.records && bytes < MOVE_PAGE.bytes) continue
      yield page.splice(0)
      bytes = 0
    }
  if (page.length > 0) yield page
}
