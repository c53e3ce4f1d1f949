/** Tests that a child can read the outputs of its parents under every retention setting. */
import { type ConnectOptions, defineJob, type EnqueueOptions, handle, inThread, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf } from '../../../support/event.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const count = defineJob<number, number>('count')
const total = defineJob<null, unknown>('total', { retry: retry.none() })

const SETTINGS: Readonly<Record<string, readonly [ConnectOptions, EnqueueOptions]>> = {
  'keepCompleted: 0': [{ keepCompleted: 0, keepCancelled: 0, keepDead: 0 }, {}],
  'keepResult: 0': [{}, { keepResult: 0 }],
  'keepCompleted: 0 and keepResult: 0': [{ keepCompleted: 0 }, { keepResult: 0 }],
  'a retention count': [{ retention: { completed: { count: 1 } } }, {}],
}

export function parentRetentionSuite({ harness }: SuiteContext): void {
  describe('parent retention', () => {
    for (const [name, [settings, options]] of Object.entries(SETTINGS))
      it(`every attempt of a child reads its parents' outputs with ${name}`, async () => {
        const hf = await harness().connect(settings)
        const running = await hf.enqueue(count, 2, options)
        const [first] = await hf.enqueueMany([{ job: count, input: 1, options }])
        const [, child] = await hf.enqueueMany([
          { job: count, input: 3, options, as: 'last' },
          { job: total, input: null, options: { after: [first?.id ?? '', 'last'], retry: retry.fixed(2, '1h') } },
        ])
        const seen: unknown[] = []
        const handlers = [
          handle(count, async (n) => {
            // This child is added after its parent was claimed.
            if (n === 2) await hf.enqueue(total, null, { after: running })
            return n
          }),
          handle(total, async (_, ctx) => {
            seen.push((await ctx.parents()).map(({ output }) => output).join())
            if (ctx.jobId === child?.id && ctx.attempt === 1) throw new Error('try again')
          }),
        ]
        const run = () => hf.runUntilEmpty({ handlers })
        await run()
        await harness().advance(2 * 3_600_000)
        await hf.maintain()
        await run()
        expect(seen.toSorted()).toEqual(['1,3', '1,3', '2'])
      })

    it('keepResult: 0 stores an output only until the children have finished', async () => {
      const hf = await harness().connect()
      const [alone, parent] = await hf.enqueueMany([
        { job: count, input: 1, options: { keepResult: 0 } },
        { job: count, input: 2, options: { keepResult: 0 }, as: 'parent' },
        { job: total, input: null, options: { after: 'parent' } },
      ])
      await hf.runUntilEmpty({ handlers: [handle(count, (n) => n), handle(total, () => null)] })
      expect(await codeOf(hf.result(alone?.id ?? ''))).toBe('RESULT_NOT_KEPT')
      for (let round = 0; round < 3; round += 1) {
        await harness().advance(60_000)
        await hf.maintain()
      }
      expect(await codeOf(hf.result(parent?.id ?? ''))).toBe('RESULT_NOT_KEPT')
    })

    for (const [name, settings, options] of [
      ['the parent', { keepCompleted: '1m' }, {}],
      ["the parent's output", {}, { keepResult: '1m' }],
    ] as const) {
      const deadChild = async () => {
        const hf = await harness().connect(settings)
        const parent = await hf.enqueue(count, 21, options)
        const child = await hf.enqueue(total, null, { after: parent })
        await hf.runUntilEmpty({
          handlers: [handle(count, (n) => n), handle(total, () => Promise.reject(new Error('no')))],
        })
        const expire = async () => {
          for (let round = 0; round < 3; round += 1) {
            await harness().advance(120_000)
            await hf.maintain()
          }
        }
        const outputsOfRuns = async () => {
          const seen: unknown[] = []
          const record = handle(
            total,
            async (_, ctx) => void seen.push((await ctx.parents()).map(({ output }) => output)),
          )
          await hf.runUntilEmpty({ handlers: [record] })
          return seen
        }
        return { hf, parent, child, expire, outputsOfRuns }
      }

      it(`rejects the replay of a child after ${name} has expired`, async () => {
        const { hf, parent, child, expire, outputsOfRuns } = await deadChild()
        await expire()
        const error = { code: 'RESULT_NOT_KEPT', details: { jobId: child.id, missing: [parent.id] } }
        for (const how of [{}, { once: true }, { children: true }])
          await expect(hf.replay(child.id, how)).rejects.toMatchObject(error)
        expect(await outputsOfRuns()).toEqual([])
        await hf.replay(child.id, { allowMissingParents: true })
        expect(await outputsOfRuns()).toEqual([[undefined]])
      })

      it(`retains ${name} until the replay of a child has run`, async () => {
        const { hf, child, expire, outputsOfRuns } = await deadChild()
        await hf.replay(child.id)
        await expire()
        expect(await outputsOfRuns()).toEqual([[21]])
      })
    }

    it('rejects the replay of a join whose completed parent is gone', async () => {
      const hf = await harness().connect()
      const [done, late] = [await hf.enqueue(count, 1), await hf.enqueue(count, 2, { delay: '1h' })]
      const join = await hf.enqueue(total, null, { after: [done, late] })
      await hf.runUntilEmpty({ handlers: [handle(count, (n) => n)] })
      await hf.cancel(late.id)
      await expect(join.result()).rejects.toMatchObject({ code: 'JOB_CANCELLED' })
      await hf.remove(done.id)
      const error = { code: 'RESULT_NOT_KEPT', details: { missing: [done.id] } }
      await expect(hf.replay(late.id, { children: true })).rejects.toMatchObject(error)
      expect((await hf.stats()).counts).toMatchObject({ queued: 0, waiting: 0 })
      await hf.replay(late.id, { children: true, allowMissingParents: true })
      expect((await hf.stats()).counts).toMatchObject({ queued: 1, waiting: 1 })
    })

    it("a child with onParentFailure: 'run' reads its failed parent after an earlier replay has expired", async () => {
      const hf = await harness().connect({ keepCompleted: 0 })
      const parent = await hf.enqueue(count, 1)
      await hf.cancel(parent.id)
      await hf.replay(parent.id)
      await hf.enqueue(total, null, { after: parent, onParentFailure: 'run', delay: '1h' })
      const seen: unknown[] = []
      const handlers = [handle(count, (n) => n), handle(total, async (_, ctx) => seen.push(...(await ctx.parents())))]
      await hf.runUntilEmpty({ handlers })
      await harness().advance(2 * 3_600_000)
      await hf.maintain()
      await hf.runUntilEmpty({ handlers })
      expect(seen).toMatchObject([{ id: parent.id, state: 'cancelled', output: undefined }])
    })

    it('a handler in a thread reads the output of a parent with keepCompleted: 0', async () => {
      const hf = await harness().connect({ keepCompleted: 0, retention: { queues: { other: { completed: '1h' } } } })
      const inspect = defineJob<null, unknown>('inspect', { queue: 'other' })
      const child = await hf.enqueue(inspect, null, { after: await hf.enqueue(count, 21) })
      const module = new URL('../../../support/handlers/parents.mjs', import.meta.url)
      await hf.runUntilEmpty({ handlers: [handle(count, (n) => n), inThread(inspect, module)] })
      expect(await child.result()).toMatchObject({ parents: [{ state: 'completed', output: 21 }] })
    })
  })
}
