/** Finding instances by their time in a state, and sending one event to all of them. */
import { defineEntity } from 'holdfast'
import { defineMachine, durableActor, handleMachine, type MachineOptions, sendToAll } from 'holdfast/xstate'
import { expect, it } from 'vitest'
import { type AnyStateMachine, createMachine } from 'xstate'
import { clientInternals } from '#dist/src/client/client-internals.js'
import { HOUR, MINUTE } from '../../support/deduplication.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

export function stateVisitsSuite({ harness }: SuiteContext): void {
  /** Starts instances in `paying`. `passTime` skips an hour, and returns a time just before the new present. */
  async function setUp(keys: readonly string[]) {
    const hf = await harness().connect()
    const reminded: string[] = []
    const define = (paying: string, options: MachineOptions = {}) =>
      defineMachine<AnyStateMachine>(
        'order',
        createMachine({
          initial: paying,
          on: { REMIND: { actions: ({ self }) => void reminded.push(self.id) } },
          states: {
            [paying]: {
              type: 'parallel',
              on: { AGAIN: { target: paying, reenter: true }, RESET: paying, HOLD: 'held', BOUNCE: 'bouncing' },
              states: {
                card: { initial: 'asked', states: { asked: { on: { NEXT: 'answered' } }, answered: {} } },
                fraud: { initial: 'checking', states: { checking: { id: 'custom' } } },
              },
            },
            bouncing: { always: paying },
            held: {},
          },
        }),
        options,
      )
    const order = define('paying')
    const drain = (definition = order) => hf.runUntilEmpty({ handlers: [handleMachine(definition)] })
    const send = (key: string, type: string) => durableActor(hf, order, key).send({ type })
    for (const key of keys) await durableActor(hf, order, key).start(undefined)
    await drain()
    const passTime = async (): Promise<Date> => {
      await harness().advance(HOUR + MINUTE)
      return new Date((await clientInternals(hf).engine.backend.ask('entity.get', { queries: [] })).nowMs - MINUTE)
    }
    return { hf, order, define, drain, send, passTime, reminded }
  }

  it('restarts the time of exactly the states that a transition enters, when a worker takes it', async () => {
    const events = ['AGAIN', 'BOUNCE', 'HOLD', 'IGNORED', 'NEXT', 'REMIND', 'RESET']
    const { hf, order, drain, send, passTime } = await setUp(events)
    for (const type of events) await send(type, type)
    const enteredBefore = await passTime()
    await drain()
    const oldIn = async (state: string) => (await hf.entities(order, { state, enteredBefore })).keys
    expect(await oldIn('paying')).toEqual(['IGNORED', 'NEXT', 'REMIND', 'RESET'])
    expect(await oldIn('paying.fraud.checking')).toEqual(['IGNORED', 'NEXT', 'REMIND'])
    expect(await oldIn('#custom')).toEqual(['IGNORED', 'NEXT', 'REMIND'])
    expect([await oldIn('answered'), await oldIn('held')]).toEqual([[], []])
    const page = await hf.entities(order, { state: 'paying', limit: 4 })
    expect(await hf.entities(order, { state: 'paying', cursor: page.cursor })).toEqual({
      keys: ['REMIND', 'RESET'],
      cursor: null,
      looked: 2,
    })
    await expect(oldIn('payng')).rejects.toThrow('has no state')
    await expect(hf.entities(order, { enteredBefore })).rejects.toThrow('state: is required')
    await expect(hf.entities(defineEntity('cart', { initial: () => 0 }), { state: 'a' })).rejects.toThrow(
      'plain entity',
    )
  })

  it('delivers a repeated bulk event once, and only to the instances that have stayed', async () => {
    const { hf, order, drain, send, passTime, reminded } = await setUp(['deleted', 'left', 'returned', 'stayed'])
    const filter = { state: 'paying', enteredBefore: await passTime() }
    const remind = async (more = {}) => (await sendToAll(hf, order, { type: 'REMIND' }, { ...filter, ...more })).sent
    await Promise.all([send('left', 'HOLD'), send('returned', 'BOUNCE'), send('stayed', 'NEXT')])
    await durableActor(hf, order, 'deleted').delete()
    expect([await remind(), await remind()]).toEqual([4, 4])
    await drain()
    expect([reminded, await remind(), (await hf.list({ state: 'dlq' })).jobs]).toEqual([['stayed'], 0, []])
    await expect(remind({ idempotencyKey: 'b', signal: AbortSignal.abort('stop') })).rejects.toBe('stop')
    await remind({ idempotencyKey: 'c' })
    await drain()
    expect(reminded).toEqual(['stayed', 'stayed'])
  })

  it('keeps the time of a renamed state, and treats a move by migrate as an entry', async () => {
    const { hf, order, define, drain, passTime, reminded } = await setUp(['a'])
    const enteredBefore = await passTime()
    const renamed = define('charging', { version: 2, migrate: (snapshot) => ({ ...snapshot, value: 'charging' }) })
    await sendToAll(hf, order, { type: 'REMIND' }, { state: 'paying' })
    await drain(renamed)
    expect((await hf.entities(renamed, { state: 'charging', enteredBefore })).keys).toEqual(['a'])
    const moved = define('charging', { version: 3, migrate: (snapshot) => ({ ...snapshot, value: 'held' }) })
    await sendToAll(hf, renamed, { type: 'REMIND' }, { state: 'charging', idempotencyKey: 'second' })
    await drain(moved)
    expect((await hf.entities(moved, { state: 'held', enteredBefore })).keys).toEqual([])
    expect([(await hf.entities(moved, { state: 'held' })).keys, reminded]).toEqual([['a'], ['a']])
  })
}
