/**
 * A partition in the hands of one consumer: under which epoch, until when as far as this process knows, and what is acknowledged of it. Acknowledgements that wait while one is under way
 * go with the next.
 */
import type { LeaseTable } from '../../backends/lease/lease-table.ts'
import { toLeaseRef } from '../../backends/lease/partition-leases.ts'
import type { GroupOutcome } from '../../backends/protocol/index.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { GroupCalls } from './group-calls.ts'

export interface ClaimResult {
  readonly partition: number
  readonly epoch: number
  /** As the store knows it: a consumer that works, or one that has stopped. */
  readonly holder: string
  readonly leaseMs: number
  /** By the monotonic clock. */
  readonly until: number
  /** What the group has acknowledged. */
  readonly offset: number
}

interface LeaseOptions {
  readonly link: GroupCalls
  /** Shared with the lease thread; null: there is none. */
  readonly board: LeaseTable | null
  readonly onLost: (lease: Lease) => void
  readonly onError: (error: HoldfastError) => void
}

export class Lease {
  readonly grant: ClaimResult
  isLost = false
  private until: number
  /** The slot on the board; -1: the lease is not on it. */
  private slot: number
  private acknowledged: number
  private done: number
  private underWay: Promise<void> | null = null
  private readonly options: LeaseOptions

  constructor(grant: ClaimResult, options: LeaseOptions) {
    this.grant = grant
    this.until = grant.until
    this.acknowledged = grant.offset
    this.done = grant.offset
    this.options = options
    this.slot = options.board?.put(toLeaseRef(grant), grant.until - grant.leaseMs) ?? -1
  }

  /** Events that are done, and of which the store has not said that it knows. */
  get unacknowledged(): number {
    return this.done - this.acknowledged
  }

  isOverAt(now: number): boolean {
    return now >= this.until
  }

  /** Like `isOverAt`, but also counts renewals by the lease thread. */
  hasExpiredAt(now: number): boolean {
    const renewedAt = this.options.board?.renewedAt(this.slot) ?? Number.NEGATIVE_INFINITY
    return this.isOverAt(now) && now >= renewedAt + this.grant.leaseMs
  }

  /** The lease thread does not renew the lease after this monotonic time. */
  limit(until: number): void {
    this.options.board?.limit(this.slot, until)
  }

  /** Stops renewals by the lease thread. */
  unguard(): void {
    this.options.board?.clear(this.slot)
    this.slot = -1
  }

  /** What keeps it. */
  get renewal() {
    const { partition, holder, leaseMs, epoch } = this.grant
    return { kind: 'hold', partition, holder, leaseMs, epoch, from: 'start' } as const
  }

  /** The store was asked at `sentAt`. */
  renewed(outcome: GroupOutcome | undefined, sentAt: number): void {
    if (outcome === 'done') {
      this.until = sentAt + this.grant.leaseMs
      this.options.board?.confirm(this.slot, sentAt)
    } else this.lose()
  }

  lose(): void {
    if (this.isLost) return
    this.isLost = true
    this.unguard()
    this.options.onLost(this)
  }

  /** Whoever goes on need not wait for it. */
  acknowledge(offset: number): void {
    this.done = Math.max(this.done, offset)
    void this.flush()
  }

  /** Resolves when all that is done is acknowledged, or could not be. */
  flush(): Promise<void> {
    const hasMore = this.acknowledged < this.done && !this.isLost
    if (hasMore) this.underWay ??= this.send()
    return this.underWay ?? Promise.resolve()
  }

  private async send(): Promise<void> {
    const { link, onError } = this.options
    const { partition, epoch } = this.grant
    try {
      while (this.acknowledged < this.done && !this.isLost) {
        const offset = this.done
        const outcome = await link.changeOne({ kind: 'ack', partition, offset, epoch })
        if (outcome === 'done') this.acknowledged = offset
        else this.lose()
      }
    } catch (error) {
      onError(error as HoldfastError)
    } finally {
      // In the same moment as the last look at what is done, or something would be left out.
      this.underWay = null
    }
  }
}
