/** Parses the delay of a `RetryAfter`: a duration, an instant, or the raw value of a `Retry-After` header. */
import type { Clock } from '../clock.ts'
import { parseDuration } from './duration.ts'
import { parseInstant } from './instant.ts'

/** The header as a whole number of seconds. */
const SECONDS = /^\s*\d+\s*$/
/** The header as an HTTP date, such as `Wed, 21 Oct 2026 07:28:00 GMT`. */
const HTTP_DATE = /^\s*[A-Z][a-z]{2}, \d{2} [A-Z][a-z]{2} \d{4} \d{2}:\d{2}:\d{2} GMT\s*$/

/** Returns the delay in milliseconds from now, or undefined if the value cannot be parsed. */
export function retryDelay(value: unknown, clock: Clock): number | undefined {
  const isText = typeof value === 'string'
  if (isText && SECONDS.test(value)) return attempt(() => parseDuration(`${value}s`))
  return (
    attempt(() => parseDuration(value)) ??
    (isText
      ? attempt(() => {
          const at = HTTP_DATE.test(value) ? Date.parse(value) : value
          return parseDuration(Math.max(0, parseInstant(at, 'delay') - clock.now()))
        })
      : undefined)
  )
}

function attempt(read: () => number): number | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}
