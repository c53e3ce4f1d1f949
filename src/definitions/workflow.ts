/** The `workflow` option of a job definition, and its validation. */

import { type HoldfastError, invalidArgument, invalidJobOption } from '../core/errors.ts'
import type { RetryPolicy } from '../core/job.ts'
import { refuseUnknown, show } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { parseErrorRetryPolicy, type RetryOption } from './retry-policy.ts'

/** The long form of the `workflow` option. */
export interface WorkflowOptions {
  /**
   * The policy of each step and transaction that has no `retry` of its own. Default: the policy that the job would have
   * had, including its `maxAttempts`.
   */
  readonly stepRetry?: RetryPolicy | Unset
}

/** The validated `workflow` option. */
export interface WorkflowSettings {
  /** Null if the steps use the job's policy. */
  readonly stepRetry: RetryPolicy | null
}

interface Definition {
  readonly type: string
  readonly workflowSettings?: WorkflowSettings
}

const OPTIONS = new Set(['stepRetry'])

/** A function chooses one policy for the whole job, at a failure that a retried step never causes. */
export const policyFunctionProblem = (type: string): string =>
  `the steps of the workflow '${type}' cannot use a retry policy function. Give them a policy in its definition: workflow: { stepRetry }`

/** Validates the options of `defineJob()`. Returns an empty object if the job is not a workflow. */
export function parseWorkflowContract(
  { workflow, retry }: { readonly workflow?: boolean | WorkflowOptions | Unset; readonly retry?: RetryOption | Unset },
  type: string,
): Pick<Definition, 'workflowSettings'> {
  if (workflow === undefined || workflow === false) return {}
  const options = workflow === true ? {} : workflow
  if (typeof options !== 'object' || options === null || Array.isArray(options) || 'kind' in options)
    throw invalidJobOption(type, 'workflow', `expected true or { stepRetry }; got ${show(workflow)}`)
  refuseUnknown(options, OPTIONS, 'workflow')
  const stepRetry =
    options.stepRetry === undefined ? null : parseErrorRetryPolicy(options.stepRetry, 'workflow.stepRetry')
  if (stepRetry === null && typeof retry === 'function')
    throw invalidJobOption(type, 'retry', policyFunctionProblem(type))
  return { workflowSettings: Object.freeze({ stepRetry }) }
}

export function workflowInBatch({ type }: Definition): HoldfastError {
  const problem = `'${type}' is a workflow, but a batch handler has no steps. Remove the workflow option, or use handle()`
  return invalidArgument('batch', problem, { type })
}
