/** Refuses a call whose name contains the current time. Such a name changes in every run, so the call would be repeated. */
import type { HoldfastError } from '../../core/errors.ts'
import type { CheckpointCache } from './checkpoint-cache.ts'
import { badStep } from './errors.ts'

/** A Unix time in seconds or milliseconds, or the text of `toISOString` or `toString`. */
const TIMES =
  /(?<!\d)\d{10}(?:\d{3}|\.\d+)?(?!\d)|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z|[A-Z][a-z]{2} [A-Z][a-z]{2} \d\d \d{4} \d\d:\d\d:\d\d GMT[+-]\d{4}/g

/** Epoch milliseconds. */
export interface Period {
  readonly from: number
  readonly to: number
}

function isWithin(time: string, { from, to }: Period): boolean {
  const isInMs = /^\d{13}$/.test(time)
  const ms = Number.isNaN(Number(time)) ? Date.parse(time) : Number(time) * (isInMs ? 1 : 1_000)
  const precisionMs = isInMs || time.includes('.') ? 1 : 1_000
  return ms + precisionMs >= from && ms <= to
}

const isTime = (text: string): boolean => text.match(TIMES)?.[0] === text

/**
 * Throws BAD_STEP if the new name has a time from this run, and the run has skipped a stored call whose name differs
 * only in that time. An older time may come from the input or from a checkpoint, and is then the same in every run.
 */
export function requireStableName(cache: CheckpointCache, name: string, run: Period): void {
  for (const { 0: time, index } of name.matchAll(TIMES)) {
    if (!isWithin(time, run)) continue
    const [before, after] = [name.slice(0, index), name.slice(index + time.length)]
    for (const stored of cache.unusedCallsAfter(0)) {
      if (!stored.startsWith(before) || !stored.endsWith(after)) continue
      if (isTime(stored.slice(index, stored.length - after.length))) throw timedNameError(name, stored)
    }
  }
}

const timedNameError = (name: string, stored: string): HoldfastError =>
  badStep(
    'name',
    name,
    `the name '${name}' contains the current time, so it would repeat the call that an earlier run made as '${stored}'. Use a name that is the same in every run. A redrive of this job skips that call only under its stored name`,
  )
