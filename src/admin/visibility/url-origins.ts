/** Cuts URLs to their origin, because a webhook's token is in its path and no rule can tell which segment it is. */
import { isPlainObject } from '../../core/values/type-checks.ts'

/** The slashes may be escaped, as in the JSON of some servers. */
const URL_PARTS = /((?:http|ws)s?:(?:\\?\/){2}[\p{L}\p{N}_.:@*%[\]-]*)([^\s"<>`]*)/giu
const STACK_FRAME = /^\s+at .*:\d+:\d+\)?$/
const PUNCTUATION = `.,:;!)]}'\\`

function toOrigin(_url: string, origin: string, rest: string): string {
  let end = rest.length
  while (end > 0 && PUNCTUATION.includes(rest.charAt(end - 1))) end -= 1
  return origin + rest.slice(end)
}

export const withOriginsOnly = (text: string): string =>
  text
    .split('\n')
    .map((line) => (STACK_FRAME.test(line) ? line : line.replace(URL_PARTS, toOrigin)))
    .join('\n')

/** Applies `withOriginsOnly` to every string in plain data. */
export function withOriginsIn(value: unknown): unknown {
  if (typeof value === 'string') return withOriginsOnly(value)
  if (Array.isArray(value)) return value.map(withOriginsIn)
  if (typeof value !== 'object' || value === null || !isPlainObject(value)) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [withOriginsOnly(key), withOriginsIn(item)]))
}
