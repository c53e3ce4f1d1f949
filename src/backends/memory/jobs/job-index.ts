/**
 * All rows of a queue in the order of their sequences, on sheets that know what is on them. Counts and lists read the sheets, and the rows of
 * only those that can have what they want.
 */
import { JOB_STATES, type JobState } from '../../../core/job.ts'

/** What a ledger reads of a row. */
export interface Listed {
  readonly definition: { readonly type: string }
  readonly sequence: number
  readonly state: JobState
  readonly runAt: number
  /** null: the store does not have it. */
  sheet: Sheet<this> | null
}

export interface Wanted {
  /** null: any. */
  readonly states: readonly JobState[] | null
  readonly type: string | null
  /** A sequence. */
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
  /** Up to half of them have been removed. */
  rows: Row[] = []
  size = 0
  readonly counts = noJobs()
  /** Also of rows that have been removed. */
  readonly types = new Set<string>()
  /** No queued row has an earlier `runAt`. */
  readyFrom = Number.POSITIVE_INFINITY

  /** Told with 1 when a row has come to its state, and with -1 before it leaves that. */
  count({ state, runAt }: Row, change: 1 | -1): void {
    const { counts } = this
    // The states that every job has are named: a key that varies costs a look-up.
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
  /** One that the last sheet has: most jobs are of the type of the one before. */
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

  /** The earliest `runAt` of the queued rows; infinite: there is none. */
  readyFrom(): number {
    let earliest = Number.POSITIVE_INFINITY
    for (const sheet of this.sheets) {
      if (sheet.counts.queued === 0 || sheet.readyFrom >= earliest) continue
      sheet.readyFrom = Math.min(...sheet.rows.filter(isQueued).map(({ runAt }) => runAt))
      earliest = Math.min(earliest, sheet.readyFrom)
    }
    return earliest
  }

  /** The oldest first. */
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
