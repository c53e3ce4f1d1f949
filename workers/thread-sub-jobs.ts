/** Prepares the arguments of `ctx.invoke` and `ctx.invokeMany` in a thread, which alone has the job definition's functions. */
import { invalidArgument, isHoldfastError } from '../src/core/errors.ts'
import { toFailure } from '../src/core/failure.ts'
import { type InvokeMethod, parseInvokeArguments, withInputIndex } from '../src/core/steps/invoke-arguments.ts'
import { fromCloneable } from '../src/core/values/structured-clone.ts'
import { checkInput } from '../src/definitions/input-validation.ts'
import type { EnqueueOptions, JobContract } from '../src/definitions/job-definition.ts'
import type { ThreadEnqueueRequest, ThreadSubJobs } from './handler-protocol.ts'

/** Copies the arguments of one enqueue into a form that can be sent to the main thread. */
export type CopyEnqueue = (job: JobContract | string, input: unknown, options: EnqueueOptions) => ThreadEnqueueRequest

export const mayUseSequence = ([job, _input, options]: readonly unknown[]): boolean =>
  (Object(options).sequence ?? Object(job).sequence) !== undefined

/** Copies the arguments synchronously, and then validates the inputs. Never rejects. */
export async function prepareSubJobs(
  method: InvokeMethod,
  [job, input, options]: readonly [job: unknown, input: unknown, options?: unknown],
  copyEnqueue: CopyEnqueue,
): Promise<ThreadSubJobs> {
  let index: number | null = null
  try {
    const { settings, inputs, enqueueOptions } = parseInvokeArguments(method, job, input, options)
    const target = job as JobContract | string
    const entries: ThreadEnqueueRequest[] = []
    for (index = 0; index < inputs.length; index += 1) entries.push(copyEnqueue(target, inputs[index], enqueueOptions))
    if (typeof target === 'string' || target.input === null) return { settings, entries }
    for (index = 0; index < entries.length; index += 1) await checkInput(target, fromCloneable(entries[index]?.input))
    return { settings, entries }
  } catch (thrown) {
    const cause = isHoldfastError(thrown)
      ? thrown
      : invalidArgument(
          'job',
          `a key function of the job definition or a middleware failed: ${toFailure(thrown).message}`,
        )
    const { code, message, details } = index === null ? cause : withInputIndex(method, index, cause)
    return { error: { code, message, details } }
  }
}
