/** Describes in words how often a schedule runs. */
import type { ScheduleInfo } from '../../rules/schedules/schedule-info.ts'
import { exactDuration } from './parts/format.ts'

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'] as const
const DAY_NUMBERS: Readonly<Record<string, number>> = { SUN: 0, MON: 1, TUE: 2, WED: 3, THU: 4, FRI: 5, SAT: 6 }

export function describeFrequency({ cron, everyMs }: Pick<ScheduleInfo, 'cron' | 'everyMs'>): string {
  if (everyMs !== null) return `every ${exactDuration(everyMs)}`
  return cron === null ? '' : (describeCron(cron) ?? cron)
}

const isNumber = (field: string): boolean => /^\d+$/.test(field)
const twoDigits = (field: string): string => field.padStart(2, '0')

/** Describes common cron expressions in words, such as `every day at 03:00`. Returns null for complex expressions. */
function describeCron(cron: string): string | null {
  const fields = cron.trim().split(/\s+/)
  // In a six-field expression, the first field is the second.
  if (fields.length === 6 && fields[0] === '0') fields.shift()
  const [minute = '', hour = '', day = '', month, weekday = ''] = fields
  if (fields.length !== 5 || month !== '*') return null
  const minuteStep = Number(/^\*\/(\d+)$/.exec(minute)?.[1])
  const isDaily = day === '*' && weekday === '*'
  if (isDaily && hour === '*') {
    if (minute === '*' || minuteStep === 1) return 'every minute'
    // A step restarts every hour, so a step of 45 alternates between 45 and 15 minutes.
    if (60 % minuteStep === 0) return `every ${minuteStep} minutes`
    return isNumber(minute) ? `every hour at :${twoDigits(minute)}` : null
  }
  if (!isNumber(minute) || !isNumber(hour)) return null
  const time = `at ${twoDigits(hour)}:${twoDigits(minute)}`
  if (isDaily) return `every day ${time}`
  if (weekday === '*') return isNumber(day) ? `on day ${day} of each month ${time}` : null
  const dayText = day === '*' ? describeWeekdays(weekday) : null
  return dayText === null ? null : `${dayText} ${time}`
}

function describeWeekdays(field: string): string | null {
  const upper = field.toUpperCase()
  if (upper === '1-5' || upper === 'MON-FRI') return 'on weekdays'
  const names = upper
    .split(',')
    .map((day) => DAYS[(DAY_NUMBERS[day] ?? (isNumber(day) ? Number(day) : Number.NaN)) % 7])
  return names.includes(undefined) ? null : `every ${names.join(', ')}`
}
