/** Fails if a release of XState changes a private member that `internals.ts` uses, in either of its builds. */
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import * as internals from '#dist/src/integrations/xstate/internals.js'
import { states } from '../../../support/xstate/start.ts'

const require = createRequire(import.meta.url)
const folder = join(dirname(require.resolve('xstate/package.json')), 'dist')

describe.each(['xstate.cjs.js', 'xstate.development.cjs.js'])('%s', (file) => {
  const xstate: typeof import('xstate') = require(join(folder, file))
  const { createActor, createMachine, fromPromise, fromTransition } = xstate

  test('exposes the parent, logic, options and status of an actor', () => {
    const src = fromTransition((_context, _event, { id }) => id, '')
    const root = createActor(createMachine({ invoke: { id: 'child', src, systemId: 'name', onSnapshot: {} } }))
    const { child } = root.getSnapshot().children
    expect(internals.parentOf(child)).toBe(root)
    expect(internals.logicOf(child)).toBe(src)
    expect(internals.creationOptionsOf(child).id).toBe('child')
    expect(internals.childOptionsOf(child)).toEqual({ systemId: 'name', syncSnapshot: true })
    expect([internals.isRunning(root), internals.isRunning(root.start())]).toEqual([false, true])
    internals.setId(child, 'renamed')
    child.send({ type: 'GO' })
    expect([child.id, child.getSnapshot().context]).toEqual(['renamed', 'renamed'])
    expect(internals.isRunning(root.stop())).toBe(false)
  })

  test('reports a new actor early enough to observe its first actions', () => {
    const listener = vi.fn()
    createActor(createMachine({ entry: () => 'result' }), {
      inspect: ({ type, actorRef }) => type === '@xstate.actor' && internals.onActionResult(actorRef, listener),
    }).start()
    expect(listener.mock.calls).toEqual([['result']])
  })

  test('restores a child from the given logic and snapshot objects', () => {
    const [src, snapshot] = [fromTransition(() => 0, 0), { status: 'active' }]
    const stored = { status: 'active', value: {}, context: {}, children: { child: { src, snapshot } } }
    const { child } = createActor(createMachine({}), { snapshot: stored }).getSnapshot().children
    expect(internals.creationOptionsOf(child).snapshot).toBe(snapshot)
  })

  test('sends all timers and events through replaceable functions', () => {
    const actor = createActor(createMachine({ id: 'm', ...states({ a: { after: { 5: 'b' } }, b: { type: 'final' } }) }))
    const [scheduler, diverted] = [{ schedule: vi.fn(), cancel: vi.fn(), cancelAll: vi.fn() }, vi.fn()]
    const type = 'xstate.after.5.m.a'
    internals.setScheduler(actor, scheduler)
    const undo = internals.divertEvents(actor.start(), diverted)
    actor.send({ type })
    expect([diverted.mock.calls, actor.getSnapshot().value]).toEqual([[[undefined, actor, { type }]], 'a'])
    undo()
    internals.relay(actor, actor, { type })
    expect(scheduler.schedule.mock.calls).toEqual([[actor, actor, { type }, 5, type]])
    expect(scheduler.cancel.mock.calls).toEqual([[actor, type]])
    expect(scheduler.cancelAll.mock.calls).toEqual([[actor]])
  })

  test('takes and reports always transitions in the order of the active nodes', () => {
    const region = states({ a: { always: 'b', on: { '*': 'b' } }, b: {} })
    const machine = createMachine({ id: 'm', type: 'parallel', states: { x: region, y: region } })
    const taken: unknown[] = []
    const actor = createActor(machine, {
      snapshot: machine.resolveState({ value: {} }),
      inspect: (event) => event.type === '@xstate.microstep' && taken.push(...internals.transitionsOf(event)),
    }).start()
    const order = ['m', 'm.y', 'm.y.a', 'm.x', 'm.x.a']
    internals.orderActiveNodes(actor.getSnapshot(), order)
    expect(internals.activeNodesOf(actor.getSnapshot()).map(({ id }) => id)).toEqual(order)
    internals.takeAlwaysTransitions(actor)
    expect(taken).toEqual(['y', 'x'].map((key) => ({ on: '', source: `m.${key}.a`, targets: [`m.${key}.b`] })))
  })

  test.each([
    [false, { status: 'done', output: 2 }],
    [true, { status: 'error', error: 2 }],
  ])('lets a promise be called and settled separately (rejected: %s)', async (isRejected, expected) => {
    const run = vi.fn(async ({ input }) => input + 1)
    const actor = createActor(fromPromise(run), { input: 1 })
    internals.detachPromise(actor)
    actor.start().subscribe({ error: () => {} })
    expect(run).not.toHaveBeenCalled()
    internals.settlePromise(actor, isRejected, await internals.callPromise(actor, new AbortController().signal))
    expect(actor.getSnapshot()).toMatchObject(expected)
    createActor(fromPromise(run)).start()
    const [ours, theirs] = run.mock.calls.map(([argument]) => Object.keys(argument).sort())
    expect(ours).toEqual(theirs)
  })

  test('lets promises and spawnChild actions be recognised', () => {
    const creators = [fromPromise, xstate.fromCallback, xstate.fromObservable, xstate.fromEventObservable]
    expect(creators.map((create) => internals.isPromiseLogic(create(vi.fn())))).toEqual([true, false, false, false])
    expect([xstate.spawnChild('a'), xstate.stopChild('a')].map(internals.spawnedBy)).toEqual(['a', undefined])
  })
})
