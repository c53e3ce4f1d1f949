/**
 * Holds the requests that a dispatcher still has to send: its acks, in order, and a claim whose reply was lost.
 *
 * If a call fails with a non-retryable error, its acks are resent one at a time, so that one bad ack cannot block the
 * others.
 */
import type { Ack, Claim } from '../../backends/protocol/index.ts'
import { type AttemptEnvironment, ackRelease } from '../attempt/attempt.ts'
import type { JobActor } from '../attempt/job-actor.ts'

export interface Ending {
  readonly actor: JobActor
  readonly ack: Ack
}

/** Builds the ack that releases a job which never started. The release does not use an attempt. */
export const givenBack = (actor: JobActor, env: Pick<AttemptEnvironment, 'retention'>): Ending => ({
  actor,
  ack: ackRelease(env, actor.job, null),
})

/** An ack-and-claim call in flight. `sentAt` is the monotonic time just before the call was sent. */
export interface SentCall {
  readonly endings: readonly Ending[]
  readonly claim: Claim | null
  readonly sentAt: number
}

export class AckQueue {
  private endings: Ending[] = []
  /** The number of acks at the front of the queue that must each be sent in a call of their own. */
  private suspects = 0
  private unanswered: Claim | null = null

  get size(): number {
    return this.endings.length
  }

  /** True if no ack is pending and no claim has to be resent. */
  get isEmpty(): boolean {
    return this.endings.length === 0 && this.unanswered === null
  }

  get unansweredClaim(): Claim | null {
    return this.unanswered
  }

  get hasSuspects(): boolean {
    return this.suspects > 0
  }

  add(ending: Ending): void {
    this.endings.push(ending)
  }

  take(limit: number): readonly Ending[] {
    if (this.suspects > 0) {
      this.suspects -= 1
      return this.endings.splice(0, 1)
    }
    if (this.endings.length <= limit) {
      const all = this.endings
      this.endings = []
      return all
    }
    return this.endings.splice(0, limit)
  }

  /** Returns the acks of a failed call to the front of the queue. With `isolate`, they are resent one at a time. */
  putBack(endings: readonly Ending[], isolate: boolean): void {
    // @guard dispatcher-resends-unanswered-acks
    this.endings = [...endings, ...this.endings]
    if (isolate) this.suspects += endings.length
  }

  /** Remembers a claim that the store may have applied. The claim must be resent unchanged. */
  rememberClaim(claim: Claim | null): void {
    this.unanswered = claim
  }

  takeUnansweredClaim(): Claim | null {
    const claim = this.unanswered
    this.unanswered = null
    return claim
  }
}

/** Returns true if the call acknowledges a job that will run again. */
export const putsBack = ({ endings }: SentCall): boolean =>
  endings.some(({ ack: { kind } }) => kind === 'retry' || kind === 'wait')
