/**
 * Which jobs an address shows: the parameters of the page's address are those of the data API, so that an address that is copied, reloaded or gone back
 * to shows the same rows. Pure.
 */
import { JOB_STATES, type JobState } from '../../../core/job.ts'
import type { JobFilter } from '../../job-api.ts'

/** One filter that can be taken away. */
export interface Chosen {
  readonly param: string
  readonly value: string
}

const FIELDS = ['queue', 'type', 'key', 'cause', 'worker', 'text', 'since', 'until'] as const
const META = 'meta.'

export const statesIn = (query: URLSearchParams): readonly JobState[] => {
  const named = new Set((query.get('state') ?? '').split(','))
  return JOB_STATES.filter((state) => named.has(state))
}

/** All but the states, which have chips of their own. */
export const chosenIn = (query: URLSearchParams): readonly Chosen[] =>
  [...query]
    .filter(([param, value]) => value !== '' && (FIELDS.some((field) => field === param) || param.startsWith(META)))
    .map(([param, value]) => ({ param, value }))

/** What the data API is asked for: only what it knows, whatever else stands in the address. */
export function askedIn(query: URLSearchParams): URLSearchParams {
  const asked = new URLSearchParams()
  const states = statesIn(query)
  if (states.length > 0) asked.set('state', states.join(','))
  for (const { param, value } of chosenIn(query)) asked.set(param, value)
  return asked
}

const SPAN = /^(\d+(?:\.\d+)?)(ms|s|m|h|d)$/
const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 }

/** The time that `since` or `until` names: a span such as `2h` before `nowMs`, or epoch milliseconds; null: neither. */
export function timeIn(value: string | null, nowMs: number): number | null {
  if (value === null || value === '') return null
  const [, count, unit] = SPAN.exec(value) ?? []
  if (count !== undefined && unit !== undefined) return nowMs - Number(count) * (UNIT_MS[unit] ?? 0)
  return /^\d+$/.test(value) ? Number(value) : null
}

/** The same jobs for an operation, with spans turned into times, so that it takes what was seen. */
export function filterIn(query: URLSearchParams, nowMs: number): JobFilter {
  const states = statesIn(query)
  const meta = chosenIn(query).filter(({ param }) => param.startsWith(META))
  const texts = ['queue', 'type', 'key', 'cause', 'worker', 'text'] as const
  const since = timeIn(query.get('since'), nowMs)
  const until = timeIn(query.get('until'), nowMs)
  return {
    ...(states.length > 0 && { states }),
    ...Object.fromEntries(texts.flatMap((name) => (query.get(name) ? [[name, query.get(name)]] : []))),
    ...(meta.length > 0 && {
      meta: Object.fromEntries(meta.map(({ param, value }) => [param.slice(META.length), value])),
    }),
    ...(since !== null && { since }),
    ...(until !== null && { until }),
  }
}

/** The address with one parameter changed; null or empty takes it away. */
export function withParam(query: URLSearchParams, param: string, value: string | null): string {
  const next = new URLSearchParams(query)
  if (value === null || value === '') next.delete(param)
  else next.set(param, value)
  // Commas and colons are as good as they are, and easier to read.
  const text = next.toString().replaceAll('%2C', ',').replaceAll('%3A', ':')
  return text === '' ? '' : `?${text}`
}
