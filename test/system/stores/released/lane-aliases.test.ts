/** The `queue` names and their deprecated `lane` aliases behave the same, and stored records keep the key `lane`. */
import { connect, defineJob, handle, inThread, retry } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { failureOf } from '../../../support/failure-of.ts'
import {
  decodeValue,
  MemoryBackend,
  systemClock,
  systemRandom,
  systemTimers,
  writeWorker,
} from '../../../support/port.ts'
import { silent } from '../../../support/silent.ts'

const task = defineJob<null>('task')
const MAIL = { queue: 'mail', lane: 'mail' }

async function client(url = 'memory:') {
  const hf = await connect(url, { logger: silent, feed: true, topics: { orders: { partitions: 1 } } })
  onTestFinished(() => hf.close())
  return hf
}

test.each([{ queues: ['mail'] }, { lanes: ['mail'] }])(
  'a worker with %o claims from that queue only',
  async (choice) => {
    const hf = await client()
    const other = await hf.enqueue(task, null)
    const job = await hf.enqueue(task, null, { queue: 'mail' })
    const events: object[] = []
    const worker = await hf.worker({ handlers: [handle(task, (_, ctx) => [ctx.queue, ctx.lane])], ...choice })
    worker.on('completed', (event) => events.push(event))
    expect(await job.result()).toEqual(['mail', 'mail'])
    await (await hf.enqueue(task, null, { queue: 'mail' })).result()
    expect(await hf.workers()).toMatchObject([{ queues: ['mail'], lanes: ['mail'], moreQueues: 0, moreLanes: 0 }])
    await worker.stop()
    expect(events.at(-1)).toMatchObject(MAIL)
    expect([worker.queues, worker.lanes]).toEqual([['mail'], ['mail']])
    expect((await hf.get(other.id))?.state).toBe('queued')
    expect((await hf.stream('$jobs').readNext('audit'))[0]?.value).toMatchObject(MAIL)
  },
)

test('a handler in a thread sees both names', async () => {
  const hf = await client()
  const module = new URL('../../../support/handlers/queue-names.mjs', import.meta.url)
  const job = await hf.enqueue(task, null, { queue: 'mail' })
  await hf.runUntilEmpty({ handlers: [inThread(task, module)], queues: ['mail'] })
  expect(await job.result()).toEqual(MAIL)
})

test('an entry of queues can set the retry policy of its queue', async () => {
  const hf = await client()
  const jobs = await Promise.all(['mail', 'sms'].map((queue) => hf.enqueue(task, null, { queue })))
  const failing = handle(task, () => Promise.reject(new Error('down')))
  const queues = ['mail', { name: 'sms', retry: retry.fixed(9, '1h') }]
  await hf.runUntilEmpty({ handlers: [failing], queues, retry: retry.fixed(4, '1h') })
  expect(await Promise.all(jobs.map(({ id }) => hf.get(id)))).toMatchObject([{ maxAttempts: 4 }, { maxAttempts: 9 }])
})

test('results and error details carry both names', async () => {
  const hf = await client()
  await hf.setPolicy('mail', { enqueueRate: { limit: 1, per: '1h' } })
  const { id } = await hf.enqueue(task, null, { queue: 'mail' })
  await hf.schedule('nightly', task, null, { cron: '@daily', queue: 'mail' })
  const lists = [await hf.policies(), await hf.schedules(), (await hf.stats('mail')).lanes]
  const pages = [await hf.list({ queue: 'mail' }), await hf.list({ lane: 'mail' })].map(({ jobs }) => jobs)
  expect([...lists, ...pages]).toMatchObject(Array.from({ length: 5 }, () => [MAIL]))
  expect([await hf.get(id), await hf.explain(id), await hf.policy('mail')]).toMatchObject([MAIL, MAIL, MAIL])
  expect((await hf.lanes()).map(({ lane }) => lane)).toEqual((await hf.queues()).map(({ queue }) => queue))
  expect((await hf.list({ lane: 'other' })).jobs).toEqual([])
  expect(await failureOf(hf.enqueue(task, null, { queue: 'mail' }))).toMatchObject(MAIL)
  const misplaced = await failureOf(hf.enqueue(task, null, { queue: 'orders' }))
  expect(misplaced).toMatchObject({ queue: 'orders', lane: 'orders' })
})

test('schedules and heartbeats are stored with the keys that 0.2.0 reads', async () => {
  const hf = await client('memory:stored-keys')
  await hf.schedule('nightly', task, null, { cron: '@daily', queue: 'mail' })
  await hf.worker({ handlers: [handle(task, () => null)], queues: ['mail'] })
  const platform = { clock: systemClock, timers: systemTimers, random: systemRandom }
  const raw = new MemoryBackend('stored-keys', { ...platform, namespace: 'default', warn() {}, openDeadlineMs: 1_000 })
  onTestFinished(() => raw.close())
  const { schedules } = await raw.call('schedule.list', { due: false, after: null, limit: 1 })
  expect(schedules.map(({ body }) => decodeValue(body))).toMatchObject([{ plan: { job: { lane: 'mail' } } }])
  await hf.workers()
  const { workers } = await raw.call('worker.list', { forgetAfterMs: 60_000, limit: 1 })
  expect(workers.map((worker) => JSON.parse(writeWorker(worker)))).toMatchObject([{ lanes: ['mail'], moreLanes: 0 }])
})
