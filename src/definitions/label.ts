/** The `label` of a job, which comes from the enqueue options or from a function in the job definition. */
import { invalidArgument } from '../core/errors.ts'
import { LIMITS, show } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { callKeyFunction } from './deduplication.ts'

/** The `label` option of a job definition. */
export interface LabelContract<Input> {
  /**
   * Returns a searchable description of a job for job lists, such as a file name, or null for none. It is called at
   * enqueue, before the input is validated. A label is shortened to 200 characters, and is not encrypted. Hook jobs
   * and replays inherit it, except for a replay with a new input.
   */
  readonly label?: ((input: Input) => string | null | undefined) | Unset
}

export function parseLabelContract({ label }: LabelContract<never>): {
  readonly label?: (input: never) => string | null | undefined
} {
  if (label === undefined) return {}
  if (typeof label === 'function') return { label }
  throw invalidArgument('label', `expected a function of the input, such as (input) => input.file; got ${show(label)}`)
}

/** `option` is the value from the enqueue options. It overrides the job definition, even if it is null. */
export function resolveLabel(
  { type, label }: LabelContract<never> & { readonly type: string },
  input: unknown,
  option?: unknown,
): string | null {
  const text =
    option === undefined && label !== undefined ? callKeyFunction(label, input, 'label', type, 'label') : option
  if (text === undefined || text === null) return null
  if (typeof text !== 'string')
    throw invalidArgument('label', `expected a string or null as the label of '${type}'; got ${show(text)}`)
  // A label often quotes end users. Their long or unprintable text must not fail the enqueue of a valid input.
  const short = text.length > LIMITS.labelChars ? `${text.slice(0, LIMITS.labelChars - 1)}…` : text
  return short.replace(/[\p{Cc}\p{Cs}]+/gu, ' ').trim() || null
}
