/** A deployment renames a state in which 100 instances wait, each with a timer and an unfinished promise. */
import {
  defineMachine,
  durableActor,
  handleMachine,
  jobContext,
  type MachineDefinition,
  type MachineOptions,
} from 'holdfast/xstate'
import { expect, it } from 'vitest'
import { type AnyStateMachine, createMachine, fromPromise } from 'xstate'
import { HOUR, MINUTE } from '../../support/deduplication.ts'
import { rejection } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { captureWarnings } from '../../support/warnings.ts'

const OUTCOMES = ['paid', 'expired', 'cancelled']
/** The final state of each instance. The index is its key. */
const EXPECTED = Array.from({ length: 100 }, (_, key) => OUTCOMES[key % OUTCOMES.length])

function defineOrder(state: string, charges: number[], options: MachineOptions = {}): MachineDefinition {
  const src = fromPromise<void, number>(async ({ input: key, self }) => {
    await jobContext(self).step('charge', () => charges.push(key))
    await jobContext(self).sleep('settlement', EXPECTED[key] === 'paid' ? '10m' : '1d')
  })
  const invoke = { src, input: ({ self }: { self: { id: string } }) => Number(self.id), onDone: 'paid' }
  const waiting = { invoke, after: { [HOUR]: 'expired' }, on: { CANCEL: 'cancelled' } }
  const states = { [state]: waiting, paid: {}, expired: {}, cancelled: {} }
  return defineMachine<AnyStateMachine>('order', createMachine({ initial: state, states }), options)
}

const migrate: NonNullable<MachineOptions['migrate']> = (snapshot) =>
  snapshot.value === 'paying' ? { ...snapshot, value: 'charging' } : snapshot

export function renamedStateSuite({ harness }: SuiteContext): void {
  // Guarantees: Y10
  it.each(['at once', 'later'])('continues every instance when migrate is deployed %s', async (when) => {
    const { logger, withCode } = captureWarnings()
    const hf = await harness().connect({ logger })
    const charges: number[] = []
    const deploy = (order: MachineDefinition) =>
      hf.runUntilEmpty({ handlers: [handleMachine(order)], concurrency: 101 })
    const actorsOf = (order: MachineDefinition) => EXPECTED.map((_, key) => durableActor(hf, order, key))
    const original = defineOrder('paying', charges)
    await Promise.all(actorsOf(original).map((actor) => actor.start()))
    await deploy(original)
    await harness().advance(20 * MINUTE)
    await Promise.all(
      actorsOf(original).map((actor, key) => EXPECTED[key] === 'cancelled' && actor.send({ type: 'CANCEL' })),
    )

    if (when === 'later') {
      const broken = defineOrder('charging', charges, { version: 2 })
      await deploy(broken)
      const { code, message } = await rejection(durableActor(hf, broken, 0).getSnapshot())
      expect([code, message]).toEqual(['ENTITY_MISMATCH', expect.stringMatching(/no state 'paying'.*migrate/)])
      expect(withCode('ENTITY_MISMATCH').map(({ msg }) => msg)).toEqual([expect.stringContaining(message)])
    }

    const fixed = defineOrder('charging', charges, { version: 2, migrate })
    const valuesAfter = async (ms: number) => {
      await harness().advance(ms)
      await deploy(fixed)
      return Promise.all(actorsOf(fixed).map(async (actor) => (await actor.getSnapshot())?.value))
    }
    expect(await valuesAfter(35 * MINUTE)).toEqual(EXPECTED.map((value) => (value === 'expired' ? 'charging' : value)))
    expect(await valuesAfter(6 * MINUTE)).toEqual(EXPECTED)
    expect(charges.sort((left, right) => left - right)).toEqual([...EXPECTED.keys()])
    expect((await hf.stats()).counts).toMatchObject({ dlq: 0, scheduled: 0, waiting: 0 })
  })

  it.each([
    ['another delay', 2 * HOUR, 'expired', ['expired'], 120],
    ['a shorter delay', 10 * MINUTE, 'expired', ['expired'], 10],
    ['another target', HOUR, 'approved', ['expired', 'approved'], 60],
    ['the same timer', HOUR, 'expired', ['expired'], 20],
    ['a renamed target', HOUR, 'late', ['late'], 20],
    ['the old state kept', 2 * HOUR, 'expired', ['expired', 'paying'], 120],
  ])('continues a timer in a new state only if it is the same (%s)', async (_, delay, target, others, minutesLeft) => {
    const hf = await harness().connect()
    const deploy = async (initial: string, after: Record<number, string>, keys: string[], options: MachineOptions) => {
      const states = { [initial]: { after, on: { PING: {} } }, ...Object.fromEntries(keys.map((key) => [key, {}])) }
      const order = defineMachine<AnyStateMachine>('order', createMachine({ initial, states }), options)
      const actor = durableActor(hf, order, 'one')
      if (initial === 'paying') await actor.start(undefined)
      await actor.send({ type: 'PING' })
      await hf.runUntilEmpty({ handlers: [handleMachine(order)] })
      return (await actor.getSnapshot())?.value
    }
    const valueAfter = async (minutes: number) => {
      await harness().advance(minutes * MINUTE)
      return deploy('charging', { [delay]: target }, others, { version: 2, migrate })
    }
    expect(await deploy('paying', { [HOUR]: 'expired' }, ['expired'], {})).toBe('paying')
    expect(await valueAfter(40)).toBe('charging')
    expect(await valueAfter(minutesLeft - 1)).toBe('charging')
    expect(await valueAfter(2)).toBe(target)
  })
}
