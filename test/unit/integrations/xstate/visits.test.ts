/** Compares the states whose time restarts with the entry actions that XState runs, on generated machines. */
import { expect, test, vi } from 'vitest'
import { type AnyMachineSnapshot, createActor, fromPromise, SimulatedClock } from 'xstate'
import { activeNodesOf, selectedTransitionsOf } from '#dist/src/integrations/xstate/internals.js'
import { statesOf } from '#dist/src/integrations/xstate/structure.js'
import { VisitTracker } from '#dist/src/integrations/xstate/visit-tracker.js'
import { EVENTS, generateMachine } from '../../../api/machines/differential/generator.ts'

const idsOf = (snapshot: AnyMachineSnapshot): string[] =>
  activeNodesOf(snapshot).flatMap(({ id, parent }) => (parent ? id : []))

test('a visit continues unless XState has entered its state', () => {
  // XState warns about each event for a stopped child.
  vi.spyOn(console, 'warn').mockImplementation(() => {})
  for (let seed = 1; seed <= 150; seed += 1) {
    const machine = generateMachine(seed, { promise: fromPromise(() => new Promise(() => {})), count: () => {} })
    const entered = new Set<string>()
    for (const [id, node] of statesOf(machine)) node.entry.push(() => entered.add(id))
    const actor = createActor(machine, { clock: new SimulatedClock(), input: 'm' })
    actor.subscribe({ error: () => {} })
    actor.start()
    for (const type of [...EVENTS, ...EVENTS.toReversed(), ...EVENTS]) {
      const [tracker, states] = [new VisitTracker(1), idsOf(actor.getSnapshot())]
      tracker.restore(actor.getSnapshot(), {} as never, {
        status: 'active',
        states,
        visits: states.map(() => ({ at: 0 })),
      })
      entered.clear()
      const inspection = actor.system.inspect((event) => {
        if (event.type === '@xstate.microstep' && event.actorRef === actor)
          tracker.onStep(selectedTransitionsOf(event), event.snapshot as AnyMachineSnapshot)
      })
      actor.send({ type, amount: seed % 10 })
      inspection.unsubscribe()
      if (actor.getSnapshot().status !== 'active') break
      const active = idsOf(actor.getSnapshot())
      expect(
        active.filter((id) => !tracker.isContinuing(id)),
        `seed ${seed}`,
      ).toEqual(active.filter((id) => entered.has(id)))
    }
  }
})
