/** Validates the options of `hf.schedule()`. Each error names the invalid option. */

import { invalidArgument } from '../../core/errors.ts'
import { parseChoice, refuseUnknown, show } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { type Duration, parseDuration, parseSpan } from '../../core/time/duration.ts'
import { type Instant, type LibraryInstant, parseInstant } from '../../core/time/instant.ts'
import type { EnqueueOptions } from '../../definitions/job-definition.ts'
import { parseCron, parseTimeZone } from './cron.ts'
import type { CatchUp, Overlap, Plan } from './schedule.ts'
import { type Timing, tickAfter } from './tick.ts'

/** The timing of a schedule and the options of the jobs that it enqueues. */
export interface ScheduleOptions
  extends Omit<EnqueueOptions, 'runAt' | 'deadline' | 'after' | 'onParentFailure' | 'debounce' | 'idempotencyKey'> {
  /** The jobs of a schedule cannot be debounced. Pass null if the job definition sets `debounce`. */
  readonly debounce?: null | Unset
  /**
   * A cron expression: minute, hour, day of month, month and day of week, optionally preceded by seconds. Nicknames
   * such as `@hourly` and `@daily` also work.
   */
  readonly cron?: string | Unset
  /** The time zone for `cron`, such as `Europe/Berlin`. Default `UTC`, regardless of the system time zone. */
  readonly timeZone?: string | Unset
  /**
   * A fixed interval of at least one second, as an alternative to `cron`. Intervals are measured from `startAt`, or
   * from the first registration of the schedule if `startAt` is not set.
   */
  readonly every?: Duration | Unset
  /**
   * The schedule does not fire before this time. With `every`, the first tick is at this time. You can pass
   * `new Date()` every time your process starts: a running schedule with the same `every` or `cron` ignores a new
   * `startAt` within the last five minutes. Any other new value moves the ticks.
   */
  readonly startAt?: Instant | LibraryInstant | Unset
  /** The schedule does not fire after this time. */
  readonly endAt?: Instant | LibraryInstant | Unset
  /**
   * What happens when a tick is due but the previous job has not finished. `allow` (the default) runs both jobs, `skip`
   * drops the tick, and `queue` delays it until the previous job has finished.
   */
  readonly overlap?: Overlap | Unset
  /**
   * What happens to ticks that were missed, for example during downtime. `last` (the default) runs one job for all of
   * them, `none` runs no job, and `all` runs one job per tick, up to 1,000. With `overlap: 'skip'`, `all` acts like
   * `last`.
   */
  readonly catchUp?: CatchUp | Unset
  /** Delays each job by a pseudo-random time up to this duration. Every process computes the same delay for a tick. */
  readonly jitter?: Duration | Unset
  /**
   * The deadline of each job, as a duration after its tick. If you pass a point in time, it becomes the deadline for
   * the first tick at or after `startAt`. Each later job then gets the same amount of time after its own tick.
   * Default: the `deadline` of the job definition, plus `delay` and `jitter`.
   */
  readonly deadline?: Duration | Instant | LibraryInstant | Unset
}

/** Options that `enqueue` does not have, or that mean something else there. */
const TIMING_OPTIONS = ['cron', 'timeZone', 'every', 'startAt', 'endAt', 'overlap', 'catchUp', 'jitter', 'deadline']

const OVERLAPS: readonly Overlap[] = ['allow', 'skip', 'queue']
const CATCH_UPS: readonly CatchUp[] = ['last', 'none', 'all']
/** Matches the one-second resolution of cron expressions. */
const EVERY_MS_MIN = 1_000
/** Smaller numbers are durations. As instants they would fall in early 1970. */
const INSTANT_MIN = 1e9

/** Options of `enqueue` that a schedule rejects. */
const UNSUPPORTED_OPTIONS = ['runAt', 'after', 'onParentFailure']

/**
 * Rejects unknown options. `enqueueOptions` lists the options of `enqueue`. The first check catches JavaScript callers who omit
 * the input argument.
 */
export function checkNames(options: unknown, enqueueOptions: Iterable<string>): void {
  if (typeof options !== 'object' || options === null)
    throw invalidArgument(
      'options',
      "expected cron or every after the input: hf.schedule(id, job, input, { cron: '0 3 * * *' })",
    )
  for (const name of UNSUPPORTED_OPTIONS)
    if (name in options) throw invalidArgument(name, 'not allowed on a schedule; use startAt to delay the first job')
  const allowed = [...TIMING_OPTIONS, ...enqueueOptions].filter((name) => !UNSUPPORTED_OPTIONS.includes(name))
  refuseUnknown(options, new Set(allowed), 'options')
}

/** Returns the options that apply to each enqueued job. */
export function jobOptionsOf(options: ScheduleOptions): EnqueueOptions {
  return Object.fromEntries(Object.entries(options).filter(([name]) => !TIMING_OPTIONS.includes(name)))
}

/** `every` counts from `now` unless `startAt` is given. `parsedCron` replaces the `cron` option if the caller has already parsed it. */
export function parseTiming(options: ScheduleOptions, now: number, parsedCron?: string): Timing {
  const { cron, timeZone, every, startAt, endAt } = options
  if ((cron === undefined) === (every === undefined)) throw invalidArgument('cron', 'set exactly one of cron and every')
  const first = startAt === undefined ? null : parseInstant(startAt, 'startAt')
  const last = endAt === undefined ? null : parseInstant(endAt, 'endAt')
  if (first !== null && last !== null && last < first) throw invalidArgument('endAt', 'must not be before startAt')
  const bounds = { startAt: first, endAt: last }
  if (cron !== undefined) {
    const zone = timeZone === undefined ? 'UTC' : parseTimeZone(timeZone)
    return { rule: { cron: parsedCron ?? parseCron(cron), timeZone: zone }, ...bounds }
  }
  if (timeZone !== undefined) throw invalidArgument('timeZone', 'applies only to cron; every is a fixed interval')
  const everyMs = parseSpan(every, 'every', { minMs: EVERY_MS_MIN })
  if (everyMs < EVERY_MS_MIN) {
    const hint = typeof every === 'number' ? " ms; write seconds as text, such as '10s'" : ''
    throw invalidArgument('every', `expected at least 1 s; got ${show(every)}${hint}`)
  }
  return { rule: { everyMs, from: first ?? now }, ...bounds }
}

export function parseBehaviour(options: ScheduleOptions, timing: Timing): Omit<Plan, 'job' | keyof Timing> {
  const { overlap = 'allow', catchUp = 'last', jitter } = options
  return {
    overlap: parseChoice(overlap, 'overlap', OVERLAPS),
    catchUp: parseChoice(catchUp, 'catchUp', CATCH_UPS),
    jitterMs: jitter === undefined ? 0 : parseDuration(jitter, 'jitter'),
    deadlineMs: options.deadline === undefined ? null : parseDeadline(options.deadline, timing),
  }
}

function parseDeadline(value: NonNullable<ScheduleOptions['deadline']>, timing: Timing): number {
  const deadlineMs = tryParseDuration(value)
  if (deadlineMs !== null) return deadlineMs
  const at = parseInstant(value, 'deadline')
  const first = timing.startAt === null ? null : tickAfter(timing, timing.startAt - 1)
  if (first === null)
    throw invalidArgument(
      'deadline',
      "an absolute deadline requires startAt; set startAt, or use a duration such as '1h'",
    )
  if (at < first) throw invalidArgument('deadline', 'must not be before the first tick')
  return at - first
}

/** Returns null if the value is not a duration. It may then be an instant. */
function tryParseDuration(value: unknown): number | null {
  if (typeof value === 'number' && value >= INSTANT_MIN) return null
  try {
    return parseDuration(value, 'deadline')
  } catch (error) {
    if (typeof value === 'number') throw error
    return null
  }
}
