/** Translates the timing of a BullMQ job scheduler or repeatable job. It performs no I/O. */
import { invalidArgument } from '../../core/errors.ts'
import { parseCron } from '../../rules/schedules/cron.ts'
import { withoutQuartzForm } from '../../rules/schedules/cron-dialect.ts'
import { parseTiming, type ScheduleOptions } from '../../rules/schedules/options.ts'
import { type Timing, tickAfter } from '../../rules/schedules/tick.ts'
import type { BullmqPackage, BullRepeatOptions } from './bullmq-package.ts'

/** The number of upcoming runs for which a translated cron expression must agree with BullMQ's parser. */
const COMPARED_RUNS = 40
/** The largest `limit` of a cron schedule that is converted to an end time, one tick at a time. */
const CRON_LIMIT_MAX = 10_000

export interface TimingContext {
  readonly bullmq: BullmqPackage
  /** The time zone of cron patterns that have none. */
  readonly timeZone: string
  readonly now: number
}

/** The timing of a job scheduler, or of a job that was added with the `repeat` option. */
export interface SourceTiming {
  readonly repeat: BullRepeatOptions
  readonly nextAt: number
}

export interface TranslatedTiming {
  readonly options: Pick<ScheduleOptions, 'cron' | 'timeZone' | 'every' | 'endAt'> & { readonly startAt: number }
  readonly usesDefaultZone: boolean
}

/**
 * The schedule starts at BullMQ's next run. If that run is already due, the schedule starts after it, and the run is
 * imported as an ordinary job. Returns null if no runs remain. Throws if the timing cannot be translated.
 */
export function translateTiming({ repeat, nextAt }: SourceTiming, context: TimingContext): TranslatedTiming | null {
  const zone = repeat.tz || (repeat.utc === true ? 'UTC' : null)
  const rule = repeat.every
    ? { every: Number(repeat.every) }
    : { cron: translateCron(repeat.pattern ?? '', context), timeZone: zone ?? context.timeZone }
  const timing = parseTiming({ ...rule, startAt: nextAt }, context.now)
  const isDue = nextAt <= context.now
  const startAt = tickAfter(timing, isDue ? context.now : nextAt - 1)
  if (!isDue && startAt !== nextAt) {
    const problem = `BullMQ's next run, ${new Date(nextAt).toISOString()}, does not match '${repeat.pattern}'`
    const fix = zone === null ? 'pass the time zone of your BullMQ workers as --time-zone' : 'it uses a custom strategy'
    throw invalidArgument('cron', `${problem} in ${zone ?? context.timeZone}; ${fix}`)
  }
  if (startAt === null) return null
  const nextRunNumber = Number(repeat.count ?? 1)
  const runs = repeat.limit ? Number(repeat.limit) - nextRunNumber + (isDue ? 0 : 1) : null
  if (runs !== null && runs < 1) return null
  const endAt = Math.min(
    runs === null ? Number.POSITIVE_INFINITY : lastRunTime(timing, startAt, runs),
    repeat.endDate ? new Date(Number(repeat.endDate) || repeat.endDate).getTime() : Number.POSITIVE_INFINITY,
  )
  if (endAt < startAt) return null
  return {
    options: { ...rule, startAt, ...(Number.isFinite(endAt) && { endAt }) },
    usesDefaultZone: 'cron' in rule && zone === null,
  }
}

function lastRunTime(timing: Timing, startAt: number, runs: number): number {
  if ('everyMs' in timing.rule) return startAt + (runs - 1) * timing.rule.everyMs
  if (runs > CRON_LIMIT_MAX)
    throw invalidArgument('limit', `a cron schedule can have at most ${CRON_LIMIT_MAX} remaining runs; got ${runs}`)
  let last = startAt
  for (let run = 1; run < runs; run += 1) last = tickAfter(timing, last) ?? last
  return last
}

/**
 * Keeps the pattern if Holdfast reads it as BullMQ does. Otherwise uses the normal form that BullMQ's parser prints.
 * The comparison uses UTC, because the two libraries differ at daylight saving changes.
 */
function translateCron(pattern: string, { bullmq, now }: TimingContext): string {
  const original = bullmq.parseCron(pattern, { tz: 'UTC', currentDate: new Date(now) })
  const candidates = [pattern, original.stringify(true)].map(withoutQuartzForm)
  const times = [now, ...Array.from({ length: COMPARED_RUNS }, () => original.next().getTime())]
  const cron = candidates.find((candidate) => producesTimes(candidate, times))
  if (cron === undefined) throw invalidArgument('cron', `Holdfast would run '${pattern}' at different times`)
  return cron
}

function producesTimes(expression: string, times: readonly number[]): boolean {
  try {
    const timing = { rule: { cron: parseCron(expression), timeZone: 'UTC' }, startAt: null, endAt: null }
    return times.slice(1).every((time, index) => tickAfter(timing, times[index] as number) === time)
  } catch {
    return false
  }
}
