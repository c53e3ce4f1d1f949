/**
 * Finds the stored failures that a handler has caught. Trying such a step again could add its effect to that of a
 * fallback, or continue work that the handler has undone. `end` is the job's last failure.
 */
import type { Failure } from '../../core/job.ts'
import { type StepHead, stepFailedPrefix } from './checkpoint.ts'
import { isFinishedWork } from './finished-work.ts'
import { isWait } from './waterfall.ts'

/** Returns the index of the stored failure that ended the job, even if the handler has wrapped it. Otherwise -1. */
function findCause(heads: readonly StepHead[], end: Failure | null | undefined): number {
  if (end == null) return -1
  const index = heads.findIndex(
    ({ name, outcome, failedSubJob }) =>
      outcome === 'failed' &&
      (end.message.startsWith(stepFailedPrefix(name)) ||
        (failedSubJob !== undefined && end.message.includes(failedSubJob.id))),
  )
  return index >= 0 ? index : findCause(heads, end.cause)
}

/** Returns the failures before the cause that the job has got past. */
export function passedFailures(heads: readonly StepHead[], end: Failure | null): ReadonlySet<string> {
  const cause = findCause(heads, end)
  const earlier = heads.slice(0, cause < 0 ? undefined : cause)
  // Failures reach the handler in order, so a call that follows one of them follows all earlier ones too.
  const followed = new Set(heads.map(({ afterFailure }) => afterFailure))
  const lastFollowed = earlier.findLastIndex(({ name, outcome }) => outcome === 'failed' && followed.has(name))
  // After a failure without `isTracked`, any later result may be that of a fallback.
  const lastFinished = earlier.findLastIndex(isFinishedWork)
  const isPassed = ({ outcome, isTracked }: StepHead, index: number): boolean =>
    outcome === 'failed' && index <= (isTracked ? lastFollowed : lastFinished)
  return new Set(earlier.filter(isPassed).map(({ name }) => name))
}

/** Returns the first step that the handler called after it had received the failure that ended the job. */
export function stepAfterCause(heads: readonly StepHead[], end: Failure | null): string | undefined {
  const cause = findCause(heads, end)
  if (cause < 0) return undefined
  const failed = new Set(heads.slice(cause).flatMap(({ name, outcome }) => (outcome === 'failed' ? name : [])))
  return heads.find(({ kind, afterFailure = '' }) => failed.has(afterFailure) && (kind === 'invoke' || !isWait(kind)))
    ?.name
}
