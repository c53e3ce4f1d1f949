/**
 * Compares a call of sub-jobs with that of an earlier run. The handler pairs the results with its inputs by position, so
 * inputs that have moved would get each other's results.
 */
import { decodeValue } from '../../../backends/codec.ts'
import type { NamedCheckpoints } from '../../../rules/steps/checkpoint-cache.ts'
import { changedInputsError, movedInputError } from '../../../rules/steps/errors.ts'
import type { StoredCall } from '../../../rules/steps/sub-jobs.ts'
import type { AttemptOwner } from '../attempt-owner.ts'
import type { PreparedSubJobs } from './sub-job-service.ts'

export interface RepeatedCall {
  readonly name: string
  readonly prepared: PreparedSubJobs
  readonly earlier: NamedCheckpoints
  /** Null if the call has a result. */
  readonly unfinished: StoredCall | null
}

/**
 * Throws BAD_STEP if the inputs differ in number or have moved. An input that has only changed may be the same item with
 * a new field, so it causes a warning.
 */
export function requireSameInputs(owner: AttemptOwner, call: RepeatedCall): void {
  const { name, prepared, earlier, unfinished } = call
  const stored = unfinished?.head ?? earlier.end?.head.subJobs
  if (stored === undefined) return
  if (stored.count !== prepared.count)
    throw changedInputsError(name, stored, { ...prepared.settings, count: prepared.count })
  for (const option of ['settle', 'detached'] as const)
    if (stored[option] !== prepared.settings[option])
      owner.env.warn(
        { code: 'SUB_JOB_OPTIONS_CHANGED', job_id: owner.job.id, step: name, option },
        `the step '${name}' started with ${option}: ${stored[option] === true}, and keeps that setting. Keep the option until such jobs have finished, or use a new job type`,
      )
  const digest = decodeValue(earlier.inputsDigest ?? '')
  if (digest !== undefined && digest === prepared.digest()) return
  const hashes = decodeValue(earlier.inputHashes ?? '') as readonly string[] | undefined
  if (hashes !== undefined) requireUnmoved(name, hashes, prepared.inputHashes())
  if (digest !== undefined) warnOfChange(owner, name)
  // Without a stored digest, the inputs are compared with the sub-jobs. That read neither delays nor fails the call.
  else if (unfinished !== null)
    prepared.matches(unfinished).then(
      (isSame) => isSame || warnOfChange(owner, name),
      () => undefined,
    )
}

function requireUnmoved(name: string, stored: readonly string[], current: readonly string[]): void {
  const left = new Map(stored.flatMap((hash, index) => (hash === current[index] ? [] : [[hash, index] as const])))
  for (const [index, hash] of current.entries()) {
    const from = hash === stored[index] ? undefined : left.get(hash)
    if (from !== undefined) throw movedInputError(name, from, index)
  }
}

function warnOfChange({ env, job }: AttemptOwner, name: string): void {
  env.warn(
    { code: 'SUB_JOB_INPUTS_CHANGED', job_id: job.id, step: name },
    `the job type or the inputs of the step '${name}' differ from those of an earlier run, and its results belong to the earlier inputs. Compute the inputs in a step`,
  )
}
