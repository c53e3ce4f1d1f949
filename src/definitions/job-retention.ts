/** The `retention` option of a job definition. Workers apply it, so it is not stored with the jobs. */

import { invalidArgument } from '../core/errors.ts'
import type { JobRetention, RetentionLimits } from '../core/job.ts'
import { LIMITS, parseInteger, refuseUnknown } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { type Keep, parseAge, type Retention, retentionIn } from './retention.ts'

/**
 * How long the finished jobs of one type are retained. An age is 0, `forever` or a duration with a unit, and replaces
 * the age limit of the queue. A `count` applies to this type in each queue, in addition to the queue's own count.
 * Neither limit deletes a job in its first minute, so that `result()` can read it.
 */
export interface JobRetentionOptions {
  /** Retention of completed jobs. Default: that of the queue. */
  readonly completed?: Keep | Unset
  /** Retention of dead letters. The age must not exceed that of the queue. Default: that of the queue. */
  readonly dead?: Keep | Unset
}

/** Callers of `result()`, viewers of live output and resent enqueues need the record, and cannot pin it. */
export const RETENTION_MIN_MS = 60_000

const OPTIONS = new Set(['completed', 'dead'])
const KEEP_OPTIONS = new Set(['age', 'count'])

export function parseJobRetention(options: JobRetentionOptions): JobRetention {
  refuseUnknown(options, OPTIONS, 'retention')
  const { completed, dead } = options
  return Object.freeze({
    ...(completed !== undefined && { completed: parseLimits(completed, 'retention.completed') }),
    ...(dead !== undefined && { dead: parseLimits(dead, 'retention.dead') }),
  })
}

function parseLimits(keep: Keep, field: string): RetentionLimits {
  if (typeof keep !== 'object' || keep === null) return { ageMs: parseOwnAge(keep, field) }
  refuseUnknown(keep, KEEP_OPTIONS, field)
  const limits = {
    ...(keep.age !== undefined && { ageMs: parseOwnAge(keep.age, `${field}.age`) }),
    ...(keep.count !== undefined && { count: parseInteger(keep.count, `${field}.count`, 0, LIMITS.keepCount) }),
  }
  // The shortest age has the same effect, and needs no scan.
  return limits.count === 0 ? { ageMs: RETENTION_MIN_MS } : limits
}

function parseOwnAge(value: unknown, field: string): number | null {
  // In BullMQ, such a number is a count or seconds. Reading it as milliseconds would delete jobs too early.
  if (typeof value === 'boolean' || (typeof value === 'number' && value !== 0)) {
    const expected = "expected 0, 'forever' or a duration with a unit, such as '3600s'"
    throw invalidArgument(field, `${expected}; got ${value}. To retain a number of jobs, pass { count }`)
  }
  const ageMs = parseAge(value, field)
  return ageMs === null ? null : Math.max(ageMs, RETENTION_MIN_MS)
}

/**
 * Throws if the definition retains dead letters for longer than the queue. A deadline, a crash or a failed parent
 * dead-letters a job without its definition, so the queue's age would delete that job too early.
 */
export function requireDeadRetention(type: string, own: JobRetention, queue: string, retention: Retention): void {
  const limit = retentionIn(retention, queue).deadMs
  const ageMs = own.dead?.ageMs
  if (limit === null || ageMs === undefined || (ageMs ?? Infinity) <= Math.max(limit, RETENTION_MIN_MS)) return
  const problem = `the job type '${type}' retains dead letters for longer than the ${limit} ms of the queue '${queue}'`
  throw invalidArgument('retention.dead', `${problem}. Raise the queue's retention in connect()`, { limit })
}
