/** The machines and values that are rejected, and the errors that a machine throws or stores. */

import { defineMachine, handleMachine, testMachine } from 'holdfast/xstate'
import { describe, expect, test } from 'vitest'
import {
  assign,
  createActor,
  createMachine,
  emit,
  enqueueActions,
  forwardTo,
  fromCallback,
  fromEventObservable,
  fromObservable,
  fromTransition,
  raise,
  sendTo,
  spawnChild,
} from 'xstate'
import { start, states, unstubbed } from '../../support/xstate/start.ts'

const errorWith = (code: string, text: string): unknown =>
  expect.objectContaining({ code, message: expect.stringContaining(text) })
const fail = (): never => {
  throw new Error('a bug')
}

describe('definitions', () => {
  test.each([
    ['a callback', fromCallback(fail)],
    ['an observable', fromObservable(fail)],
    ['an event observable', fromEventObservable(fail)],
    ['a logic with a start function', { ...fromTransition(fail, 0), start: fail }],
  ])('reject %s wherever it is used', (_, socket) => {
    const named = createMachine({}, { actors: { socket } })
    for (const [machine, name] of [
      [named, 'socket'],
      [createMachine({ invoke: { src: named } }), 'socket'],
      [createMachine({ id: 'm', invoke: { src: socket } }), 'xstate.invoke.0.m'],
      [
        createMachine({ id: 'm', initial: { target: 'a', actions: spawnChild(socket) }, states: { a: {} } }),
        'xstate.spawn.0.m',
      ],
    ] as const)
      expect(() => handleMachine(defineMachine('order', machine))).toThrow(errorWith('UNSUPPORTED', `'${name}'`))
  })

  test.each([
    ["no logic for 'missing'", createMachine({ invoke: { src: 'missing' } }), {}],
    ['expected a machine', {}, {}],
    ['migrate', createMachine({}), { migrate: 1 }],
    ['error classes', createMachine({}), { errors: [() => {}] }],
    ['two classes', createMachine({}), { errors: [0, 1].map(() => class Declined extends Error {}) }],
  ])('report: %s', (text, machine, options) => {
    expect(() => handleMachine(defineMachine('order', machine, options))).toThrow(errorWith('INVALID_ARGUMENT', text))
  })
})

// Guarantees: Y9
describe('an event fails and changes nothing', () => {
  const cycle: Record<string, unknown> = {}
  cycle.self = cycle
  const deep = Array.from({ length: 50_000 }).reduce((inner) => [inner], [])
  const store = (value: unknown): object => ({ actions: assign(() => ({ value })) })
  const spawning = (logic: never): object => ({ actions: assign({ child: ({ spawn }) => spawn(logic) }) })
  const manyTimers = enqueueActions(({ enqueue }) => {
    for (let delay = 0; delay <= 1_000; delay += 1) enqueue.raise({ type: 'LATER' }, { delay })
  })
  const bug = { message: expect.stringContaining('a bug') }

  test.each([
    ['an action throws', { actions: fail }, bug],
    ['an asynchronous action rejects', { actions: async () => fail() }, bug],
    ['a guard throws', { guard: fail }, bug],
    ['a child throws without onError', { actions: spawnChild(createMachine({ entry: fail })) }, bug],
    ['the context has a function', store(fail), errorWith('INVALID_PAYLOAD', 'context.value')],
    ['the context has a cycle', store(cycle), errorWith('INVALID_PAYLOAD', 'context.value')],
    ['the context is too deep', store(deep), errorWith('INVALID_PAYLOAD', 'context.value')],
    ['the context is too large', store('x'.repeat(2 ** 24)), { code: 'PAYLOAD_TOO_LARGE' }],
    [
      'the context has an outside actor',
      store(createActor(createMachine({}))),
      errorWith('UNSUPPORTED', 'does not belong'),
    ],
    ['it spawns an unnamed machine', spawning(createMachine({})), errorWith('UNSUPPORTED', 'without a name')],
    ['it spawns a callback', spawning(fromCallback(fail)), errorWith('UNSUPPORTED', 'fromCallback')],
    [
      'it spawns an unknown name',
      { actions: enqueueActions(({ enqueue }) => enqueue.spawnChild('missing')) },
      errorWith('UNSUPPORTED', 'no logic'),
    ],
    [
      'a delay is not finite',
      { actions: raise({ type: 'LATER' }, { delay: Number.NaN }) },
      errorWith('INVALID_ARGUMENT', '10 years'),
    ],
    ['it sets too many timers', { actions: manyTimers }, errorWith('INVALID_ARGUMENT', '1000 delayed events')],
  ])('if %s', async (_, transition, error) => {
    const instance = await start(
      states({
        idle: { exit: emit({ type: 'left' }), after: { 10: 'busy' }, on: { GO: { target: 'busy', ...transition } } },
        busy: { invoke: { src: 'charge' } },
      }),
    )
    const before = instance.save()
    await expect(instance.send({ type: 'GO' })).rejects.toMatchObject(error)
    expect([instance.save(), instance.emitted]).toEqual([before, []])
    expect((await instance.advance(10)).value).toBe('busy')
  })

  test.each([
    ['always', states({ a: { on: { GO: 'b' } }, b: { always: { actions: assign({}) } } })],
    ['sendTo', { on: { GO: { actions: sendTo(({ self }) => self, { type: 'GO' }) } } }],
  ])('if it starts an endless cycle of %s', async (_, config) => {
    await expect((await start(config)).send({ type: 'GO' })).rejects.toEqual(
      errorWith('INVALID_STATE', "cycle through 'm"),
    )
  })

  test('if XState reaches a wrong state value through the history of an ancestor', async () => {
    const regions = { left: { on: { GO: 'last' } }, right: {}, last: { type: 'history' } }
    const instance = await start(states({ first: { always: 'both' }, both: { type: 'parallel', states: regions } }))
    await expect(instance.send({ type: 'GO' })).rejects.toEqual(errorWith('INVALID_STATE', 'without its parent'))
  })

  test('if its type is reserved', async () => {
    await expect((await start({})).send({ type: 'xstate.done.actor.charge' })).rejects.toThrow('reserved')
  })
})

test('the error of a child goes to onError, and stops the timers and promises of its descendants', async () => {
  const grandchild = createMachine({ after: { 10: {} }, invoke: { src: unstubbed() } })
  const child = createMachine({ invoke: { src: grandchild }, on: { GO: { actions: fail } } })
  const onError = { actions: assign({ reason: ({ event }) => event.error.message }) }
  const instance = await start({
    invoke: { id: 'child', src: child, onError },
    on: { GO: { actions: forwardTo('child') } },
  })
  expect((await instance.send({ type: 'GO' })).context).toEqual({ reason: 'a bug' })
  expect([instance.timers, instance.invocations]).toEqual([[], []])
})

test('a rejection without onError ends the instance, and keeps the classes of nested errors', async () => {
  class Declined extends Error {
    readonly code = 51
  }
  class Unlisted extends TypeError {}
  const instance = await start({ invoke: { src: 'charge' }, after: { 10: {} } }, {}, { errors: [Declined] })
  await instance.reject('charge', new AggregateError([new Declined('no funds', { cause: new Unlisted('inner') })]))
  const { status, error } = await instance.send({ type: 'IGNORED' })
  expect([status, instance.timers]).toEqual(['error', []])
  expect([error, error.errors[0], error.errors[0].cause].map((each) => each.constructor)).toEqual([
    AggregateError,
    Declined,
    TypeError,
  ])
  expect(error.errors[0]).toMatchObject({ message: 'no funds', code: 51 })
})

test('data that looks like a marker stays data', async () => {
  const data = [{ holdfast$actor: 0 }, { holdfast$error: 'Error' }, { 'holdfast$:a': 1 }, { xstate$$type: 1, id: 'a' }]
  const instance = await start({ on: { SET: { actions: assign({ data: ({ event }) => event.data }) } } })
  await instance.send({ type: 'SET', data, holdfast$actor: 0 })
  expect((await instance.send({ type: 'OTHER' })).context).toStrictEqual({ data })
})

test('the root machine can name a logic that its descendants spawn by value', async () => {
  const leaf = createMachine(states({ young: { after: { 10: 'old' } }, old: {} }))
  const branch = createMachine({ context: ({ spawn }) => ({ leaf: spawn(leaf) }) })
  const tree = createMachine({ context: ({ spawn }) => ({ branch: spawn(branch) }) })
  const instance = await testMachine(defineMachine('tree', tree.provide({ actors: { branch, leaf } })))
  const reference = (await instance.advance(10)).context.branch.getSnapshot().context.leaf
  expect(reference.getSnapshot().value).toBe('old')
  expect(() => reference.send({ type: 'GO' })).toThrow('read-only')
})

describe('an error class that the definition does not list', () => {
  class PaymentError extends Error {}
  class CardDeclined extends PaymentError {
    get isFinal(): boolean {
      return true
    }
  }
  class Timeout extends Error {}
  const branches = (errorOf: (args: { context: { error?: unknown }; event: object }) => unknown) => {
    type Args = Parameters<typeof errorOf>[0]
    const isDeclined = (error: unknown): boolean => error instanceof CardDeclined && error.isFinal
    return [
      { guard: (args: Args) => errorOf(args) instanceof Timeout, target: 'timedOut' },
      { guard: (args: Args) => isDeclined(errorOf(args)), target: 'declined' },
      { guard: (args: Args) => errorOf(args) instanceof PaymentError, target: 'failed' },
      { target: 'other' },
    ]
  }
  const targets = { timedOut: {}, declined: {}, failed: {}, other: {} }

  test.each([
    [new CardDeclined(), 'declined'],
    [new PaymentError(), 'failed'],
    [new Error(), 'other'],
  ])('is recognized by a guard, also in a later event: %o', async (error, value) => {
    const onError = branches(({ event }) => Object(event).error)
    const atOnce = await start(states({ paying: { invoke: { src: 'charge', onError } }, ...targets }))
    expect((await atOnce.reject('charge', error)).value).toBe(value)

    const invoke = { src: 'charge', onError: { actions: assign(({ event }) => ({ error: event.error })) } }
    const on = { CHECK: branches(({ context }) => context.error) }
    const later = await start(states({ paying: { invoke, on }, ...targets }))
    await later.reject('charge', error)
    await later.send({ type: 'OTHER' })
    expect((await later.send({ type: 'CHECK' })).value).toBe(value)
    expect(Object.hasOwn(Error, Symbol.hasInstance)).toBe(false)
  })

  test('is not taken for a class of the same name with another base class', async () => {
    const twinOf = (Base: typeof Timeout) => class APIError extends Base {}
    const [Other, Thrown] = [twinOf(Timeout), twinOf(PaymentError)]
    const onError = [
      { guard: ({ event }: { event: object }) => Object(event).error instanceof Other, target: 'other' },
      { guard: ({ event }: { event: object }) => Object(event).error instanceof Thrown, target: 'failed' },
    ]
    const actor = await start(states({ paying: { invoke: { src: 'charge', onError } }, ...targets }))
    expect((await actor.reject('charge', new Thrown())).value).toBe('failed')
  })
})
