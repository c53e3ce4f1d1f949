/**
 * Reads the cron dialects of other schedulers. Common forms are rewritten to the strict syntax, which is stored.
 * Forms that other schedulers interpret differently are rejected.
 */
import { CronPattern } from 'croner'
import { type HoldfastError, invalidArgument } from '../../core/errors.ts'
import { show } from '../../core/options/config.ts'

interface Field {
  readonly name: string
  readonly min: number
  readonly max: number
  /** The names of the values, starting at `min`. */
  readonly names?: readonly string[]
  /** Whether a range may continue past `max`, such as `FRI-MON`. */
  readonly wraps?: true
}

const MONTHS = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC']
const WEEKDAYS = ['SUN', 'MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT']
const WEEKDAY: Field = { name: 'day of week', min: 0, max: 6, names: WEEKDAYS, wraps: true }
const FIELDS: readonly Field[] = [
  { name: 'second', min: 0, max: 59 },
  { name: 'minute', min: 0, max: 59 },
  { name: 'hour', min: 0, max: 23, wraps: true },
  { name: 'day of month', min: 1, max: 31 },
  { name: 'month', min: 1, max: 12, names: MONTHS, wraps: true },
  WEEKDAY,
  { name: 'year', min: 1, max: 9_999 },
]

const NICKNAME = /^@(yearly|annually|monthly|weekly|daily|midnight|hourly)$/i
const EXTRA_NICKNAMES: ReadonlyMap<string, string> = new Map([
  ['@secondly', '* * * * * *'],
  ['@minutely', '* * * * *'],
  ['@weekdays', '0 0 * * MON-FRI'],
  ['@weekends', '0 0 * * SAT,SUN'],
])

/** Syntax of other schedulers that Holdfast does not support, and the alternative. */
const UNSUPPORTED: readonly (readonly [RegExp, string])[] = [
  [/^(CRON_)?TZ=/i, 'remove the TZ prefix and pass the time zone in the timeZone option'],
  [/^(@every\b|rate\()/i, "pass an interval in the every option, such as { every: '5m' }"],
  [/^@reboot$/i, 'enqueue the job when your process starts'],
  [/(^|[ ,])H($|[ ,(/#])/, 'hashed values (H) are not supported; use a fixed value and the jitter option'],
  [/ #/, 'remove the comment'],
  [/[ ,]L-\d/i, 'offsets from the last day (L-2) are not supported; use L, or list the days'],
  [/[ ,]L\d/i, 'write the last weekday of a month as 5L or FRIL, not L5'],
  [/[ ,]W\d/i, 'write the nearest weekday as 15W, not W15'],
]

const EXPECTED =
  "expected minute, hour, day of month, month and day of week, such as '0 3 * * *', with seconds first '30 0 3 * * *', or '@daily'"

const invalid = (text: string, problem: string): HoldfastError =>
  invalidArgument('cron', `${show(text)} is not valid: ${problem}`)
const ambiguous = (text: string, problem: string): HoldfastError =>
  invalidArgument('cron', `${show(text)} is ambiguous: ${problem}`)

const fieldsOf = (value: unknown): readonly string[] => (typeof value === 'string' ? value.trim().split(/\s+/) : [])

/** Returns the expression with single spaces between its fields. */
export const cronText = (value: unknown): string => fieldsOf(value).join(' ')

/** Returns the expression in strict syntax, with single spaces between its fields. Throws INVALID_ARGUMENT. */
export function normalizeCron(value: unknown): string {
  const fields = fieldsOf(value)
  const text = cronText(value)
  if (NICKNAME.test(text)) return text
  const expanded = EXTRA_NICKNAMES.get(text.toLowerCase())
  if (expanded !== undefined) return expanded
  for (const [syntax, advice] of UNSUPPORTED) if (syntax.test(text)) throw invalid(text, advice)
  rejectEventBridge(text)
  if (fields.length < 5 || fields.length > FIELDS.length)
    throw invalidArgument('cron', `${EXPECTED}; got ${show(value)}`)
  // Spring and cron-parser have no year field, so this is a Quartz expression.
  if (fields.length === FIELDS.length) rejectQuartzWeekday(text)
  const normalized = FIELDS.slice(fields.length === 5 ? 1 : 0)
    .slice(0, fields.length)
    .map((field, index) => (fields[index] ?? '').replace(/[^,]+/g, (item) => normalizeItem(item, field, text)))
    .join(' ')
  rejectFullDayField(parsePattern(normalized, text), text)
  return normalized
}

/**
 * Rejects a six-field expression that Quartz runs one day earlier than Spring and cron-parser. `normalizeCron` accepts
 * it, because stored schedules have its normal form.
 */
export function rejectQuartzWeekday(value: unknown): void {
  const fields = fieldsOf(value)
  if (hasQuartzWeekday(fields)) throw ambiguous(cronText(value), weekdayAdvice(fields))
}

/** Keeps the meaning that an expression has in cron-parser, in a form that cannot come from Quartz. */
export const withoutQuartzForm = (cron: string): string =>
  hasQuartzWeekday(fieldsOf(cron)) ? cron.replaceAll('?', '*') : cron

/** Matches a weekday number, but not the number after `#` or `/`. */
const WEEKDAY_NUMBER = /(?<![#/\d])\d+/g

/** Quartz requires `?` in the day of month when a day of week is given, and numbers the weekdays from 1 to 7. */
function hasQuartzWeekday(fields: readonly string[]): boolean {
  // With seconds first, field 3 is the day of month and field 5 is the day of week.
  if (fields.length < 6 || fields[3] !== '?' || fields[5] === '1-7') return false
  const numbers = fields[5]?.match(WEEKDAY_NUMBER) ?? []
  return numbers.length > 0 && numbers.every((number) => Number(number) >= 1 && Number(number) <= 7)
}

const withDayNames = (weekdays: string, sunday: 0 | 1): string =>
  weekdays.replace(WEEKDAY_NUMBER, (number) => WEEKDAYS[(Number(number) - sunday) % 7] ?? number)

function weekdayAdvice(fields: readonly string[]): string {
  const weekdays = fields[5] ?? ''
  return (
    `the day of week '${weekdays}' means ${withDayNames(weekdays, 0)} in Holdfast (Sunday is 0) ` +
    `and ${withDayNames(weekdays, 1)} in Quartz (Sunday is 1). Write the day names instead of numbers`
  )
}

/** EventBridge has six fields that start with the minute and end with the year, and requires `?` in one of its day fields. */
function rejectEventBridge(text: string): void {
  const wrapped = /^cron\((.*)\)$/i.exec(text)?.[1]
  const fields = fieldsOf(wrapped ?? text)
  const [minute, hour, day, month, weekday = '', year = ''] = fields
  if (fields.length !== 6 || (day !== '?' && weekday !== '?') || month === '?' || year === '?') return
  const standard = [minute, hour, day, month, withDayNames(weekday, 1)].join(' ').replaceAll('?', '*')
  throw ambiguous(
    text,
    'it has the form of AWS EventBridge (minute first, year last), but Holdfast reads six fields with seconds first. ' +
      `For the EventBridge meaning, write '${year === '*' ? standard : `0 ${standard} ${year}`}'. ` +
      "For seconds first, replace '?' with '*'",
  )
}

/** Returns NaN if the text is neither a number nor a name of this field. */
function parseFieldValue(text: string, { min, names = [] }: Field): number {
  const index = names.indexOf(text.toUpperCase())
  return index === -1 ? Number(/^\d+$/.exec(text)?.[0]) : min + index
}

/** Rewrites `start/step` and ranges that wrap around. Other items, including invalid ones, are left for the parser. */
function normalizeItem(item: string, field: Field, text: string): string {
  const [, first = '', last, step] = /^(\w+)(?:-(\w+))?(?:\/(\d+))?$/.exec(item) ?? []
  const { min, max } = field
  const start = parseFieldValue(first, field)
  if (!(start >= min && start <= (field === WEEKDAY ? 7 : max))) return item
  if (last === undefined) return step === undefined ? item : rewriteStartWithStep(start, Number(step), field, text)
  // The parser reads SUN at the end of a range as 7.
  const end = field === WEEKDAY && last.toUpperCase() === 'SUN' ? 7 : parseFieldValue(last, field)
  if (field.wraps !== true || !(end >= min && end < start)) return item
  if (step !== undefined)
    throw ambiguous(text, `schedulers disagree on a step in a range that wraps around ('${item}'). List the values`)
  return start > max ? `${min}-${end}` : `${start}-${max},${min}-${end}`
}

function rewriteStartWithStep(start: number, step: number, field: Field, text: string): string {
  if (field === WEEKDAY && start > 0 && (7 - start) % step === 0)
    throw ambiguous(
      text,
      `schedulers disagree on whether the day of week '${start}/${step}' includes Sunday. List the days`,
    )
  // A wildcard step counts years from year 0, so it cannot replace `1/step`.
  return start === field.min && field.name !== 'year' ? `*/${step}` : `${start}-${field.max}/${step}`
}

const PARSER_FIELDS: Readonly<Record<string, string>> = { day: 'day of month', dayOfWeek: 'day of week' }

function parsePattern(normalized: string, text: string): CronPattern {
  try {
    return new CronPattern(normalized)
  } catch (cause) {
    const { message, field, value } = cause as Error & { readonly field?: string; readonly value?: string }
    const problem = message.replace(/^\w+: (Syntax error, )?/, '').replace(/^configuration entry \d+ \(.*\)/, 'it')
    const location = field === undefined ? '' : `in the ${PARSER_FIELDS[field] ?? field} field (${show(value)}): `
    const advice = problem.startsWith('steps cannot') ? '. For a longer interval, use the every option' : ''
    throw invalid(text, `${location}${problem}${advice}`)
  }
}

/** The parser's mark for a weekday that matches in every week of the month. */
const EVERY_WEEK = 63

/**
 * With `1-31` next to a day of week, some schedulers run daily and others treat `1-31` as `*`. The same applies to the weekdays `0-7`
 * next to a day of month, but not to `0-6`: those schedulers only treat the weekdays as `*` if they include 7.
 */
function rejectFullDayField(
  { pattern, starDOM, starDOW, useAndLogic, day, dayOfWeek }: CronPattern,
  text: string,
): void {
  if (starDOM || starDOW || useAndLogic) return
  const hasEveryDay = day.every((matches) => matches !== 0)
  if (hasEveryDay === dayOfWeek.every((weeks) => weeks === EVERY_WEEK)) return
  const fields = fieldsOf(pattern)
  if (!hasEveryDay && !/7|[*?]|-SUN/i.test(fields[fields.length === 5 ? 4 : 5] ?? '')) return
  const [full, other] = hasEveryDay ? ['day of month', 'day of week'] : ['day of week', 'day of month']
  throw ambiguous(
    text,
    `the ${full} covers every day, so some schedulers run it daily and others only on the given ${other}. ` +
      `Write * as the ${full} to use only the ${other}, or * in both fields to run daily`,
  )
}
