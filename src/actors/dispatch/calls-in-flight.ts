/**
 * Tracks the ack-and-claim calls that a dispatcher has in flight. There are at most two: one that claims, and one that
 * only acknowledges.
 */
import type { Claim } from '../../backends/protocol/index.ts'
import type { SentCall } from './ack-queue.ts'

export class CallsInFlight {
  private count = 0
  /** The claim in flight, or null if there is none. */
  claim: Claim | null = null

  get isEmpty(): boolean {
    return this.count === 0
  }

  /** True while a claim is in flight. The dispatcher sends no other claim until the reply arrives. */
  get isClaiming(): boolean {
    return this.claim !== null
  }

  /** True if the only call in flight is a claim, with or without acks. */
  get isOnlyClaim(): boolean {
    return this.claim !== null && this.count === 1
  }

  sent({ claim }: SentCall): void {
    this.count += 1
    this.claim ??= claim
  }

  finished({ claim }: SentCall): void {
    this.count = Math.max(0, this.count - 1)
    if (claim !== null) this.claim = null
  }

  forget(): void {
    this.count = 0
    this.claim = null
  }
}
