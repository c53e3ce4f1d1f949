/** The formats of `holdfast machine --module`. The command loads this file on demand. */
import type { AnyStateMachine } from 'xstate'
import type { ChartMachine, ChartState } from '../../../rules/entities/machine-chart.ts'
import { chartOf } from '../chart.ts'
import { isMachine } from '../structure.ts'
import { toConfig } from './config.ts'
import { toMermaid } from './mermaid.ts'
import { toSvg } from './svg.ts'

const rootOf = (machine: AnyStateMachine): ChartState => (chartOf(machine)[0] as ChartMachine).root

/** The command line removes these characters from its output, which would rename a state or an event. */
const escapeInvisible = (json: string): string =>
  json.replace(
    /[\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )

export const EXPORTERS = {
  mermaid: (machine: AnyStateMachine): string => toMermaid(rootOf(machine)),
  svg: (machine: AnyStateMachine): string => toSvg(rootOf(machine)),
  xstate: (machine: AnyStateMachine): string => escapeInvisible(JSON.stringify(toConfig(machine.root), null, 2)),
}

/** Returns the exports that are a machine, its definition or its handler. */
export function machinesOf(exports: object): ReadonlyMap<string, AnyStateMachine> {
  const find = (members: object): (readonly [string, AnyStateMachine])[] =>
    Object.entries(members).flatMap(([name, value]) => {
      const machine = [value, value?.machine, value?.entity?.machine].find(isMachine)
      return machine === undefined ? [] : [[name, machine]]
    })
  const found = find(exports)
  // The exports of a CommonJS module may be visible only through `default`.
  return new Map(found.length > 0 ? found : find(Object(Reflect.get(exports, 'default'))))
}
