/**
 * Decides when a connection's cached plans should be discarded. A generic plan made while a table was small scans a
 * whole index for each row of a batch. With 5,000 running jobs, renewing 100 leases took 120 ms instead of 6 ms
 * (measured 2026-11-30), until the server analysed the table a minute later. Plans are therefore discarded
 * periodically, and soon after a slow statement. Replanning takes 1 to 3 ms per statement.
 */
import type { PoolClient } from 'pg'
import type { Clock } from '../../../core/clock.ts'

const PLAN_AGE_MAX_MS = 10_000
const SLOW_STATEMENT_MS = 25
/**
 * The first interval between replans caused by slow statements. It doubles while statements stay slow, because new
 * plans only add work if the cause is a slow disk or an overloaded server.
 */
const REPLAN_INTERVAL_MIN_MS = 1000

export class PlanAge {
  private readonly plannedAt = new WeakMap<PoolClient, number>()
  /** Plans made before this time are stale. */
  private staleBefore = Number.NEGATIVE_INFINITY
  private lastSlowAt = Number.NEGATIVE_INFINITY
  /** The number of replans since statements were last fast for `PLAN_AGE_MAX_MS`. */
  private replans = 0

  constructor(private readonly clock: Pick<Clock, 'monotonic'>) {}

  isOld(client: PoolClient): boolean {
    const plannedAt = this.plannedAt.get(client)
    return (
      plannedAt !== undefined && (plannedAt < this.staleBefore || this.clock.monotonic() - plannedAt >= PLAN_AGE_MAX_MS)
    )
  }

  /** Records that the connection has no cached plans, because it is new or has just discarded them. */
  renewed(client: PoolClient): void {
    this.plannedAt.set(client, this.clock.monotonic())
  }

  /** Records the duration of a statement, including one that timed out. */
  took(durationMs: number): void {
    if (durationMs < SLOW_STATEMENT_MS) return
    const now = this.clock.monotonic()
    if (now - this.lastSlowAt >= PLAN_AGE_MAX_MS) this.replans = 0
    this.lastSlowAt = now
    if (this.replans > 0 && now - this.staleBefore < REPLAN_INTERVAL_MIN_MS * 2 ** (this.replans - 1)) return
    this.staleBefore = now
    this.replans += 1
  }
}
