/** Tests that the `enqueue` hook of middleware runs on every path that stores a job. */
import { defineJob, type Holdfast, handle, type Middleware } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { charge, decline, runHooks } from '../../../support/hooks.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const task = defineJob<unknown, unknown>('task')

/** Numbers the jobs, and rejects the input 'bad'. */
function numbering(): Middleware[] {
  let count = 0
  const enqueue: Middleware['enqueue'] = (job) => {
    if (job.input === 'bad') throw new RangeError('rejected')
    job.metadata.number = ++count
  }
  return [{ enqueue }]
}

const storedNumbers = async (hf: Holdfast): Promise<unknown[]> =>
  (await hf.list()).jobs.map(({ metadata }) => metadata?.number).sort()

export function middlewareSuite({ harness, capabilities }: SuiteContext): void {
  describe('middleware', () => {
    it('stores the metadata of enqueue and enqueueMany, and nothing if a hook throws', async () => {
      const hf = await harness().connect({ middleware: numbering() })
      await hf.enqueue(task, 1)
      await hf.enqueueMany([2, 3].map((input) => ({ job: task, input })))
      await expect(hf.enqueue(task, 'bad')).rejects.toThrow(RangeError)
      await expect(hf.enqueueMany([4, 'bad'].map((input) => ({ job: task, input })))).rejects.toThrow(RangeError)
      expect(await storedNumbers(hf)).toEqual([1, 2, 3])
    })

    if (capabilities.transactionalEnqueue)
      it('stores the metadata of a job that is enqueued in a transaction', async () => {
        const hf = await harness().connect({ middleware: numbering() })
        await harness().store.transact?.((transaction) => hf.enqueueTx(transaction, task, 1))
        expect(await storedNumbers(hf)).toEqual([1])
      })

    it('runs once for a schedule, and not for a replay', async () => {
      const hf = await harness().connect({ middleware: numbering() })
      await hf.schedule('hourly', task, 1, { every: '1h' })
      const { id } = await hf.runSchedule('hourly')
      const seen: unknown[] = []
      const middleware: Middleware[] = [{ run: (job, next) => seen.push(job.metadata) && next() }]
      await hf.runUntilEmpty({ handlers: [handle(task, () => 1)], middleware })
      await hf.replay(id)
      expect(seen).toEqual([{ number: 1 }])
      expect(await storedNumbers(hf)).toEqual([1, 1])
    })

    it('does not run for a hook job', async () => {
      const enqueued: string[] = []
      const hf = await harness().connect({
        middleware: [...numbering(), { enqueue: (job) => enqueued.push(job.type) }],
      })
      await hf.enqueue(charge, 1)
      expect(await runHooks(hf, [handle(charge, decline)])).toMatchObject([{ metadata: { number: 1 } }])
      expect(enqueued).toEqual(['charge'])
    })
  })
}
