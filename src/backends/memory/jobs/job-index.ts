/**
 * Indexes all jobs of a queue by sequence number, in pages that summarize their contents. Counting reads only the
 * summaries, and listing skips pages that cannot match.
 */
import { JOB_STATES, type JobState } from '../../../core/job.ts'

/** The fields of a row that the index uses. */
export interface Listed {
  readonly definition: { readonly type: string }
  readonly sequence: number
  readonly state: JobState
  readonly runAt: number
  /** The page that contains the row, or null if the row is not stored. */
  sheet: Sheet<this> | null
}

export interface Wanted {
  /** Null matches any value. */
  readonly states: readonly JobState[] | null
  readonly type: string | null
  /** Matches only sequence numbers below this one. */
  readonly before: number
}

const SHEET_ROWS = 512

export const noJobs = (): Record<JobState, number> => ({
  waiting: 0,
  scheduled: 0,
  queued: 0,
  running: 0,
  retry_wait: 0,
  completed: 0,
  cancelled: 0,
  dlq: 0,
})

export class Sheet<Row extends Listed> {
  /** Up to half of these may be removed rows that have not been compacted yet. */
  rows: Row[] = []
  size = 0
  readonly counts = noJobs()
  /** Includes the types of removed rows. */
  readonly types = new Set<string>()
  /** A lower bound on the `runAt` of the queued rows. */
  readyFrom = Number.POSITIVE_INFINITY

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

  mayHave({ states, type, before }: Wanted): boolean {
    if (states?.some((state) => this.counts[state] > 0) === false) return false
    return (type === null || this.types.has(type)) && (this.rows[0]?.sequence ?? before) < before
  }
}

const isKept = (row: Listed): boolean => row.sheet !== null
const isQueued = (row: Listed): boolean => row.state === 'queued' && isKept(row)

const fits = (row: Listed, { states, type, before }: Wanted): boolean =>
  (states === null || states.includes(row.state)) &&
  row.sequence < before &&
  isKept(row) &&
  (type === null || row.definition.type === type)

export class Ledger<Row extends Listed> {
  private last = new Sheet<Row>()
  private readonly sheets = [this.last]
  /** A type that the last page is known to have. Most jobs have the same type as the previous one. */
  private lastType: string | null = null

  add(row: Row): void {
    if (this.last.rows.length >= SHEET_ROWS) {
      this.last = new Sheet()
      this.sheets.push(this.last)
      this.lastType = null
    }
    const { last } = this
    if (row.definition.type !== this.lastType) {
      this.lastType = row.definition.type
      last.types.add(this.lastType)
    }
    row.sheet = last
    last.rows.push(row)
    last.size += 1
    last.count(row, 1)
  }

  remove(row: Row): void {
    const { sheet } = row
    if (sheet === null) return
    row.sheet = null
    sheet.count(row, -1)
    sheet.size -= 1
    if (sheet.size * 2 < sheet.rows.length) sheet.rows = sheet.rows.filter(isKept)
    if (sheet.size === 0 && sheet !== this.last) this.sheets.splice(this.sheets.indexOf(sheet), 1)
  }

  counts(): Record<JobState, number> {
    const sums = noJobs()
    for (const state of JOB_STATES) sums[state] = this.sheets.reduce((sum, { counts }) => sum + counts[state], 0)
    return sums
  }

  /** Returns the earliest `runAt` of the queued rows, or Infinity if there are none. */
  readyFrom(): number {
    let earliest = Number.POSITIVE_INFINITY
    for (const sheet of this.sheets) {
      if (sheet.counts.queued === 0 || sheet.readyFrom >= earliest) continue
      sheet.readyFrom = Math.min(...sheet.rows.filter(isQueued).map(({ runAt }) => runAt))
      earliest = Math.min(earliest, sheet.readyFrom)
    }
    return earliest
  }

  /** Yields the queued rows, oldest first. */
  *queued(): Generator<Row, undefined> {
    for (const { counts, rows } of this.sheets) if (counts.queued > 0) yield* rows.filter(isQueued)
  }

  *newest(wanted: Wanted): Generator<Row, undefined> {
    for (let at = this.sheets.length - 1; at >= 0; at -= 1) {
      const sheet = this.sheets[at] as Sheet<Row>
      if (!sheet.mayHave(wanted)) continue
      for (let index = sheet.rows.length - 1; index >= 0; index -= 1) {
        const row = sheet.rows[index] as Row
        if (fits(row, wanted)) yield row
      }
    }
  }
}
