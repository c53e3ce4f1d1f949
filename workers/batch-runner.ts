/** Calls a batch handler in a thread or process. `module-runner.ts` sends the outcome as the output of the run. */
import {
  type BatchItem,
  type BatchOutcome,
  callBatch,
  type ItemMessage,
  type Mark,
} from '../src/actors/features/batches/batch-arguments.ts'
import { traitsOf } from '../src/actors/pool/error-traits.ts'
import type { Failure } from '../src/core/job.ts'
import { fromCloneable } from '../src/core/values/structured-clone.ts'
import type { JobContext } from '../src/definitions/job-context.ts'
import { decodeInput, prepareOutput, requireBeforeDeadline, toHandlerFailure } from './run-values.ts'

/** A job whose input is corrupt, or whose deadline has passed, fails without reaching the handler. */
export async function runBatch(
  handler: Parameters<typeof callBatch>[0],
  messages: readonly ItemMessage[],
  context: JobContext<unknown>,
): Promise<BatchOutcome> {
  const items: BatchItem[] = []
  const rejections = messages.map(
    ([recordId, attempt, metadata, concurrencyKey, sent, isEncoded, startBefore, progress, id = recordId]) => {
      try {
        requireBeforeDeadline(startBefore)
        const lastProgress = fromCloneable(progress)
        const input = decodeInput({ input: sent, isEncoded })
        items.push({ id, recordId, attempt, metadata, concurrencyKey, lastProgress, input })
        return null
      } catch (error) {
        return toHandlerFailure(error)
      }
    },
  )
  const errors = new Map<Failure, unknown>()
  const failureOf = (error: unknown): Failure => {
    const failure = toHandlerFailure(error)
    errors.set(failure, error)
    return failure
  }
  const { marks, thrown } = items.length === 0 ? NOT_CALLED : await callBatch(handler, items, context, failureOf)
  const remaining = marks.values()
  const markOf = (rejection: Failure | null): Mark | null =>
    rejection === null ? sendableMark(remaining.next().value ?? null) : [undefined, rejection]
  return { marks: rejections.map(markOf), thrown, ...(thrown && { traits: traitsOf(errors.get(thrown), thrown) }) }
}

const NOT_CALLED: BatchOutcome = { marks: [], thrown: null }

/** Prepares the output of a job for sending. A mark is the outcome of one job in the batch. */
function sendableMark(mark: Mark | null): Mark | null {
  if (mark === null) return null
  const [output, failure] = mark
  return failure === undefined ? prepareOutput(output) : mark
}
