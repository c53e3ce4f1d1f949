// A batch handler whose inputs say what it does. Tests run it inline, in a thread and in a process.
import { PermanentError, RetryAfter } from 'holdfast'

export const setup = () => 'from setup'

const ACTIONS = {
  complete: (job, ctx, jobs) => job.complete({ value: job.input.value, size: jobs.length, context: ctx.context }),
  unmarked: () => undefined,
  fail: (job) => job.fail(new Error('this job failed')),
  permanent: (job) => job.fail(new PermanentError('this job is invalid')),
  later: (job) => job.fail(new RetryAfter('1h')),
  unserializable: (job) => job.complete({ value: () => undefined }),
  throw: () => {
    throw new Error('poison')
  },
  throwPermanent: () => {
    throw new PermanentError('poison')
  },
  exit: () => process.exit(1),
  loop: () => {
    for (;;);
  },
  twice: (job) => {
    job.complete('first')
    job.complete('second')
  },
  step: (_job, ctx) => ctx.step('one', () => 1),
  services: async (job, ctx) => {
    job.log.info({ own: true }, 'about one job')
    ctx.log.info('about the batch')
    await ctx.progress(1)
    await ctx.progress(2)
    job.complete((await ctx.enqueue('follow-up', job.input.value, { queue: 'other' })).id)
  },
}

export default async function batch(jobs, ctx) {
  for (const job of jobs) await ACTIONS[job.input.action](job, ctx, jobs)
}
