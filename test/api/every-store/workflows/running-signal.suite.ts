/** Tests that a job receives signals while it is running a step. */
import { defineJob, type Holdfast, handle } from 'holdfast'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { systemTimers } from '#dist/src/core/clock.js'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const POLL_MS = 1_000
const task = defineJob<number>('task')

export function runningSignalSuite({ harness }: SuiteContext): void {
  /** Sends each signal after the previous one has arrived, so that the first reads cannot find them all. */
  async function exchange(receiver: Holdfast, sender: Holdfast, count: number): Promise<unknown> {
    const handler = handle(task, async (_, ctx) => {
      let finishStep = (): void => {}
      const step = ctx.step(
        'work',
        () =>
          new Promise<void>((resolve) => {
            finishStep = resolve
          }),
      )
      await ctx.waitFor('first read', { timeout: 0 })
      const values: unknown[] = []
      for (let index = 0; index < count; index += 1) {
        const name = `signal ${index}`
        const [value] = await Promise.all([ctx.waitFor(name, { timeout: '1h' }), sender.signal(ctx.jobId, name, index)])
        values.push(value)
      }
      finishStep()
      await step
      return values
    })
    const job = await receiver.enqueue(task, count)
    expect(await receiver.runUntilEmpty({ handlers: [handler] })).toBe(1)
    return job.result()
  }

  describe('signals to a running job', () => {
    it.each(['the same', 'another'])('arrive from %s client without the poll', async (client) => {
      const { set } = systemTimers
      const spy = vi.spyOn(systemTimers, 'set')
      spy.mockImplementation((run, ms, isBackground) => set(ms === POLL_MS ? () => {} : run, ms, isBackground))
      onTestFinished(() => spy.mockRestore())
      const hf = await harness().connect()
      const sender = client === 'another' ? await harness().connect() : hf
      expect(await exchange(hf, sender, 6)).toEqual([0, 1, 2, 3, 4, 5])
    })

    it('arrive by the poll if notifications are lost', async () => {
      const hf = await harness().connect({
        wrap: (backend) => Object.assign(backend, { onJobsFinished: () => () => {} }),
      })
      expect(await exchange(hf, hf, 2)).toEqual([0, 1])
    })
  })
}
