/** `ctx.lastProgress`: the progress that an earlier run has stored, however that run ended. */
import { defineJob, HoldfastError, handle, handleBatch, inThread, PermanentError, retry, Snooze } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { gate } from '../../support/event.ts'
import { losingReplies, over } from '../../support/faulty-backend.ts'
import { claim } from '../../support/protocol.ts'
import { keyed } from '../../support/suites/codec/workload.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { handlerUrl } from '../../support/thread-pool.ts'

const options = { retry: retry.immediate(5) }
const task = defineJob<unknown>('task', options)
const module = handlerUrl('last-progress.mjs')

/** Calls `onRead` before each read of progress. */
const watchingReads = (onRead: () => void) => (backend: Backend) =>
  over(backend, {
    async call(type, request) {
      if (type === 'job.states' && 'withProgress' in request) onRead()
      return backend.call(type, request)
    },
  })

const snoozingOnce = handle(task, async (_, ctx) => {
  if (ctx.lastProgress !== undefined) return ctx.lastProgress
  await ctx.progress('stored')
  throw new Snooze('1h')
})

export function lastProgressSuite({ harness }: SuiteContext): void {
  describe('ctx.lastProgress', () => {
    it.each([
      ['queue', task],
      ['topic', defineJob<unknown>('task', { ...options, topic: 'videos', key: () => 'a' })],
    ])('survives a shutdown, a snooze, a retry and a suspension in a %s', async (_, job) => {
      const hf = await harness().connect({ ...keyed(1), topics: { videos: { partitions: 1 } } })
      const seen: unknown[] = []
      const reported = gate()
      const handler = handle(job, async (_, ctx) => {
        const run = seen.push([ctx.attempt, ctx.lastProgress])
        // The third run reports nothing, so the fourth gets the value of the second.
        if (run !== 3) await ctx.progress(run)
        if (run === 1) {
          reported.open()
          await new Promise((_, reject) => ctx.signal.addEventListener('abort', reject))
        }
        if (run === 2) throw new Snooze('1h')
        if (run === 3) throw new Error('again')
        await ctx.sleep('pause', '1h')
        return ctx.lastProgress
      })
      const worker = await harness().worker(hf, { handlers: [handler] })
      const { id } = await hf.enqueue(job, null)
      await reported.passed
      await worker.stop({ deadline: 0 })
      for (let round = 0; round < 3; round += 1) {
        await hf.runUntilEmpty({ handlers: [handler] })
        await harness().advance(3_600_000)
      }
      expect(await hf.result(id)).toBe(4)
      expect(seen).toEqual([
        [1, undefined],
        [1, 1],
        [1, 2],
        [2, 2],
        [1, 4],
      ])
    })

    it('survives the death of a worker', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue(task, null)
      const raw = await harness().raw()
      const updates = (await claim(raw, { leaseMs: 1_000 })).map(({ id, token }) => ({
        id,
        token,
        progress: '7',
        lines: [],
        maxLogLines: 0,
      }))
      await raw.call('job.update', { updates })
      await harness().advance(1_000)
      await hf.maintain()
      await hf.runUntilEmpty({ handlers: [snoozingOnce] })
      expect(await job.result()).toBe(7)
    })

    it.each(['inline', 'thread', 'process'] as const)('reaches single and batch handlers: %s', async (place) => {
      const hf = await harness().connect()
      const { default: run } = await import(module.href)
      const [many, batch] = [defineJob('many', options), { size: 1 }]
      const handlers =
        place === 'inline'
          ? [handle(task, run), handleBatch(many, run, batch)]
          : [inThread(task, module, { isolation: place }), inThread(many, module, { isolation: place, batch })]
      await harness().worker(hf, { handlers, concurrency: 1 })
      for (const job of [task, many])
        expect(await (await hf.enqueue(job, null)).result()).toEqual({
          bytes: Buffer.from('ab'),
          second: 7n,
          first: true,
        })
    })

    it('is undefined in a replay, and is not read for a job without progress', async () => {
      let reads = 0
      const hf = await harness().connect({ wrap: watchingReads(() => (reads += 1)) })
      const seen: unknown[] = []
      const handler = handle(task, async (_, ctx) => {
        if (seen.push(ctx.lastProgress) === 1) throw new Error('again')
        await ctx.step('report', () => ctx.progress('stored'))
        throw new PermanentError('dead')
      })
      const { id } = await hf.enqueue(task, null)
      await hf.runUntilEmpty({ handlers: [handler] })
      await hf.replay(id, { resume: true })
      await hf.runUntilEmpty({ handlers: [handler] })
      expect([seen, reads]).toEqual([[undefined, undefined, undefined], 0])
    })

    it('postpones the job without using an attempt while the value cannot be read', async () => {
      const plain = await harness().connect()
      const { id } = await plain.enqueue(task, null)
      const refuse = (): never => {
        throw new HoldfastError('STORE_CORRUPT', 'refused', { details: { outcome: 'refused' } })
      }
      const hf = await harness().connect(keyed(1))
      for (const client of [hf, plain, await harness().connect({ ...keyed(1), wrap: watchingReads(refuse) })]) {
        await client.runUntilEmpty({ handlers: [snoozingOnce] })
        expect(await hf.get(id)).toMatchObject({ state: 'scheduled', attempts: 0, progress: 'stored' })
        await harness().advance(3_600_000)
      }
      await hf.runUntilEmpty({ handlers: [snoozingOnce] })
      expect(await hf.result(id)).toBe('stored')
    })

    it('survives a claim whose reply is lost', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue(task, null)
      await hf.runUntilEmpty({ handlers: [snoozingOnce] })
      await harness().advance(3_600_000)
      let claims = 0
      const wrap = (backend: Backend) => losingReplies(backend, (type) => type === 'job.ackAndClaim' && ++claims === 1)
      await (await harness().connect({ wrap })).runUntilEmpty({ handlers: [snoozingOnce] })
      expect(await hf.get(job.id)).toMatchObject({ state: 'completed', output: 'stored' })
    })
  })
}
