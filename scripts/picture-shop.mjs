// Simulates an hour of an online shop on a memory store in a few seconds, by advancing `Date.now` one minute at a time.
// A new release lacks a handler, and then the mail provider goes down.
import { setTimeout as pause } from 'node:timers/promises'
import { pino } from 'pino'
import { connect, defineJob, handle, retry } from '../dist/src/index.js'

const MINUTE_MS = 60_000
const MINUTES = 64
/** A fixed time for the screenshot, in the middle of a minute. */
const END = Date.UTC(2027, 0, 12, 14, 2, 25)
const RELEASE_AT = 37
const MAIL_DOWN_AT = 45
const MAIL_PAUSED_AT = 48
/** Long enough for every worker to send another heartbeat. */
const HEARTBEAT_MS = 6_000

const send = defineJob('mail.send', { queue: 'mail', retry: retry.none() })
const sync = defineJob('crm.sync', { queue: 'crm', retry: retry.none() })
const thumbnail = defineJob('thumbnail', { queue: 'files' })
const pdf = defineJob('pdf', { queue: 'files' })
const report = defineJob('report', { queue: 'reports' })
/** Long-running jobs that occupy most of the 16 slots. */
const REPORTS = 11

export async function openShop() {
  const realNow = Date.now
  let minute = 0
  let offsetMs = 0
  Date.now = () => Math.round(realNow() + offsetMs)
  const moveTo = (time) => {
    offsetMs = time - realNow()
  }
  moveTo(END - MINUTES * MINUTE_MS)

  const options = { logger: pino({ enabled: false }) }
  const shop = await connect('memory:shop', options)
  const dashboard = shop.dashboard({ authorize: () => ({ name: 'anna', can: 'all' }) })

  const handlers = () => [
    handle(send, ({ user }) => {
      if (minute >= MAIL_DOWN_AT) throw new Error(`connect ECONNREFUSED smtp.example.com for user ${user}`)
    }),
    handle(sync, ({ customer }) => {
      if (customer % 60 === 7) throw new TypeError("Cannot read properties of undefined (reading 'id')")
    }),
    handle(report, (_, { signal }) => pause(MINUTE_MS, null, { signal })),
    handle(thumbnail, ({ image }) => pause(3 + (image % 20))),
    ...(minute < RELEASE_AT ? [handle(pdf, () => pause(9))] : []),
  ]
  const startWorker = async () => {
    const client = await connect('memory:shop', { ...options, release: minute < RELEASE_AT ? 'v213' : 'v214' })
    await client.worker({ queues: ['mail', 'crm', 'files', 'reports'], handlers: handlers(), concurrency: 16 })
    return client
  }

  /** Enqueues a fraction of one minute's jobs, then advances the clock to simulate queue latency. */
  const enqueue = async (fraction = 1) => {
    const batchOf = (job, count, swing, inputOf) => {
      const wave = Math.sin(minute / 7) + 0.4 * Math.sin(minute * 1.9)
      return Array.from({ length: Math.round(fraction * (count + swing * wave)) }, (_, index) => ({
        job,
        input: inputOf(index),
      }))
    }
    const requests = [
      ...batchOf(send, 290, 70, (user) => ({ user })),
      ...batchOf(sync, 210, 40, (customer) => ({ customer })),
      ...batchOf(thumbnail, 70, 30, (image) => ({ image })),
      ...batchOf(pdf, 9, 3, (image) => ({ image })),
    ]
    const handles = await shop.enqueueMany(requests)
    offsetMs += 220 + 160 * Math.sin(minute / 5) + 60 * Math.sin(minute * 2.3)
    const blocked = new Set([minute >= MAIL_PAUSED_AT && send, minute >= RELEASE_AT && pdf])
    return handles.filter((_, index) => !blocked.has(requests[index].job)).map((handle) => handle.result())
  }

  for (; minute < MINUTES; minute += 1) {
    moveTo(END - (MINUTES - minute) * MINUTE_MS)
    if (minute === MAIL_PAUSED_AT) await shop.pause('mail', { by: 'anna', reason: 'the provider is down' })
    const results = await enqueue()
    const worker = await startWorker()
    await Promise.allSettled(results)
    await dashboard(new Request('http://localhost/api/overview'))
    await worker.close()
  }
  moveTo(END)
  const worker = await startWorker()
  await Promise.allSettled(await enqueue((END % MINUTE_MS) / MINUTE_MS))
  await shop.enqueueMany(Array.from({ length: REPORTS }, (_, month) => ({ job: report, input: { month } })))
  await pause(HEARTBEAT_MS)
  return {
    dashboard,
    async close() {
      await worker.close()
      await shop.close()
    },
  }
}
