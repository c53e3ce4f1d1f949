/** Formats the durations, sizes, counts and lists of names in explanations and findings. */

const NAMES_MAX = 10
const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS
const DAY_MS = 24 * HOUR_MS

/** Uses seconds up to 99.9 s, minutes up to 99 min, hours up to 48 h, and then days. */
export function formatDuration(ms: number): string {
  if (ms < 99_950) return `${Math.round(ms / 100) / 10} s`
  if (ms < 99.5 * MINUTE_MS) return `${Math.round(ms / MINUTE_MS)} min`
  return ms < 2 * DAY_MS ? `${Math.round(ms / HOUR_MS)} h` : `${Math.round(ms / DAY_MS)} d`
}

export const pluralize = (count: number, noun: string): string =>
  `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`

/** Joins the first `maxNames` names and counts the others. */
export function listNames(names: readonly string[], separator = ', ', maxNames = NAMES_MAX): string {
  const listed = names.slice(0, maxNames).join(separator)
  return names.length > maxNames ? `${listed} and ${names.length - maxNames} more` : listed
}

export const firstLine = (text: string): string => text.split('\n', 1)[0] ?? ''

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'] as const

/** Bytes in decimal units: `1.5 MB`. */
export function showBytes(bytes: number): string {
  let value = bytes
  let unit = 0
  while (value >= 999.5 && unit < UNITS.length - 1) {
    value /= 1000
    unit += 1
  }
  return `${unit === 0 ? String(value) : value.toFixed(value < 9.95 ? 1 : 0)} ${UNITS[unit] ?? ''}`
}

/**
 * Formats a number with thousands separators: `9,104`. Integers avoid `Intl`, whose first use blocks for tens of
 * milliseconds.
 */
export const formatNumber = (value: number): string =>
  Number.isSafeInteger(value) ? String(value).replace(/\B(?=(\d{3})+$)/g, ',') : value.toLocaleString('en-US')
