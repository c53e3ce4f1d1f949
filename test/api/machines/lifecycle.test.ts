/** Finished children, imported snapshots and resumed instances, with virtual time. */

import { defineMachine, testMachine } from 'holdfast/xstate'
import { expect, test, vi } from 'vitest'
import { assign, createActor, createMachine, sendTo, spawnChild, toPromise, waitFor } from 'xstate'
import { start, states } from '../../support/xstate/start.ts'

test.each([
  ['toPromise of a finished child', 'resolve', toPromise, { output: 'value' }],
  ['toPromise of a failed child', 'reject', toPromise, { error: 'value' }],
  ['waitFor of a running child', null, (child) => waitFor(child, () => false), { error: { code: 'UNSUPPORTED' } }],
] as const)('a promise gets an answer from %s', async (_, settle, refund, expected) => {
  const invoke = { src: 'refund', input: ({ context }) => context.child }
  const config = {
    context: ({ spawn }) => ({ child: spawn('charge') }),
    on: { GO: '.waiting', '*': { actions: assign({ last: ({ event }) => event }) } },
    ...states({ idle: {}, waiting: { invoke } }),
  }
  const instance = await start(config, { actors: { refund } })
  if (settle !== null) await instance[settle]('charge', 'value')
  expect((await instance.send({ type: 'GO' })).context.last).toMatchObject(expected)
})

test('a full snapshot loses only finished children that are spawned and have no reference', async () => {
  const config = {
    context: ({ spawn }) => ({ child: spawn('charge', { id: 'referenced' }) }),
    invoke: { src: 'charge', id: 'invoked' },
    entry: spawnChild('refund', { id: 'running' }),
    on: { ADD: { actions: spawnChild('charge', { id: ({ event }) => event.id }) } },
  }
  const counts: number[] = []
  const charge = () => 'x'.repeat([17, 18].includes(counts.length) ? 8_500_000 : 1)
  const instance = await start(config, { actors: { charge } })
  for (let index = 0; index < 20; index += 1) {
    const ids = Object.keys((await instance.send({ type: 'ADD', id: `job-${index}` })).children)
    expect(ids).toEqual(expect.arrayContaining(['referenced', 'invoked', 'running', `job-${index}`]))
    counts.push(ids.length)
  }
  expect(counts.slice(16, 20)).toEqual([20, 21, 4, 5])
})

test('a large instance resumes under a later version, with the promises that its failure has stopped', async () => {
  const invoke = [
    { src: 'charge', input: 1 },
    { src: 'refund', input: 2 },
  ]
  const config = { context: { total: 30, text: 'x'.repeat(11_000_000) }, invoke, after: { 100: {} } }
  const old = await start(config)
  await old.advance(40)
  await old.reject('charge', new Error('declined'))
  await old.advance(500)
  const migrate = (snapshot) => ({ ...snapshot, context: { total: snapshot.context.total * 100 } })
  const instance = await start(config, { from: old.save() }, { version: 2, migrate })
  expect(await instance.resume()).toMatchObject({ status: 'active', context: { total: 3000 } })
  expect([instance.invocations, instance.timers]).toMatchObject([invoke, [{ remainingMs: 60 }]])
})

test('an instance that was imported in error cannot resume', async () => {
  const instance = await start({}, { snapshot: { status: 'error', error: 'declined', value: {}, context: {} } })
  await expect(instance.resume()).rejects.toMatchObject({ code: 'INVALID_STATE' })
})

test('an imported snapshot keeps its references and history, and runs no entry action', async () => {
  const entry = vi.fn()
  const forward = (type: string) => ({ actions: sendTo(({ context }) => context.peer, { type }) })
  const child = createMachine({ context: ({ input }) => input, on: { PING: forward('BACK') } })
  const playing = states({ first: { on: { NEXT: 'second' } }, second: {}, last: { type: 'history' } })
  const config = {
    context: ({ spawn, self }) => ({ peer: spawn('child', { input: { peer: self } }) }),
    on: { PING: forward('PING'), PAUSE: '.paused', BACK: '.playing.last' },
    ...states({ playing, paused: { entry } }),
  }
  const player = defineMachine('player', createMachine(config, { actors: { child } }))
  const plain = createActor(player.machine, { id: 'one' }).start()
  for (const type of ['NEXT', 'PAUSE']) plain.send({ type })
  const snapshot = plain.getPersistedSnapshot()
  const instance = await testMachine(player, { snapshot, key: 'one' })
  expect((await instance.send({ type: 'PING' })).value).toEqual({ playing: 'second' })
  expect(entry).toHaveBeenCalledOnce()
  await expect(testMachine(player, { snapshot, key: 'two' })).rejects.toThrow('unknown actor')
  for (const wrong of [JSON.stringify(snapshot), plain.getSnapshot(), {}])
    await expect(testMachine(player, { snapshot: wrong })).rejects.toThrow('getPersistedSnapshot')
})
