/** Decides which `after` or `invoke` of the deployed machine continues each one that an instance has stored. */
import type { AnyStateNode } from 'xstate'
import type { Declaration } from '../entities/machine-state.ts'
import { isGeneratedName } from './structure.ts'

type Rule = (stored: Declaration, current: Declaration) => boolean

/** One machine of an instance, before and after a deployment. */
export interface Comparison {
  readonly actor: number
  readonly storedStates: readonly string[]
  readonly allNodes: ReadonlyMap<string, AnyStateNode>
  /** In document order. */
  readonly activeNodes: readonly AnyStateNode[]
}

export interface Pairing {
  readonly successors: ReadonlyMap<Declaration, Declaration>
  readonly added: readonly Declaration[]
}

const hasSameId: Rule = (stored, current) => stored.id === current.id
const hasSameSubject: Rule = (stored, current) =>
  stored.subject === current.subject || (isGeneratedName(stored.subject) && isGeneratedName(current.subject))

/** Tells renamed states in different parallel regions apart. */
const hasSimilarPath: Rule = (stored, current) => {
  const [before, after] = [stored.state.split('.'), current.state.split('.')]
  return before.length === after.length && before.filter((key, index) => key !== after[index]).length <= 1
}

const isWithin = (node: AnyStateNode | undefined, id: string): boolean =>
  node !== undefined && (node.id === id || isWithin(node.parent, id))

/** A pair must satisfy all rules of one row. Earlier rows take precedence. */
function rulesOf({ storedStates, allNodes, activeNodes }: Comparison, canChange: Rule): readonly (readonly Rule[])[] {
  // A state was renamed if it no longer exists, and another state has become active in its place.
  const isSameState: Rule = ({ state }, current) =>
    state === current.state || (!allNodes.has(state) && !storedStates.includes(current.state))
  const hasMovedUpOrDown: Rule = ({ state }, current) =>
    activeNodes.some(({ id }) => id === state) &&
    (isWithin(allNodes.get(state), current.state) || isWithin(allNodes.get(current.state), state))
  return [
    [hasSameId, hasSameSubject],
    [isSameState, hasSameSubject, hasSimilarPath],
    [isSameState, hasSameSubject],
    [hasMovedUpOrDown, hasSameSubject],
    [isSameState, canChange, hasSimilarPath],
    [isSameState, canChange],
  ]
}

/** Gives each stored declaration at most one successor. `canChange` allows a successor with another delay or logic. */
export function pair(
  comparison: Comparison,
  stored: readonly Declaration[],
  current: readonly Declaration[],
  canChange: Rule,
): Pairing {
  const successors = new Map<Declaration, Declaration>()
  let added = current
  for (const rules of rulesOf(comparison, canChange))
    for (const declaration of stored.filter((each) => !successors.has(each))) {
      const successor = added.find((each) => rules.every((matches) => matches(declaration, each)))
      if (successor === undefined) continue
      successors.set(declaration, successor)
      added = added.filter((each) => each !== successor)
    }
  return { successors, added }
}
