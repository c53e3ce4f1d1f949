/** A resumed job receives a signal or event that arrived after its wait had timed out. */
import { defineEvent, defineJob, type Holdfast, handle, type JobContext, PermanentError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { SuiteContext } from '../../support/suites/harness.ts'

const order = defineJob('order')
const paid = defineEvent<number>('paid')

type Wait = (ctx: JobContext, timeout: number | string) => Promise<unknown>
const forSignal: Wait = (ctx, timeout) => ctx.waitFor('paid', { timeout })
const forEvent: Wait = (ctx, timeout) => ctx.waitForEvent(paid, 'A-17', { timeout })

/** Runs the ready jobs, which fail unless their wait returns a value. */
const run = (hf: Holdfast, wait: Wait, timeout: number | string) =>
  hf.runUntilEmpty({
    handlers: [
      handle(order, async (_input, ctx) => {
        await ctx.step('reserve', () => true)
        return (await wait(ctx, timeout)) ?? Promise.reject(new PermanentError('no payment'))
      }),
    ],
  })

export function lateValueSuite({ harness }: SuiteContext): void {
  async function timeOut(wait: Wait) {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(order, null)
    await run(hf, wait, 0)
    /** With the long timeout, a wait that started again would leave the replay suspended. */
    const outcomeOf = async (replay: { readonly id: string }): Promise<unknown> => {
      await run(hf, wait, '1h')
      const job = await hf.get(replay.id)
      return job?.state === 'completed' ? job.output : job?.state
    }
    return { hf, id, outcomeOf }
  }

  describe('a wait that timed out before a resume', () => {
    it.each([
      ['signal', forSignal, (hf: Holdfast, id: string) => hf.signal(id, 'paid', 100)],
      ['event', forEvent, (hf: Holdfast) => hf.sendEvent(paid, 'A-17', 100)],
    ])('times out at once, until its %s has arrived', async (_, wait, pay) => {
      const { hf, id, outcomeOf } = await timeOut(wait)
      const first = await hf.replay(id, { resume: true })
      expect((await hf.steps(first.id)).map(({ outcome }) => outcome)).toEqual(['done', 'timed_out'])
      expect(await outcomeOf(first)).toBe('dlq')
      const second = await hf.replay(first.id, { resume: true })
      await pay(hf, id)
      expect(await outcomeOf(second)).toBe(100)
    })

    it('receives the values of all waits that timed out together', async () => {
      const both: Wait = async (ctx, timeout) => {
        const values = await Promise.all([forSignal(ctx, timeout), ctx.waitFor('packed', { timeout })])
        return values.includes(undefined) ? undefined : values
      }
      const { hf, id, outcomeOf } = await timeOut(both)
      await hf.signal(id, 'packed', 1)
      await hf.signal(id, 'paid', 100)
      expect(await outcomeOf(await hf.replay(id, { resume: true, reuseKeys: true }))).toEqual([100, 1])
    })

    it('does not wait again after a replay that never ran', async () => {
      const { hf, id, outcomeOf } = await timeOut(forSignal)
      const cancelled = await hf.replay(id, { resume: true })
      await hf.cancel(cancelled.id)
      expect(await outcomeOf(await hf.replay(cancelled.id, { resume: true }))).toBe('dlq')
    })

    it('keeps its timeout if a later step has finished', async () => {
      const thenRelease: Wait = async (ctx, timeout) =>
        (await forSignal(ctx, timeout)) ?? ctx.step('release the stock', () => undefined)
      const { hf, id, outcomeOf } = await timeOut(thenRelease)
      await hf.signal(id, 'paid', 100)
      expect(await outcomeOf(await hf.replay(id, { resume: true }))).toBe('dlq')
    })
  })
}
