/** The arguments of `setTimer`, and the rules for a stored timer's times and jobs. */
import { invalidArgument } from '../core/errors.ts'
import type { JobId } from '../core/job.ts'
import { refuseUnknown, show } from '../core/options/config.ts'
import { companionId } from '../core/random.ts'
import type { Duration } from '../core/time/duration.ts'
import { parseUnreservedName } from '../definitions/entity.ts'
import { parseWaitEnd, type WaitEnd } from '../steps/options.ts'
import type { StoredTimer } from './header.ts'

/** Options of `setTimer()`. */
export interface TimerOptions {
  /**
   * Repeats the timer at this interval from its first due time, until it is cleared or replaced. A failed tick does not
   * end the timer. Ticks that were missed run once. Default: the timer fires once.
   */
  readonly every?: Duration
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

/**
 * Returns true if a timer comes before a message from outside. A sender may react to the late action or promise that
 * came before the timer, such as an email with a code. A message that is sent afterwards therefore gets the whole delay.
 */
export const isDueBefore = (timer: StoredTimer, sentAt: number): boolean =>
  (sentAt < (timer.setAt ?? 0) ? orderTimeOf(timer) : timer.dueAt) < sentAt
