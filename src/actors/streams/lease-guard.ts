/** Shares the leases of a consumer with the store's lease thread, which renews them while the event loop is blocked. */
import type { Backend, LeaseKeeping } from '../../backends/backend.ts'
import { heartbeatEveryMs, type LeaseTerms } from '../../backends/lease/lease-policy.ts'
import { LeaseTable } from '../../backends/lease/lease-table.ts'
import type { Clock, TimerHandle, Timers } from '../../core/clock.ts'

export class LeaseGuard {
  /** Null if no thread renews the leases. */
  table: LeaseTable | null = null
  private readonly clock: Clock
  private readonly timers: Timers
  private registration: LeaseKeeping | null = null
  private timer: TimerHandle = null

  constructor(clock: Clock, timers: Timers) {
    this.clock = clock
    this.timers = timers
  }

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
