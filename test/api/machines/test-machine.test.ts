/** `testMachine`, as an application's tests use it. */

import { defineJob } from 'holdfast'
import { defineMachine, fromJob, jobContext, testMachine } from 'holdfast/xstate'
import { expect, onTestFinished, test, vi } from 'vitest'
import { assign, createMachine, emit, fromPromise, setup } from 'xstate'
import { start, states, unstubbed } from '../../support/xstate/start.ts'

const order = states({
  paying: {
    invoke: { id: 'payment', src: 'charge', input: 30, onDone: 'paid', onError: 'declined' },
    on: { NOTE: { actions: emit(({ event }) => event) } },
  },
  declined: { after: { 1000: 'paying' } },
  paid: { entry: assign({ receipt: ({ event }) => event.output }) },
})

test('lists and settles the promises that have no stub', async () => {
  const instance = await start(order)
  expect(instance.invocations).toEqual([{ id: 'payment', src: 'charge', input: 30 }])
  await expect(instance.resolve('refund')).rejects.toThrow('Pending invocations: payment (charge)')
  await instance.reject('charge', new Error('declined'))
  await instance.advance(999)
  expect(instance.timers).toEqual([{ event: { type: 'xstate.after.1000.m.declined' }, remainingMs: 1 }])
  await instance.advance(1)
  expect(await instance.resolve('payment', 7n)).toMatchObject({ value: 'paid', context: { receipt: 7n } })
})

test('runs each timer and stub at its own time, also under fake timers', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const charge = vi.fn().mockRejectedValue(new Error('declined'))
  const instance = await start(order, { actors: { charge } })
  await instance.advance('3500ms')
  expect(charge.mock.calls).toEqual([[30], [30], [30], [30]])
  expect(instance.timers).toMatchObject([{ remainingMs: 500 }])
})

test('handles concurrent calls in order, and keeps all emitted events', async () => {
  const instance = await start(order)
  const [first, second] = [
    { type: 'NOTE', number: 1 },
    { type: 'NOTE', number: 2 },
  ]
  await Promise.all([instance.send(first), instance.advance('1d'), instance.send(second), instance.resolve('charge')])
  expect(instance.emitted).toEqual([first, second])
})

test('stubs a job inside an inline child machine', async () => {
  const child = setup({ actors: { render: fromJob(defineJob('render')) } }).createMachine(
    states({ rendering: { invoke: { src: 'render', onDone: 'done' } }, done: { type: 'final' } }),
  )
  const instance = await start(states({ working: { invoke: { src: child, onDone: 'done' } }, done: {} }), {
    actors: { render: () => 'a.pdf' },
  })
  expect(instance.getSnapshot().value).toBe('done')
})

test('replaces child machines, actions, guards, delays and a promise that is spawned by value', async () => {
  const [mail, notify, stub] = [unstubbed(), vi.fn(), vi.fn()]
  const machine = setup({ actors: { mail, child: createMachine({}) } }).createMachine(
    states({
      first: { entry: assign({ mail: ({ spawn }) => spawn(mail) }), invoke: { src: 'child', onDone: 'second' } },
      second: { after: { pause: { guard: 'isReady', actions: 'notify' } } },
    }),
  )
  await testMachine(defineMachine('order', machine), {
    actors: { mail: stub, child: () => null },
    actions: { notify },
    guards: { isReady: () => true },
    delays: { pause: 0 },
  })
  expect([stub.mock.calls.length, notify.mock.calls.length]).toEqual([1, 1])
})

test('gives a stub a job context with steps, and delivers the events that it sends', async () => {
  const charge = fromPromise(async ({ self }) => {
    const job = jobContext(self)
    await job.sleep('settlement', '1d')
    self._parent?.send({ type: 'NOTE' })
    return job.step('read', () => job.context)
  })
  const instance = await start(order, { actors: { charge }, context: 'services' })
  expect([instance.getSnapshot().context, instance.emitted]).toEqual([{ receipt: 'services' }, [{ type: 'NOTE' }]])
})

test('gives an asynchronous action a job context, and waits for the action', async () => {
  const entry = async ({ self }): Promise<void> => {
    const { step, context } = jobContext(self)
    self.send({ type: 'NOTE', text: await step('read', () => context) })
  }
  const instance = await start({ ...order, entry }, { context: 'services' })
  expect(instance.emitted).toEqual([{ type: 'NOTE', text: 'services' }])
})

test('gives a stub the resources of the test', async () => {
  const resources = { cpu: 2, gpu: ['0'] }
  const charge = fromPromise(async ({ self }) => jobContext(self).resources)
  expect((await start(order, { actors: { charge }, resources })).getSnapshot().context).toEqual({ receipt: resources })
})

test('saves an instance with binary values as JSON', async () => {
  const saved = (await start(order, { actors: { charge: () => new Date(5) } })).save()
  const continued = await start(order, { from: JSON.parse(JSON.stringify(saved)) })
  expect(continued.getSnapshot().context).toEqual({ receipt: new Date(5) })
})

test.each([
  [{ actors: { chrage: () => 1 } }, "no actor 'chrage'"],
  [{ actors: { charge: 1 } }, 'actors.charge'],
  [{ from: {} }, 'save()'],
  [{ inptu: 1 }, 'inptu'],
])('rejects the options %j', async (options, text) => {
  await expect(start(order, options)).rejects.toMatchObject({
    code: 'INVALID_ARGUMENT',
    message: expect.stringContaining(text),
  })
})

test('reports a cycle that takes no time', async () => {
  await expect(start(states({ a: { after: { 0: 'b' } }, b: { after: { 0: 'a' } } }))).rejects.toThrow(
    'without any delay',
  )
})
