/** Formats numbers, durations and times for display. */
import { grouped } from '../../format-number.ts'
import type { Count } from '../../job-api.ts'

/** `9,104` */
export const number = grouped

/** `9,104`, or `10,000+` if the count was capped. */
export const count = ({ count: value, isMore }: Count): string => `${number(value)}${isMore ? '+' : ''}`

/** A compact number for tiles: `9,104`, or `1.2 M` from one million. */
export const short = (value: number): string => (value < 1_000_000 ? number(value) : `${(value / 1e6).toFixed(1)} M`)

/** A rate, with decimals below 10: `0.04`, `0.4`, `118`. */
export const rate = (value: number): string =>
  value === 0 || value >= 9.95
    ? number(Math.round(value))
    : value < 0.01
      ? '< 0.01'
      : value.toFixed(value < 0.1 ? 2 : 1)

/** `1 job`, `2 jobs` */
export const plural = (value: number, noun: string): string => `${number(value)} ${noun}${value === 1 ? '' : 's'}`

/** `mail`, `mail and crm`, `mail, crm and orders` */
export const listed = (names: readonly string[]): string =>
  names.length < 2 ? (names[0] ?? '') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`

/** `mail is`, `mail and crm are`, or `5 queues are` for more than three names. */
export const subjectOf = (names: readonly string[], noun: string): string =>
  `${names.length > 3 ? plural(names.length, noun) : listed(names)} ${names.length === 1 ? 'is' : 'are'}`

/** A duration in the style of `explain`, plus milliseconds: `12 ms`, `1.5 s`, `3 min`, `2 h`, `4 d`. */
export function span(ms: number): string {
  if (ms < 999.5) return `${Math.round(ms)} ms`
  if (ms < 99_950) return `${Math.round(ms / 100) / 10} s`
  if (ms < 5_970_000) return `${Math.round(ms / 60_000)} min`
  return ms < 172_800_000 ? `${Math.round(ms / 3_600_000)} h` : `${Math.round(ms / 86_400_000)} d`
}

/** A duration in whole seconds, for ages that update while the user reads them. */
export const age = (ms: number): string => (ms < 99_500 ? `${Math.max(0, Math.round(ms / 1000))} s` : span(ms))

/** The browser's time zone, UTC, or an IANA time zone name. */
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

/** `14:02:17`. Avoids `Intl`, because its slow first use would delay the first paint of every screen. */
export function clockTime(at: number, zone: 'local' | 'UTC'): string {
  const offsetMs = zone === 'UTC' ? 0 : new Date(at).getTimezoneOffset() * 60_000
  return new Date(at - offsetMs).toISOString().slice(-13, -5)
}

/** `22 Dec, 14:02` */
export const dayTime = (at: number, zone: Zone): string => format(zone, { ...DAY, ...CLOCK }).format(at)

/** The full date and time with its zone: `Tue 22 Dec 2026, 14:02:17 CET`. */
export const fullTime = (at: number, zone: Zone): string =>
  format(zone, {
    weekday: 'short',
    year: 'numeric',
    ...DAY,
    ...CLOCK,
    second: '2-digit',
    timeZoneName: 'short',
  }).format(at)
