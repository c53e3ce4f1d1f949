/**
 * Holds the requests that a dispatcher still has to send: the acks, in order, and a claim whose reply was lost. If a
 * call fails with a non-retryable error, its acks are resent one at a time, so that one bad ack cannot block the others.
 * An ack that the store also refuses alone is replaced by a smaller one.
 */
import type { Ack, Claim } from '../../backends/protocol/index.ts'
import type { Timers } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { JobActor } from '../attempt/job-actor.ts'
import { smallerAck } from './refused-ack.ts'

export interface PendingAck {
  readonly actor: JobActor
  readonly ack: Ack
  /** Set after a refusal. The ack is then sent without other acks and without a claim. */
  readonly isIsolated?: true
  /** Set on the release of a job that never started. It returns to its place in the queue. */
  readonly isUnstarted?: true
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

function isolated({ actor, ack }: PendingAck): PendingAck {
  actor.env.backend.isolate(ack)
  return { actor, ack, isIsolated: true }
}

export class AckQueue {
  /** True if the last call left acks behind because of their size. */
  private isOverBytes = false
  private pendingAcks: PendingAck[] = []
  /** True if the last call took an isolated ack. */
  private isIsolating = false
  /** True if the last call took the release of an unstarted job, or left one behind. */
  private isReleasing = false
  /** The number of refused acks whose replacement waits for the job's retry policy. */
  private replacingCount = 0
  /** A claim that the store may have applied. It must be resent unchanged. */
  unansweredClaim: Claim | null = null
  /** Acks that the store skipped as unavailable. They rejoin the queue after a pause. */
  private postponed: PendingAck[] = []

  /** `onDue` is called when acks have rejoined the queue, and `onLost` when an ack cannot be delivered. */
  constructor(
    private readonly timers: Timers,
    private readonly onDue: () => void,
    private readonly onLost: (actor: JobActor) => void,
  ) {}

  get hasPostponed(): boolean {
    return this.postponed.length > 0 || this.replacingCount > 0
  }

  /** The number of acks that can be sent now. */
  get size(): number {
    return this.pendingAcks.length
  }

  /** True if no ack is pending and no claim has to be resent. */
  get isEmpty(): boolean {
    return this.pendingAcks.length === 0 && this.replacingCount === 0 && this.unansweredClaim === null
  }

  /**
   * True while acks are sent one by one. New jobs could otherwise produce large outputs faster than they are stored.
   * A claim also waits for releases, because it may not see the released jobs, and would take the jobs behind them.
   */
  get delaysClaims(): boolean {
    return this.isIsolating || this.isReleasing || (this.isOverBytes && this.size > 0)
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
    this.isIsolating = this.pendingAcks[0]?.isIsolated === true
    this.isReleasing = this.pendingAcks.some(({ isUnstarted }) => isUnstarted)
    if (this.isIsolating) return this.pendingAcks.splice(0, 1)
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

  onCallFailed({ pendingAcks, claim }: SentCall, error: HoldfastError): void {
    const sole = pendingAcks.length === 1 ? pendingAcks[0] : undefined
    if (error.retryable) this.putBack(pendingAcks)
    else if (error.code === 'CLOSED') for (const { actor } of pendingAcks) this.onLost(actor)
    else if (sole?.isIsolated && claim === null) void this.replace(sole, error)
    else if (pendingAcks.length > 0) {
      this.putBack(pendingAcks.map(isolated))
      this.onDue()
    }
  }

  private putBack(pendingAcks: readonly PendingAck[]): void {
    // @guard dispatcher-resends-unanswered-acks
    this.pendingAcks = [...pendingAcks, ...this.pendingAcks]
  }

  /** Without any ack, the lease would expire, and the job would run again without using an attempt. */
  private async replace({ actor, ack }: PendingAck, error: HoldfastError): Promise<void> {
    const replacing = smallerAck(actor, ack, error)
    // The store refuses even the smallest ack, so the next call waits for the poll interval.
    if (replacing === null) return this.onLost(actor)
    this.replacingCount += 1
    const smaller = await replacing.catch(() => null)
    this.replacingCount -= 1
    if (smaller === null) this.onLost(actor)
    else this.putBack([isolated({ actor, ack: smaller })])
    this.onDue()
  }

  takeUnansweredClaim(): Claim | null {
    const claim = this.unansweredClaim
    this.unansweredClaim = null
    return claim
  }
}

/** Returns true if the call acknowledges a job that will run again, or had to omit its claim after a refusal. */
export const requeuesJob = ({ pendingAcks }: SentCall): boolean =>
  pendingAcks.some(
    ({ ack, isIsolated, isUnstarted }) =>
      isIsolated ||
      isUnstarted ||
      ack.kind === 'retry' ||
      ack.kind === 'wait' ||
      (ack.kind === 'release' && (ack.started || ack.yieldTo !== undefined)),
  )
