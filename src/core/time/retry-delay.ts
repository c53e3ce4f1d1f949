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
  if (typeof value !== 'string') return tryParse(() => parseDuration(value))
  if (SECONDS.test(value)) return tryParse(() => parseDuration(`${value}s`))
  const instant = HTTP_DATE.test(value) ? Date.parse(value) : value
  const timeUntilInstant = (): number => parseDuration(Math.max(0, parseInstant(instant, 'delay') - clock.now()))
  return tryParse(() => parseDuration(value)) ?? tryParse(timeUntilInstant)
}

function tryParse(parse: () => number): number | undefined {
  try {
    return parse()
  } catch {
    return undefined
  }
}
