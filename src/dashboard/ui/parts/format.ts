/** Numbers, spans and times as the page writes them everywhere. */
import { grouped } from '../../format-number.ts'
import type { Count } from '../../job-api.ts'

/** `9,104` */
export const number = grouped

/** `9,104`, and `10,000+` where nobody counted further. */
export const count = ({ count: value, isMore }: Count): string => `${number(value)}${isMore ? '+' : ''}`

/** For tiles: `9,104`, from a million `1.2 M`. */
export const short = (value: number): string => (value < 1_000_000 ? number(value) : `${(value / 1e6).toFixed(1)} M`)

/** A rate, with a digit behind the point while it is small: `0.4`, `118`. */
export const rate = (value: number): string =>
  value === 0 || value >= 9.95 ? number(Math.round(value)) : value < 0.1 ? '< 0.1' : value.toFixed(1)

/** `1 job`, `2 jobs` */
export const many = (value: number, what: string): string => `${number(value)} ${what}${value === 1 ? '' : 's'}`

/** `mail`, `mail and crm`, `mail, crm and orders` */
export const listed = (names: readonly string[]): string =>
  names.length < 2 ? (names[0] ?? '') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`

/** As `explain` says spans, with milliseconds: `12 ms`, `1.5 s`, `3 min`, `2 h`, `4 d`. */
export function span(ms: number): string {
  if (ms < 999.5) return `${Math.round(ms)} ms`
  if (ms < 99_950) return `${Math.round(ms / 100) / 10} s`
  if (ms < 5_970_000) return `${Math.round(ms / 60_000)} min`
  return ms < 172_800_000 ? `${Math.round(ms / 3_600_000)} h` : `${Math.round(ms / 86_400_000)} d`
}

/** For ages that are read while they grow: whole seconds. */
export const age = (ms: number): string => (ms < 99_500 ? `${Math.max(0, Math.round(ms / 1000))} s` : span(ms))

/** Local, UTC, or a zone by its name. */
export type Zone = 'local' | 'UTC' | (string & {})

const formats = new Map<string, Intl.DateTimeFormat>()

function format(zone: Zone, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = `${zone} ${JSON.stringify(options)}`
  const found =
    formats.get(key) ??
    new Intl.DateTimeFormat('en-GB', { ...options, hourCycle: 'h23', ...(zone !== 'local' && { timeZone: zone }) })
  formats.set(key, found)
  return found
}

const CLOCK = { hour: '2-digit', minute: '2-digit' } as const
const DAY = { day: 'numeric', month: 'short' } as const

/** `14:02:17`. Every screen shows one, and would wait for the first use of `Intl`. */
export function clockTime(at: number, zone: 'local' | 'UTC'): string {
  const behindMs = zone === 'UTC' ? 0 : new Date(at).getTimezoneOffset() * 60_000
  return new Date(at - behindMs).toISOString().slice(-13, -5)
}

/** `22 Dec, 14:02` */
export const dayTime = (at: number, zone: Zone): string => format(zone, { ...DAY, ...CLOCK }).format(at)

/** `Tue 22 Dec 2026, 14:02:17 CET`: nothing is left to guess. */
export const wholeTime = (at: number, zone: Zone): string =>
  format(zone, {
    weekday: 'short',
    year: 'numeric',
    ...DAY,
    ...CLOCK,
    second: '2-digit',
    timeZoneName: 'short',
  }).format(at)
