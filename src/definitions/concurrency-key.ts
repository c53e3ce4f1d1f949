/** The `concurrencyKey` of a job, which comes from the enqueue options or from a function in the job definition. */
import { invalidArgument } from '../core/errors.ts'
import { show } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { callKeyFunction } from './deduplication.ts'
import { parseKey } from './queue-policy.ts'

/** The `concurrencyKey` option of a job definition. */
export interface ConcurrencyKeyContract<Input> {
  /**
   * Returns the concurrency key for an input, such as its tenant id, or null for no key. It is called at enqueue,
   * before the input is validated. Any other result, including undefined, rejects the enqueue. The worker calls it for a
   * job that was enqueued by name.
   */
  readonly concurrencyKey?: ((input: Input) => string | null) | Unset
}

const FIELD = 'concurrencyKey'

export function parseConcurrencyKeyContract({ concurrencyKey }: ConcurrencyKeyContract<never>): {
  readonly concurrencyKey?: (input: never) => string | null
} {
  if (concurrencyKey === undefined) return {}
  if (typeof concurrencyKey === 'function') return { concurrencyKey }
  const problem = `expected a function of the input, such as (input) => input.tenantId; got ${show(concurrencyKey)}`
  throw invalidArgument(FIELD, problem)
}

/** `option` is the value from the enqueue options. It overrides the job definition, even if it is null. */
export function resolveConcurrencyKey(
  { type, concurrencyKey }: ConcurrencyKeyContract<never> & { readonly type: string },
  input: unknown,
  option: unknown,
): string | null {
  if (option !== undefined) return option === null ? null : parseKey(option, FIELD)
  if (concurrencyKey === undefined) return null
  const key = callKeyFunction(concurrencyKey, input, FIELD, type)
  if (key === null) return null
  // A missing property would otherwise exempt the job from its tenant's limits without any error.
  if (typeof key !== 'string')
    throw invalidArgument(FIELD, `the key function of '${type}' must return a string, or null; got ${show(key)}`)
  return parseKey(key, FIELD)
}
