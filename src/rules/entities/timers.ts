/** The arguments of `setTimer`, and the rules for a stored timer's times and jobs. */
import { invalidArgument } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import { refuseUnknown, show } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { companionId } from '../../core/random.ts'
import type { Duration } from '../../core/time/duration.ts'
import { parseUnreservedName } from '../../definitions/entity.ts'
import { parseWaitEnd, type WaitEnd } from '../steps/options.ts'
import { IDLE_TIMER, type StoredTimer } from './header.ts'
import type { Chain } from './machine-clock.ts'
import { MACHINE_MESSAGES } from './machine-state.ts'

/** Options of `setTimer()`. */
export interface TimerOptions {
  /**
   * Repeats the timer at this interval from its first due time, until it is cleared or replaced. A failed tick does not
   * end the timer. Ticks that were missed run once. Default: the timer fires once.
   */
  readonly every?: Duration | Unset
}

export interface TimerSchedule {
  readonly name: string
  readonly due: WaitEnd
  readonly everyMs?: number
  /** See `StoredTimer`. */
  readonly lagMs?: number
}

const OPTIONS = new Set(['every'])

export function parseTimerSchedule(name: unknown, due: unknown, options: TimerOptions = {}): TimerSchedule {
  refuseUnknown(options, OPTIONS, 'options')
  const schedule = { name: parseUnreservedName(name, 'name'), due: parseWaitEnd(due, 'due') }
  if (options.every === undefined) return schedule
  const every = parseWaitEnd(options.every, 'every')
  if ('spanMs' in every && every.spanMs >= 1) return { ...schedule, everyMs: every.spanMs }
  throw invalidArgument('every', `expected a duration of at least 1 ms, such as '1h'; got ${show(options.every)}`)
}

export const dueTime = (due: WaitEnd, now: number): number => ('until' in due ? due.until : now + due.spanMs)

/** Returns the first tick after `now`, and after the tick at `dueAt`. */
export const nextTick = (dueAt: number, everyMs: number, now: number): number =>
  dueAt + everyMs * (1 + Math.floor(Math.max(0, now - dueAt) / everyMs))

/** The id of a timer's message is known in advance, so that a later message can find it in a sequence of any length. */
export const messageIdOf = ({ id, dueAt, isTick }: StoredTimer): JobId => (isTick ? id : companionId(id, dueAt))

/** Returns the time that orders a timer among the other timers and the results of promises. */
export const orderTimeOf = ({ dueAt, lagMs = 0 }: StoredTimer): number => dueAt - lagMs

/** The place of a message in the order of its entity. */
export interface Position {
  readonly time: number
  /** The timer whose message this is. */
  readonly timer?: StoredTimer
  /** Null for a message from outside. */
  readonly chain: Chain | null
}

/** No message waits for the idle timer, because an entity with a waiting message is in use. */
export const isAwaited = ({ hasEnded, name }: StoredTimer): boolean => !hasEnded && name !== IDLE_TIMER

/**
 * A delay after a late action, such as an email with a code, is cut short only for messages that are just as late. It
 * passes in full for an event that was sent after that action, and for a chain that has skipped past it.
 */
function timeFor({ time, chain }: Position, timer: StoredTimer): number {
  const { setAt = 0, lagMs = 0 } = timer
  const isAhead = chain === null ? time >= setAt : (chain.skippedTo ?? 0) > setAt - lagMs
  return isAhead ? timer.dueAt : orderTimeOf(timer)
}

/** Lag changes the place of a machine's timer in the list, but its name starts with a rising number. */
const rankOf = ({ message, name }: StoredTimer, index: number): number =>
  (message === MACHINE_MESSAGES.timer && Number.parseInt(name, 10)) || index

/** Timers with the same time fire in the order in which they were set. */
export function timersBefore(head: Position, timers: readonly StoredTimer[]): StoredTimer[] {
  const ownRank = head.timer === undefined ? -1 : rankOf(head.timer, timers.indexOf(head.timer))
  return timers.filter((timer, index) => {
    const time = timeFor(head, timer)
    return isAwaited(timer) && (time === head.time ? rankOf(timer, index) < ownRank : time < head.time)
  })
}
