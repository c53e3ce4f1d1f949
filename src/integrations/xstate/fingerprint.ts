/** Short hashes of a machine's states and inline logic. They let a later deployment tell a rename from a move. */
import { createHash } from 'node:crypto'
import type { AnyActorLogic, AnyStateMachine, AnyStateNode } from 'xstate'
import type { Declaration } from '../../rules/entities/machine-state.ts'
import { jobTypeOf } from './job-context.ts'
import { actorsOf, isGeneratedName, isMachine, memoize, statesOf } from './structure.ts'

const HASH_CHARS = 6
const DEFAULT_MACHINE_ID = '(machine)'

const shortHash = (text: string): string => createHash('sha256').update(text).digest('base64url').slice(0, HASH_CHARS)

export const stateHashesOf = memoize((machine: AnyStateMachine): string =>
  [...statesOf(machine).keys()].map(shortHash).join(' '),
)

export const includesState = (stateHashes: string, id: string): boolean => stateHashes.includes(shortHash(id))

function describeLogic(logic: AnyActorLogic): string {
  // Whitespace is ignored, because nesting a state changes the indentation of its functions.
  if (!isMachine(logic)) return jobTypeOf(logic) ?? String(logic.config ?? logic.transition).replace(/\s/g, '')
  if (logic.id !== DEFAULT_MACHINE_ID) return logic.id
  return JSON.stringify([...statesOf(logic).values()].map((node) => [node.id, invokesOf(node)]))
}

export const invokesOf = memoize((node: AnyStateNode): readonly Declaration[] =>
  node.invoke.map(({ id, src }) => {
    const subject = String(src)
    const inline = isGeneratedName(subject) ? actorsOf(node.machine).get(subject) : undefined
    return { id, state: node.id, subject, ...(inline && { fingerprint: shortHash(describeLogic(inline)) }) }
  }),
)
