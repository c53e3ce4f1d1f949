/**
 * A priority queue of rows with lazy deletion. An entry is valid only while its row has the ticket that it was inserted
 * with, and stale entries are skipped when they reach the front. The structure is rebuilt when more than half of it is
 * stale, so cancelling millions of jobs does not leak memory.
 */
import TinyQueue from 'tinyqueue'
import type { JobRow } from './row.ts'

export { TinyQueue as Heap }

/** The sort keys are copies from the time of insertion, so that a later change to the row cannot corrupt the order. */
export interface Entry {
  readonly row: JobRow
  readonly ticket: number
  readonly runAt: number
  readonly priority: number
  readonly deadlineAt: number | null
}

export function entryOf(row: JobRow): Entry {
  const { priority, deadlineAt } = row.definition
  return { row, ticket: row.ticket, runAt: row.runAt, priority, deadlineAt }
}

export type Order = (a: Entry, b: Entry) => number

export const byReadiness: Order = (a, b) =>
  b.priority - a.priority || a.runAt - b.runAt || a.row.sequence - b.row.sequence
export const byRunAt: Order = (a, b) => a.runAt - b.runAt || a.row.sequence - b.row.sequence
export const byDeadline: Order = (a, b) => (a.deadlineAt ?? 0) - (b.deadlineAt ?? 0)

/**
 * Most rows arrive in order and are appended to a plain array. Only the others go into a heap. With a heap alone,
 * 200,000 jobs ran at 174 k ack-and-claim calls per second (measured 2026-11-29).
 */
export class RowQueue {
  private run: (Entry | undefined)[] = []
  private head = 0
  private heap: TinyQueue<Entry>
  private staleHint = 0

  constructor(
    private readonly order: Order,
    private readonly isLive: (entry: Entry) => boolean,
  ) {
    this.heap = new TinyQueue<Entry>([], order)
  }

  push(row: JobRow): void {
    const entry = entryOf(row)
    const last = this.run[this.run.length - 1]
    if (last === undefined || this.order(last, entry) <= 0) this.run.push(entry)
    else this.heap.push(entry)
  }

  /** Returns the first live row without removing it. */
  peek(): JobRow | undefined {
    for (let entry = this.first(); entry !== undefined; entry = this.first()) {
      if (this.isLive(entry)) return entry.row
      this.drop(entry)
      this.staleHint = Math.max(0, this.staleHint - 1)
    }
    return undefined
  }

  pop(): JobRow | undefined {
    const row = this.peek()
    const entry = row === undefined ? undefined : this.first()
    if (entry !== undefined) this.drop(entry)
    return row
  }

  private first(): Entry | undefined {
    const sorted = this.run[this.head]
    const heapTop = this.heap.peek()
    if (sorted === undefined || heapTop === undefined) return sorted ?? heapTop
    return this.order(sorted, heapTop) <= 0 ? sorted : heapTop
  }

  private drop(entry: Entry): void {
    if (this.run[this.head] !== entry) {
      this.heap.pop()
      return
    }
    this.run[this.head] = undefined
    this.head += 1
    if (this.head === this.run.length || (this.head > 1_024 && this.head * 2 > this.run.length)) {
      this.run = this.run.slice(this.head)
      this.head = 0
    }
  }

  /** Returns the live rows in no particular order. Takes linear time. */
  rows(): readonly JobRow[] {
    const entries = [...this.run.slice(this.head), ...this.heap.data]
    return entries.flatMap((entry) => (entry !== undefined && this.isLive(entry) ? [entry.row] : []))
  }

  /** Returns up to `max` live rows from near the front, in no particular order. */
  sample(max: number): readonly JobRow[] {
    const rows: JobRow[] = []
    const collect = (entries: readonly (Entry | undefined)[], from: number): void => {
      for (let index = from; index < entries.length && rows.length < max; index += 1) {
        const entry = entries[index]
        if (entry !== undefined && this.isLive(entry)) rows.push(entry.row)
      }
    }
    collect(this.run, this.head)
    collect(this.heap.data, 0)
    return rows
  }

  /** Live rows with a `runAt` up to `time`, in no order. The queue must be ordered by `runAt`. Later rows are not visited. */
  *dueBy(time: number): Generator<JobRow, undefined> {
    for (let index = this.head; index < this.run.length; index += 1) {
      const entry = this.run[index]
      if (entry === undefined || entry.runAt > time) break
      if (this.isLive(entry)) yield entry.row
    }
    const pending = [0]
    for (let index = pending.pop(); index !== undefined; index = pending.pop()) {
      const entry = this.heap.data[index]
      if (entry === undefined || entry.runAt > time) continue
      if (this.isLive(entry)) yield entry.row
      pending.push(2 * index + 1, 2 * index + 2)
    }
  }

  /** The number of live rows. Takes linear time. */
  get size(): number {
    const add = (sum: number, entry?: Entry): number => (entry !== undefined && this.isLive(entry) ? sum + 1 : sum)
    return this.run.reduce(add, 0) + this.heap.data.reduce(add, 0)
  }

  /** Called when a row leaves other than through `pop`. */
  markStale(): void {
    this.staleHint += 1
    if (this.staleHint <= 1_000 || this.staleHint * 2 <= this.heap.length + this.run.length - this.head) return
    this.compact()
  }

  /** Removes the stale entries. */
  compact(): void {
    this.run = this.run.slice(this.head).filter((entry) => entry !== undefined && this.isLive(entry))
    this.head = 0
    this.heap = new TinyQueue<Entry>(this.heap.data.filter(this.isLive), this.order)
    this.staleHint = 0
  }
}

/** True if the row has not changed state since the entry was inserted. */
export const isCurrent = (entry: Entry): boolean => entry.row.ticket === entry.ticket

type Rows = Iterator<JobRow, undefined>

/** Merges lists that are sorted newest first, and returns the newest `count` rows. */
export function newestOf(lists: readonly Rows[], count: number): readonly JobRow[] {
  const fronts = new TinyQueue<{ row: JobRow; older: Rows }>([], (a, b) => b.row.sequence - a.row.sequence)
  const readOn = (older: Rows): void => {
    const row = older.next().value
    if (row !== undefined) fronts.push({ row, older })
  }
  for (const list of lists) readOn(list)
  const rows: JobRow[] = []
  for (let front = fronts.pop(); front !== undefined && rows.length < count; front = fronts.pop()) {
    rows.push(front.row)
    readOn(front.older)
  }
  return rows
}
