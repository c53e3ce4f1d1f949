/**
 * Validates an input against the schema of its job definition. The client and the handler threads share this code, so that an invalid
 * input gives the same error everywhere. Handler threads load this file, so it must import values from `core/` only.
 */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { HoldfastError, invalidArgument } from '../core/errors.ts'
import { toFailure } from '../core/failure.ts'
import type { JobContract } from './job-definition.ts'

export function requireJobDefinition(job: JobContract): JobContract {
  if (typeof job?.type === 'string' && typeof job.queue === 'string' && 'input' in job) return job
  throw invalidArgument('job', 'expected a job definition from defineJob(), or the name of a job type')
}

/** Throws VALIDATION_FAILED. Returns a promise only if the schema is asynchronous, and then rejects instead of throwing. */
export function checkInput(
  { type, input: schema }: Pick<JobContract, 'type' | 'input'>,
  input: unknown,
  field = 'input',
): Check {
  if (schema === null) return
  let result: unknown
  try {
    result = schema['~standard'].validate(input)
  } catch (cause) {
    throw schemaFailed(type, cause)
  }
  if (!isThenable(result)) return requireValid(type, field, result)
  return Promise.resolve(result).then(
    (resolved) => requireValid(type, field, resolved),
    (cause) => {
      throw schemaFailed(type, cause)
    },
  )
}

/** Returns the output of the schema. Rejects with VALIDATION_FAILED. */
export async function parseWithSchema(
  type: string,
  schema: StandardSchemaV1,
  value: unknown,
  field: string,
): Promise<unknown> {
  let result: unknown
  try {
    result = await schema['~standard'].validate(value)
  } catch (cause) {
    throw schemaFailed(type, cause, field)
  }
  requireValid(type, field, result)
  return (result as StandardSchemaV1.SuccessResult<unknown>).value
}

export type Check = void | Promise<void>

const isThenable = (value: unknown): value is PromiseLike<unknown> =>
  typeof value === 'object' && value !== null && typeof Reflect.get(value, 'then') === 'function'

const ISSUES_MAX = 10

interface Issue {
  readonly path: string
  readonly message: string
}

function requireValid(type: string, field: string, result: unknown): void {
  const issues = readIssues(type, field, result)
  if (issues === null) return
  const [first] = issues
  throw new HoldfastError(
    'VALIDATION_FAILED',
    `${field} of '${type}' is not valid: ${first === undefined ? 'the schema rejected it' : `${first.path}: ${first.message}`}`,
    { details: { field, issues } },
  )
}

/** Returns the first issues, or null if the input is valid. A malformed result counts as a failure of the schema. */
function readIssues(type: string, field: string, result: unknown): readonly Issue[] | null {
  try {
    if (typeof result !== 'object' || result === null) throw new TypeError('validate() returned no result')
    const issues: unknown = Reflect.get(result, 'issues')
    if (issues === undefined) return null
    return Array.isArray(issues)
      ? issues
          .slice(0, ISSUES_MAX)
          .map(({ path, message }: StandardSchemaV1.Issue) => ({ path: formatPath(field, path), message }))
      : []
  } catch (cause) {
    throw schemaFailed(type, cause)
  }
}

function schemaFailed(type: string, cause: unknown, field = 'input'): HoldfastError {
  const problem = `the schema of '${type}' failed: ${toFailure(cause).message}`
  return new HoldfastError('VALIDATION_FAILED', problem, { details: { field, issues: [] }, cause })
}

function formatPath(field: string, path: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined): string {
  const keys = (path ?? []).map((part) => String(typeof part === 'object' ? part.key : part))
  return [field, ...keys].join('.')
}
