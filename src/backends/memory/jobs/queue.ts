/** The jobs of one queue that wait, in their orders: ready (priority, time, sequence), due (time) and deadline (time); and its policy. */
import type { JobDefinition } from '../../../core/job.ts'
import type { PauseNote, QueueLimits } from '../../protocol/index.ts'
import { bucketUnder, isLimited } from '../../shared/limits.ts'
import { Limiter } from '../limits/limiter.ts'
import type { Streams } from '../streams/streams.ts'
import type { TopicLines } from '../topics/topic.ts'
import { type ReadyRows, readyFor, TypesAside } from './deferred-types.ts'
import { Ledger } from './job-index.ts'
import type { JobRow } from './row.ts'
import { byDeadline, byReadiness, byRunAt, isCurrent, RowQueue } from './row-heap.ts'

export type Pause = PauseNote & { readonly since: number }

export class Queue {
  readonly name: string
  /** null: it is not paused. */
  pause = null as Pause | null
  /** null: no limits. It stays after the last limit was taken away for as long as jobs are set aside. */
  limiter: Limiter | null = null
  readonly ledger = new Ledger<JobRow>()
  readonly aside = new TypesAside()
  /** null: an ordinary queue. */
  topic: TopicLines | null = null
  private readonly ready = new RowQueue(byReadiness, isCurrent)
  private readonly due = new RowQueue(byRunAt, isCurrent)
  private readonly deadlines = new RowQueue(
    byDeadline,
    ({ row }) =>
      row.state === 'queued' || row.state === 'scheduled' || row.state === 'retry_wait' || row.state === 'waiting',
  )

  private readonly feed: Pick<Streams, 'moved'>

  constructor(name: string, feed: Pick<Streams, 'moved'>) {
    this.feed = feed
    this.name = name
  }

  /** Takes in a row that has just come to wait, by its state. */
  add(row: JobRow): void {
    this.feed.moved(row)
    if (row.state === 'queued') {
      if (this.topic === null) this.ready.push(row)
    } else if (row.state !== 'waiting') this.due.push(row)
    if (row.definition.deadlineAt !== null) this.deadlines.push(row)
  }

  /** Told after a waiting row moved on by another way than a claim. */
  dropped(): void {
    this.ready.noteStale()
    this.due.noteStale()
    this.deadlines.noteStale()
    this.aside.dropped()
    this.limiter?.dropped()
    this.topic?.dropped()
  }

  /** What is ready for a worker with handlers for `types`; null: for any. Of a topic only in the partitions. */
  readyFor(types: ReadonlySet<string> | null, partitions: readonly number[] = []): ReadyRows {
    if (this.topic !== null) return this.topic.readyFor(partitions, types, this.aside)
    return readyFor(this.ready, this.aside, types)
  }

  /** Moves what is due into the ready order; returns how many. */
  promoteDue(now: number): number {
    let count = 0
    for (let row = this.due.peek(); row !== undefined && row.runAt <= now; row = this.due.peek()) {
      this.due.pop()
      row.move('due', now)
      this.feed.moved(row)
      if (this.topic === null) this.ready.push(row)
      count += 1
    }
    return count
  }

  /** The rows that `promoteDue` would move. */
  dueRows(now: number): Iterable<JobRow> {
    return this.due.dueBy(now)
  }

  nextDueAt(): number | null {
    return this.due.peek()?.runAt ?? null
  }

  /** Whether it takes all of these that are for it. */
  hasRoomFor(jobs: readonly JobDefinition[], now: number): boolean {
    const own = jobs.filter(({ queue }) => queue === this.name)
    if (own.some(({ keyHash }) => (keyHash !== undefined) !== (this.topic !== null))) return false
    return own.length <= (this.limiter?.roomAt(now) ?? own.length)
  }

  /** Sets the limits, all of them. */
  limit(limits: QueueLimits): void {
    if (this.limiter !== null) this.limiter.change(limits, bucketUnder)
    else if (isLimited(limits)) this.limiter = new Limiter(limits)
    this.tidy()
  }

  /** Lets go of a limiter that limits nothing any more. */
  tidy(): void {
    if (this.limiter !== null && !isLimited(this.limiter.limits) && !this.limiter.hasParked) this.limiter = null
  }

  /** The rows whose deadline has passed while they waited. */
  takeDeadlined(now: number): Set<JobRow> {
    const rows = new Set<JobRow>()
    for (
      let row = this.deadlines.peek();
      row !== undefined && (row.definition.deadlineAt ?? now + 1) <= now;
      row = this.deadlines.peek()
    ) {
      this.deadlines.pop()
      rows.add(row)
    }
    return rows
  }
}
