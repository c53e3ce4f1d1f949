/**
 * Holds the requests that a dispatcher still has to send: the acks, in order, and a claim whose reply was lost. If a
 * call fails with a non-retryable error, its acks are resent one at a time, so that one bad ack cannot block the others.
 */
import type { Ack, Claim } from '../../backends/protocol/index.ts'
import type { Timers } from '../../core/clock.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { JobActor } from '../attempt/job-actor.ts'

export interface PendingAck {
  readonly actor: JobActor
  readonly ack: Ack
}

/** An ack-and-claim call in flight. `sentAt` is the monotonic time just before the call was sent. */
export interface SentCall {
  readonly pendingAcks: readonly PendingAck[]
  readonly claim: Claim | null
  readonly sentAt: number
  /** True if the claim that should follow these acks can wait (see `call-pacing.ts`). */
  readonly postponesClaim: boolean
}

/** A soft limit on the values in one call. Drivers copy a request several times. */
const CALL_BYTES_MAX = 8 * 1024 * 1024

function valueBytesOf(ack: Ack): number {
  let bytes = 0
  if (ack.update?.steps !== undefined) for (const { value } of ack.update.steps) bytes += value.length
  if (ack.kind !== 'complete') return bytes
  if (ack.effects !== undefined) for (const { payload } of ack.effects.jobs) bytes += payload.length
  return bytes + (ack.output?.length ?? 0) + (ack.effects?.entity?.content?.state.length ?? 0)
}

export class AckQueue {
  /** True if the last call left acks behind because of their size. */
  private isOverBytes = false
  private pendingAcks: PendingAck[] = []
  /** The number of acks at the front of the queue that must each be sent in a call of their own. */
  private isolatedCount = 0
  /** A claim that the store may have applied. It must be resent unchanged. */
  unansweredClaim: Claim | null = null
  /** Acks that the store skipped as unavailable. They rejoin the queue after a pause. */
  private postponed: PendingAck[] = []

  /** `onDue` is called when postponed acks have rejoined the queue. */
  constructor(
    private readonly timers: Timers,
    private readonly onDue: () => void,
  ) {}

  get hasPostponed(): boolean {
    return this.postponed.length > 0
  }

  /** The number of acks that can be sent now. */
  get size(): number {
    return this.pendingAcks.length
  }

  /** True if no ack is pending and no claim has to be resent. */
  get isEmpty(): boolean {
    return this.pendingAcks.length === 0 && this.unansweredClaim === null
  }

  /** True while acks are sent one by one. New jobs could otherwise produce large outputs faster than they are stored. */
  get delaysClaims(): boolean {
    return this.isolatedCount > 0 || (this.isOverBytes && this.size > 0)
  }

  add(pending: PendingAck): void {
    this.pendingAcks.push(pending)
  }

  postpone(pending: PendingAck): void {
    if (this.postponed.push(pending) > 1) return
    const rejoin = (): void => {
      this.pendingAcks = this.pendingAcks.concat(this.postponed)
      this.postponed = []
      this.onDue()
    }
    this.timers.set(rejoin, DEFAULTS.unavailableRetryMs, true)
  }

  take(limit: number): readonly PendingAck[] {
    if (this.isolatedCount > 0) {
      this.isolatedCount -= 1
      return this.pendingAcks.splice(0, 1)
    }
    let count = 0
    let bytes = 0
    for (const { ack } of this.pendingAcks) {
      if (count === limit || bytes >= CALL_BYTES_MAX) break
      bytes += valueBytesOf(ack)
      count += 1
    }
    this.isOverBytes = bytes >= CALL_BYTES_MAX
    // Handing over the whole array avoids a copy.
    if (count === this.pendingAcks.length) {
      const all = this.pendingAcks
      this.pendingAcks = []
      return all
    }
    return this.pendingAcks.splice(0, count)
  }

  /** Returns the acks of a failed call to the front of the queue. With `isolate`, they are resent one at a time. */
  putBack(pendingAcks: readonly PendingAck[], isolate: boolean): void {
    // @guard dispatcher-resends-unanswered-acks
    this.pendingAcks = [...pendingAcks, ...this.pendingAcks]
    if (isolate) this.isolatedCount += pendingAcks.length
  }

  takeUnansweredClaim(): Claim | null {
    const claim = this.unansweredClaim
    this.unansweredClaim = null
    return claim
  }
}

/** Returns true if the call acknowledges a job that will run again. */
export const requeuesJob = ({ pendingAcks }: SentCall): boolean =>
  pendingAcks.some(
    ({ ack }) =>
      ack.kind === 'retry' ||
      ack.kind === 'wait' ||
      (ack.kind === 'release' && (ack.started || ack.yieldTo !== undefined)),
  )
