/** Tests that a deployment without a new version loses no event or timer of a machine, and no state of an entity. */
import { defineEntity, type EntityOptions, handleEntity, retry } from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { describe, expect, it } from 'vitest'
import { type AnyActorRef, createMachine, fromPromise, raise } from 'xstate'
import { HOUR } from '../../../support/deduplication.ts'
import { rejection } from '../../../support/event.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'
import { captureWarnings } from '../../../support/warnings.ts'

const orderWith = (open: object, version = 1) =>
  defineMachine('order', createMachine({ initial: 'open', states: { open, closed: {} } }), {
    version,
    retry: retry.none(),
  })

const REFUNDABLE = { on: { REFUND: 'closed' } }
const CATCH_ALL = { on: { '*': { actions: () => undefined } } }
/** What a deployment adds to the state `open`. Each addition closes the order within an hour. */
const ADDITIONS = {
  event: REFUNDABLE,
  after: { after: { [HOUR]: 'closed' } },
  invoke: { invoke: { src: fromPromise(async () => null), onDone: 'closed' } },
  'delayed event': { entry: raise({ type: 'EXPIRE' }, { delay: HOUR }), on: { EXPIRE: 'closed' } },
}

export function entityDeploymentSuite({ harness }: SuiteContext): void {
  describe.each(Object.entries(ADDITIONS))('a worker whose machine lacks a new %s', (_name, addition) => {
    it.each([
      ['leaves the message to a worker that has it', addition, 1, 'closed'],
      ['continues without it in a higher version', {}, 2, 'open'],
    ] as const)('%s', async (_case, lastOpen, lastVersion, value) => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ logger })
      const next = orderWith(addition)
      const actor = durableActor(hf, next, 'A-17')
      await actor.start()
      await hf.runUntilEmpty({ handlers: [handleMachine(next)], maxJobs: 1 })
      const { id } = await actor.send({ type: 'REFUND' }, addition === REFUNDABLE ? {} : { delay: 2 * HOUR })
      await harness().advance(3 * HOUR)
      await hf.runUntilEmpty({ handlers: [handleMachine(orderWith({}))] })
      expect(withCode('ENTITY_MISMATCH')).toMatchObject([{ msg: expect.stringContaining('raise the version') }])
      await harness().advance(HOUR)
      const last = orderWith(lastOpen, lastVersion)
      await hf.runUntilEmpty({ handlers: [handleMachine(last)] })
      const snapshot = await durableActor(hf, last, 'A-17').getSnapshot()
      expect([snapshot?.value, (await hf.get(id))?.state]).toEqual([value, 'completed'])
    })
  })

  it('does not give a new event to the catch-all transition of an old worker', async () => {
    const hf = await harness().connect()
    const [old, next] = [orderWith(CATCH_ALL), orderWith({ on: { ...CATCH_ALL.on, ...REFUNDABLE.on } })]
    const actor = durableActor(hf, next, 'A-17')
    await actor.start()
    const refund = await actor.send({ type: 'REFUND' })
    await hf.runUntilEmpty({ handlers: [handleMachine(old)] })
    await harness().advance(HOUR)
    await hf.runUntilEmpty({ handlers: [handleMachine(next)] })
    expect(await refund.result()).toMatchObject({ value: 'closed' })
  })

  it('leaves a new event of a running promise to a worker that has it', async () => {
    const { logger, withCode } = captureWarnings()
    const hf = await harness().connect({ logger })
    const src = fromPromise<null, AnyActorRef>(async ({ input }) => {
      input.send({ type: 'REFUND' })
      return null
    })
    const invoke = { id: 'check', src, input: ({ self }: { self: AnyActorRef }) => self }
    const [old, next] = [orderWith({ invoke }), orderWith({ invoke, ...REFUNDABLE })]
    const actor = durableActor(hf, next, 'A-17')
    await actor.start()
    // The first job starts the instance, and the second one runs the promise.
    await hf.runUntilEmpty({ handlers: [handleMachine(next)], maxJobs: 2 })
    await hf.runUntilEmpty({ handlers: [handleMachine(old)] })
    expect(withCode('ENTITY_MISMATCH')).toMatchObject([{ msg: expect.stringContaining("a transition for 'REFUND'") }])
    await harness().advance(HOUR)
    await hf.runUntilEmpty({ handlers: [handleMachine(next)] })
    expect((await actor.getSnapshot())?.value).toBe('closed')
  })

  it.each([
    ['lacks too', {}],
    ['only has a catch-all transition for', CATCH_ALL],
  ])('ignores an event that the machine of its sender %s', async (_case, sendersOpen) => {
    const hf = await harness().connect()
    const order = orderWith({})
    const actor = durableActor(hf, orderWith(sendersOpen), 'A-17')
    await actor.start()
    const stray = await actor.send({ type: 'NOBODY_KNOWS' })
    await hf.runUntilEmpty({ handlers: [handleMachine(order)] })
    expect(await stray.result()).toMatchObject({ isHandled: false })
  })

  describe('an entity that has states only in another queue', () => {
    async function deploy() {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ logger })
      const accountIn = (queue: string, options: Partial<EntityOptions<number>> = {}) =>
        handleEntity(defineEntity<number>('account', { initial: () => 0, queue, ...options }), {
          add: (_, ctx) => ++ctx.state,
          close: (_, ctx) => ctx.deleteState(),
        })
      const run = async (type: string, ...handlers: ReturnType<typeof accountIn>[]) => {
        for (const { entity } of handlers) await hf.entity(entity, 'ada').send(type, null)
        await hf.runUntilEmpty({ handlers })
      }
      return { hf, accountIn, run, withCode }
    }

    it('keeps its worker from starting, even if messages already wait in the new queue', async () => {
      const { hf, accountIn, run } = await deploy()
      await run('add', accountIn('default'))
      const moved = accountIn('accounts')
      await hf.entity(moved.entity, 'ada').send('add', null)
      expect(await rejection(hf.worker({ handlers: [moved] }))).toMatchObject({
        code: 'INVALID_ARGUMENT',
        message: expect.stringMatching(/restore queue: 'default'.*rename/),
      })
    })

    it('starts if it may be the emptied entity of another service', async () => {
      const { accountIn, run, withCode } = await deploy()
      const [shop, bank] = [accountIn('shop'), accountIn('bank')]
      await run('add', shop, bank)
      await run('close', bank)
      expect(withCode('ENTITY_QUEUE_CHANGED')).toEqual([])
      await run('close', bank)
      await run('add', accountIn('games', { idle: '1d' }))
      expect(withCode('ENTITY_QUEUE_CHANGED')).toMatchObject([{ queue: 'bank' }, { queue: 'games' }])
    })

    it('starts if it was emptied and its messages were removed', async () => {
      const { hf, accountIn, run, withCode } = await deploy()
      const [shop, bank] = [accountIn('shop'), accountIn('bank')]
      await run('add', shop, bank)
      await run('close', bank)
      for (const { id } of (await hf.list({ queue: 'bank' })).jobs) await hf.remove(id)
      await run('add', bank)
      expect(withCode('ENTITY_QUEUE_CHANGED')).toMatchObject([{ queue: 'bank' }])
    })
  })
}
