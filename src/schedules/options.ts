/** Reads what a caller says of a schedule. Everything wrong is one typed error that names the option. */

import { invalidArgument } from '../core/errors.ts'
import { refuseUnknown, show } from '../core/options/config.ts'
import { type Duration, parseDuration } from '../core/time/duration.ts'
import { type Instant, type LibraryInstant, parseInstant } from '../core/time/instant.ts'
import type { EnqueueOptions } from '../definitions/job-definition.ts'
import { parseCron, parseTimeZone } from './cron.ts'
import type { CatchUp, Overlap, Plan } from './schedule.ts'
import { type Timing, tickAfter } from './tick.ts'

/** When a schedule ticks, and the options of its jobs. */
export interface ScheduleOptions extends Omit<EnqueueOptions, 'runAt' | 'deadline' | 'after' | 'onParentFailure'> {
  /** Minute, hour, day of month, month, day of week; with a sixth field in front, seconds. Also `@hourly`, `@daily` and their like. */
  readonly cron?: string
  /** Of `cron`, such as `Europe/Berlin`. Default `UTC`, wherever the process runs. */
  readonly timeZone?: string
  /** In place of `cron`: the time between two ticks, at least a second. Counts from `startAt`, else from the first registration. */
  readonly every?: Duration
  /**
   * No tick comes before this instant. With `every`, the first tick is at this instant. Passing the current time again at a later
   * registration does not restart the schedule.
   */
  readonly startAt?: Instant | LibraryInstant
  /** No tick after this instant. */
  readonly endAt?: Instant | LibraryInstant
  /**
   * When a tick comes while the job of the one before has not ended: `allow` runs both, which is the default, `skip` passes the tick over, `queue`
   * has it wait for the end.
   */
  readonly overlap?: Overlap
  /** Of ticks that came while nobody could fire them: `last`, which is the default, runs one job for all of them, `none` none, `all` one for each, up to 1,000. */
  readonly catchUp?: CatchUp
  /** Each job is delayed by up to this much, the same for everybody who looks. */
  readonly jitter?: Duration
  /** Counts from the tick. An instant counts for the first tick from `startAt` on, and moves with the ticks. */
  readonly deadline?: Duration | Instant | LibraryInstant
}

/** Those that a job by itself does not have, or means otherwise. */
const TIMING_OPTIONS: readonly string[] = [
  ...['cron', 'timeZone', 'every', 'startAt', 'endAt'],
  ...['overlap', 'catchUp', 'jitter', 'deadline'],
]

const OVERLAPS: readonly Overlap[] = ['allow', 'skip', 'queue']
const CATCH_UPS: readonly CatchUp[] = ['last', 'none', 'all']
/** As with the seconds of a cron expression. */
const EVERY_MS_MIN = 1_000
/** A smaller number is a duration: as an instant it would lie in early 1970. */
const INSTANT_MIN = 1e9

/** Options of a job by itself that a schedule refuses. */
const NOT_OF_SCHEDULES = ['runAt', 'after', 'onParentFailure']

/** `ofJobs`: the options of `enqueue`. Types do not help those who write plain JavaScript, and leave the input out. */
export function checkNames(options: unknown, ofJobs: Iterable<string>): void {
  if (typeof options !== 'object' || options === null)
    throw invalidArgument(
      'options',
      "expected cron or every after the input: hf.schedule(id, job, input, { cron: '0 3 * * *' })",
    )
  for (const name of NOT_OF_SCHEDULES)
    if (name in options)
      throw invalidArgument(name, 'the ticks of a schedule say when its jobs run; give startAt for the first')
  const known = [...TIMING_OPTIONS, ...ofJobs].filter((name) => !NOT_OF_SCHEDULES.includes(name))
  refuseUnknown(options, new Set(known), 'options')
}

/** The options that are those of each job. */
export function jobOptionsOf(options: ScheduleOptions): EnqueueOptions {
  return Object.fromEntries(Object.entries(options).filter(([name]) => !TIMING_OPTIONS.includes(name)))
}

/** `every` counts from `now` unless `startAt` is given. `parsedCron` replaces the `cron` option if the caller has already parsed it. */
export function parseTiming(options: ScheduleOptions, now: number, parsedCron?: string): Timing {
  const { cron, timeZone, every, startAt, endAt } = options
  if ((cron === undefined) === (every === undefined)) throw invalidArgument('cron', 'give either cron or every')
  const first = startAt === undefined ? null : parseInstant(startAt, 'startAt')
  const last = endAt === undefined ? null : parseInstant(endAt, 'endAt')
  if (first !== null && last !== null && last < first) throw invalidArgument('endAt', 'lies before startAt')
  const bounds = { startAt: first, endAt: last }
  if (cron !== undefined) {
    const zone = timeZone === undefined ? 'UTC' : parseTimeZone(timeZone)
    return { rule: { cron: parsedCron ?? parseCron(cron), timeZone: zone }, ...bounds }
  }
  if (timeZone !== undefined) throw invalidArgument('timeZone', 'belongs to cron; every counts the time that passes')
  const everyMs = parseDuration(every, 'every')
  if (everyMs < EVERY_MS_MIN) {
    const hint = typeof every === 'number' ? " ms; seconds are text, such as '10s'" : ''
    throw invalidArgument('every', `expected at least 1 s; got ${show(every)}${hint}`)
  }
  return { rule: { everyMs, from: first ?? now }, ...bounds }
}

export function parseHabits(options: ScheduleOptions, timing: Timing): Omit<Plan, 'job' | keyof Timing> {
  const { overlap = 'allow', catchUp = 'last', jitter } = options
  return {
    overlap: oneOf(OVERLAPS, overlap, 'overlap'),
    catchUp: oneOf(CATCH_UPS, catchUp, 'catchUp'),
    jitterMs: jitter === undefined ? 0 : parseDuration(jitter, 'jitter'),
    deadlineMs: options.deadline === undefined ? null : parseDeadline(options.deadline, timing),
  }
}

function oneOf<T extends string>(known: readonly T[], value: unknown, field: string): T {
  const found = known.find((each) => each === value)
  if (found === undefined) throw invalidArgument(field, `expected one of ${known.join(', ')}; got ${show(value)}`)
  return found
}

function parseDeadline(value: NonNullable<ScheduleOptions['deadline']>, timing: Timing): number {
  const deadlineMs = durationOf(value)
  if (deadlineMs !== null) return deadlineMs
  const at = parseInstant(value, 'deadline')
  const first = timing.startAt === null ? null : tickAfter(timing, timing.startAt - 1)
  if (first === null)
    throw invalidArgument(
      'deadline',
      "an instant counts from the first tick, so give startAt with it, or a duration such as '1h'",
    )
  if (at < first) throw invalidArgument('deadline', 'lies before the first tick')
  return at - first
}

/** null: it is an instant, or nothing. */
function durationOf(value: unknown): number | null {
  if (typeof value === 'number' && value >= INSTANT_MIN) return null
  try {
    return parseDuration(value, 'deadline')
  } catch (error) {
    if (typeof value === 'number') throw error
    return null
  }
}
