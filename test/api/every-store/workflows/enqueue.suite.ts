/** Tests that a job has its hooks however it was created, and what a hook job inherits. */
import { defineJob, type HookInput, handle, inThread, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { VALUE_DEPTH_MAX } from '#dist/src/core/values/inspection.js'
import { charge, decline, NO_RETENTION, refund, runHooks } from '../../../support/hooks.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

// Guarantees: H1.

const CHILDREN = new URL('../../../support/handlers/hooked-children.mjs', import.meta.url)
const declining = [handle(charge, decline)]
const task = defineJob<unknown, string>('task')

export function hookEnqueueSuite({ harness, capabilities }: SuiteContext): void {
  describe('failure hooks: enqueueing', () => {
    if (capabilities.transactionalEnqueue)
      it('stores the hooks of a job that is enqueued in a transaction', async () => {
        const hf = await harness().connect(NO_RETENTION)
        await harness().store.transact?.(async (transaction) => {
          await hf.enqueueTx(transaction, charge, 1)
          await hf.enqueueTx(transaction, charge, 2, { unique: 'a' })
        })
        expect(await runHooks(hf, declining)).toMatchObject([{ input: 1 }, { input: 2 }])
      })

    it.each(['inline', 'thread', 'process'] as const)('stores the hooks with ctx.enqueue (%s)', async (isolation) => {
      const hf = await harness().connect()
      const handler =
        isolation === 'inline'
          ? handle(task, (await import(CHILDREN.href)).default)
          : inThread(task, CHILDREN, { isolation })
      const parent = await hf.enqueue(task, 7)
      const runs = await runHooks(hf, [handler, ...declining])
      expect(runs).toMatchObject([{ hook: 'refund', id: await parent.result(), input: 7 }])
    })

    it('stores the hooks with sub-jobs, which are cancelled with their caller', async () => {
      const hf = await harness().connect(NO_RETENTION)
      const caller = handle(task, async (_, ctx) => String(await ctx.invokeMany('charge', charge, [1, 2])))
      const { id } = await hf.enqueue(task, null)
      expect(await runHooks(hf, [caller])).toEqual([])
      await hf.cancel(id)
      const runs = await runHooks(hf)
      expect(runs.map(({ hook, input }) => `${hook} ${input}`).sort()).toEqual(['restock 1', 'restock 2'])
    })

    it('stores the hooks with each job of a schedule', async () => {
      const hf = await harness().connect()
      await hf.schedule('billing', charge, 1, { every: '1h' })
      await hf.runSchedule('billing')
      await harness().advance(3_600_001)
      expect(await runHooks(hf, declining)).toMatchObject([{ metadata: null }, { metadata: null }])
      expect((await hf.list({ queue: 'hooks' })).jobs).toMatchObject([{ scheduleId: null }, { scheduleId: null }])
    })

    it('runs one hook for deduplicated enqueues, with the input that the job had last', async () => {
      const hf = await harness().connect(NO_RETENTION)
      for (const options of [{ unique: 'u' }, { idempotencyKey: 'i' }, { debounce: { key: 'd', wait: 0 } }])
        for (const input of [1, 2]) await hf.enqueue(charge, input, options)
      const { id } = await hf.enqueue(charge, 3, { metadata: { version: 1 } })
      await hf.update(id, { input: 4, metadata: { version: 2 } })
      expect((await runHooks(hf, declining)).map(({ input, metadata }) => [input, metadata])).toEqual([
        [1, null],
        [1, null],
        [2, null],
        [4, { version: 2 }],
      ])
    })

    it('runs the hook when a debounced enqueue with hooks replaces a job without hooks', async () => {
      const hf = await harness().connect(NO_RETENTION)
      await hf.enqueue('charge', 1, { debounce: { key: 'd', wait: 0 } })
      await hf.enqueue(charge, 2, { debounce: { key: 'd', wait: 0 } })
      expect(await runHooks(hf, declining)).toMatchObject([{ input: 2 }])
    })

    it('runs the hooks again for replays that fail, including the replays of children', async () => {
      const hf = await harness().connect()
      const parent = await hf.enqueue(charge, 'parent')
      await hf.enqueue(charge, 'child', { after: parent })
      expect(await runHooks(hf, declining)).toHaveLength(2)
      const replay = await hf.replay(parent.id, { input: 'again' })
      expect(await runHooks(hf, declining)).toMatchObject([{ id: replay.id, input: 'again' }])
      await hf.replay(parent.id, { children: true })
      const runs = await runHooks(hf, declining)
      expect(runs.map(({ hook, input }) => `${hook} ${input}`).sort()).toEqual(['refund parent', 'restock child'])
    })

    it('passes non-JSON input, and input and metadata at their size limits', async () => {
      const hf = await harness().connect({ ...NO_RETENTION, payloadBytesMax: 1024 * 1024 })
      const inputs = [undefined, { at: new Date(5), ids: new Set([1n]) }, 'x'.repeat(1024 * 1024 - 2)]
      const metadata = { note: 'x'.repeat(16 * 1024 - '{"note":""}'.length) }
      for (const input of inputs) await hf.enqueue(charge, input, { metadata })
      const runs = await runHooks(hf, declining)
      expect(runs.map((run) => [run.input, run.metadata])).toEqual(inputs.map((input) => [input, metadata]))
    })

    it('runs the hook without an input that is at the nesting limit', async () => {
      const hf = await harness().connect(NO_RETENTION)
      let input: unknown = 1
      for (let depth = 0; depth < VALUE_DEPTH_MAX; depth += 1) input = [input]
      const { id } = await hf.enqueue(charge, input)
      expect(await runHooks(hf, declining)).toMatchObject([{ id, input: undefined }])
    })

    it('applies the options of the hook definition, and links both jobs', async () => {
      const hf = await harness().connect()
      const hook = defineJob<HookInput>('refund', { queue: 'hooks', retry: retry.immediate(2), timeout: '1m' })
      const inherited = { metadata: { tenant: 'acme' }, concurrencyKey: 'acme', traceId: 'trace-1' }
      const { id } = await hf.enqueue(defineJob('charge', { onCancelled: hook }), 1, inherited)
      expect(await hf.get(id)).not.toHaveProperty('children')
      await hf.cancel(id)
      await hf.maintain()
      const { jobs } = await hf.list({ key: id })
      const hookOf = { id, hook: 'onCancelled' }
      expect(jobs).toMatchObject([{ ...inherited, type: 'refund', maxAttempts: 2, timeoutMs: 60_000, hookOf }])
      const hookId = jobs[0]?.id ?? ''
      expect(await hf.explain(id)).toMatchObject({
        hookJob: { hook: 'onCancelled', id: hookId, type: 'refund', state: 'queued' },
        children: 0,
        summary: expect.stringContaining(`its onCancelled hook 'refund' is job ${hookId} (queued)`),
      })
      expect(await hf.explain(hookId)).toMatchObject({
        hookOf,
        summary: expect.stringContaining(`it is the onCancelled hook of ${id}`),
      })
      await hf.cancel(hookId)
      await hf.remove(hookId)
      expect((await hf.explain(id))?.hookJob?.state).toBeNull()
    })

    it('runs the hook of a hook job whose schema rejects its input, and of its replay', async () => {
      const hf = await harness().connect()
      const strict = defineJob('strict', { input: z.object({ input: z.number() }), onDead: refund })
      const { id } = await hf.enqueue(defineJob<number>('charge', { onDead: strict }), 'text' as never)
      const handlers = [...declining, handle(strict, () => {})]
      const runs = await runHooks(hf, handlers)
      expect(runs).toMatchObject([{ type: 'strict', input: { id, input: 'text' }, failure: { code: 'BAD_PAYLOAD' } }])
      const replay = await hf.replay(runs[0]?.id ?? '')
      expect(await runHooks(hf, handlers)).toMatchObject([{ id: replay.id, input: { id } }])
      expect((await hf.get(replay.id))?.hookOf).toEqual({ id, hook: 'onDead' })
    })

    it('enqueues the hook job if its queue is a topic', async () => {
      const hf = await harness().connect({ topics: { hooks: { partitions: 2 } } })
      const { id } = await hf.enqueue(charge, 1)
      expect(await runHooks(hf, declining)).toMatchObject([{ id }])
    })
  })
}
