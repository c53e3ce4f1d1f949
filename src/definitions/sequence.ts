/** The `sequence` key of a job, which comes from the enqueue options or from a function in the job definition. */
import { type HoldfastError, invalidArgument } from '../core/errors.ts'
import { show } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { callKeyFunction, type DeduplicationKey, parseDeduplicationKey } from './deduplication.ts'

/** The `sequence` option of a job definition. */
export interface SequenceContract<Input> {
  /**
   * Returns the sequence key for an input, such as its account id, or null for no sequence. Jobs with the same queue
   * and key run one at a time, in enqueue order. It is called at enqueue, before the input is validated. It cannot be
   * combined with `topic`, `debounce`, `after` or the `concurrency` option of `invokeMany`.
   *
   * A job that is enqueued by name joins its sequence when a worker first claims it, so a later job that came with its
   * definition can start before it. A sub-job, a child, a debounced job, a job in a topic and a job with stored steps or
   * signals do not join later.
   */
  readonly sequence?: ((input: Input) => DeduplicationKey | null) | Unset
  /**
   * Keeps the key blocked while its head is a dead letter. A replay takes the head's place, and removing the dead
   * letter releases the key. Default false. Such a dead letter has no maximum age. A replay into another queue leaves
   * the key blocked. A job that was enqueued without the definition holds its key only if a worker with the definition
   * fails it.
   */
  readonly holdSequence?: boolean | Unset
}

const FIELD = 'sequence'

const CONFLICTS = {
  topic: 'a topic already orders its jobs by key. Use one of them',
  debounce: 'a later input would overtake the jobs that were enqueued in between. Use unique in a sequence',
  after: 'a parent could be behind its child in the sequence. Enqueue the job from the handler of its parent',
  concurrency: 'a sub-job that waits for the limit would block its sequence. Set maxInFlight on the queue instead',
} as const

export const conflictsWithSequence = (option: keyof typeof CONFLICTS): HoldfastError =>
  invalidArgument(FIELD, `cannot be combined with ${option}, because ${CONFLICTS[option]}`)

export function parseSequenceContract(
  options: SequenceContract<never> & { readonly topic?: unknown; readonly debounce?: unknown },
): { readonly sequence?: (input: never) => DeduplicationKey | null; readonly holdSequence?: boolean } {
  const { sequence, holdSequence = false } = options
  if (typeof holdSequence !== 'boolean')
    throw invalidArgument('holdSequence', `expected true or false; got ${show(holdSequence)}`)
  if (sequence === undefined && !holdSequence) return {}
  if (options.topic !== undefined) throw conflictsWithSequence('topic')
  if (options.debounce !== undefined) throw conflictsWithSequence('debounce')
  // The key can also come from the enqueue options, or from an entity.
  if (sequence === undefined) return { holdSequence }
  if (typeof sequence === 'function') return { sequence, ...(holdSequence && { holdSequence }) }
  const problem = `expected a function of the input, such as (input) => input.accountId; got ${show(sequence)}`
  throw invalidArgument(FIELD, problem)
}

/** `option` is the value from the enqueue options. It overrides the job definition, even if it is null. */
export function resolveSequence(
  { type, sequence }: SequenceContract<never> & { readonly type: string },
  input: unknown,
  option: unknown,
): string | null {
  if (option === undefined && sequence === undefined) return null
  const key = option === undefined ? callKeyFunction(sequence, input, FIELD, type) : option
  return key === null ? null : parseDeduplicationKey(key, FIELD)
}
