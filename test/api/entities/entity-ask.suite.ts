/** Tests `ctx.ask`: its reply, its single delivery, and cycles. */
import { defineJob, handle, retry } from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { describe, expect, it } from 'vitest'
import { HOUR } from '../../support/deduplication.ts'
import { ask, entityModule } from '../../support/entities.ts'
import { eventually } from '../../support/event.ts'
import { losingReplies } from '../../support/faulty-backend.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const { relays, Count, default: relaysHandler } = await import(entityModule('relays.mjs').href)
const asker = defineJob<string>('asker', { retry: retry.immediate(2) })
const handlers = [relaysHandler, handle(asker, (key, ctx) => ctx.ask('back', relays, key, 'relay', []))]

export function entityAskSuite({ harness }: SuiteContext): void {
  describe('ctx.ask', () => {
    it('sends once and replies, with one slot, no retention, encryption, retries and lost replies', async () => {
      let enqueues = 0
      const hf = await harness().connect({
        keepCompleted: 0,
        codec: encryption({ keys: { a: Buffer.alloc(32, 1) }, current: 'a' }),
        wrap: (backend) => losingReplies(backend, (type) => type === 'job.enqueue' && ++enqueues === 6),
      })
      const replies: unknown[] = []
      const workflow = handle(asker, async (key, ctx) => {
        const reply = await ctx.ask('add', relays, key, 'add', new Count(1))
        if (ctx.attempt === 1) throw new Error('after the reply')
        replies.push(reply)
      })
      for (let count = 0; count < 4; count++) await hf.enqueue(asker, 'k')
      await harness().worker(hf, { handlers: [relaysHandler, workflow], concurrency: 1 })
      await eventually(() => replies.length === 4, 'the replies')
      expect(new Set(replies)).toStrictEqual(new Set([1, 2, 3, 4].map((value) => new Count(value))))
      expect(await hf.entity(relays, 'k').state()).toBe(4)
    })

    it('refuses a chain that returns to an entity, also through a sub-job, and no other chain', async () => {
      const hf = await harness().connect()
      await harness().worker(hf, { handlers })
      const ref = hf.entity(relays, 'a')
      for (const keys of ['a', 'ba', 'bcb']) await expect(ask(ref, 'relay', [...keys])).rejects.toThrow('cannot reply')
      await expect(ask(ref, 'delegate')).rejects.toThrow('cannot reply')
      const { jobs } = await hf.list({ state: 'dlq' })
      expect(jobs.filter(({ lastFailure }) => lastFailure?.code === 'ASK_CYCLE')).toHaveLength(4)
      const chains = ['abcd', 'bcd', 'acd', 'cd', 'bd']
      const replies = chains.map(([first = '', ...rest]) => ask(hf.entity(relays, first), 'relay', rest))
      expect(await Promise.all(replies)).toEqual(chains.map(() => 'd'))
    })

    it.each([
      ['ab', 'at once'],
      ['abc', 'in turn'],
    ])('ends the deadlock of independent messages to %s that ask each other %s', async (keys, timing) => {
      const hf = await harness().connect()
      const nextKey = (index: number) => keys.charAt((index + 1) % keys.length)
      const jobs = await Promise.all([...keys].map((key, index) => hf.entity(relays, key).send('meet', nextKey(index))))
      for (const { id } of jobs) {
        await hf.signal(id, 'go', null)
        if (timing === 'in turn') await hf.runUntilEmpty({ handlers })
      }
      for (let round = 0; round <= keys.length; round++) {
        await hf.runUntilEmpty({ handlers })
        await harness().advance(2 * HOUR)
      }
      const outcomes = await Promise.all(jobs.map((job) => job.result()))
      if (timing === 'in turn') expect(outcomes).toEqual(['replied', 'replied', 'ASK_CYCLE'])
      expect(outcomes).toContain('ASK_CYCLE')
      for (const [index, outcome] of outcomes.entries())
        expect(outcome).toBe((await hf.entity(relays, nextKey(index)).state()) === 1 ? 'replied' : 'ASK_CYCLE')
    })
  })
}
