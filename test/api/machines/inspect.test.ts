/** Connects `actor.inspect()` to Stately's own inspector. The inspecting client shares only the store with the worker. */
import { join } from 'node:path'
import { createInspector, type StatelyInspectionEvent } from '@statelyai/inspect'
import { connect } from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { expect, it, onTestFinished } from 'vitest'
import { type AnyStateMachine, assign, createMachine, fromPromise, fromTransition, raise, sendTo } from 'xstate'
import { temporaryFolder } from '../../support/cli.ts'
import { gate } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { silent } from '../../support/silent.ts'

const url = `sqlite:${join(temporaryFolder(), 'jobs.db')}`
const poll = <T>(read: () => T) => expectEventually(read)

async function open(machine: AnyStateMachine) {
  const definition = defineMachine(machine.id, machine)
  const options = { logger: silent, namespace: machine.id }
  const [server, viewer] = [await connect(url, options), await connect(url, options)]
  onTestFinished(async () => void (await Promise.all([server.close(), viewer.close()])))
  await server.worker({ handlers: [handleMachine(definition)] })
  const events: StatelyInspectionEvent[] = []
  const actors = () => events.filter((event) => event.type === '@xstate.actor')
  const nameOf = (id: string | undefined) => actors().find(({ sessionId }) => sessionId === id)?.name
  const describe = (event: StatelyInspectionEvent): string => {
    if (event.type === '@xstate.actor') return `created by ${nameOf(event.parentId) ?? 'nobody'}`
    if (event.type === '@xstate.event') return [event.event.type, nameOf(event.sourceId)].filter(Boolean).join(' from ')
    const { status, value, context } = Object(event.snapshot)
    return [status, value, context?.count].filter((part) => part !== undefined).join(' ')
  }
  return {
    actor: durableActor(server, definition, 'root'),
    viewed: durableActor(viewer, definition, 'root'),
    // The real adapters send JSON.
    inspector: createInspector({ send: (event) => events.push(JSON.parse(JSON.stringify(event))) }),
    actors,
    logOf: (name: string) => events.filter(({ sessionId }) => nameOf(sessionId) === name).map(describe),
  }
}

const increment = assign({ count: ({ context }) => context.count + 1 })

it('shows an instance, its child machine, a promise and their events', async () => {
  const charged = gate()
  const payment = createMachine({
    initial: 'idle',
    states: {
      idle: { on: { CHARGE: 'charging' } },
      charging: { invoke: { id: 'charge', src: fromPromise(() => charged.passed), onDone: 'paid' } },
      paid: { type: 'final' },
    },
  })
  const { actor, viewed, inspector, actors, logOf } = await open(
    createMachine({
      id: 'order',
      initial: 'open',
      states: {
        open: {
          invoke: { id: 'payment', src: payment, onDone: 'checked' },
          on: { PAY: { actions: sendTo('payment', { type: 'CHARGE' }) } },
        },
        checked: { always: 'closed' },
        closed: { type: 'final' },
      },
    }),
  )
  await viewed.inspect(inspector.inspect).ready
  await actor.start()
  await poll(() => logOf('payment')).toContain('active idle')
  await actor.send({ type: 'PAY' })
  await poll(() => logOf('charge')).toContain('active')
  charged.open()
  await poll(() => logOf('root')).toEqual([
    ...['created by nobody', 'xstate.init', 'active open', 'PAY', 'active open'],
    ...['xstate.done.actor.payment from payment', 'active checked', 'done closed'],
  ])
  expect(logOf('payment')).toEqual([
    ...['created by root', 'active idle', 'CHARGE', 'active charging'],
    ...['xstate.done.actor.charge from charge', 'active paid', 'done paid'],
  ])
  expect(logOf('charge')).toEqual(['created by payment', 'active', 'done'])
  expect(JSON.parse(actors()[0]?.definition ?? '')).toMatchObject({ id: 'order', initial: 'open' })
  expect(new Set(actors().map(({ rootId }) => rootId))).toEqual(new Set([actors()[0]?.sessionId]))
})

it('joins a running instance, and shows a restarted key as a new actor', async () => {
  const { actor, viewed, inspector, actors, logOf } = await open(
    createMachine({
      id: 'counter',
      context: { count: 0 },
      invoke: { id: 'tens', src: fromTransition(({ count }) => ({ count: count + 10 }), { count: 0 }) },
      initial: 'on',
      states: { on: { on: { ADD: { actions: [increment, sendTo('tens', { type: 'ADD' })] } } } },
    }),
  )
  await actor.start()
  await (await actor.send({ type: 'ADD' })).result()
  await viewed.inspect(inspector.inspect).ready
  await actor.send({ type: 'ADD' })
  await poll(() => logOf('tens')).toEqual(['created by root', 'active 10', 'active 20'])
  await actor.delete()
  await actor.start()
  await poll(() => logOf('root')).toEqual([
    ...['created by nobody', 'active on 1', 'ADD', 'active on 2', 'stopped on 2'],
    ...['created by nobody', 'xstate.init', 'active on 0'],
  ])
  expect(new Set(actors().map(({ sessionId }) => sessionId)).size).toBe(4)
})

it('reports missed transitions, and still shows the newest snapshot', async () => {
  const next = raise({ type: 'NEXT' })
  const { actor, viewed, inspector, logOf } = await open(
    createMachine({
      id: 'burst',
      context: { count: 0 },
      initial: 'on',
      states: { on: { on: { NEXT: { guard: ({ context }) => context.count < 100, actions: [increment, next] } } } },
    }),
  )
  await (await actor.start()).result()
  const errors: unknown[] = []
  await viewed.inspect({ ...inspector.inspect, error: (error) => errors.push(error) }).ready
  await actor.send({ type: 'NEXT' })
  await poll(() => logOf('root').at(-1)).toBe('active on 100')
  expect(errors).toMatchObject([{ code: 'INVALID_STATE', details: { missed: 70 } }])
})

it('rejects the inspector itself in place of its inspect member', async () => {
  const { viewed, inspector } = await open(createMachine({ id: 'empty' }))
  expect(() => viewed.inspect(inspector as never)).toThrow(/^inspector: .*inspector\.inspect/)
})
