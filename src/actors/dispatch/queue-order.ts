/**
 * Decides which queues a claim lists, and in which order.
 *
 * A claim lists the *candidates*: the queues that may have work. A queue that returned jobs moves to the back, and an
 * empty queue is omitted until a hint or a *scan* of all queues finds work in it. Every poll is a scan. Stores send no
 * hints to a busy worker, so a busy worker scans far more often.
 *
 * Redis needs a call for each queue, so it scans during the claim, and the candidates do not wait for it. The other
 * stores check all queues of a claim in one step. There, a worker with a few queues needs only a `QueueRotation`.
 */

import type { Claim, ClaimResult } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { DispatcherOptions } from './dispatcher-options.ts'
import { IMMEDIATELY, NEVER, QueueRotation } from './queue-rotation.ts'

/** Up to this many queues, checking all of them in one step costs little more than the round trip. */
const FEW_QUEUES = 32
/** A scan costs the store a few microseconds per queue. This pause limits scans to a few percent of its time. */
const PAUSE_MS_PER_QUEUE = 0.1
const PAUSE_MIN_MS = 50
/** A few queues are scanned more often than `PAUSE_MIN_MS`. */
const PAUSE_MS_PER_FEW_QUEUES = 2.5
/** If claims are this many round trips apart, jobs are slow, and a claim can afford to wait for its scan. */
const SLOW_CLAIM_ROUND_TRIPS = 20
/** One slow reply raises the estimated round trip by at most this factor. */
const ROUND_TRIP_GROWTH = 1.1

type QueueOrderOptions = Pick<DispatcherOptions, 'queues' | 'pollMs' | 'namesAllQueues'>

export function queueOrderFor(options: QueueOrderOptions, scansBesideClaims: boolean, clock: Clock): QueueRotation {
  const { queues, namesAllQueues } = options
  const rotates = queues.length <= (scansBesideClaims && !namesAllQueues ? 1 : FEW_QUEUES)
  return rotates ? new QueueRotation(queues, clock) : new QueueOrder(options, scansBesideClaims, clock)
}

export class QueueOrder extends QueueRotation {
  private readonly alwaysListsAll: boolean
  private readonly scanIntervalMs: number
  /** In the order to serve them. */
  private candidates = new Set<string>()
  /** This is separate from `candidates`, so that the reply to an earlier claim cannot erase a newer hint. */
  private readonly hinted = new Set<string>()
  /** The queues known to have limits. `skippedQueues` lists the ones that the claim in flight omitted. */
  private readonly limitedQueues = new Set<string>()
  private skippedQueues: readonly string[] = []
  private hasScanned = true
  private roundTripMs = 1
  private lastReplyAt = 0

  constructor(
    { queues, pollMs = DEFAULTS.pollMs, namesAllQueues = false }: QueueOrderOptions,
    private readonly scansBesideClaims: boolean,
    clock: Clock,
  ) {
    super(queues, clock)
    const { length } = queues
    this.alwaysListsAll = namesAllQueues
    const pauseMs = Math.max(PAUSE_MIN_MS, length * PAUSE_MS_PER_QUEUE)
    this.scanIntervalMs = Math.min(pollMs, pauseMs, (length - 1) * PAUSE_MS_PER_FEW_QUEUES)
  }

  override hint(queue: string | null): void {
    super.hint(queue)
    if (queue !== null) this.hinted.add(queue)
  }

  /** True if a queue with limits is among the candidates. */
  override get hasLimitedCandidate(): boolean {
    if (this.limitedQueues.size === 0) return false
    return this.alwaysListsAll || [...this.candidates].some((queue) => this.limitedQueues.has(queue))
  }

  /** A claim that prefetches skips queues with limits, and they come first in the following claim. */
  override next(isPrefetching: boolean, listsAll: boolean): Pick<Claim, 'queues' | 'scan'> {
    if (listsAll) {
      if (this.candidates.size > 0) this.candidates.clear()
      return super.next(isPrefetching, listsAll)
    }
    const now = this.clock.monotonic()
    const { candidates, allQueues, limitedQueues } = this
    for (const [queue, at] of this.rejoinAt) if (at <= now) this.hinted.add(queue)
    for (const queue of this.hinted) candidates.add(queue)
    this.hinted.clear()
    const isScanDue = this.alwaysListsAll || candidates.size === 0 || now >= Math.min(this.nextScanAt, this.dueAt)
    const others = isScanDue ? allQueues.filter((queue) => !candidates.has(queue)) : []
    const canScanBeside = this.scansBesideClaims && !this.alwaysListsAll && candidates.size > 0
    const scansFirst =
      canScanBeside && others.length > 0 && now - this.lastReplyAt > SLOW_CLAIM_ROUND_TRIPS * this.roundTripMs
    if (scansFirst) this.candidates = new Set([...others, ...candidates])
    else if (!canScanBeside) for (const queue of others) candidates.add(queue)
    this.hasScanned = isScanDue || candidates.size === allQueues.length
    if (this.hasScanned) this.recordScan(now)
    const listed = [...this.candidates]
    if (this.rejoinAt.size > 0) for (const queue of listed) this.rejoinAt.delete(queue)
    this.skippedQueues = isPrefetching ? listed.filter((queue) => limitedQueues.has(queue)) : []
    const queues = this.skippedQueues.length === 0 ? listed : listed.filter((queue) => !limitedQueues.has(queue))
    if (!canScanBeside || scansFirst) return { queues }
    // Every scan would report a throttled queue. It is skipped only briefly, because it may get a job with another key.
    return { queues, scan: others.filter((queue) => (this.rejoinAt.get(queue) ?? NEVER) > now + PAUSE_MIN_MS) }
  }

  /** `hadAcks` is true if the call also acknowledged jobs. */
  override recordReply(claim: Claim, result: ClaimResult, hadAcks: boolean, roundTripMs: number): void {
    super.recordReply(claim, result, hadAcks, roundTripMs)
    if (this.candidates.size === 0) return
    const { jobs, more, limited = [], readyQueues = [] } = result
    const now = this.clock.monotonic()
    this.roundTripMs = Math.min(roundTripMs, ROUND_TRIP_GROWTH * Math.max(1, this.roundTripMs))
    this.lastReplyAt = now
    // A queue may have jobs for the handlers that the claim omitted.
    if (claim.omitsHandlers !== true) this.dropEmpty(claim, result)
    else for (const { queue } of jobs) this.candidates.delete(queue)
    if (more || claim.omitsHandlers === true) for (const { queue } of jobs) this.candidates.add(queue)
    for (const { queue } of jobs) this.limitedQueues.delete(queue)
    for (const queue of limited) this.limitedQueues.add(queue)
    const waiting = [...this.skippedQueues, ...readyQueues]
    if (waiting.length > 0) this.candidates = new Set([...waiting, ...this.candidates])
    // Redis keeps a hint until a worker listens, so only a worker that may not get to listen has to scan.
    const isBusy = more || (hadAcks && jobs.length > 0)
    if (this.scansBesideClaims ? isBusy : !this.hasScanned)
      this.nextScanAt = Math.min(this.nextScanAt, now - roundTripMs + this.scanIntervalMs)
    // The worker that took the hinted job may have been woken for another queue, and have no slot left for that one.
    const wasInVain = this.scansBesideClaims && !this.hasScanned && !hadAcks && jobs.length === 0
    if (wasInVain || (this.skippedQueues.length > 0 && !more)) this.nextScanAt = IMMEDIATELY
  }

  /** Stores visit queues in order, so a full claim does not cover the queues after the last one that had jobs. */
  private dropEmpty({ queues }: Claim, { jobs, more }: ClaimResult): void {
    const visitedCount = !more ? queues.length : queues.indexOf(jobs.at(-1)?.queue ?? '') + 1
    for (const queue of queues.slice(0, visitedCount)) this.candidates.delete(queue)
  }
}
