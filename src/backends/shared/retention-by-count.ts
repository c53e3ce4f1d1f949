/**
 * Retention by count on the SQL stores and Redis. A count retains the jobs that finished last, but these stores index
 * finished jobs only in enqueue order, because a second index would slow down every ack. So a scan first finds the last
 * job to delete. No job finishes before its enqueue, so the scan usually ends soon after the surplus.
 */

import { TERMINAL_STATES, type TerminalState } from '../../core/job.ts'
import type { FinishedPage } from '../protocol/index.ts'
import { finishOrder, type QueueCounts } from './retention.ts'

export interface CountRule {
  readonly queue: string
  readonly state: TerminalState
  readonly count: number
}

/** A job's place in finish order. Its `seq`, the enqueue order, breaks ties. */
interface Rank {
  readonly at: number
  readonly seq: number
}

/** The jobs with `after` < `seq` <= `last` that rank no later than `cutoff`. */
export interface Surplus {
  readonly after: number
  readonly last: number
  readonly cutoff: Rank
}

/** The methods are generators, because SQL plans cannot await. Each backend defines what they yield and receive. */
export interface CountedJobs<Call, Result> {
  /** Returns the `seq` of the job that has exactly `count` jobs after it, or null if the count is not exceeded. */
  boundary(rule: CountRule): Generator<Call, number | null, Result>
  page(rule: CountRule, after: number | null): Generator<Call, FinishedPage, Result>
  /** Deletes up to `limit` jobs, by default of any type. `after` is where to continue, or null at the end. */
  remove(rule: CountRule, surplus: Surplus, limit: number, types?: readonly string[]): Generator<Call, Removed, Result>
}

export interface Removed {
  readonly removed: number
  readonly after: number | null
}

/** Bounds the duration of a maintenance call, for each rule. */
const READS_PER_CALL = 20
/** The scanned jobs are sorted again when their number has grown by this factor. */
const SORT_FACTOR = 1.25

class SurplusScan {
  after: number | null = null
  #latest: Rank[] = []
  /** The number of scanned jobs after the boundary. As many scanned jobs are retained. */
  #retained = 0
  #nextSortAt = 1

  constructor(
    readonly boundary: number,
    private readonly count: number,
  ) {}

  /** Returns true if no later job can be part of the surplus. */
  add({ jobs, next, enqueuedUntil, nowMs }: FinishedPage): boolean {
    for (const { seq, finishedAt } of jobs) {
      this.#latest.push({ at: finishOrder(finishedAt, nowMs), seq })
      if (seq > this.boundary) this.#retained += 1
      this.after = seq
    }
    // Jobs that finished after the scan began must not keep it going.
    const isAtEnd = next === null || this.#retained > this.count
    if (!isAtEnd && this.#retained < this.#nextSortAt && this.#latest.length <= 2 * this.count) return false
    this.#latest = this.#latest.sort((a, b) => b.at - a.at || b.seq - a.seq).slice(0, this.count + 1)
    this.#nextSortAt = this.#retained * SORT_FACTOR + 1
    return isAtEnd || (this.#retained > 0 && (this.#cutoff?.at ?? 0) <= enqueuedUntil)
  }

  get #cutoff(): Rank | undefined {
    return this.#latest[Math.min(this.#retained, this.count)]
  }

  get surplus(): Surplus | null {
    const cutoff = this.#cutoff
    return cutoff === undefined ? null : { after: Number.MIN_SAFE_INTEGER, last: this.after ?? 0, cutoff }
  }
}

/** Null means that the rule has been applied. */
type Progress = SurplusScan | Surplus | null

export class RetentionByCount<Call, Result> {
  /** Each call of a maintenance run resumes where the last one stopped. */
  #progress = new Map<string, Progress>()

  constructor(private readonly jobs: CountedJobs<Call, Result>) {}

  /** Call this at the start of a maintenance run. */
  restart(): void {
    this.#progress = new Map()
  }

  /** Deletes up to `limit` surplus jobs of a queue, but none that has finished after `until`. */
  *run(
    queue: string,
    counts: QueueCounts | null,
    limit: number,
    until = Infinity,
  ): Generator<Call, { readonly removed: number; readonly more: boolean }, Result> {
    const saved = this.#progress
    let removed = 0
    let more = false
    for (const state of TERMINAL_STATES) {
      const count = counts?.[state] ?? null
      if (count === null || counts?.types?.length === 0 || removed >= limit) continue
      const rule = { queue, state, count }
      const key = JSON.stringify(rule)
      let progress = saved.get(key)
      // A concurrent run must not advance the same scan.
      saved.delete(key)
      if (progress === undefined) progress = startScan(rule, yield* this.jobs.boundary(rule))
      for (let reads = 0; progress !== null && reads < READS_PER_CALL && removed < limit; reads += 1) {
        if (progress instanceof SurplusScan) progress = yield* this.#advance(rule, progress)
        else {
          const batch: Removed = yield* this.jobs.remove(
            rule,
            endingAt(progress, until),
            limit - removed,
            counts?.types,
          )
          removed += batch.removed
          progress = batch.after === null ? null : { ...progress, after: batch.after }
        }
      }
      saved.set(key, progress)
      more ||= progress !== null
    }
    return { removed, more: more || removed >= limit }
  }

  *#advance(rule: CountRule, scan: SurplusScan): Generator<Call, Progress, Result> {
    if (!scan.add(yield* this.jobs.page(rule, scan.after))) return scan
    // The scan relies on the jobs after the boundary. If some were deleted meanwhile, too few jobs would remain.
    const boundary = yield* this.jobs.boundary(rule)
    return boundary !== null && boundary >= scan.boundary ? scan.surplus : startScan(rule, boundary)
  }
}

const startScan = ({ count }: CountRule, boundary: number | null): SurplusScan | null =>
  boundary === null ? null : new SurplusScan(boundary, count)

const endingAt = (surplus: Surplus, at: number): Surplus =>
  surplus.cutoff.at <= at ? surplus : { ...surplus, cutoff: { at, seq: surplus.last } }
