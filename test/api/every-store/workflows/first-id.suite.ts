/** Tests that the first id of a job stays its address after a redrive. */
import {
  defineJob,
  type Holdfast,
  type HookInput,
  handle,
  handleBatch,
  inThread,
  type JobContext,
  PermanentError,
  retry,
} from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf } from '../../../support/event.ts'
import { over } from '../../../support/faulty-backend.ts'
import { followOrders } from '../../../support/redriven-orders.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

// Guarantees: F23.

const IDS = new URL('../../../support/handlers/ids.mjs', import.meta.url)
const order = defineJob('order', { retry: retry.none() })
const KEY = { idempotencyKey: 'k' }

const fail = (): never => {
  throw new PermanentError('down')
}
const run = (hf: Holdfast, handler: (input: unknown, ctx: JobContext) => unknown) =>
  hf.runUntilEmpty({ handlers: [handle(order, handler)] })
const byKey = (hf: Holdfast) => hf.getByIdempotencyKey('default', 'k')

export function firstIdSuite({ harness }: SuiteContext): void {
  async function deadOrder(options: Parameters<ReturnType<typeof harness>['connect']>[0] = {}) {
    const hf = await harness().connect(options)
    const job = await hf.enqueue(order, null, KEY)
    await run(hf, fail)
    return { hf, job, id: job.id }
  }

  describe('the first id', () => {
    it('reaches an order and a nested sub-job through two redrives and a purge', async () => {
      await followOrders(await harness().connect())
    })

    it('survives retention for as long as the new job can continue', async () => {
      const { hf, id } = await deadOrder({ keepDead: '1m', keepCompleted: '1m' })
      const maintain = async (): Promise<void> => {
        await harness().advance(7_200_000)
        for (const _ of [1, 2, 3]) await hf.maintain()
      }
      const wait = (_: unknown, ctx: JobContext) => ctx.waitFor('go', { timeout: '30d' })
      await hf.redrive(id)
      await run(hf, wait)
      await maintain()
      expect(await hf.signal(id, 'go', 1)).toBe('delivered')
      await run(hf, wait)
      // The completed job expires first, and then the dead letter that holds its key.
      for (const _ of [1, 2]) await maintain()
      expect(await hf.get(id)).toBeNull()
    })

    it('lets retryNow, a repeated enqueue and cancel act on the new job', async () => {
      const { hf, id } = await deadOrder()
      const nap = async (_: unknown, ctx: JobContext): Promise<void> => {
        for (const name of ['first', 'second']) await ctx.sleep(name, '1d')
      }
      await hf.redrive(id)
      await run(hf, nap)
      await hf.retryNow(id)
      expect((await byKey(hf))?.state).toBe('queued')
      const repeated = await hf.enqueue(order, null, KEY)
      expect(repeated).toMatchObject({ id, deduplicated: true })
      expect(await codeOf(repeated.result({ timeout: 0 }))).toBe('RESULT_TIMEOUT')
      const result = codeOf(repeated.result())
      expect([await hf.cancel(id), await hf.cancel(id)]).toEqual(['cancelled', 'already_terminal'])
      expect(await result).toBe('JOB_CANCELLED')
    })

    it('returns the dead letter for the key, and no result, once the new job has expired', async () => {
      const { hf, job, id } = await deadOrder({ keepCompleted: 0 })
      await hf.redrive(id)
      await run(hf, () => 'shipped')
      expect(await byKey(hf)).toMatchObject({ id, state: 'dlq' })
      expect(await codeOf(job.result())).toBe('RESULT_NOT_KEPT')
    })

    it.each([{}, { resume: true, reuseKeys: false }])(
      'is not kept or followed by a replay with %j',
      async (options) => {
        const { hf, job, id } = await deadOrder()
        await hf.redrive(id)
        await run(hf, fail)
        const second = (await byKey(hf))?.id ?? ''
        const replay = await hf.replay(second, options)
        expect(await hf.cancel(id)).toBe('already_terminal')
        await run(hf, (_, ctx) => ctx.jobId)
        expect([await replay.result(), (await byKey(hf))?.id]).toEqual([replay.id, second])
        await hf.remove(replay.id)
        expect(await codeOf(job.result())).toBe('JOB_DEAD')
      },
    )

    it('changes in a restart, and reaches each hook', async () => {
      const hf = await harness().connect()
      const undo = defineJob<HookInput>('undo')
      const trip = defineJob('trip', { onDead: undo })
      const seen = { booked: [] as string[], undone: [] as string[] }
      const handlers = [
        handle(trip, (_, ctx) => ctx.step('book', () => seen.booked.push(ctx.jobId)).then(fail)),
        handle(undo, ({ id }) => void seen.undone.push(id)),
      ]
      const { id } = await hf.enqueue(trip, null)
      await hf.runUntilEmpty({ handlers })
      for (const afterHook of ['restart', 'resume'] as const) {
        await hf.redrive({ type: 'trip' }, { afterHook })
        await hf.runUntilEmpty({ handlers })
      }
      const [, restarted] = seen.booked
      expect(restarted).not.toBe(id)
      expect(seen).toEqual({ booked: [id, restarted], undone: [id, restarted, restarted] })
    })

    it('reaches a descendant that the failure has cancelled', async () => {
      const { hf, id } = await deadOrder()
      const child = await hf.enqueue(order, 'child', { after: [id] })
      await run(hf, fail)
      await hf.redrive(id)
      await run(hf, (input) => input)
      expect(await child.result()).toBe('child')
    })

    it('lets a child that a redrive enqueues after ctx.jobId wait for the new job', async () => {
      const { hf, id } = await deadOrder()
      const childIds: string[] = []
      await hf.redrive(id)
      await run(hf, async (input, ctx) => {
        if (input === 'child') return (await ctx.parents()).map(({ output }) => output)
        childIds.push((await ctx.enqueue(order, 'child', { after: ctx.jobId })).id)
        const [child] = await hf.enqueueMany([{ job: order, input: 'child', options: { after: [ctx.jobId] } }])
        childIds.push(child.id)
        return 'shipped'
      })
      expect(await Promise.all(childIds.map((child) => hf.result(child)))).toEqual([['shipped'], ['shipped']])
    })

    it('is seen by handlers in threads, in processes and of batches', async () => {
      const hf = await harness().connect()
      const types = ['thread', 'process', 'batch', 'thread-batch'].map((type) =>
        defineJob(type, { retry: retry.none() }),
      )
      const handlers = [
        inThread(types[0], IDS),
        inThread(types[1], IDS, { isolation: 'process' }),
        handleBatch(types[2], (await import(IDS.href)).default, { size: 1 }),
        inThread(types[3], IDS, { batch: { size: 1 } }),
      ]
      const jobs = await hf.enqueueMany(types.map((job) => ({ job, input: null })))
      await harness().worker(hf, { handlers })
      for (const job of jobs) expect(await codeOf(job.result())).toBe('JOB_DEAD')
      await hf.redrive({})
      for (const { id } of jobs) expect(await hf.result(id)).toEqual([id, (await hf.explain(id))?.replayedAs?.id])
    })

    it('costs a job that has not failed no store call', async () => {
      const types = new Set<string>()
      const hf = await harness().connect({
        wrap: (backend) =>
          over(backend, {
            call: (type, request) => {
              types.add(type)
              return backend.call(type, request)
            },
          }),
      })
      const job = await hf.enqueue(order, null, { ...KEY, delay: '1h' })
      await hf.retryNow(job.id)
      await run(hf, () => 1)
      await Promise.all([job.result(), byKey(hf), hf.cancel(job.id), hf.cancel((await hf.enqueue(order, null)).id)])
      expect([...types].filter((type) => /replays|dependency\.create/i.test(type))).toEqual([])
    })
  })
}
