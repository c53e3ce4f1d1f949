/** Keeps the state of an instance within the payload limit, which XState's list of finished children would exceed. */
import type { AnyActorRef } from 'xstate'
import { encodeValue } from '../../backends/codec.ts'
import { isHoldfastError } from '../../core/errors.ts'
import type { MachineState } from '../../rules/entities/machine-state.ts'
import type { ActorTree } from './actor-tree.ts'
import { isRunning } from './internals.ts'

/** Removing most of the children at once makes the following events faster. */
const REMOVED_SHARE = 0.9
/** Every event restores all children, so a state with this many finished ones has a lower limit. */
const CROWDED = { children: 1_000, bytesMax: 1024 * 1024 } as const

export function isTooLarge(state: MachineState, bytesMax: number): boolean {
  try {
    encodeValue(state, 'state', bytesMax)
    return false
  } catch (error) {
    return isHoldfastError(error) && error.code === 'PAYLOAD_TOO_LARGE'
  }
}

/**
 * Removes the oldest spawned children that have finished and have no reference. A machine can still find such a child
 * by its id, so all of them stay while the state fits. `state` must be the latest state that `tree` has persisted.
 */
export function pruneFinishedChildren(state: MachineState, tree: ActorTree, bytesMax: number): MachineState {
  const finished = state.machines
    .flatMap(({ number, invokes }) => {
      const siblings: Record<string, AnyActorRef> = tree.find(number)?.getSnapshot().children
      return Object.entries(siblings)
        .filter(([, child]) => !isRunning(child) && !tree.values.references.has(child))
        .filter(([key]) => !invokes.some(({ id }) => id === key))
        .map(([key, child]) => ({ siblings, key, number: tree.numberOf(child) }))
    })
    .sort((left, right) => left.number - right.number)
  let pruned = state
  const limit = (): number => (finished.length > CROWDED.children ? Math.min(bytesMax, CROWDED.bytesMax) : bytesMax)
  while (finished.length > 0 && isTooLarge(pruned, limit())) {
    for (const { siblings, key } of finished.splice(0, Math.ceil(finished.length * REMOVED_SHARE))) delete siblings[key]
    pruned = { ...state, snapshot: tree.persist() }
  }
  return pruned
}
