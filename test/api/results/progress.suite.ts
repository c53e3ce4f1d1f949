/** Live progress: the iterator, which works from any process, and the worker's `progress` event. */
import { defineJob, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf, eventsOf, gate, within } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

// Guarantees: O11.

const task = defineJob<unknown>('task')

async function all(feed: AsyncIterable<unknown>, seen: (value: unknown) => void = () => {}): Promise<unknown[]> {
  const values: unknown[] = []
  for await (const value of feed) {
    values.push(value)
    seen(value)
  }
  return values
}

export function progressSuite({ harness }: SuiteContext): void {
  describe('progress', () => {
    it('can be followed from any client until the job finishes, and is emitted by the worker', async () => {
      const [hf, other] = [await harness().connect(), await harness().connect()]
      const values = [{ done: 1n }, 0.5, null, 'last']
      const seen = values.map(() => gate())
      const handler = handle(task, async (_, ctx) => {
        for (const [index, value] of values.entries()) {
          await ctx.progress(value)
          // The last value is sent with the ack.
          if (index < values.length - 1) await seen[index]?.passed
        }
        return 'out'
      })
      const job = await hf.enqueue(task, 1)
      let count = 0
      const following = all(other.progress(job.id), () => seen[count++]?.open())
      const own = all(job.progress())
      const worker = await harness().worker(hf, { handlers: [handler] })
      const events = eventsOf(worker, 'progress')
      expect(await within(following, 'the job ends')).toEqual(values)
      expect((await within(own, 'it ends here too')).at(-1)).toBe('last')
      expect(events.map(({ progress }) => progress)).toEqual(values)
      expect(events[0]).toMatchObject({ jobId: job.id, type: 'task', attempt: 1, workerId: worker.id })
      expect(await job.result()).toBe('out')
      expect(await all(other.progress(job.id))).toEqual(['last'])
    })

    it('ends when the job is cancelled, removed or missing, on return(), and when the client closes', async () => {
      const hf = await harness().connect()
      const [cancelled, removed, left, last] = await hf.enqueueMany(
        [1, 2, 3, 4].map((input) => ({ job: task, input, options: { delay: '1h' } })),
      )
      if (cancelled === undefined || removed === undefined || left === undefined || last === undefined)
        throw new Error()
      const [first, second] = [all(cancelled.progress()), all(removed.progress())]
      await hf.cancel(cancelled.id)
      await hf.remove(removed.id)
      expect(await within(Promise.all([first, second]), 'both end')).toEqual([[], []])
      expect(await codeOf(all(hf.progress(removed.id)))).toBe('JOB_NOT_FOUND')
      const feed = left.progress()
      const next = feed.next()
      await feed.return()
      expect([await next, await feed.next()]).toEqual([{ done: true }, { done: true }])
      const open = codeOf(all(last.progress()))
      // After this round trip, the iterator's `next()` is pending.
      await hf.get(last.id)
      await hf.close()
      expect(await open).toBe('CLOSED')
    })
  })
}
