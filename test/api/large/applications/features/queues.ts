/** Puts a job into another queue, a topic or a sequence. Jobs with the same key run one at a time and in order. */
import { fc } from '../../../../support/fast-check.ts'
import type { Job } from '../application.ts'
import { type Feature, perRun, type Trait } from '../feature.ts'
import { groupBy } from '../run.ts'

const keys = perRun(() => new Map<Job, string>())

const otherQueue: Trait = {
  describe: () => 'in another queue',
  configure: (_job, { contract }) => {
    contract.queue = 'other'
  },
}

const inTopic = (key: string): Trait => ({
  describe: () => `in the topic with key ${key}`,
  configure: (job, { contract }, run) => {
    Object.assign(contract, { topic: 'ordered', key: () => key })
    keys(run).set(job, key)
  },
})

const SEQUENCE_KEY = 'account'

const inSequence: Trait = {
  describe: () => 'in the sequence, unless it has parents',
  configure: (job, { contract, enqueue }, run) => {
    // Features are configured in the order of their file names, so `graphs.ts` has already set the parents.
    if (enqueue.after !== undefined) return
    contract.sequence = () => SEQUENCE_KEY
    keys(run).set(job, SEQUENCE_KEY)
  },
}

export default {
  connect: { topics: { ordered: { partitions: 2 } } },
  trait: fc.constantFrom(
    null,
    null,
    null,
    otherQueue,
    inTopic('a'),
    inTopic('a'),
    inTopic('b'),
    inSequence,
    inSequence,
  ),
  check: (run) => {
    const ordered = run.executions.filter(({ job }) => keys(run).has(job))
    for (const [key, executions] of groupBy(ordered, ({ job }) => keys(run).get(job) as string)) {
      for (const [index, { jobId, start }] of executions.entries()) {
        // A forced cancel or a shutdown releases the partition before the handler is told to stop.
        const running = executions
          .slice(0, index)
          .find(({ end, outcome }) => outcome !== 'aborted' && (end ?? 0) > start)
        if (running !== undefined && !run.isPrevented(running.job))
          run.expect('jobs with the same key do not overlap', false, `${run.label(jobId)} overlaps ${running.work}`)
      }
      const order = executions.filter(({ job, jobId }) => jobId === run.idOf(job)).map(({ job }) => job.name)
      if (new Set(order).size > 1)
        run.reached.add(`several jobs share a ${key === SEQUENCE_KEY ? 'sequence' : 'topic key'}`)
      run.expect('jobs with the same key run in order', `${order}` === `${order.toSorted()}`, `the order was ${order}`)
    }
  },
} satisfies Feature
