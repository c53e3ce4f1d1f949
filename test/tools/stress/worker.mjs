// One worker process of a stress case.
import { setTimeout as sleep } from 'node:timers/promises'
import { now, openJournal } from './journal.mjs'
import { progressHandlers, SLOTS } from './progress-workload.mjs'
import { CONNECT_OPTIONS, defineJobs, limitsOf, resultOf } from './workload.mjs'

process.on('disconnect', () => process.exit())
const { entry, url, folder, jobs, leaseMs, checksProgress, awaitsMaintenance } = JSON.parse(process.argv[2])
const holdfast = await import(entry)
const [noteRun, noteAck, noteTake] = ['runs', 'acks', 'takes'].map((name) => openJournal(folder, name))
const quota = holdfast.defineLimit('quota', [{ limit: limitsOf(jobs).perSecond, per: '1s' }])

// Jobs that must not overlap take some time, so that an overlap shows.
const WORK = {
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

/** The lease epoch of each job that this process has started. The `completed` event has no epoch. */
const epochs = new Map()

const handlers = Object.entries(defineJobs(holdfast)).map(([kind, job]) =>
  holdfast.handle(job, async (number, ctx) => {
    const from = now()
    epochs.set(number, ctx.leaseEpoch)
    await WORK[kind]?.(number, ctx)
    noteRun(number, ctx.leaseEpoch, from, now())
    if (awaitsMaintenance) return resultOf(number, jobs)
  }),
)
const hf = await holdfast.connect(url, { ...CONNECT_OPTIONS, callDeadline: '2m' })
const worker = await hf.worker({ handlers, concurrency: 100, lease: leaseMs })
worker.on('completed', ({ input }) => noteAck(input, epochs.get(input)))
if (checksProgress)
  await hf.worker({ handlers: progressHandlers(holdfast, folder), concurrency: SLOTS, lease: leaseMs })
process.send('ready')
