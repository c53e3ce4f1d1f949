/** Formats sizes, numbers and durations for the dashboard and the command line. */
import { formatDuration as formatLongDuration } from '../explain/wording.ts'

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

/** A duration in the style of `explain`, plus milliseconds: `12 ms`, `1.5 s`, `3 min`, `2 h`, `4 d`. */
export const formatDuration = (ms: number): string => (ms < 999.5 ? `${Math.round(ms)} ms` : formatLongDuration(ms))
