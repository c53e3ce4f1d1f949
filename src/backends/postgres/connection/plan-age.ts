/**
 * Decides when a connection's cached plans should be discarded. A generic plan made while a table was small scans a
 * whole index for each row of a batch. With 5,000 running jobs, renewing 100 leases took 120 ms instead of 6 ms,
 * until the server analysed the table a minute later. Plans are therefore discarded
 * periodically, and soon after a slow statement. Replanning takes 1 to 10 ms per statement, so a connection that has
 * run only a few statements keeps its plans for longer. On a saturated server, every statement is slow, and hundreds of
 * connections would otherwise spend more time planning than working.
 */
import type { PoolClient } from 'pg'
import type { Clock } from '../../../core/clock.ts'

const PLAN_AGE_MAX_MS = 10_000
/** A connection that has run fewer statements than this keeps its plans for `RARELY_USED_PLAN_AGE_MAX_MS`. */
const STATEMENTS_PER_PLAN_MIN = 50
const RARELY_USED_PLAN_AGE_MAX_MS = 30_000
const SLOW_STATEMENT_MS = 25
/** After a statement that took this long, even a rarely used connection discards its plans. */
const VERY_SLOW_STATEMENT_MS = 2000
/**
 * The first interval between replans caused by slow statements. It doubles while statements stay slow, because new
 * plans only add work if the cause is a slow disk or an overloaded server.
 */
const REPLAN_INTERVAL_MIN_MS = 1000

interface Plans {
  readonly plannedAt: number
  /** The number of statements that the connection has run with these plans. */
  statements: number
  hadVerySlowStatement: boolean
}

export class PlanAge {
  private readonly plans = new WeakMap<PoolClient, Plans>()
  /** Plans made before this time are stale. */
  private staleBefore = Number.NEGATIVE_INFINITY
  private lastSlowAt = Number.NEGATIVE_INFINITY
  /** The number of replans since statements were last fast for `PLAN_AGE_MAX_MS`. */
  private replans = 0

  constructor(private readonly clock: Pick<Clock, 'monotonic'>) {}

  isOld(client: PoolClient): boolean {
    const plans = this.plans.get(client)
    if (plans === undefined) return false
    const ageMs = this.clock.monotonic() - plans.plannedAt
    if (plans.statements < STATEMENTS_PER_PLAN_MIN && !plans.hadVerySlowStatement)
      return ageMs >= RARELY_USED_PLAN_AGE_MAX_MS
    return plans.plannedAt < this.staleBefore || ageMs >= PLAN_AGE_MAX_MS
  }

  /** Records that the connection has no cached plans, because it is new or has just discarded them. */
  renewed(client: PoolClient): void {
    this.plans.set(client, { plannedAt: this.clock.monotonic(), statements: 0, hadVerySlowStatement: false })
  }

  /** Records the duration of a statement, including one that timed out. */
  took(client: PoolClient, durationMs: number): void {
    const plans = this.plans.get(client)
    if (plans !== undefined) {
      plans.statements += 1
      plans.hadVerySlowStatement ||= durationMs >= VERY_SLOW_STATEMENT_MS
    }
    if (durationMs < SLOW_STATEMENT_MS) return
    const now = this.clock.monotonic()
    if (now - this.lastSlowAt >= PLAN_AGE_MAX_MS) this.replans = 0
    this.lastSlowAt = now
    if (this.replans > 0 && now - this.staleBefore < REPLAN_INTERVAL_MIN_MS * 2 ** (this.replans - 1)) return
    this.staleBefore = now
    this.replans += 1
  }
}
