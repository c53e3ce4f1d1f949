/** Exports a machine as JSON for `createMachine` and Stately's editor. Code becomes names, and data is left out. */
import type { AnyStateNode } from 'xstate'
import { guardName } from '../chart.ts'

type Convert = (value: unknown) => unknown

/** XState accepts one item wherever it accepts a list. */
const oneOrMany =
  (convert: Convert): Convert =>
  (value) =>
    Array.isArray(value) ? value.map(convert) : convert(value)

const eachValue =
  (convert: Convert): Convert =>
  (record) =>
    Object.fromEntries(Object.entries(Object(record)).map(([key, value]) => [key, convert(value)]))

/** Copies the members that have a converter. */
function pick(config: unknown, converters: Readonly<Record<string, Convert>>): object {
  const source = Object(config)
  const present = Object.entries(converters).filter(([key]) => source[key] !== undefined)
  return Object.fromEntries(present.map(([key, convert]) => [key, convert(source[key])]))
}

const same: Convert = (value) => value
const actions = oneOrMany((action) =>
  typeof action === 'string' ? action : (Object(action).type ?? (Object(action).name || 'action')),
)
/** A forbidden transition is `undefined`, which JSON would drop. It becomes `{}`, which means the same. */
const transitions = oneOrMany((transition) =>
  typeof transition === 'string'
    ? transition
    : pick(transition, { target: same, guard: guardName, actions, reenter: same, description: same }),
)
const invocations = oneOrMany((invoke) =>
  pick(invoke, {
    ...{ id: same, systemId: same, onDone: transitions, onError: transitions, onSnapshot: transitions },
    src: (src) => (typeof src === 'string' ? src : (Object(invoke).id ?? Object(src).id ?? 'actor')),
  }),
)

export const toConfig = (node: AnyStateNode): object =>
  pick(node.config, {
    ...{ id: same, type: same, description: same, tags: same, history: same, target: same, initial: transitions },
    ...{ entry: actions, exit: actions, invoke: invocations, route: transitions },
    ...{ on: eachValue(transitions), after: eachValue(transitions), always: transitions, onDone: transitions },
    states: () => eachValue((child) => toConfig(child as AnyStateNode))(node.states),
  })
