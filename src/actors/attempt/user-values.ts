/** Helpers for values that come from application code: thrown errors, thenables and the results of schemas. */

import type { Clock } from '../../core/clock.ts'
import { toFailure } from '../../core/failure.ts'
import type { Failure } from '../../core/job.ts'
import { retryDelay } from '../../core/time/retry-delay.ts'
import type { JobContract } from '../../definitions/job-definition.ts'

export const isThenable = (value: unknown): value is PromiseLike<unknown> =>
  typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function'

export type Schema = NonNullable<JobContract['input']>

/** Converts a thrown value to a `Failure`. */
export const failureOf = (thrown: unknown, clock: Clock): Failure =>
  toFailure(thrown, (delay) => retryDelay(delay, clock))

/** Validates a value against a schema. Rejects if the schema throws or returns a malformed result. */
export async function validateWithSchema(
  schema: Schema,
  value: unknown,
): Promise<{ readonly value: unknown } | { readonly problem: string }> {
  const result: unknown = await schema['~standard'].validate(value)
  if (typeof result !== 'object' || result === null) throw new TypeError("the schema's validate() returned no result")
  const issues: unknown = Reflect.get(result, 'issues')
  if (issues === undefined) return { value: Reflect.get(result, 'value') }
  return { problem: toFailure(Array.isArray(issues) ? issues[0] : issues).message }
}
