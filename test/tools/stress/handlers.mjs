// The handlers for the jobs of `workload.mjs`. They write the journals that the checker reads.
import { setTimeout as sleep } from 'node:timers/promises'
import { now, openJournal } from './journal.mjs'
import { defineJobs, limitsOf, resultOf } from './workload.mjs'

/** Returns the handlers, and the listener for the `completed` event of their worker. */
export function recordingHandlers(holdfast, { folder, jobs, awaitsMaintenance }) {
  const [noteRun, noteAck, noteTake] = ['runs', 'acks', 'takes'].map((name) => openJournal(folder, name))
  const quota = holdfast.defineLimit('quota', [{ limit: limitsOf(jobs).perSecond, per: '1s' }])

  // Jobs that must not overlap take some time, so that an overlap shows.
  const work = {
    sequence: () => sleep(2),
    topic: () => sleep(2),
    capped: () => sleep(5),
    async quota(number, ctx) {
      const from = now()
      await ctx.take(quota)
      noteTake(number, ctx.leaseEpoch, from, now())
    },
    retried(_, ctx) {
      if (ctx.attempt === 1) throw new Error('the first attempt fails')
    },
  }

  /** The latest run of each job that this process has started. The `completed` event has no epoch. */
  const started = new Map()

  const handlers = Object.entries(defineJobs(holdfast)).map(([kind, job]) =>
    holdfast.handle(job, async (number, ctx) => {
      const from = now()
      started.set(number, { epoch: ctx.leaseEpoch, from })
      await work[kind]?.(number, ctx)
      noteRun(number, ctx.leaseEpoch, from, now())
      if (awaitsMaintenance) return resultOf(number, jobs)
    }),
  )
  const onCompleted = ({ input }) => noteAck(input, started.get(input)?.epoch, started.get(input)?.from, now())
  return { handlers, onCompleted }
}
