/** Runs typical machines on a worker and in XState, and compares their snapshots after every step. */

import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { expect, test } from 'vitest'
import { type AnyActorRef, type AnyMachineSnapshot, createActor, SimulatedClock } from 'xstate'
import { CrashingWorker } from './differential/crashing-worker.ts'
import { EXAMPLES, MINUTE } from './examples.ts'

/** Replaces actors with their snapshots, because generated ids differ. */
function toData(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(toData)
  if ('sessionId' in Object(value)) {
    const actor = value as AnyActorRef
    return actor._parent === undefined ? 'the root' : describeSnapshot(actor.getSnapshot())
  }
  if (value?.constructor !== Object) return value
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, toData(member)]))
}

const describeSnapshot = ({ status, value, context, output, tags, children }: AnyMachineSnapshot): unknown =>
  toData({ status, value, context, output, tags: [...(tags ?? [])], children: Object.values(children ?? {}) })

test.each(Object.entries(EXAMPLES))('runs unchanged: %s', async (_, { machine, input, steps, expected }) => {
  const definition = defineMachine('example', machine)
  const worker = new CrashingWorker([handleMachine(definition)], 'never', () => {})
  const actor = durableActor(await worker.client, definition, 'key')
  const clock = new SimulatedClock()
  const reference = createActor(machine, { clock, input }).start()
  const compare = async (sending?: Promise<unknown>): Promise<void> => {
    await Promise.all([sending, worker.runUntilIdle(MINUTE / 2)])
    // Fires the timers without a delay.
    clock.increment(0)
    expect(describeSnapshot(await actor.getSnapshot())).toEqual(describeSnapshot(reference.getSnapshot()))
  }
  await compare(actor.start(input))
  for (const step of steps)
    if (typeof step === 'number') {
      clock.increment(step * MINUTE)
      worker.world.block(step * MINUTE)
      await compare()
    } else {
      const event = typeof step === 'string' ? { type: step } : step
      reference.send(event)
      await compare(actor.send(event))
    }
  expect(describeSnapshot(await actor.getSnapshot())).toMatchObject(expected)
})
