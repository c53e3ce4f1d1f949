/** Continues a stored instance under a changed machine. */
import { defineJob } from 'holdfast'
import { fromJob, type MachineTest, type StoredSnapshot } from 'holdfast/xstate'
import { describe, expect, test } from 'vitest'
import { assign, createMachine, fromPromise, fromTransition, sendTo } from 'xstate'
import { type Config, start, states, unstubbed } from '../../support/xstate/start.ts'

type Migrate = (snapshot: StoredSnapshot) => StoredSnapshot

/** Runs the old machine for 100 ms, and then deploys the new one. */
async function deploy(before: Config, after: Config, migrate?: Migrate): Promise<MachineTest> {
  const old = await start(before)
  await old.advance(100)
  return start(after, { from: old.save() }, migrate && { version: 2, migrate })
}

const moveTo =
  (value: StoredSnapshot['value']): Migrate =>
  (snapshot) => ({ ...snapshot, value })
const remaining = ({ timers }: MachineTest): number[] => timers.map(({ remainingMs }) => remainingMs)
const inputs = ({ invocations }: MachineTest): unknown[] => invocations.map(({ input }) => input)
const expectMismatch = (deployment: Promise<unknown>, text: string): Promise<void> =>
  expect(deployment).rejects.toMatchObject({ code: 'ENTITY_MISMATCH', message: expect.stringContaining(text) })

/** The input of the invocation is the name of the state, which shows whether the invocation was restarted. */
const payment = (name: string, src: unknown = 'charge'): Config =>
  states({
    [name]: { invoke: { src, input: name, onDone: 'paid' }, after: { 1000: 'expired' } },
    paid: { type: 'final' },
    expired: {},
  })

describe('a renamed state', () => {
  test.each([
    ['a named', 'charge'],
    ['an inline', unstubbed()],
  ])('keeps its timer and %s invocation', async (_, src) => {
    const rename = (): Promise<MachineTest> => deploy(payment('old', src), payment('new', src), moveTo('new'))
    const instance = await rename()
    expect([remaining(instance), inputs(instance)]).toEqual([[900], ['old']])
    expect((await instance.resolve('0.m.new')).value).toBe('paid')
    expect((await (await rename()).advance(900)).value).toBe('expired')
  })

  test.each([
    [undefined, "has no state 'old'. Convert it with the migrate option"],
    [moveTo('typo'), "has no state 'typo'. Fix migrate"],
    [moveTo({ new: {}, expired: {} }), 'is not parallel'],
    [moveTo('paid'), 'final state'],
    [() => undefined, 'has no status'],
    [() => Promise.reject(new Error('a bug')), 'a bug'],
  ])('is reported if migrate is missing or wrong (%#)', (migrate, text) =>
    expectMismatch(deploy(payment('old'), payment('new'), migrate), text),
  )

  test('continues inside a child machine', async () => {
    const parent = (name: string): Config =>
      payment(name, createMachine({ id: 'child', ...payment(name, unstubbed()) }))
    await expectMismatch(deploy(parent('old'), parent('new'), moveTo('new')), "'child' has no state 'old'")
    const instance = await deploy(parent('old'), parent('new'), (snapshot) => {
      for (const child of Object.values(snapshot.children)) child.snapshot.value = 'new'
      return { ...snapshot, value: 'new' }
    })
    expect([remaining(instance), inputs(instance)]).toEqual([[900, 900], ['old']])
    expect((await instance.resolve('0.child.new')).value).toBe('paid')
  })

  test('stays in its own parallel region when regions are reordered and added', async () => {
    const instance = await deploy(
      { type: 'parallel', states: { left: payment('a'), right: payment('b') } },
      { type: 'parallel', states: { added: payment('e'), right: payment('d'), left: payment('c') } },
      moveTo({ left: 'c', right: 'd' }),
    )
    expect(instance.invocations.map(({ id, input }) => `${id} ${input}`)).toEqual([
      '0.m.left.c a',
      '0.m.right.d b',
      '0.m.added.e e',
    ])
    expect((await instance.advance(900)).value).toEqual({ left: 'expired', right: 'expired', added: 'e' })
  })

  test('must also be renamed in the history', async () => {
    const player = (name: string): Config =>
      states({
        on: {
          ...states({ first: { always: name }, [name]: {}, other: {}, last: { type: 'history' } }),
          after: { 50: 'off' },
        },
        off: { on: { RESUME: 'on.last' } },
      })
    await expectMismatch(deploy(player('old'), player('new')), "missing state 'm.on.old'")
    const historyValue = { 'm.on.last': [{ id: 'm.on.other' }] }
    const instance = await deploy(player('old'), player('new'), (snapshot) => ({ ...snapshot, historyValue }))
    expect((await instance.send({ type: 'RESUME' })).value).toEqual({ on: 'other' })
  })
})

const continueIn =
  (value: string): Migrate =>
  (snapshot) => {
    for (const child of Object.values(snapshot.children)) child.src = `xstate.invoke.0.m.${value}`
    return { ...snapshot, value }
  }

describe('a move to an existing state', () => {
  function move(invoke: object, migrate: Migrate): Promise<MachineTest> {
    const fraudCheck = { invoke: { ...invoke, input: 'check' }, after: { 1000: 'expired' } }
    const charging = { invoke: { ...invoke, input: 'charge' }, after: { 30: 'expired' } }
    return deploy(states({ fraudCheck, charging, expired: {} }), states({ charging, expired: {} }), migrate)
  }

  test.each([
    ['inline logic', { src: unstubbed() }],
    ['inline logic with one id', { src: unstubbed(), id: 'request' }],
  ])('starts the timer and the invocation of the target: %s', async (_, invoke) => {
    const instance = await move(invoke, moveTo('charging'))
    expect([remaining(instance), inputs(instance)]).toEqual([[30], ['charge']])
  })

  test.each([
    ['named logic', { src: 'charge' }],
    ['named logic with one id', { src: 'charge', id: 'request' }],
  ])('restarts a running %s only if migrate deletes the child', async (_, invoke) => {
    await expectMismatch(move(invoke, moveTo('charging')), "would start 'charge' again")
    const instance = await move(invoke, (snapshot) => ({ ...snapshot, value: 'charging', children: {} }))
    expect([remaining(instance), inputs(instance)]).toEqual([[30], ['charge']])
  })

  test('continues an invocation whose src migrate has changed', async () => {
    const { invocations } = await move({ src: unstubbed() }, continueIn('charging'))
    expect(invocations).toMatchObject([{ id: '0.m.charging', input: 'check' }])
  })
})

describe('another inline logic', () => {
  const [check, charge] = [fromPromise(async () => 'checked'), fromPromise(async () => 'charged')]
  const problem = "Set the src of the child '0.m.old' to 'xstate.invoke.0.m.new'"

  test.each([
    ['function', check, charge],
    ['job', fromJob(defineJob('check')), fromJob(defineJob('charge'))],
    ['machine', createMachine({ id: 'check' }), createMachine({ id: 'charge' })],
    ['machine without an id', createMachine({ invoke: { src: check } }), createMachine({ invoke: { src: charge } })],
  ])('is reported in a renamed state: %s', (_, before, after) =>
    expectMismatch(deploy(payment('old', before), payment('new', after), moveTo('new')), problem),
  )

  test('is reported if two have changed places', () => {
    const invoke = [{ src: check }, { src: charge }]
    return expectMismatch(deploy({ invoke }, { invoke: invoke.toReversed() }), 'changed places')
  })

  test('is reported in a new substate', () =>
    expectMismatch(deploy(payment('old', check), states({ old: payment('inner', charge) })), 'same inline logic'))

  test('is reported if the old one has finished', async () => {
    const old = await start(states({ old: { invoke: { src: check } } }))
    await old.resolve('0.m.old')
    await expectMismatch(start(payment('new', charge), { from: old.save() }, { migrate: moveTo('new') }), problem)
  })

  test('continues or starts as migrate decides', async () => {
    const [before, after] = [payment('old', check), payment('new', charge)]
    expect((await deploy(before, after, continueIn('new'))).invocations).toMatchObject([
      { id: '0.m.new', input: 'old' },
    ])
    const restarted = await deploy(before, after, (snapshot) => ({ ...snapshot, value: 'new', children: {} }))
    expect(inputs(restarted)).toEqual(['new'])
  })

  test('continues without migrate in the same state', async () => {
    const instance = await deploy({ invoke: { src: check, input: 'old' } }, { invoke: { src: charge, input: 'new' } })
    expect(inputs(instance)).toEqual(['old'])
  })
})

describe('after', () => {
  const waiting = (delays: readonly (number | string)[]): Config => ({
    after: Object.fromEntries(delays.map((delay) => [delay, {}])),
  })

  test.each([
    ['an added delay starts now', [1000], [300, 'grace', 1000], [300, 500, 900]],
    ['a changed delay counts from the entry', [300, 1000], [1000, 5000], [900, 4900]],
    ['a delay that becomes named keeps its due time', [1000], ['grace'], [900]],
    ['a timer that has fired does not fire again', [50], [50], []],
    ['a delay that replaces a fired one starts now', [50], [1000], [1000]],
  ])('%s', async (_, before, after, expected) => {
    expect(remaining(await deploy(waiting(before), waiting(after)))).toEqual(expected)
  })

  test('a removed delay is cancelled in a new version, and is reported in the same one', async () => {
    const [before, after] = [waiting([300, 1000]), waiting([1000])]
    expect(remaining(await deploy(before, after, (snapshot) => snapshot))).toEqual([900])
    await expectMismatch(deploy(before, after), 'raise the version')
  })

  test('a shortened delay that has passed fires', async () => {
    const expiring = (delay: number): Config => states({ open: { after: { [delay]: 'expired' } }, expired: {} })
    expect((await deploy(expiring(1000), expiring(50))).getSnapshot().value).toBe('expired')
  })
})

describe('invoke', () => {
  test('starts when it is added, and stops when it is removed', async () => {
    const invoking = { invoke: { src: 'charge', input: ({ context }) => context.total } }
    expect(inputs(await deploy({ context: { total: 30 } }, invoking))).toEqual([30])
    expect(inputs(await deploy(invoking, {}, (snapshot) => snapshot))).toEqual([])
  })

  test('cannot be added if its input needs the event that entered the state', () =>
    expectMismatch(deploy({}, { invoke: { src: 'charge', input: ({ event }) => event.total } }), 'reads the event'))

  test('does not run again after it has finished', async () => {
    const config = { invoke: { src: 'charge' } }
    const old = await start(config, { actors: { charge: () => 1 } })
    expect(inputs(await start(config, { from: old.save() }, { version: 2 }))).toEqual([])
  })

  test('continues when it moves into a new substate', async () => {
    const instance = await deploy(payment('old'), states({ old: payment('inner') }))
    expect([remaining(instance), inputs(instance)]).toEqual([[900], ['old']])
    expect((await instance.resolve('charge')).value).toEqual({ old: 'paid' })
  })

  test('of another actor does not receive the result of the running one, unless migrate decides so', async () => {
    const replace = (migrate: Migrate): Promise<MachineTest> =>
      deploy(payment('old'), payment('new', 'refund'), migrate)
    await expectMismatch(replace(moveTo('new')), "now invokes 'refund', but 'charge' is still running")
    expect(inputs(await replace((snapshot) => ({ ...snapshot, value: 'new', children: {} })))).toEqual(['new'])
    const continued = await replace((snapshot) => {
      for (const child of Object.values(snapshot.children)) child.src = 'refund'
      return { ...snapshot, value: 'new' }
    })
    expect(continued.invocations).toMatchObject([{ src: 'refund', input: 'old' }])
  })

  test('needs migrate if the positions of inline actors may have changed', async () => {
    const inline = (...names: string[]): Config => ({ invoke: names.map((input) => ({ src: unstubbed(), input })) })
    const [before, after] = [inline('old'), inline('inserted', 'restarted')]
    await expectMismatch(deploy(before, after), '2 inline invokes without an id instead of 1')
    const moved = await deploy(before, after, (snapshot) => ({
      ...snapshot,
      children: { '1.m': { ...snapshot.children['0.m'], src: 'xstate.invoke.1.m' } },
    }))
    expect(inputs(moved)).toEqual(['old', 'inserted'])
  })

  test('applies a new systemId and onSnapshot to the running actor', async () => {
    const src = fromTransition((count: number) => count + 1, 0)
    const onSnapshot = { actions: assign({ count: ({ event }) => event.snapshot.context }) }
    const on = { GO: { actions: sendTo(({ system }) => system.get('counter'), { type: 'ADD' }) } }
    const instance = await deploy({ invoke: { src } }, { invoke: { src, systemId: 'counter', onSnapshot }, on })
    expect((await instance.send({ type: 'GO' })).context).toEqual({ count: 1 })
  })
})

test('migrate finishes an instance through a state with an always transition', async () => {
  const instance = await deploy(
    payment('old'),
    states({ closing: { always: 'closed' }, closed: { type: 'final' } }),
    moveTo('closing'),
  )
  expect([instance.getSnapshot().status, remaining(instance), inputs(instance)]).toEqual(['done', [], []])
})

test('reports a nested final state whose onDone would never run', () =>
  expectMismatch(
    deploy(
      payment('old'),
      states({ outer: { ...payment('new'), onDone: 'next' }, next: {} }),
      moveTo({ outer: 'paid' }),
    ),
    "'m.outer' would be in a final state",
  ))

test('migrates the context once, and rejects an instance of a newer version', async () => {
  const instance = await deploy({ context: { total: 3 } }, {}, (snapshot) => ({
    ...snapshot,
    context: { total: Object(snapshot.context).total * 100 },
  }))
  expect((await instance.send({ type: 'OTHER' })).context).toEqual({ total: 300 })
  await expectMismatch(start({}, { from: instance.save() }), 'cannot read the data of version 2')
})
