/** Tests sub-jobs that lead back to the topic of a caller, and the explanation of a job behind a suspended head. */
import { handle, type JobContext } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { hashOfKey, partitionOf } from '#dist/src/partitions/partition.js'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { caller, echo, range, UNSERVED } from '../../support/suites/subjobs/jobs.ts'
import { captureWarnings } from '../../support/warnings.ts'

const topics = { orders: { partitions: 1 }, audit: { partitions: 1 } }
const ORDERS = { topic: 'orders', key: 'a' } as const

/** Returns a key of the given partition. */
const keyIn = (partition: number, count = 4) =>
  range(100)
    .map(String)
    .find((key) => partitionOf(hashOfKey(key), count) === partition)

const workerOptions = (run: (ctx: JobContext, input: unknown) => unknown) => ({
  queues: ['default', 'orders', 'audit'],
  handlers: [handle(caller, (input, ctx) => run(ctx, input)), handle(echo, (input) => input)],
})

export function topicCycleSuite({ harness }: SuiteContext): void {
  describe('sub-jobs and topics', () => {
    // Guarantees: V8.
    it.each([0, 1, 3])('rejects a call that leads back to the topic through %i other jobs', async (depth) => {
      const hf = await harness().connect({ topics })
      const { id } = await hf.enqueue(caller, depth, ORDERS)
      await hf.runUntilEmpty(
        workerOptions((ctx, left) => {
          if (left === 0) return ctx.invoke('back', echo, 1, ORDERS).catch(({ code, details }) => [code, details.field])
          return ctx.invoke('next', caller, Number(left) - 1, left === 2 ? { topic: 'audit', key: 'a' } : {})
        }),
      )
      expect(await hf.get(id)).toMatchObject({ state: 'completed', output: ['INVALID_ARGUMENT', 'topic'] })
      expect((await hf.list({ type: 'echo' })).jobs).toEqual([])
    })

    it('only warns if a call in between is detached', async () => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ topics, logger })
      const { id } = await hf.enqueue(caller, 'root', ORDERS)
      const options = workerOptions(async (ctx, input) => {
        if (input !== 'root') return ctx.invoke('back', echo, 7, ORDERS)
        void ctx.invoke('next', caller, 'next', { detached: true })
        return ctx.waitFor('go', { timeout: '1h' })
      })
      await hf.runUntilEmpty(options)
      expect(withCode('TOPIC_CYCLE')).toMatchObject([{ queue: 'orders', msg: expect.stringContaining(id) }])
      await hf.signal(id, 'go')
      await hf.runUntilEmpty(options)
      expect((await hf.stats()).counts).toMatchObject({ completed: 3 })
    })

    it.each([
      ["its sub-jobs in step 'part'", (ctx: JobContext) => ctx.invoke('part', echo, 1, UNSERVED)],
      ["the signal 'go'", (ctx: JobContext) => ctx.waitFor('go', { timeout: '3650d' })],
    ])('explains that the head of a partition waits for %s', async (text, wait) => {
      const hf = await harness().connect({ topics })
      const [head, next] = [await hf.enqueue(caller, null, ORDERS), await hf.enqueue(echo, null, ORDERS)]
      await hf.runUntilEmpty(workerOptions(wait))
      const blocker = (await hf.explain(next.id))?.blockers.find(({ kind }) => kind === 'behind_head')
      expect(blocker?.text).toBe(`it is blocked by ${head.id}, which is waiting for ${text}`)
    })

    it.each([0, 1])('warns of a deadlock between two topics through %i other jobs', async (depth) => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ topics, logger })
      const options = workerOptions((ctx, input) => {
        if (depth > 0 && ctx.queue !== 'default') return ctx.invoke('next', caller, input)
        return ctx.invoke('other', echo, 1, { topic: String(input), key: 'a' })
      })
      await hf.enqueue(caller, 'orders', { topic: 'audit', key: 'a' })
      const first = await hf.enqueue(caller, 'audit', ORDERS)
      await hf.runUntilEmpty({ ...options, queues: ['default', 'orders'] })
      expect(withCode('TOPIC_DEADLOCK')).toEqual([])
      await hf.runUntilEmpty(options)
      expect(withCode('TOPIC_DEADLOCK')).toMatchObject([{ topics: ['orders', 'audit'] }])
      await hf.cancel(String(withCode('TOPIC_DEADLOCK')[0]?.job_id))
      await harness().worker(hf, options)
      expect(await first.result()).toBe(1)
    })

    it.each([
      { partition: 1, warnings: 0 },
      { partition: 2, warnings: 1 },
    ])('follows only the old partitions that block partition $partition', async ({ partition, warnings }) => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ topics: { ...topics, orders: { partitions: 2 } }, logger })
      const options = workerOptions((ctx, target) => ctx.invoke('other', echo, 1, target as typeof ORDERS))
      await hf.enqueue(caller, { topic: 'orders', key: keyIn(partition) }, { topic: 'audit', key: 'a' })
      await hf.enqueue(caller, { topic: 'audit', key: 'a' }, { topic: 'orders', key: keyIn(0) })
      await hf.repartition('orders', 4)
      for (const queue of ['orders', 'audit']) await hf.runUntilEmpty({ ...options, queues: [queue] })
      expect(withCode('TOPIC_DEADLOCK')).toHaveLength(warnings)
      await hf.runUntilEmpty(options)
      expect((await hf.stats()).counts.completed).toBe(warnings === 0 ? 4 : 0)
    })

    it.each([
      { age: 'old', warnings: 0 },
      { age: 'new', warnings: 1 },
    ])('knows that a sub-job is in the $age partition with its number', async ({ age, warnings }) => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ topics: { ...topics, orders: { partitions: 2 } }, logger })
      const options = workerOptions((ctx, target) => ctx.invoke('other', echo, 1, target as typeof ORDERS))
      const runCallers = (queue: string) =>
        hf.runUntilEmpty({ queues: [queue], handlers: options.handlers.slice(0, 1) })
      // This key is in partition 0 before and after the change. The new partition also waits for the old partition 1.
      const first = { topic: 'orders', key: keyIn(0, 6) }
      await hf.enqueue(caller, { topic: 'audit', key: 'a' }, { topic: 'orders', key: keyIn(1) })
      await hf.enqueue(echo, 1, first)
      await hf.enqueue(caller, first, { topic: 'audit', key: 'a' })
      if (age === 'old') await runCallers('audit')
      await hf.repartition('orders', 3)
      await hf.enqueue(echo, 2, first)
      for (const queue of ['audit', 'orders']) await runCallers(queue)
      expect(withCode('TOPIC_DEADLOCK')).toHaveLength(warnings)
      await hf.runUntilEmpty(options)
      expect((await hf.stats()).counts.completed).toBe(warnings === 0 ? 6 : 1)
    })
  })
}
