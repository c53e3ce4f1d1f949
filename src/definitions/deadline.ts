/** The `deadline` of a job: a point in time, or a duration that counts from the job's `runAt`. */
import { invalidArgument } from '../core/errors.ts'
import { parseDuration, tryParseDurationText } from '../core/time/duration.ts'
import { parseInstant } from '../core/time/instant.ts'

/** Parses the option of `defineJob()`, where a number is a duration too. */
export function parseDefinedDeadline(value: unknown): number {
  const deadlineMs = parseDuration(value, 'deadline')
  if (deadlineMs > 0) return deadlineMs
  throw invalidArgument(
    'deadline',
    'expected at least 1 ms, because 0 would dead-letter every job. Omit it for no limit',
  )
}

/** Returns the time to store. `given` is the option of the enqueue, where a number is epoch milliseconds. */
export function resolveDeadline(given: unknown, definedMs: number | undefined, runAt: () => number): number | null {
  if (given === undefined) return definedMs === undefined ? null : runAt() + definedMs
  const durationMs = tryParseDurationText(given, 'deadline')
  return durationMs === null ? parseInstant(given, 'deadline') : runAt() + durationMs
}
