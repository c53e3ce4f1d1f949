/** Tests an idempotency key that a job of another type, or another message of the entity, holds. */
import { defineJob, type EnqueueOptions, type Holdfast, handle } from 'holdfast'
import { defineMachine, durableActor } from 'holdfast/xstate'
import { describe, expect, it } from 'vitest'
import { createMachine } from 'xstate'
import { notes, notesHandler } from '../../../support/entities.ts'
import { codeOf } from '../../../support/event.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const code = 'IDEMPOTENCY_KEY_CONFLICT'
const [receipt, ship] = [defineJob<number>('receipt'), defineJob<number>('ship')]
const key = { idempotencyKey: 'order:9' }

const typesIn = async (hf: Holdfast): Promise<string[]> => (await hf.list()).jobs.map(({ type }) => type).sort()

export function keyConflictSuite({ harness, capabilities }: SuiteContext): void {
  describe('an idempotency key of another type', () => {
    // Guarantees: J5.
    it.each<[string, EnqueueOptions]>([
      ['a queue', {}],
      ['a sequence', { sequence: 'a' }],
      ['a topic', { topic: 'orders', key: 'a' }],
    ])('is rejected in %s, before and after its holder has finished', async (_, place) => {
      const hf = await harness().connect({ topics: { orders: { partitions: 2 } } })
      const options = { ...key, ...place }
      const { id } = await hf.enqueue(receipt, 1, options)
      for (const state of ['queued', 'completed']) {
        await expect(hf.enqueue(ship, 1, options)).rejects.toMatchObject({
          code,
          message: expect.stringMatching(/'receipt'.*'ship'.*Include the type in the key/),
          details: { jobId: id, jobType: 'receipt' },
        })
        expect(await hf.enqueue(receipt, 2, options)).toMatchObject({ id, deduplicated: true, state })
        await hf.runUntilEmpty({ handlers: [handle(receipt, () => 'sent')], queues: ['default', 'orders'] })
      }
      expect(await typesIn(hf)).toEqual(['receipt'])
    })

    it('counts as a duplicate if its holder only stands for a job that was deleted before a move', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue('holdfast.deleted', null, key)
      expect(await hf.enqueue(ship, 1, key)).toMatchObject({ id, deduplicated: true })
    })

    it.each(['plain', 'rate-limited'])('leaves the other entries of a %s batch stored', async (kind) => {
      const hf = await harness().connect()
      if (kind === 'rate-limited') await hf.setPolicy('default', { enqueueRate: { limit: 100, per: '1h' } })
      const batch = hf.enqueueMany([
        { job: receipt, input: 1, options: key },
        { job: ship, input: 1, options: key },
        { job: receipt, input: 2, options: key },
        { job: 'audit', input: 1, options: { unique: 'a' } },
      ])
      const { details } = await batch.catch((error) => error)
      const [holder, [audit]] = [await hf.getByIdempotencyKey('default', 'order:9'), await hf.findByKey('audit', 'a')]
      expect(await codeOf(batch)).toBe(code)
      expect(details).toMatchObject({ index: 1, jobId: holder?.id, stored: [holder?.id, null, holder?.id, audit?.id] })
      expect(await typesIn(hf)).toEqual(['audit', 'receipt'])
    })

    it('leaves out only its descendants in a graph, so that a corrected call runs each job once', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(receipt, 1, { ...key, queue: 'late' })
      const enqueueGraph = (shipKey: string) =>
        hf.enqueueMany([
          { job: 'survey', input: 1, options: { after: ['notify'] } },
          { job: 'notify', input: 1, as: 'notify', options: { after: ['ship'] } },
          { job: 'pack', input: 1, as: 'pack', options: { idempotencyKey: 'pack' } },
          { job: ship, input: 1, as: 'ship', options: { idempotencyKey: shipKey, queue: 'late', after: ['pack'] } },
          { job: 'label', input: 1, as: 'label', options: { idempotencyKey: 'label', after: ['pack'] } },
          { job: 'scan', input: 1, options: { idempotencyKey: 'scan', after: ['label'] } },
        ])
      const ran: string[] = []
      const handlers = ['pack', 'label', 'scan', 'ship', 'notify', 'survey'].map((type) =>
        handle(defineJob(type), () => void ran.push(type)),
      )
      const anId = expect.any(String)
      await expect(enqueueGraph('order:9')).rejects.toMatchObject({
        code,
        details: { index: 3, jobId: id, stored: [null, null, anId, null, anId, anId] },
      })
      await hf.runUntilEmpty({ handlers })
      expect(ran).toEqual(['pack', 'label', 'scan'])
      await hf.cancel(id)
      await enqueueGraph('ship:9')
      await hf.runUntilEmpty({ handlers, queues: ['default', 'late'] })
      expect(ran).toEqual(['pack', 'label', 'scan', 'ship', 'notify', 'survey'])
    })

    it('dead-letters a handler that does not catch the error, without a retry', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(receipt, 1, key)
      await hf.runUntilEmpty({ handlers: [handle(receipt, (_, ctx) => ctx.enqueue(ship, 1, key))] })
      expect(await hf.get(id)).toMatchObject({ state: 'dlq', attempts: 1, lastFailure: { code } })
    })

    it('does not affect the default key of a step whose job type was renamed', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(receipt, 1, { maxAttempts: 1 })
      const release = (type: string) =>
        handle(receipt, (_, ctx) =>
          ctx.step('next', async () => {
            await ctx.enqueue(type, 1, { queue: 'next' })
            if (type === 'ship') throw new Error('crashed')
          }),
        )
      await hf.runUntilEmpty({ handlers: [release('ship')] })
      await hf.redrive(id)
      await hf.runUntilEmpty({ handlers: [release('ship.v2')] })
      expect((await hf.list({ state: 'completed' })).jobs).toMatchObject([{ replayOf: id }])
      expect(await typesIn(hf)).toEqual(['receipt', 'receipt', 'ship', 'ship.v2'])
    })

    it('is rejected for another message of an entity, and another event of a machine', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(notes, 'k')
      const { id } = await ref.send('add', 1, key)
      await expect(ref.send('spread', null, key)).rejects.toMatchObject({
        code,
        details: { jobId: id, message: 'add' },
      })
      await hf.runUntilEmpty({ handlers: [notesHandler] })
      expect(await codeOf(ref.send('spread', null, key))).toBe(code)
      expect(await (await ref.send('add', 2, key)).result()).toBe(1)
      expect((await hf.entity(notes, 'other').send('spread', null, key)).deduplicated).toBe(false)
      const actor = durableActor(hf, defineMachine('door', createMachine({ on: { OPEN: {}, SHUT: {} } })), 'k')
      await actor.send({ type: 'OPEN' }, key)
      expect(await codeOf(actor.send({ type: 'SHUT' }, key))).toBe(code)
    })

    if (!capabilities.transactionalEnqueue) return

    it('is rejected in the transaction that holds it, which can go on', async () => {
      const hf = await harness().connect()
      const ref = hf.entity(notes, 'k')
      await harness().store.transact?.(async (tx) => {
        await hf.enqueueTx(tx, receipt, 1, key)
        await expect(async () => hf.enqueueTx(tx, ship, 1, key)).rejects.toMatchObject({ code })
        expect((await hf.enqueueTx(tx, receipt, 2, key)).deduplicated).toBe(true)
        await ref.sendTx(tx, 'add', 1, key)
        await expect(async () => ref.sendTx(tx, 'spread', null, key)).rejects.toMatchObject({ code })
        expect((await ref.sendTx(tx, 'add', 2, key)).deduplicated).toBe(true)
      })
      expect(await typesIn(hf)).toEqual([notes.name, 'receipt'].sort())
    })
  })
}
