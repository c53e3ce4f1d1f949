/** Brings a schedule back from the future after the store's clock was corrected. */
import type { Schedule } from './schedule.ts'
import { tickAfter } from './tick.ts'

/**
 * Returns the schedule with its next tick after `now`, or null unless it has already passed a tick beyond `horizon`. A
 * tick that fired early gets the same job id again, so it creates no second job while the first is retained.
 */
export function rewind({ plan, progress }: Schedule, now: number, horizon: number): Schedule | null {
  const { rule, startAt } = plan
  // Without `startAt`, an interval counts from its registration, which is not a tick.
  const registeredAt = startAt === null && 'from' in rule ? rule.from : null
  const unfiredTickAfter = (time: number): number | null => {
    const tick = tickAfter(plan, time)
    return tick !== null && (tick === progress.lastAt || tick === registeredAt) ? unfiredTickAfter(tick) : tick
  }
  const tick = unfiredTickAfter(horizon)
  if (tick === null || tick >= (progress.nextAt ?? Number.POSITIVE_INFINITY)) return null
  return { plan, progress: { ...progress, nextAt: unfiredTickAfter(now), isHeld: false, caughtUp: 0 } }
}
