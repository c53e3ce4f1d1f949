/** Describes a machine and its child machines as plain data. The result has names, but no context or parameters. */
import type { AnyStateMachine, AnyStateNode, AnyTransitionDefinition } from 'xstate'
import type { ChartMachine, ChartState, ChartTransition, MachineChart } from '../../rules/entities/machine-chart.ts'
import { actorsOf, isGeneratedName, isMachine } from './structure.ts'

export function chartOf(root: AnyStateMachine): MachineChart {
  const machines = [root]
  const chart: ChartMachine[] = []
  for (const machine of machines) {
    const children = [...actorsOf(machine)].flatMap(([src, logic]) => {
      if (!isMachine(logic)) return []
      if (!machines.includes(logic)) machines.push(logic)
      return { src, index: machines.indexOf(logic) }
    })
    chart.push({ root: toState(machine.root), children })
  }
  return chart
}

function toState(node: AnyStateNode): ChartState {
  const { id, key, type, parent } = node
  return {
    id,
    key,
    type,
    ...(parent?.type === 'compound' && parent.initial.target.includes(node) && { isInitial: true }),
    ...(node.history === 'deep' && { isDeep: true }),
    invokes: node.invoke.map((_, index) => invokeName(node, index)),
    transitions: [...node.transitions.values(), node.always ?? []].flat().map((each) => toTransition(node, each)),
    states: Object.values(node.states).map(toState),
  }
}

function invokeName(node: AnyStateNode, index: number): string {
  const src = String(node.invoke[index]?.src)
  return isGeneratedName(src) ? ([node.config.invoke].flat()[index]?.id ?? 'actor') : src
}

function toTransition(node: AnyStateNode, transition: AnyTransitionDefinition): ChartTransition {
  const { eventType: on, target = [], guard, actions } = transition
  const delay = node.after.find(({ eventType }) => eventType === on)?.delay
  const label = labelOf(node, on)
  return {
    on,
    ...(delay !== undefined && { delay: typeof delay === 'number' ? delay : String(delay) }),
    ...(label !== null && { label }),
    targets: target.map(({ id }) => id),
    ...(guard !== undefined && { guard: guardName(guard) }),
    ...(target.length === 0 && actions.length === 0 && { isForbidden: true }),
  }
}

function labelOf(node: AnyStateNode, on: string): string | null {
  if (on === '') return 'always'
  if (on === `xstate.done.state.${node.id}`) return node.type === 'parallel' ? 'all done' : 'done'
  const [, outcome, actor] = /^xstate\.(done|error|snapshot)\.(?:actor\.)?(.*)$/s.exec(on) ?? []
  const index = node.invoke.findIndex(({ id }) => id === actor)
  return index === -1 ? null : `${invokeName(node, index)} ${outcome}`
}

/** `and`, `or` and `not` return functions that list their operands. */
export function guardName(guard: unknown): string {
  if (typeof guard === 'string') return guard
  const { type, name, guards } = Object(guard)
  return Array.isArray(guards) ? `${name}(${guards.map(guardName).join(', ')})` : String(type ?? (name || 'guard'))
}
