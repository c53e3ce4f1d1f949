/** Finds a state that `waitFor` has missed between two polls. Only its value is still known, from the journal. */
import type { AnyMachineSnapshot, AnyStateMachine } from 'xstate'
import { type MachineState, ROOT_ACTOR, type StoredStateValue } from '../../rules/entities/machine-state.ts'

/** Returns a state value after the step `seenStep` that satisfies the predicate with the current context. */
export function findSkippedMatch(
  { steps }: MachineState,
  seenStep: number,
  { machine, context }: AnyMachineSnapshot,
  predicate: (snapshot: AnyMachineSnapshot) => boolean,
): StoredStateValue | undefined {
  const unseen = steps.filter(({ number, actor }) => number > seenStep && actor === ROOT_ACTOR)
  // The steps of one message share their time, and only the last of them was stored.
  const skipped = unseen.filter(({ at }, index) => at !== (unseen[index + 1]?.at ?? at))
  return skipped.find(({ value }) => {
    try {
      return predicate((machine as AnyStateMachine).resolveState({ value, context }))
    } catch {
      // The state may have been renamed, or the predicate may need the earlier context.
      return false
    }
  })?.value
}
