/**
 * One consumer's lease on a stream partition. It tracks the epoch, the expiry time as this process knows it, and the
 * acknowledged offset. Acks that arrive while one is in flight are merged into the next call.
 *
 * A lease is valid until the store rejects a renewal or an ack. It is then lost and cannot be used again.
 */
import type { Backend, LeaseTracking } from '../../../backends/backend.ts'
import { heartbeatEveryMs, type LeaseTerms } from '../../../backends/lease/lease-policy.ts'
import { LeaseTable } from '../../../backends/lease/lease-table.ts'
import { toLeaseRef } from '../../../backends/lease/partition-leases.ts'
import type { GroupOutcome } from '../../../backends/protocol/index.ts'
import type { Clock, TimerHandle, Timers } from '../../../core/clock.ts'
import type { HoldfastError } from '../../../core/errors.ts'
import type { GroupCalls } from './group-calls.ts'

const STOPPED = '#stopped'

export interface LeaseInfo {
  readonly partition: number
  readonly epoch: number
  /** The holder as stored: a working or a stopped consumer. */
  readonly holder: string
  readonly leaseMs: number
  /** The expiry time on the monotonic clock. */
  readonly expiresAt: number
  /** The offset that the group had acknowledged when the lease began. */
  readonly offset: number
}

interface LeaseOptions {
  readonly calls: GroupCalls
  /** The table shared with the lease thread, or null if there is no such thread. */
  readonly table: LeaseTable | null
  readonly onLost: (lease: Lease) => void
  readonly onError: (error: HoldfastError) => void
}

export class Lease {
  isLost = false
  private expiresAt: number
  /** The slot in the lease table, or -1 if the lease is not in the table. */
  private slot: number
  private acknowledgedOffset: number
  private processedOffset: number
  private inFlight: Promise<void> | null = null

  constructor(
    readonly info: LeaseInfo,
    private readonly options: LeaseOptions,
  ) {
    this.expiresAt = info.expiresAt
    this.acknowledgedOffset = info.offset
    this.processedOffset = info.offset
    this.slot = options.table?.put(toLeaseRef(info), info.expiresAt - info.leaseMs) ?? -1
  }

  /** The number of processed events whose ack the store has not confirmed yet. */
  get unacknowledged(): number {
    return this.processedOffset - this.acknowledgedOffset
  }

  /** True if the last renewal by the main thread has run out at the monotonic time `now`. */
  isOverAt(now: number): boolean {
    return now >= this.expiresAt
  }

  /** Like `isOverAt`, but also counts renewals by the lease thread. */
  hasExpiredAt(now: number): boolean {
    const renewedAt = this.options.table?.renewedAt(this.slot) ?? Number.NEGATIVE_INFINITY
    return this.isOverAt(now) && now >= renewedAt + this.info.leaseMs
  }

  /** The lease thread does not renew the lease after this monotonic time. */
  limit(renewUntil: number): void {
    this.options.table?.limit(this.slot, renewUntil)
  }

  /** Stops renewals by the lease thread. */
  stopBackgroundRenewal(): void {
    this.options.table?.clear(this.slot)
    this.slot = -1
  }

  /** The group change that renews this lease. */
  get renewal() {
    const { partition, holder, leaseMs, epoch } = this.info
    return { kind: 'hold', partition, holder, leaseMs, epoch, from: 'start' } as const
  }

  /** Applies the outcome of a renewal that was sent at `sentAt`. */
  applyRenewal(outcome: GroupOutcome | undefined, sentAt: number): void {
    if (outcome === 'done') {
      this.expiresAt = sentAt + this.info.leaseMs
      this.options.table?.confirm(this.slot, sentAt)
    } else this.lose()
  }

  lose(): void {
    if (this.isLost) return
    this.isLost = true
    this.stopBackgroundRenewal()
    this.options.onLost(this)
  }

  /** Acknowledges the events up to `offset` in the background. */
  acknowledge(offset: number): void {
    this.processedOffset = Math.max(this.processedOffset, offset)
    void this.flush()
  }

  /** Resolves when all processed events are acknowledged, or when acknowledging has failed. */
  flush(): Promise<void> {
    const hasMore = this.acknowledgedOffset < this.processedOffset && !this.isLost
    if (hasMore) this.inFlight ??= this.sendAcks()
    return this.inFlight ?? Promise.resolve()
  }

  private async sendAcks(): Promise<void> {
    const { calls, onError } = this.options
    const { partition, epoch } = this.info
    try {
      while (this.acknowledgedOffset < this.processedOffset && !this.isLost) {
        const offset = this.processedOffset
        const outcome = await calls.changeOne({ kind: 'ack', partition, offset, epoch })
        if (outcome === 'done') this.acknowledgedOffset = offset
        else this.lose()
      }
    } catch (error) {
      onError(error as HoldfastError)
    } finally {
      // Clear this in the same tick as the loop's last check, or a new ack could be left unsent.
      this.inFlight = null
    }
  }
}

// Shares the leases of a consumer with the store's lease thread, which renews them while the event loop is blocked.

export class LeaseGuard {
  /** Null if no thread renews the leases. */
  table: LeaseTable | null = null
  private registration: LeaseTracking | null = null
  private timer: TimerHandle = null

  constructor(
    private readonly clock: Clock,
    private readonly timers: Timers,
  ) {}

  start(backend: Backend, terms: LeaseTerms): void {
    const registration = terms.maxBlockedMs === 0 ? null : backend.keepLeases(terms)
    if (registration === null) return
    this.registration = registration
    this.table = new LeaseTable(this.clock.monotonic(), (memory) => registration.addPage(memory))
    this.heartbeat(heartbeatEveryMs(terms))
  }

  private heartbeat(everyMs: number): void {
    this.table?.heartbeat(this.clock.monotonic())
    this.timer = this.timers.set(() => this.heartbeat(everyMs), everyMs, true)
  }

  stop(): void {
    this.timers.clear(this.timer)
    this.registration?.stop()
  }
}

export interface Holder {
  readonly consumer: string | null
  readonly isStopped: boolean
}

/**
 * Encodes the holder of a group's partition for the store. The holder is either a working consumer, or a consumer that
 * has stopped at an event that keeps failing. The suffix is unambiguous, because a consumer id cannot contain `#`.
 */
export const stoppedHolder = (consumer: string): string => `${consumer}${STOPPED}`

export function readHolder(holder: string | null): Holder {
  const isStopped = holder?.endsWith(STOPPED) === true
  return { consumer: isStopped ? (holder?.slice(0, -STOPPED.length) ?? null) : holder, isStopped }
}
