/** Tests the names that users of BullMQ bring: their own job ids, and queue names with a hash tag. */
import { defineJob, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf } from '../../../support/event.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

export function namesSuite({ harness }: SuiteContext): void {
  describe('getByIdempotencyKey', () => {
    it.each([{ queue: 'mail' }, { topic: 'mail', key: String }])(
      'follows a job in %j until it is deleted',
      async (place) => {
        const hf = await harness().connect('topic' in place ? { topics: { mail: { partitions: 2 } } } : {})
        const [job, key] = [defineJob('send', place), `a "b" {ü}:'%`]
        const { id } = await hf.enqueue(job, 1, { idempotencyKey: key })
        const reader = await harness().connect()
        expect(await reader.getByIdempotencyKey('mail', key)).toMatchObject({ id, state: 'queued', input: 1 })
        expect(await reader.getByIdempotencyKey('other', key)).toBeNull()
        expect(await reader.getByIdempotencyKey('mail', 'a')).toBeNull()
        await hf.runUntilEmpty({ handlers: [handle(job, () => 2)] })
        expect(await reader.getByIdempotencyKey('mail', key)).toMatchObject({ id, output: 2 })
        await hf.remove(id)
        expect(await reader.getByIdempotencyKey('mail', key)).toBeNull()
        for (const invalid of ['', 'x'.repeat(513), 'a\n'])
          expect(await codeOf(reader.getByIdempotencyKey('mail', invalid))).toBe('INVALID_ARGUMENT')
      },
    )
  })

  describe('queue names in braces', () => {
    it.each(['{app-mail}', '{app}-mail'])('treats %s as the queue app-mail', async (queue) => {
      const hf = await harness().connect({ retention: { queues: { [queue]: { completed: 0 } } } })
      const job = defineJob('send', { queue })
      const work = () => hf.runUntilEmpty({ handlers: [handle(job, () => 1)], queues: [queue] })
      const { id } = await hf.enqueue(job, 1, { idempotencyKey: 'k' })
      await hf.enqueue('send', 2, { queue })
      await hf.enqueue('send', 3, { queue: 'app-mail', delay: '1h' })
      expect(await hf.getByIdempotencyKey(queue, 'k')).toMatchObject({ id, queue: 'app-mail' })
      expect((await hf.list({ queue })).jobs).toHaveLength(3)
      await hf.setPolicy(queue, { maxInFlight: 1 })
      expect(await hf.policy(queue)).toMatchObject({ maxInFlight: 1 })
      await hf.pause(queue)
      expect(await work()).toBe(0)
      await hf.resume(queue)
      expect(await work()).toBe(2)
      expect(await hf.stats(queue)).toMatchObject({ total: 1 })
      expect(await hf.purge(queue, { state: 'scheduled' })).toBe(1)
    })
  })
}
