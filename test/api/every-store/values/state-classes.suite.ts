/** Tests that a state or a context never silently loses the methods of a class that its definition does not list. */
import { defineEntity, handleEntity, retry } from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { expect, it } from 'vitest'
import { assign, createMachine } from 'xstate'
import type { SuiteContext } from '../../../support/suites/harness.ts'

class Amount {
  constructor(readonly cents = 80) {}
  toJSON(): string {
    return String(this.cents)
  }
}

class Card {
  spent = 0
  get isOver(): boolean {
    return this.spent >= 100
  }
}

class Counter {
  count = 0
  add = (): number => ++this.count
}

class Basket extends Map<string, number> {
  total(): number {
    return this.size
  }
}

class Address {
  constructor(readonly city: unknown = 'Oslo') {}
}

class Listed {
  id = 1
}

/** Each value, with the class that it would lose. */
const CASES: readonly (readonly [value: unknown, lost: string | null])[] = [
  [new TypeError('kept'), null],
  [new Address(), null],
  [new Amount(), 'Amount'],
  [new Card(), 'Card'],
  [new Counter(), 'Counter'],
  [new Basket(), 'Basket'],
  [new Address([new Amount()]), 'Amount'],
]
const OUTCOMES = CASES.map(([, lost]) =>
  lost === null
    ? { state: 'completed' }
    : {
        state: 'dlq',
        attempts: 1,
        lastFailure: { message: expect.stringContaining(`${lost} would lose its methods`) },
      },
)

export function stateClassesSuite({ harness }: SuiteContext): void {
  it.each([{}, { classes: [Listed] }])('dead-letters the message of an entity with %o', async (options) => {
    const hf = await harness().connect()
    const box = defineEntity<{ value?: unknown }, { put: number }>('box', { initial: () => ({}), ...options })
    const ref = hf.entity(box, 'k')
    const jobs = await Promise.all(CASES.map((_, index) => ref.send('put', index)))
    const handler = handleEntity(box, {
      put: (index, ctx) => void Object.assign(ctx.state, { value: CASES[index]?.[0] }),
    })
    await hf.runUntilEmpty({ handlers: [handler] })
    expect(await Promise.all(jobs.map(({ id }) => hf.get(id)))).toMatchObject(OUTCOMES)
    expect(await ref.state()).toEqual({ value: { city: 'Oslo' } })
  })

  it('dead-letters the event of a machine, rejects an import, and postpones it if migrate is at fault', async () => {
    const hf = await harness().connect()
    const machine = createMachine({
      on: { PUT: { actions: assign(({ event }) => ({ value: CASES[event.index]?.[0] })) } },
    })
    const box = defineMachine('box', machine, { retry: retry.none() })
    const actor = durableActor(hf, box, 'k')
    await actor.start()
    const jobs = await Promise.all(CASES.map((_, index) => actor.send({ type: 'PUT', index })))
    await hf.runUntilEmpty({ handlers: [handleMachine(box)] })
    expect(await Promise.all(jobs.map(({ id }) => hf.get(id)))).toMatchObject(OUTCOMES)
    expect((await actor.getSnapshot())?.context).toEqual({ value: { city: 'Oslo' } })

    const snapshot = { status: 'active', value: {}, context: { card: new Card() }, children: {} } as const
    await expect(durableActor(hf, box, 'imported').start(undefined, { snapshot })).rejects.toThrow('Card would lose')

    const { id } = await actor.send({ type: 'PUT', index: 1 })
    const next = defineMachine('box', machine, { version: 2, migrate: (old) => ({ ...old, context: new Card() }) })
    await hf.runUntilEmpty({ handlers: [handleMachine(next)] })
    expect(await hf.get(id)).toMatchObject({ state: 'scheduled', attempts: 0 })
  })
}
