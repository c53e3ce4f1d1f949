/**
 * Indexes all jobs of a queue by sequence number, in pages that summarize their contents. Counting reads only the
 * summaries, and listing skips pages that cannot match.
 */
import { JOB_STATES, type JobState } from '../../../core/job.ts'

/** The fields of a row that the index uses. */
export interface IndexedRow {
  readonly definition: { readonly type: string }
  readonly sequence: number
  readonly state: JobState
  readonly runAt: number
  /** The page that contains the row, or null if the row is not stored. */
  page: Page<this> | null
}

export interface JobFilter {
  /** Null matches any value. */
  readonly states: readonly JobState[] | null
  readonly type: string | null
  readonly exceptTypes?: ReadonlySet<string>
  /** Matches only sequence numbers below this one. */
  readonly before: number
}

const PAGE_ROWS = 512

export const zeroCounts = (): Record<JobState, number> => ({
  waiting: 0,
  scheduled: 0,
  queued: 0,
  running: 0,
  retry_wait: 0,
  completed: 0,
  cancelled: 0,
  dlq: 0,
})

export class Page<Row extends IndexedRow> {
  /** Up to half of these may be removed rows that have not been compacted yet. */
  rows: Row[] = []
  size = 0
  readonly counts = zeroCounts()
  /** Includes the types of removed rows. */
  readonly types = new Set<string>()
  /** A lower bound on the `runAt` of the queued rows. */
  readyFrom = Number.POSITIVE_INFINITY
  /** The dead letters that were replayed. */
  replayed: Set<Row> | null = null

  markReplayed(row: Row): void {
    this.replayed ??= new Set()
    this.replayed.add(row)
  }

  /** Called with 1 after a row enters a state, and with -1 before it leaves the state. */
  count({ state, runAt }: Row, change: 1 | -1): void {
    const { counts } = this
    // The common states use fixed property names, because a computed key is slower.
    if (state === 'queued') {
      counts.queued += change
      if (runAt < this.readyFrom) this.readyFrom = runAt
    } else if (state === 'running') counts.running += change
    else if (state === 'completed') counts.completed += change
    else counts[state] += change
  }

  mayMatch({ states, type, exceptTypes, before }: JobFilter): boolean {
    if (states?.some((state) => this.counts[state] > 0) === false) return false
    if (exceptTypes?.size && [...this.types].every((each) => exceptTypes.has(each))) return false
    return (type === null || this.types.has(type)) && (this.rows[0]?.sequence ?? before) < before
  }
}

const isStored = (row: IndexedRow): boolean => row.page !== null
const isQueued = (row: IndexedRow): boolean => row.state === 'queued' && isStored(row)

const matchesFilter = (row: IndexedRow, { states, type, exceptTypes, before }: JobFilter): boolean =>
  (states === null || states.includes(row.state)) &&
  row.sequence < before &&
  isStored(row) &&
  !exceptTypes?.has(row.definition.type) &&
  (type === null || row.definition.type === type)

export class JobIndex<Row extends IndexedRow> {
  private lastPage = new Page<Row>()
  private readonly pages = [this.lastPage]
  /** A type that the last page is known to have. Most jobs have the same type as the previous one. */
  private lastType: string | null = null

  add(row: Row): void {
    if (this.lastPage.rows.length >= PAGE_ROWS) {
      this.lastPage = new Page()
      this.pages.push(this.lastPage)
      this.lastType = null
    }
    const { lastPage } = this
    if (row.definition.type !== this.lastType) {
      this.lastType = row.definition.type
      lastPage.types.add(this.lastType)
    }
    row.page = lastPage
    lastPage.rows.push(row)
    lastPage.size += 1
    lastPage.count(row, 1)
  }

  remove(row: Row): void {
    const { page } = row
    if (page === null) return
    row.page = null
    page.count(row, -1)
    page.replayed?.delete(row)
    page.size -= 1
    if (page.size * 2 < page.rows.length) page.rows = page.rows.filter(isStored)
    if (page.size === 0 && page !== this.lastPage) this.pages.splice(this.pages.indexOf(page), 1)
  }

  counts(): Record<JobState, number> {
    const totals = zeroCounts()
    for (const state of JOB_STATES) totals[state] = this.pages.reduce((sum, { counts }) => sum + counts[state], 0)
    return totals
  }

  replayedCount(): number {
    return this.pages.reduce((sum, { replayed }) => sum + (replayed?.size ?? 0), 0)
  }

  /** Returns the earliest `runAt` of the queued rows, or Infinity if there are none. */
  readyFrom(): number {
    let earliest = Number.POSITIVE_INFINITY
    for (const page of this.pages) {
      if (page.counts.queued === 0 || page.readyFrom >= earliest) continue
      page.readyFrom = Math.min(...page.rows.filter(isQueued).map(({ runAt }) => runAt))
      earliest = Math.min(earliest, page.readyFrom)
    }
    return earliest
  }

  /** Yields the queued rows, oldest first. */
  *queued(): Generator<Row, undefined> {
    for (const { counts, rows } of this.pages) if (counts.queued > 0) yield* rows.filter(isQueued)
  }

  /** Yields the matching rows whose sequence number is above `after`, oldest first. */
  *oldest(filter: JobFilter, after: number): Generator<Row, undefined> {
    for (const page of this.pages) {
      if (!page.mayMatch(filter) || (page.rows.at(-1)?.sequence ?? after) <= after) continue
      for (const row of page.rows) if (row.sequence > after && matchesFilter(row, filter)) yield row
    }
  }

  *newest(filter: JobFilter): Generator<Row, undefined> {
    for (let pageIndex = this.pages.length - 1; pageIndex >= 0; pageIndex -= 1) {
      const page = this.pages[pageIndex] as Page<Row>
      if (!page.mayMatch(filter)) continue
      for (let index = page.rows.length - 1; index >= 0; index -= 1) {
        const row = page.rows[index] as Row
        if (matchesFilter(row, filter)) yield row
      }
    }
  }
}
