/** Tells the checkpoints of finished work from those of waits and bookkeeping. */
import { isReceipts, type StepHead } from './checkpoint.ts'
import { isActionsMarker, isCallbackName, isPatchMarker } from './markers.ts'
import { isWait } from './waterfall.ts'

/** True for the result of a step or of a call of sub-jobs, which may have had side effects. */
export const isFinishedWork = (head: StepHead): boolean =>
  head.outcome === 'done' &&
  !isReceipts(head) &&
  (head.kind === 'invoke' || !isWait(head.kind)) &&
  !isActionsMarker(head.name)

/** Like `isFinishedWork`, but false for the markers of `ctx.patched` and `ctx.callback`, which run no code of the user. */
export const isFinishedStep = (head: StepHead): boolean =>
  isFinishedWork(head) && !isPatchMarker(head.name) && !isCallbackName(head.name)

const NAMED_STEPS_MAX = 5

/** A `catch` block may have run any of these steps, so every question about a compensation names them. */
export const lastFinishedSteps = (heads: readonly StepHead[]): readonly string[] =>
  heads.flatMap((head) => (isFinishedStep(head) ? head.name : [])).slice(-NAMED_STEPS_MAX)

/** Returns a sentence with a leading space, or nothing if there are no steps. */
export const describeLastSteps = (names: readonly string[] = []): string =>
  names.length === 0 ? '' : ` Its last finished steps are ${names.map((name) => `'${name}'`).join(', ')}.`
