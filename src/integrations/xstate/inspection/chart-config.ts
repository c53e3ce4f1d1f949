/** Rebuilds an XState machine from the chart that a worker has published. It has the names, but none of the code. */
import { type AnyStateMachine, createMachine, type StateValue } from 'xstate'
import type { ChartState, ChartTransition } from '../../../rules/entities/machine-chart.ts'

export function machineOf(root: ChartState): AnyStateMachine {
  const targets = new Map(targetsOf(root, []))
  const toTransition = ({ targets: ids, guard }: ChartTransition): object => ({
    ...(ids.length > 0 && { target: ids.map((id) => targets.get(id)) }),
    ...(guard !== undefined && { guard }),
  })
  const grouped = (all: readonly ChartTransition[], keyOf: (each: ChartTransition) => string): object => {
    const keys = [...new Set(all.map(keyOf))]
    return Object.fromEntries(keys.map((key) => [key, all.filter((each) => keyOf(each) === key).map(toTransition)]))
  }
  const toConfig = ({ id, type, isDeep, invokes, transitions, states }: ChartState): object => {
    const always = transitions.filter(({ on }) => on === '')
    const delayed = transitions.filter(({ delay }) => delay !== undefined)
    const others = transitions.filter(({ on, delay }) => on !== '' && delay === undefined)
    return {
      id,
      type,
      ...(type === 'compound' && { initial: states.find(({ isInitial }) => isInitial)?.key }),
      ...(isDeep && { history: 'deep' }),
      ...(invokes.length > 0 && { invoke: invokes.map((src) => ({ src })) }),
      ...(others.length > 0 && { on: grouped(others, ({ on }) => on) }),
      ...(delayed.length > 0 && { after: grouped(delayed, ({ delay }) => String(delay)) }),
      ...(always.length > 0 && { always: always.map(toTransition) }),
      ...(states.length > 0 && { states: Object.fromEntries(states.map((child) => [child.key, toConfig(child)])) }),
    }
  }
  return createMachine(toConfig(root) as never)
}

/** Addresses each state by its path from the root. XState reads a dot as a separator unless it is escaped. */
function targetsOf(state: ChartState, above: readonly string[]): readonly (readonly [id: string, target: string])[] {
  const path = [...above, (above.length === 0 ? state.id : state.key).replace(/[\\.]/g, '\\$&')]
  return [[state.id, `#${path.join('.')}`], ...state.states.flatMap((child) => targetsOf(child, path))]
}

/** Returns XState's state value for the ids of the active states. */
export function stateValueOf({ type, states }: ChartState, activeIds: readonly string[]): StateValue {
  const active = states.filter(({ id }) => activeIds.includes(id))
  if (type === 'compound' && active[0]?.states.length === 0) return active[0].key
  return Object.fromEntries(active.map((child) => [child.key, stateValueOf(child, activeIds)]))
}

/** False if the value names a state that the chart lacks, as after a deployment. */
export function hasStateValue({ states }: ChartState, value: unknown): boolean {
  const entries = typeof value === 'string' ? [[value, {}] as const] : Object.entries(Object(value))
  return entries.every(([name, below]) => states.some((child) => child.key === name && hasStateValue(child, below)))
}
