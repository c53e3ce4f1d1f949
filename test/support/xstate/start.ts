/** Starts a test instance from the configuration of a machine with the id `m`. */

import {
  defineMachine,
  type MachineOptions,
  type MachineTest,
  type TestMachineOptions,
  testMachine,
} from 'holdfast/xstate'
import { type AnyActorLogic, createMachine, fromPromise } from 'xstate'

export const unstubbed = (): AnyActorLogic => fromPromise(() => Promise.reject(new Error('the real promise has run')))

export type Config = Parameters<typeof createMachine>[0]

/** The first state is the initial one. */
export const states = (byKey: Record<string, Config>): Config => ({ initial: Object.keys(byKey)[0], states: byKey })

/** The machine can use the promises `charge` and `refund`, and the delay `grace` of 500 ms. */
export function start(
  config: Config,
  options: TestMachineOptions = {},
  definition: MachineOptions = {},
): Promise<MachineTest> {
  const implementations = { actors: { charge: unstubbed(), refund: unstubbed() }, delays: { grace: 500 } }
  return testMachine(
    defineMachine('order', createMachine({ id: 'm', ...config }, implementations), definition),
    options,
  )
}
