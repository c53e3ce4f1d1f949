/** `defineMachine`: an entity definition whose state is the snapshot of an XState machine. */

import type { AnyStateMachine } from 'xstate'
import { invalidArgument } from '../../core/errors.ts'
import { refuseUnknown, show } from '../../core/options/config.ts'
import type { Method } from '../../core/options/method.ts'
import type { Unset } from '../../core/options/unset.ts'
import {
  defineEntity,
  type EntityDefinition,
  type EntityOptions,
  HAS_EVENT,
  parseFunction,
} from '../../definitions/entity.ts'
import { type ChartSource, isSendable, type MachineChart } from '../../rules/entities/machine-chart.ts'
import type { StoredSnapshot } from '../../rules/entities/machine-state.ts'
import { chartOf } from './chart.ts'
import type { ContextOf, EventOf, MachineLike } from './portable-types.ts'
import { hasEvent, isMachine } from './structure.ts'
import type { ErrorClass } from './values.ts'
import { requireSupportedVersion } from './version.ts'

/** Options of `defineMachine()`. The options that it shares with `defineEntity()` apply to each event. */
export interface MachineOptions<Context = unknown>
  extends Omit<EntityOptions, 'initial' | 'state' | 'messages' | 'migrate' | 'workflow'> {
  /**
   * Converts a stored snapshot that has an earlier version, or that does not fit the machine. The timers and
   * invocations of a renamed state continue. It may be called several times, so it must have no side effects. A move is
   * a rename if the old state is gone and the target is new. An `after` restarts if its delay or its first target has
   * changed. An inline logic is recognized by the text of its function, so name it in `setup()` if a bundler rewrites
   * that text, or if one function creates several logics.
   */
  migrate?:
    | Method<
        (
          snapshot: StoredSnapshot<Context>,
          fromVersion: number,
        ) => StoredSnapshot<Context> | Promise<StoredSnapshot<Context>>
      >
    | Unset
  /** The error classes to restore. Any other error is a plain `Error`, until a guard or action tests it with `instanceof`. */
  readonly errors?: readonly ErrorClass[] | Unset
}

/** A machine definition, as returned by `defineMachine()`. It is also an entity definition, whose messages are events. */
export interface MachineDefinition<Machine extends MachineLike = AnyStateMachine>
  extends EntityDefinition<unknown, { [Event in EventOf<Machine> as Event['type']]: Omit<Event, 'type'> }>,
    ChartSource {
  /** The XState machine. */
  readonly machine: Machine
  /** The `migrate` option, or null. */
  readonly migrateSnapshot: NonNullable<MachineOptions['migrate']> | null
  /** The `errors` option. */
  readonly errors: readonly ErrorClass[]
}

export const MACHINE_OPTIONS = new Set([
  ...['queue', 'retry', 'timeout', 'progressTimeout', 'maxCrashes', 'keepResult', 'lease', 'onDead', 'onCancelled'],
  ...['version', 'migrate', 'errors', 'classes', 'idle', 'concurrencyKey', 'holdSequence'],
])

/**
 * Defines a durable machine, with one instance per key. Throws INVALID_NAME, INVALID_DURATION or INVALID_ARGUMENT, and
 * UNSUPPORTED for a machine of XState before 5.19.
 */
export function defineMachine<Machine extends MachineLike>(
  name: string,
  machine: Machine,
  options?: MachineOptions<ContextOf<NoInfer<Machine>>>,
): MachineDefinition<Machine>
export function defineMachine(name: string, machine: unknown, options: MachineOptions = {}): MachineDefinition {
  requireSupportedVersion(machine)
  if (!isMachine(machine))
    throw invalidArgument('machine', `expected a machine from createMachine() of XState 5; got ${show(machine)}`)
  refuseUnknown(options, MACHINE_OPTIONS, `defineMachine('${name}')`)
  const { migrate, errors = [], ...entityOptions } = options
  if (!Array.isArray(errors) || !errors.every((each) => typeof each === 'function' && each.prototype !== undefined))
    throw invalidArgument('errors', `expected an array of error classes; got ${show(errors)}`)
  const ambiguous = errors.find((each) => errors.some((other) => other !== each && other.name === each.name))
  if (ambiguous !== undefined)
    throw invalidArgument(
      'errors',
      `two classes are named ${show(ambiguous.name)}, and only the name is stored. Rename one`,
    )
  return Object.freeze({
    // The state records its own version, and `fitState` converts it.
    ...defineEntity<unknown, never>(name, { ...entityOptions, initial: () => null, migrate: (state) => state }),
    machine,
    migrateSnapshot: migrate === undefined ? null : parseFunction(migrate, 'migrate', '(snapshot) => snapshot'),
    errors: [...errors],
    [HAS_EVENT]: (type: string) => isSendable(type) && hasEvent(machine, type),
    // `handleMachine` copies the definition with another machine, which may have more child machines.
    toChart(this: MachineDefinition): MachineChart {
      return chartOf(this.machine)
    },
  })
}

export const isMachineDefinition = (value: unknown): value is MachineDefinition =>
  isMachine(Object(value).machine) && 'migrateSnapshot' in Object(value)

export function requireMachineDefinition(value: unknown): MachineDefinition {
  if (isMachineDefinition(value)) return value
  throw invalidArgument('definition', `expected a machine definition from defineMachine(); got ${show(value)}`)
}
