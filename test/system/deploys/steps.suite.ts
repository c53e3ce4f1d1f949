/** A job whose runs alternate between the previous release and the current build repeats no step. */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import type * as holdfast from 'holdfast'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { recordWarnings } from '../../support/warnings.ts'
import { CHAOS_STORES } from '../chaos/stores.ts'
import { CURRENT_DIST, useRelease } from '../stores/released/use-release.ts'

const DAY = { timeout: '1d' } as const

export function describeSteps(version: string): void {
  const previousDist = useRelease(version)
  for (const [name, openStore] of Object.entries(CHAOS_STORES))
    describe(`steps on ${name}`, () => {
      let store: Awaited<ReturnType<typeof openStore>>
      beforeAll(async () => {
        store = await openStore()
      }, 120_000)
      afterAll(() => store?.stop())

      test.each(['previous', 'current'])('a job that the %s build has started finishes on the other', async (first) => {
        const namespace = randomUUID()
        const { logger, warnings } = recordWarnings()
        const effects: string[] = []
        const order = async (_: unknown, ctx: holdfast.JobContext) => {
          const step = (effect: string) => ctx.step(effect, () => effects.push(effect))
          const decline = () => Promise.reject(new Error(`declined after ${effects.push('card')}`))
          await ctx.step('card', decline).catch(() => step('invoice'))
          await Promise.race([step('quote'), ctx.waitFor('stop', DAY)])
          const labels = await ctx.invokeMany('labels', 'label', ['a', 'b'], { queue: 'labels' })
          await ctx.waitFor('packed', DAY)
          await step('ship')
          return labels
        }
        const open = async (dist: string) => {
          const build: typeof holdfast = await import(join(dist, 'src/index.js'))
          const hf = await build.connect(store.url, { namespace, logger })
          onTestFinished(() => hf.close())
          const label = build.defineJob<string>('label', { queue: 'labels' })
          const work = () => hf.runUntilEmpty({ handlers: [build.handle(build.defineJob('order'), order)] })
          const print = () =>
            hf.runUntilEmpty({ handlers: [build.handle(label, (item) => effects.push(item) && item)] })
          return { hf, work, print }
        }
        const dists = first === 'previous' ? [previousDist(), CURRENT_DIST] : [CURRENT_DIST, previousDist()]
        const [starter, other] = [await open(dists[0] ?? ''), await open(dists[1] ?? '')]
        const job = await starter.hf.enqueue('order', null)
        await starter.work()
        await other.print()
        await other.work()
        await starter.hf.retryNow(job.id)
        await starter.work()
        expect(await job.result()).toEqual(['a', 'b'])
        expect(effects.toSorted()).toEqual(['a', 'b', 'card', 'invoice', 'quote', 'ship'])
        expect(warnings.filter(({ code }) => /^(?:STEPS|SUB_JOB)_/.test(code))).toEqual([])
      })
    })
}
