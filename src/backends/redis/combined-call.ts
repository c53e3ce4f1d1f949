/** Several calls that are one to whoever asked. */
import { HoldfastError, isHoldfastError } from '../../core/errors.ts'

const isNotDone = (error: unknown): error is HoldfastError =>
  isHoldfastError(error) && error.details.outcome === 'notDone'

/** Waits for all; if some may have been done and one was not, the call as a whole may have been done. */
export async function together<T>(calls: readonly Promise<T>[]): Promise<readonly T[]> {
  const outcomes = await Promise.allSettled(calls)
  const failures = outcomes.flatMap((each) => (each.status === 'rejected' ? [each.reason as unknown] : []))
  if (failures.length === 0) return Promise.all(calls)
  const isInPart = failures.length < calls.length || !failures.every(isNotDone)
  const [failure] = failures
  // @guard redis-reports-partial-enqueue
  if (!isInPart || !isNotDone(failure)) throw failure
  throw new HoldfastError(failure.code, failure.message, {
    details: { ...failure.details, outcome: 'unknown' },
    cause: failure,
  })
}
