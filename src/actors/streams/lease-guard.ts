/** Shares the leases of a consumer with the store's lease thread, which renews them while the event loop is blocked. */
import type { Backend, LeaseKeeping } from '../../backends/backend.ts'
import { heartbeatEveryMs, type LeaseTerms } from '../../backends/lease/lease-policy.ts'
import { LeaseTable } from '../../backends/lease/lease-table.ts'
import type { Clock, TimerHandle, Timers } from '../../core/clock.ts'

export class LeaseGuard {
  /** Null if no thread renews the leases. */
  board: LeaseTable | null = null
  private readonly clock: Clock
  private readonly timers: Timers
  private keeping: LeaseKeeping | null = null
  private timer: TimerHandle = null

  constructor(clock: Clock, timers: Timers) {
    this.clock = clock
    this.timers = timers
  }

  start(backend: Backend, terms: LeaseTerms): void {
    const keeping = terms.maxBlockedMs === 0 ? null : backend.keepLeases(terms)
    if (keeping === null) return
    this.keeping = keeping
    this.board = new LeaseTable(this.clock.monotonic(), (memory) => keeping.addPage(memory))
    this.heartbeat(heartbeatEveryMs(terms))
  }

  private heartbeat(everyMs: number): void {
    this.board?.beat(this.clock.monotonic())
    this.timer = this.timers.set(() => this.heartbeat(everyMs), everyMs, true)
  }

  stop(): void {
    this.timers.clear(this.timer)
    this.keeping?.stop()
  }
}
