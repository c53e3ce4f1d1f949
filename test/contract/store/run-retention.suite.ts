/** A script reads the results of its own run, whatever maintenance that run does. */
import { defineJob, handle } from 'holdfast'
import { expect, it } from 'vitest'
import { eventually } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const INPUTS = [1, 2, 3, 4, 5]

export function runRetentionSuite({ harness }: SuiteContext): void {
  it.each([
    ['a count', { retention: { completed: { count: 2 } } }, {}],
    ['an age', { keepCompleted: 1 }, {}],
    ['keepResult', { keepCompleted: '1h' }, { keepResult: 1 }],
  ] as const)("a run's maintenance applies %s only to the jobs of earlier runs", async (_, retention, options) => {
    const row = defineJob<number, number>('row', options)
    async function night() {
      const hf = await harness().connect(retention)
      const jobs = await hf.enqueueMany(INPUTS.map((input) => ({ job: row, input })))
      const handler = handle(row, async (input) => {
        await harness().advance(10)
        return input
      })
      await hf.runUntilEmpty({ handlers: [handler], concurrency: 1 })
      expect(await Promise.all(jobs.map((job) => hf.result(job.id, { timeout: 0 })))).toEqual(INPUTS)
      await harness().advance(2 * 3_600_000)
      return hf.count()
    }
    await night()
    // An overloaded machine may need more than the time limit of one run.
    await eventually(async () => (await night()) === INPUTS.length, 'the deletion of the earlier jobs')
  })
}
