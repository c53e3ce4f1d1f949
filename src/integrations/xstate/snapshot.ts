/** Restores a stored instance for reading, in any process. No action runs and no actor starts. */
import { HoldfastError } from '../../core/errors.ts'
import type { MachineState } from '../../rules/entities/machine-state.ts'
import { ActorTree } from './actor-tree.ts'
import type { MachineDefinition } from './definition.ts'
import { divertEvents } from './internals.ts'
import { fitState } from './migration.ts'

/** Rejects with ENTITY_MISMATCH. */
export async function readInstance(
  definition: MachineDefinition,
  key: string,
  state: MachineState,
): Promise<ActorTree> {
  const tree = new ActorTree(definition, key)
  tree.restore((await fitState(definition, state)).state)
  divertEvents(tree.root, (_, { id }) => {
    const problem = `the actor '${id}' is a read-only copy. Send the event to the durable actor, and forward it with sendTo`
    throw new HoldfastError('INVALID_STATE', problem)
  })
  return tree
}
