/** Changes the input and the delay of a job at a random time. The update applies completely, or not at all. */

import { isHoldfastError } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import type { Job } from '../application.ts'
import { type Feature, perRun, sometimes, type Trait } from '../feature.ts'

const DELAY_MS = 300
/** A real server reads its own clock, which may round differently. */
const TOLERANCE_MS = 20

/** The earliest start of each job whose update was accepted. */
const earliestStarts = perRun(() => new Map<Job, number>())

const update = fc.constantFrom(0, 0, 100, 600).map(
  (afterMs): Trait => ({
    describe: () => `updated after ${afterMs} ms`,
    operate: async (job, run) => {
      await run.sleep(afterMs)
      const earliestStart = run.environment.now() + DELAY_MS - TOLERANCE_MS
      try {
        await run.hf.update(run.idOf(job), { input: { isUpdated: true }, delay: DELAY_MS })
        earliestStarts(run).set(job, earliestStart)
        run.log(`${job.name} is updated`)
      } catch (error) {
        if (!isHoldfastError(error) || !['INVALID_STATE', 'JOB_NOT_FOUND'].includes(error.code)) throw error
      }
    },
  }),
)

export default {
  trait: sometimes(6, update),
  check: (run) => {
    // Replays have the same unit of work, and copy the input of their source.
    for (const { job, jobId, work, input, startedAt } of run.executions) {
      if (work !== job.name) continue
      const earliestStart = earliestStarts(run).get(job)
      const isUpdated = earliestStart !== undefined
      const detail = `${work} ran with ${JSON.stringify(input)}, and was ${isUpdated ? '' : 'not '}updated`
      run.expect('only an accepted update changes the input', 'isUpdated' in input === isUpdated, detail)
      // A replay does not copy the delay.
      if (!isUpdated || jobId !== run.idOf(job)) continue
      run.reached.add('an updated job runs')
      run.expect('an update delays its job', startedAt >= earliestStart, `${work} started early`)
    }
  },
} satisfies Feature
