/** Gives an idle timer to an entity that has been dormant since `idle` was set or shortened. */
import type { EntityMessage } from '../../core/job.ts'
import { type EntityHeader, IDLE_TIMER } from './header.ts'

/**
 * The message that asks for an idle timer names this timer, which no record lists. The message deletes nothing itself,
 * so the messages that are waiting behind it keep the entity alive.
 */
export const IDLE_CHECK = { name: IDLE_TIMER, id: '$check' } as const

export const isIdleCheck = ({ timer }: EntityMessage): boolean => timer?.id === IDLE_CHECK.id

/** Returns the due time of the idle timer that an entity lacks, or null if it needs none. */
export function missingIdleTime(
  { timers, tasks = [], activeAt }: EntityHeader,
  idleMs: number | null,
  now: number,
): number | null {
  const lastDueAt = timers.findLast(({ name }) => name !== IDLE_TIMER)?.dueAt ?? 0
  // The handler of a pending timer or task sets the idle timer.
  if (idleMs === null || tasks.length > 0 || lastDueAt > now) return null
  const idleAt = Math.max(now, Math.max(activeAt, lastDueAt) + idleMs)
  return timers.some(({ name, dueAt }) => name === IDLE_TIMER && dueAt <= idleAt) ? null : idleAt
}
