/** Decides which `after` or `invoke` of the deployed machine continues each one that an instance has stored. */
import type { AnyStateNode } from 'xstate'
import type { Declaration } from '../../rules/entities/machine-state.ts'
import { includesState } from './fingerprint.ts'
import { isGeneratedName } from './structure.ts'

type Rule = (stored: Declaration, current: Declaration) => boolean

/** One machine of an instance, before and after a deployment. */
export interface Comparison {
  readonly actor: number
  readonly storedStates: readonly string[]
  readonly stateHashes: string
  readonly allNodes: ReadonlyMap<string, AnyStateNode>
  /** In document order. */
  readonly activeNodes: readonly AnyStateNode[]
}

interface Allowances {
  /** Allows a successor with another delay or logic. */
  readonly canChange: Rule
  /** Allows a successor in any state, because `migrate` has asked for it. */
  readonly isChosen?: Rule
  /** Forbids a successor, whichever rule allows it. */
  readonly isExcluded?: Rule
}

export interface Pairing {
  readonly successors: ReadonlyMap<Declaration, Declaration>
  readonly added: readonly Declaration[]
}

/** The code of an inline logic can change freely within its state. In another state, only the code identifies it. */
export const isOtherInlineLogic: Rule = (stored, current) =>
  isGeneratedName(stored.subject) && stored.state !== current.state && stored.fingerprint !== current.fingerprint

const hasSameId: Rule = (stored, current) => stored.id === current.id
const hasSameSubject: Rule = (stored, current) =>
  stored.subject === current.subject ||
  (isGeneratedName(stored.subject) && isGeneratedName(current.subject) && !isOtherInlineLogic(stored, current))

/** Tells renamed states in different parallel regions apart. */
export const hasSimilarPath = (stored: Pick<Declaration, 'state'>, current: Pick<Declaration, 'state'>): boolean => {
  const [before, after] = [stored.state.split('.'), current.state.split('.')]
  return before.length === after.length && before.filter((key, index) => key !== after[index]).length <= 1
}

export const isWithin = (node: AnyStateNode | undefined, id: string): boolean =>
  node !== undefined && (node.id === id || isWithin(node.parent, id))

/** A new state that replaces a removed one looks like a rename, unless its `after` has another delay or target. */
export function isOtherTimer(
  { allNodes, stateHashes }: Comparison,
  stored: Declaration,
  current: Declaration,
): boolean {
  if (allNodes.has(stored.state)) return false
  const [before, after] = [stored.target, current.target]
  const isTargetRenamed =
    before !== undefined && after !== undefined && !allNodes.has(before) && !includesState(stateHashes, after)
  return stored.subject !== current.subject || (before !== after && !isTargetRenamed)
}

/** A pair must satisfy all rules of one row. Earlier rows take precedence. */
function rulesOf(
  { storedStates, stateHashes, allNodes, activeNodes }: Comparison,
  { canChange, isChosen = () => false }: Allowances,
): readonly (readonly Rule[])[] {
  // A state was renamed if it no longer exists, and a new state has become active in its place.
  const isSameState: Rule = ({ state }, current) =>
    state === current.state || (!allNodes.has(state) && !includesState(stateHashes, current.state))
  // Two states can use one id for different work, so an id means nothing after a move to an existing state.
  const wasActiveOrIsNew: Rule = (_, { state }) =>
    state === activeNodes[0]?.id || storedStates.includes(state) || !includesState(stateHashes, state)
  const hasMovedUpOrDown: Rule = ({ state }, current) =>
    activeNodes.some(({ id }) => id === state) &&
    (isWithin(allNodes.get(state), current.state) || isWithin(allNodes.get(current.state), state))
  return [
    [hasSameId, hasSameSubject, wasActiveOrIsNew],
    [isSameState, hasSameSubject, hasSimilarPath],
    [isSameState, hasSameSubject],
    [hasMovedUpOrDown, hasSameSubject],
    [isSameState, canChange, hasSameId],
    [isSameState, canChange, hasSimilarPath],
    [isSameState, canChange],
    [isChosen],
    // The logic may have been edited while it moved. The caller reports such a pair, so that no work runs twice.
    [hasSameId, isOtherInlineLogic, wasActiveOrIsNew, canChange],
    [hasMovedUpOrDown, isOtherInlineLogic, canChange],
  ]
}

/** Gives each stored declaration at most one successor. */
export function pair(
  comparison: Comparison,
  stored: readonly Declaration[],
  current: readonly Declaration[],
  allowances: Allowances,
): Pairing {
  const successors = new Map<Declaration, Declaration>()
  let added = current
  for (const rules of rulesOf(comparison, allowances))
    for (const declaration of stored.filter((each) => !successors.has(each))) {
      const successor = added.find(
        (each) => !allowances.isExcluded?.(declaration, each) && rules.every((matches) => matches(declaration, each)),
      )
      if (successor === undefined) continue
      successors.set(declaration, successor)
      added = added.filter((each) => each !== successor)
    }
  return { successors, added }
}
