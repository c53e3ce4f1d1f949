/** Validates the arguments of `ctx.invoke` and `ctx.invokeMany`, for inline handlers and for handlers in threads. */
import { HoldfastError, invalidArgument, isHoldfastError } from '../errors.ts'
import { DEFAULTS, parseFlag, parseInteger, parseJobType, parseName, parseQueueName, show } from '../options/config.ts'

export type InvokeMethod = 'invoke' | 'invokeMany' | 'ask'

const INVOKE_INPUTS_MAX = 10_000

/** What all sub-jobs of one call have in common. */
export interface InvokeSettings {
  readonly type: string
  readonly queue: string
  readonly concurrency?: number
  readonly settle?: true
  readonly detached?: true
}

export interface InvokeArguments {
  readonly settings: InvokeSettings
  readonly inputs: readonly unknown[]
  /** The remaining options, which the enqueue of each sub-job validates. */
  readonly enqueueOptions: Fields
}

type Fields = Readonly<Record<string, unknown>>

const DEDUPLICATION_OPTIONS = ['idempotencyKey', 'unique', 'debounce']
const DEPENDENCY_OPTIONS = ['after', 'onParentFailure']
const ONCE_PER_CALL = 'is not available for sub-jobs, because each call enqueues its own sub-jobs exactly once'
const NO_DEPENDENCIES = 'is not available for sub-jobs. To order sub-jobs, await one call before the next'

/** The options of `enqueue` that a sub-job cannot have. */
export const UNAVAILABLE_OPTIONS = [...DEDUPLICATION_OPTIONS, ...DEPENDENCY_OPTIONS]

/** Reads the option before the arguments are validated, which is asynchronous in a thread. */
export const isDetachedCall = (options: unknown): boolean => Object(options).detached === true

/** `input` is the array of inputs if `method` is `invokeMany`. */
export function parseInvokeArguments(
  method: InvokeMethod,
  job: unknown,
  input: unknown,
  options: unknown = {},
): InvokeArguments {
  const definition: Fields = typeof job === 'string' ? { type: job, queue: DEFAULTS.queue } : Object(job)
  if (typeof definition.type !== 'string' || typeof definition.queue !== 'string')
    throw invalidArgument('job', 'expected a job definition or the name of a job type after the step name')
  if (typeof options !== 'object' || options === null) throw invalidArgument('options', 'expected an object')
  const { concurrency, settle, detached, ...enqueueOptions } = options as Fields
  rejectUnavailableOptions(definition, enqueueOptions)
  if (method === 'invoke' && concurrency !== undefined)
    throw invalidArgument('concurrency', 'is an option of ctx.invokeMany; ctx.invoke starts only one sub-job')
  const { topic, queue = definition.queue } = enqueueOptions
  const settings: InvokeSettings = {
    type: parseJobType(definition.type),
    queue: topic === undefined ? parseQueueName(queue, 'queue') : parseName(topic, 'topic'),
    ...(concurrency !== undefined && { concurrency: parseInteger(concurrency, 'concurrency', 1, INVOKE_INPUTS_MAX) }),
    ...(parseFlag(settle, 'settle') && { settle: true }),
    ...(parseFlag(detached, 'detached') && { detached: true }),
  }
  return { settings, inputs: method === 'invokeMany' ? parseInputs(input) : [input], enqueueOptions }
}

function parseInputs(inputs: unknown): readonly unknown[] {
  if (!Array.isArray(inputs)) throw invalidArgument('inputs', `expected an array; got ${show(inputs)}`)
  if (inputs.length <= INVOKE_INPUTS_MAX) return [...inputs]
  const problem = `expected at most ${INVOKE_INPUTS_MAX} inputs; got ${inputs.length}. Split them into several calls`
  throw invalidArgument('inputs', problem)
}

function rejectUnavailableOptions(definition: Fields, options: Fields): void {
  for (const name of DEDUPLICATION_OPTIONS) {
    if (options[name] === null) continue
    if (options[name] !== undefined) throw invalidArgument(name, `${ONCE_PER_CALL}. Remove the option`)
    if (definition[name] !== undefined)
      throw invalidArgument(name, `${ONCE_PER_CALL}. Pass { ${name}: null } to ignore the job definition's option`)
  }
  for (const name of DEPENDENCY_OPTIONS) if (options[name] !== undefined) throw invalidArgument(name, NO_DEPENDENCIES)
}

/** Adds the position of the input to an error of `ctx.invokeMany`. */
export function withInputIndex<Thrown>(method: InvokeMethod, index: number, error: Thrown): Thrown | HoldfastError {
  if (method !== 'invokeMany' || !isHoldfastError(error)) return error
  return new HoldfastError(error.code, `inputs[${index}]: ${error.message}`, { details: { ...error.details, index } })
}
