/** Tests that a purge, retention and the redrive of old dead letters repeat no work and lose none. */
// Guarantees: F23, F25, V9.
import { defineJob, type Holdfast, handle, PermanentError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { CHILDREN_MAX } from '#dist/src/backends/protocol/index.js'
import { codeOf } from '../../../support/event.ts'
import { alert, KEY, openShop } from '../../../support/outage-shop.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const EVERY_STATE = ['queued', 'scheduled', 'waiting', 'retry_wait', 'completed', 'cancelled', 'dlq'] as const

export function cleanUpSuite({ harness }: SuiteContext): void {
  describe('the dead letters of a completed redrive', () => {
    /** The order A has a key and the order B has none. Each has failed twice. */
    async function shippedOrders(options: Parameters<ReturnType<typeof harness>['connect']>[0] = {}) {
      const [hf, shop] = [await harness().connect(options), openShop({})]
      const { id } = await hf.enqueue(shop.order, 'A', KEY)
      await hf.enqueue(shop.order, 'B')
      await shop.run(hf)
      await hf.redrive({})
      await shop.fail(hf)
      await hf.redrive({})
      await shop.run(hf)
      return { hf, id, webhook: () => hf.enqueue(shop.order, 'A', KEY) }
    }

    it('are spared if they hold an idempotency key, until a purge of all states', async () => {
      const { hf, id, webhook } = await shippedOrders()
      expect(await hf.purge('default', { state: 'dlq' })).toBe(2)
      await expect(hf.remove(id)).rejects.toThrow('idempotency key')
      expect(await webhook()).toMatchObject({ id, deduplicated: true })
      expect(await hf.result(id)).toBe('A')
      expect(await hf.purge('default', { state: EVERY_STATE })).toBe(4)
      expect(await hf.count({})).toBe(0)
    })

    it('outlive keepDead if they hold a key, but not keepCompleted', async () => {
      const { hf, id, webhook } = await shippedOrders({ keepDead: '1h', keepCompleted: '1d' })
      const pass = async (hours: readonly number[]): Promise<number> => {
        for (const each of hours) {
          await harness().advance(each * 3_600_000)
          for (const _ of [1, 2, 3]) await hf.maintain()
        }
        return hf.count({ state: 'dlq' })
      }
      expect(await pass([2, 2, 2])).toBe(2)
      expect(await webhook()).toMatchObject({ id, deduplicated: true })
      expect(await pass([24, 2, 2, 2])).toBe(0)
    })
  })

  describe('the completed parent of an unfinished child', () => {
    it.each(['default', 'sums'])('is spared until a child in the queue %s has finished', async (queue) => {
      const hf = await harness().connect()
      const [part, sum] = [defineJob<number, number>('part', { onDead: alert }), defineJob('sum', { queue })]
      const plain = defineJob<number, number>('plain')
      const handlers = [
        ...[part, plain].map((job) => handle(job, (n) => n)),
        handle(sum, async (_, ctx) => (await ctx.parents()).map(({ output }) => output)),
      ]
      const [first, , late, child] = await hf.enqueueMany([
        { job: part, input: 1, as: 'a' },
        { job: plain, input: 2, as: 'b' },
        { job: plain, input: 3, as: 'c', options: { delay: '1h' } },
        { job: sum, input: null, options: { after: ['a', 'b', 'c'] } },
      ])
      await hf.runUntilEmpty({ handlers })
      expect(await hf.purge('default', { state: 'completed' })).toBe(0)
      expect(await codeOf(hf.remove(first.id))).toBe('INVALID_STATE')
      await hf.retryNow(late.id)
      await hf.runUntilEmpty({ handlers })
      expect(await child.result()).toEqual([1, 2, 3])
      await hf.purge('default', { state: 'completed' })
      expect(await hf.count({ queue: 'default' })).toBe(0)
    })

    it('is found among many parents, and behind a full page of finished children', async () => {
      const [hf, job] = [await harness().connect({ keepCompleted: 'forever' }), defineJob('part')]
      const child = (after: string, delay = 0) => ({ job, input: null, options: { after, delay } })
      const names = Array.from({ length: 60 }, (_, index) => `parent-${index}`)
      const parents = await hf.enqueueMany([
        ...names.map((as) => ({ job, input: null, as })),
        ...names.map((name, index) => child(name, index === 55 ? 3_600_000 : 0)),
        ...Array.from({ length: CHILDREN_MAX }, () => child('parent-0')),
      ])
      // Children are listed in the order of their ids, which start with the queue.
      await hf.enqueue(job, null, { after: parents[0], queue: 'later' })
      await hf.runUntilEmpty({ handlers: [handle(job, () => 1)], concurrency: 100 })
      await hf.purge('default', { state: 'completed' })
      const { jobs } = await hf.list({ state: 'completed', order: 'oldest' })
      expect(jobs.map(({ id }) => id)).toEqual([parents[0]?.id, parents[55]?.id])
    })

    it('is erased together with that child by one purge of all states', async () => {
      const [hf, job] = [await harness().connect(), defineJob('part')]
      await hf.enqueueMany([
        { job, input: null, as: 'a' },
        { job, input: null, options: { after: 'a', delay: '1h' } },
      ])
      await hf.runUntilEmpty({ handlers: [handle(job, () => 1)] })
      expect(await hf.purge('default', { state: EVERY_STATE })).toBe(2)
    })
  })

  describe('the redrive of a debounced job', () => {
    type Doc = { id: string; text: string }
    const reindex = defineJob<Doc>('reindex', { debounce: { key: ({ id }) => id, wait: 0 }, onCancelled: alert })

    function openIndex(hf: Holdfast) {
      const written: string[] = []
      const write = ({ id, text }: Doc): void => void written.push(`${id} ${text}`)
      const fail = (): Promise<never> => Promise.reject(new PermanentError('the index is down'))
      const run = (isDown = false) => hf.runUntilEmpty({ handlers: [handle(reindex, isDown ? fail : write)] })
      const save = async (id: string, text: string, isDown = true): Promise<string> => {
        const job = await hf.enqueue(reindex, { id, text })
        await run(isDown)
        return job.id
      }
      return { written, run, save }
    }

    it('closes the dead letters that a later job has replaced, without a hook and not in a dry run', async () => {
      const hf = await harness().connect()
      const { written, run, save } = openIndex(hf)
      const oldest = await save('a', 'old')
      for (const id of ['b', 'c']) await save(id, 'old')
      await save('b', 'new')
      await save('a', 'new', false)
      const countOpen = () => hf.count({ state: 'dlq', replayed: false })
      expect(await hf.redrive({}, { dryRun: true })).toMatchObject({ done: 2, skipped: 2 })
      expect(await countOpen()).toBe(4)
      expect(await hf.redrive({})).toMatchObject({ done: 2, skipped: 2, failed: 0 })
      await run()
      expect(written.toSorted()).toEqual(['a new', 'b new', 'c old'])
      expect([await countOpen(), await hf.count({ type: 'alert' })]).toEqual([0, 0])
      await hf.replay(oldest)
      await run()
      expect(written.at(-1)).toBe('a old')
    })

    it('skips a redrive that has failed again, if the key has had a later job since', async () => {
      const hf = await harness().connect()
      const { run, save } = openIndex(hf)
      const id = await save('a', 'old')
      await hf.redrive(id)
      await run(true)
      await save('a', 'new', false)
      expect(await hf.redrive(id)).toMatchObject({ done: 0, skipped: 1 })
    })

    it('runs if the later jobs were cancelled', async () => {
      const hf = await harness().connect()
      const { written, run, save } = openIndex(hf)
      const id = await save('a', 'old')
      await hf.cancel(await save('a', 'dead'))
      await hf.cancel((await hf.enqueue(reindex, { id: 'a', text: 'unstarted' })).id)
      await hf.redrive(id)
      await run()
      expect(written).toEqual(['a old'])
    })

    it('runs a job that continues another, although the key has had later jobs', async () => {
      const hf = await harness().connect()
      const report = defineJob<{ day: number; page: number }>('report', { unique: () => 'report' })
      const pages: string[] = []
      let isDown = true
      const handler = handle(report, async ({ day, page }, ctx) => {
        if (isDown && day === 1 && page === 2) throw new PermanentError('down')
        pages.push(`${day}.${page}`)
        const next = { unique: null, debounce: { key: 'report', wait: 0 } }
        if (page === 1) await ctx.step('next', () => ctx.enqueue(report, { day, page: 2 }, next))
      })
      for (const day of [1, 2]) {
        await hf.enqueue(report, { day, page: 1 })
        await hf.runUntilEmpty({ handlers: [handler] })
      }
      isDown = false
      await hf.redrive({})
      await hf.runUntilEmpty({ handlers: [handler] })
      expect(pages).toEqual(['1.1', '2.1', '2.2', '1.2'])
    })
  })
}
