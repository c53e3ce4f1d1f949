/** Also runs a job's handler on a schedule, for three ticks. The schedule is registered twice, as two processes would. */

import type { Overlap, ScheduleOptions } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import type { Job } from '../application.ts'
import { type Feature, perRun, sometimes, type Trait } from '../feature.ts'
import { groupBy, POLL_MS, type Run } from '../run.ts'

const TICKS = 3
const EVERY_MS = 1_000

const schedules = perRun(() => new Map<Job, ScheduleOptions>())

const register = (job: Job, run: Run): Promise<unknown> =>
  run.hf.schedule(job.name, run.contractOf(job), {}, schedules(run).get(job) as ScheduleOptions)

const scheduled = (overlap: Overlap): Trait => ({
  describe: () => `also scheduled ${TICKS} times, every ${EVERY_MS} ms (overlap: ${overlap})`,
  setUp: async (job, run) => {
    const startAt = new Date(run.environment.now() + EVERY_MS)
    const endAt = new Date(startAt.getTime() + (TICKS - 0.5) * EVERY_MS)
    schedules(run).set(job, { every: EVERY_MS, startAt, endAt, overlap, catchUp: 'all' })
    await register(job, run)
  },
  operate: async (job, run) => {
    await run.sleep(1.5 * EVERY_MS)
    await register(job, run)
    const hasTicksLeft = async () =>
      (await run.hf.schedules()).some(({ id, nextAt }) => id === job.name && nextAt !== null)
    while (!run.isOver && (await hasTicksLeft())) await run.sleep(2 * POLL_MS)
  },
})

export default {
  trait: sometimes(10, fc.constantFrom<Overlap[]>('skip', 'skip', 'queue', 'allow').map(scheduled)),
  check: (run) => {
    for (const [job, { overlap }] of schedules(run)) {
      const executions = run.executions.filter(({ ctx }) => ctx.scheduleId === job.name)
      const ticks = groupBy(executions, ({ work }) => work).size
      const isExpected = overlap === 'skip' ? ticks >= 1 && ticks <= TICKS : ticks === TICKS
      run.expect('each tick that is not skipped runs', isExpected, `${ticks} of ${TICKS} ticks of ${job.name} ran`)
      if (ticks < TICKS) run.reached.add('a schedule skips a tick')
      if (overlap === 'allow') continue
      // A job is in progress from its first start to its last end, including retries and sleeps.
      let previous = { jobId: '', end: 0 }
      for (const [jobId, own] of groupBy(executions, ({ jobId }) => jobId)) {
        if ((own[0]?.start ?? 0) < previous.end)
          run.expect(
            'the jobs of a schedule do not overlap',
            false,
            `${run.label(jobId)} overlaps ${run.label(previous.jobId)}`,
          )
        previous = { jobId, end: own.at(-1)?.end ?? 0 }
      }
    }
  },
} satisfies Feature
