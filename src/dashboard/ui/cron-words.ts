/** Describes common cron expressions in words, such as `every day at 03:00`. Returns null for complex expressions. */

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'] as const
const DAY_NUMBERS: Readonly<Record<string, number>> = { SUN: 0, MON: 1, TUE: 2, WED: 3, THU: 4, FRI: 5, SAT: 6 }

const isNumber = (field: string): boolean => /^\d+$/.test(field)
const twoDigits = (field: string): string => field.padStart(2, '0')

export function describeCron(cron: string): string | null {
  const fields = cron.trim().split(/\s+/)
  // In a six-field expression, the first field is the second.
  const [minute, hour, day, month, weekday] = fields.length === 6 && fields[0] === '0' ? fields.slice(1) : fields
  if (weekday === undefined || minute === undefined || hour === undefined || day === undefined || month !== '*')
    return null
  const minuteStep = /^\*\/(\d+)$/.exec(minute)?.[1]
  const isDaily = day === '*' && weekday === '*'
  if (isDaily && hour === '*') {
    if (minute === '*') return 'every minute'
    if (minuteStep !== undefined) return `every ${minuteStep} minutes`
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
