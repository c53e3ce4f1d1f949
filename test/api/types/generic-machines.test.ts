/** Checks that code which is generic in its machine can use XState's helper types. */
import type { DurableActor, MachineDefinition, MachineTest } from 'holdfast/xstate'
import { testMachine } from 'holdfast/xstate'
import { expectTypeOf, test } from 'vitest'
import {
  type AnyStateMachine,
  type EmittedFrom,
  type EventFromLogic,
  type InputFrom,
  type SnapshotFrom,
  setup,
} from 'xstate'

test('a generic function passes inputs and events, and gets snapshots and emitted events', () => {
  expectTypeOf(
    async <Machine extends AnyStateMachine>(
      definition: MachineDefinition<Machine>,
      actor: DurableActor<Machine>,
      input: InputFrom<NoInfer<Machine>>,
      event: EventFromLogic<Machine>,
    ): Promise<[SnapshotFrom<Machine>, readonly EmittedFrom<Machine>[]]> => {
      const instance: MachineTest<Machine> = await testMachine(definition, { input })
      await actor.send(event)
      return [await actor.waitFor((_: SnapshotFrom<Machine>) => true), instance.emitted]
    },
  ).toBeFunction()
})

test('the types without an argument accept a specific machine', () => {
  const machine = setup({ types: { events: {} as { type: 'PAY' } } }).createMachine({})
  expectTypeOf((definition: MachineDefinition<typeof machine>): MachineDefinition => definition).toBeFunction()
  expectTypeOf((actor: DurableActor<typeof machine>): DurableActor => actor).toBeFunction()
  expectTypeOf((instance: MachineTest<typeof machine>): MachineTest => instance).toBeFunction()
})
