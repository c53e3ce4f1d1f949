/**
 * One queue of the memory store: its policy, and its waiting jobs in three orders. Ready jobs are ordered by priority,
 * time and sequence number, delayed jobs by due time, and jobs with a deadline by that deadline.
 */
import type { JobDefinition, JobState } from '../../../core/job.ts'
import type { KeyChange, Pause, QueueLimits } from '../../protocol/index.ts'
import { isLimited, NO_LIMITS } from '../../shared/limits.ts'
import { Limiter } from '../limits/limiter.ts'
import type { Streams } from '../streams/streams.ts'
import type { TopicPartitions } from '../topics/topic.ts'
import { DeferredTypes, type ReadyRows, readyFor } from './deferred-types.ts'
import { JobIndex } from './job-index.ts'
import type { JobRow } from './row.ts'
import { byDeadline, byReadiness, byRunAt, isCurrent, RowQueue } from './row-heap.ts'

/** The number of jobs that one call moves into the key index after `fair` was turned on. */
const INDEX_BATCH = 10_000

export class Queue {
  /** May be a timed pause that has ended. Read it through `activePause`. */
  pause = null as Pause | null
  expectedWaitMs: number | null = null
  /** Null if the queue and its keys have no limits. The limiter outlives them while it has indexed jobs. */
  limiter: Limiter | null = null
  readonly index = new JobIndex<JobRow>()
  readonly deferred = new DeferredTypes()
  /** Null unless the queue is a topic. */
  topic: TopicPartitions | null = null
  private readonly ready = new RowQueue(byReadiness, isCurrent)
  private readonly delayed = new RowQueue(byRunAt, isCurrent)
  private readonly deadlines = new RowQueue(
    byDeadline,
    ({ row, deadlineAt }) =>
      deadlineAt === row.definition.deadlineAt &&
      (row.state === 'queued' || row.state === 'scheduled' || row.state === 'retry_wait' || row.state === 'waiting'),
  )

  constructor(
    readonly name: string,
    private readonly feed: Pick<Streams, 'onStateChanged'>,
  ) {}

  /** Adds a row that has just entered a waiting state to the matching order. */
  add(row: JobRow): void {
    this.feed.onStateChanged(row)
    this.insertInOrder(row)
    if (row.definition.deadlineAt !== null) this.deadlines.push(row)
  }

  /** Moves a row that was changed before its start to its new position. */
  reorder(row: JobRow, before: { readonly state: JobState; readonly deadlineAt: number | null }): void {
    const { deadlineAt } = row.definition
    this.markStale()
    if (row.state !== before.state) this.feed.onStateChanged(row)
    this.insertInOrder(row)
    if (deadlineAt !== null && deadlineAt !== before.deadlineAt) this.deadlines.push(row)
  }

  private insertInOrder(row: JobRow): void {
    if (row.state === 'queued') this.addReady(row)
    else if (row.state !== 'waiting') this.delayed.push(row)
  }

  private addReady(row: JobRow): void {
    // A topic keeps its jobs in its partitions instead.
    if (this.topic !== null) return
    if (this.limiter?.isFair === true) this.limiter.index.add(row)
    else this.ready.push(row)
  }

  /** In a fair queue, moves one batch of ready jobs into the key index. Returns true if more remain. */
  indexBacklog(): boolean {
    if (this.limiter?.isFair !== true || this.topic !== null) return false
    const ready = this.readyFor(null)
    for (let count = 0; count < INDEX_BATCH; count += 1) {
      const row = ready.takeReady()
      if (row === undefined) return false
      this.limiter.index.add(row)
    }
    return ready.firstReady() !== undefined
  }

  /** Returns ready jobs that are not in the key index: all of them, or at least `max` from near the front. */
  unindexedRows(max: number): readonly JobRow[] {
    return [...this.ready.sample(max), ...this.deferred.sample(max)]
  }

  /** Returns the types of the jobs that claims skipped because the worker had no handler for them. */
  skippedTypes(): readonly string[] {
    return [...new Set([...this.deferred.types(), ...(this.limiter?.index.skippedTypes() ?? [])])]
  }

  /** Returns the first ready jobs, and the first skipped jobs of each type. */
  front(types: readonly string[], limit: number): readonly Pick<JobDefinition, 'type' | 'priority'>[] {
    if (this.topic !== null || this.limiter?.isFair === true) return []
    const rows = [...this.ready.front(limit), ...types.flatMap((type) => this.deferred.frontOf(type, limit))]
    return rows.map(({ definition: { type, priority } }) => ({ type, priority }))
  }

  skippedRows(type: string): readonly JobRow[] {
    return [...this.deferred.rowsOf(type), ...(this.limiter?.index.skippedRows(type) ?? [])]
  }

  /** Called when a waiting job changes state other than through a claim. */
  markStale(): void {
    this.ready.markStale()
    this.delayed.markStale()
    this.deadlines.markStale()
    this.deferred.markStale()
    this.limiter?.index.markStale()
    this.topic?.markStale()
  }

  /** Returns the ready jobs of the given types (null means all). For a topic, only `partitions` are considered. */
  readyFor(types: ReadonlySet<string> | null, partitions: readonly number[] = []): ReadyRows {
    if (this.topic !== null) return this.topic.readyFor(partitions, types, this.deferred)
    return readyFor(this.ready, this.deferred, types)
  }

  /** Promotes due jobs to `queued` and returns their number. */
  promoteDue(now: number): number {
    let count = 0
    for (let row = this.delayed.peek(); row !== undefined && row.runAt <= now; row = this.delayed.peek()) {
      this.delayed.pop()
      row.move('due', now)
      this.feed.onStateChanged(row)
      this.addReady(row)
      count += 1
    }
    return count
  }

  /** The rows that `promoteDue` would move. */
  dueRows(now: number): Iterable<JobRow> {
    return this.delayed.dueBy(now)
  }

  nextDueAt(): number | null {
    return this.delayed.peek()?.runAt ?? null
  }

  /** Returns whether the queue would accept all of these jobs that are addressed to it. */
  hasCapacityFor(jobs: readonly JobDefinition[], duplicates: readonly JobDefinition[], now: number): boolean {
    const queueJobs = jobs.filter(({ queue }) => queue === this.name)
    // A topic accepts only jobs with an ordering key, and a plain queue only jobs without one.
    if (queueJobs.some(({ keyHash }) => (keyHash !== undefined) !== (this.topic !== null))) return false
    const count = queueJobs.length - duplicates.filter(({ queue }) => queue === this.name).length
    return count <= (this.limiter?.capacityAt(now) ?? count)
  }

  /** Replaces all limits. */
  setLimits(limits: QueueLimits, now: number): void {
    if (this.limiter !== null) this.limiter.change(limits, now)
    else if (isLimited(limits)) this.limiter = new Limiter(limits)
    this.dropIdleLimiter()
  }

  changeKeys(changes: readonly KeyChange[], now: number): void {
    this.limiter ??= new Limiter(NO_LIMITS)
    for (const change of changes) this.limiter.changeKey(change, now)
    this.dropIdleLimiter()
  }

  /** Removes the state of idle keys. */
  pruneKeys(now: number): void {
    this.limiter?.prune(now)
    this.dropIdleLimiter()
  }

  /** Discards the limiter once it has no limits, paused keys or indexed jobs. */
  dropIdleLimiter(): void {
    if (this.limiter !== null && !isLimited(this.limiter.limits) && !this.limiter.affectsClaims) this.limiter = null
  }

  /** Removes and returns the waiting jobs whose deadline has passed. */
  takeDeadlined(now: number): Set<JobRow> {
    const rows = new Set<JobRow>()
    for (let row = this.deadlines.peek(); row !== undefined; row = this.deadlines.peek()) {
      if ((row.definition.deadlineAt ?? Number.POSITIVE_INFINITY) > now) break
      this.deadlines.pop()
      rows.add(row)
    }
    return rows
  }
}
