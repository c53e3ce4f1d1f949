/** Checks that a machine types its definition, its handler, its durable actors and its tests. */
import { defineJob, type Holdfast } from 'holdfast'
import {
  type DurableActor,
  defineMachine,
  durableActor,
  fromJob,
  handleMachine,
  jobContext,
  testMachine,
} from 'holdfast/xstate'
import { expectTypeOf, test } from 'vitest'
import {
  fromPromise,
  type InspectionEvent,
  type Observer,
  type PromiseActorLogic,
  type SnapshotFrom,
  setup,
} from 'xstate'

declare const hf: Holdfast

const machine = setup({
  types: {
    input: {} as { total: number },
    context: {} as { total: number },
    events: {} as { type: 'APPROVE'; by: string } | { type: 'CANCEL' },
    emitted: {} as { type: 'paid'; receipt: string } | { type: 'late' },
  },
  actors: { charge: fromJob(defineJob<{ cents: number }, string>('charge')) },
  actions: { notify: (_, _params: { to: string }) => {} },
}).createMachine({
  context: ({ input }) => input,
  initial: 'open',
  states: {
    open: { on: { APPROVE: 'paying' } },
    paying: {
      invoke: {
        src: 'charge',
        input: ({ context }) => ({ cents: context.total }),
        onDone: { actions: ({ event }) => expectTypeOf(event.output).toEqualTypeOf<string>() },
      },
    },
  },
})

const order = defineMachine('order', machine, {
  migrate: (snapshot) => {
    expectTypeOf(snapshot.context).toEqualTypeOf<{ total: number }>()
    return snapshot
  },
})

test('a durable actor has the input, events, snapshot and emitted events of its machine', () => {
  expectTypeOf(async () => {
    const actor = durableActor(hf, order, 'order-17')
    await actor.start({ total: 30 })
    // @ts-expect-error The input is required.
    await actor.start()
    await actor.send({ type: 'APPROVE', by: 'ada' })
    // @ts-expect-error The event lacks a field.
    await actor.send({ type: 'APPROVE' })
    // @ts-expect-error The state does not exist.
    await actor.waitFor((snapshot) => snapshot.matches('shipped'))
    expectTypeOf(await actor.getSnapshot()).toEqualTypeOf<SnapshotFrom<typeof machine> | undefined>()
    actor.subscribe(({ value }) => expectTypeOf(value).toEqualTypeOf<'open' | 'paying'>())
    actor.on('paid', ({ receipt }) => expectTypeOf(receipt).toEqualTypeOf<string>())
    // @ts-expect-error The machine does not emit this type.
    actor.on('shipped', () => {})
    await hf.entity(order, 'order-17').send('APPROVE', { by: 'ada' })
    await durableActor(hf, defineMachine('plain', setup({}).createMachine({})), 1).start()
  }).toBeFunction()
})

test('a handler takes the implementations of its machine', () => {
  expectTypeOf(async () => {
    const handler = handleMachine(order, {
      actions: { notify: (_, { to }) => expectTypeOf(to).toEqualTypeOf<string>() },
    })
    await hf.worker({ handlers: [handler] })
    // @ts-expect-error The action does not exist.
    handleMachine(order, { actions: { other: () => {} } })
  }).toBeFunction()
})

test('a test has typed stubs, events and snapshots', () => {
  expectTypeOf(async () => {
    const instance = await testMachine(order, {
      input: { total: 30 },
      actors: { charge: ({ cents }) => cents.toFixed(), ofChildMachine: () => 1 },
      actions: { notify: ({ context }) => expectTypeOf(context.total).toEqualTypeOf<number>() },
    })
    expectTypeOf(await instance.advance('1d')).toEqualTypeOf<SnapshotFrom<typeof machine>>()
    expectTypeOf(instance.emitted[0]?.type).toEqualTypeOf<'paid' | 'late' | undefined>()
    // @ts-expect-error The event does not exist.
    await instance.send({ type: 'SHIP' })
    await testMachine(order, { from: instance.save(), actors: { charge: fromPromise(async () => 'pay_1') } })
    // @ts-expect-error The stub has the wrong output.
    await testMachine(order, { actors: { charge: () => 1 } })
    // @ts-expect-error The input has the wrong type.
    await testMachine(order, { input: { total: '30' } })
  }).toBeFunction()
})

test("jobs, job contexts and inspectors fit XState's own types", () => {
  expectTypeOf((actor: DurableActor<typeof machine>, inspector: Observer<InspectionEvent>) => {
    const job: PromiseActorLogic<string, { cents: number }> = fromJob(defineJob<{ cents: number }, string>('charge'))
    const promise = fromPromise<string, { cents: number }>(async ({ self }) => jobContext(self).jobId)
    for (const charge of [job, promise]) handleMachine(order, { actors: { charge } })
    // @ts-expect-error The job has the wrong output.
    handleMachine(order, { actors: { charge: fromJob(defineJob<{ cents: number }, number>('count')) } })
    actor.inspect(inspector)
    actor.inspect((event) => expectTypeOf(event.rootId).toEqualTypeOf<string>())
  }).toBeFunction()
})
