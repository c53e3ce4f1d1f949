/** Stages a flood of bulk jobs ahead of a prompt job type in virtual time, beside waits that are intended. */
import { once } from 'node:events'
import { defineJob, handle } from 'holdfast'
import { expect, it } from 'vitest'
import { stage } from './stage.ts'

const MINUTE = 60_000
const [bulk, urgent] = [defineJob('bulk'), defineJob('urgent')]

/** One `urgent` job completes at once. The next one waits behind 100 `bulk` jobs. */
async function flood({ runMs = MINUTE, concurrency = 1, policy = {}, options = {}, hasRun = true } = {}) {
  const staged = await stage()
  const { hf, connect, add, done, sleep, pass } = staged
  await done(hf.setPolicy('default', { maxInFlight: null, ...policy }))
  const worker = await connect()
  const handlers = [handle(bulk, () => sleep(runMs)), handle(urgent, () => {})]
  await done(worker.hf.worker({ handlers, concurrency }))
  if (hasRun) await add(urgent, 1)
  await pass(1_000)
  await add(bulk, 100, () => ({ timeout: '1h' }))
  const [{ id }] = await add(urgent, 1, () => options)
  const kindsAfter = async (minutes: number) => {
    await pass(minutes * MINUTE)
    return (await hf.findings()).map(({ kind }) => kind)
  }
  return { ...staged, id, worker, kindsAfter }
}

it.each([
  ['short jobs take the only slot', {}],
  ['jobs of six minutes take the only slot', { runMs: 6 * MINUTE }],
  ["they take the queue's concurrency limit", { concurrency: 5, policy: { maxInFlight: 1 } }],
  ['the rate limit is far from reached', { policy: { rate: { limit: 100, per: '1s' } } }],
  ['the waiting job has a key', { policy: { maxPerKey: 1 }, options: { concurrencyKey: 'a' } }],
])('names the type of a flood when %s', async (_, scene) => {
  const { hf, id, kindsAfter } = await flood(scene)
  expect([await kindsAfter(9), await kindsAfter(4)]).toEqual([[], ['jobs_blocked']])
  const [{ text, advice, ...finding }] = await hf.findings()
  expect(finding).toMatchObject({ level: 'warn', jobId: id })
  expect(text).toBe('urgent has waited 13 min for a slot, while bulk jobs hold the slots')
  expect(await hf.explain(id)).toMatchObject({ warnings: [{ text }], suggestedAction: advice })
})

it('reports a flood for as long as it lasts', async () => {
  const { kindsAfter } = await flood()
  for (const minutes of [55, 5, 5, 30]) expect(await kindsAfter(minutes)).toEqual(['jobs_blocked'])
  expect(await kindsAfter(7)).toEqual([])
})

it('does not count the run time of a released job as its wait', async () => {
  const { hf, connect, add, done, sleep, pass } = await stage()
  const untilAborted = ({ signal }) => once(signal, 'abort').then(() => signal.throwIfAborted())
  const handlers = [handle(bulk, () => sleep(6 * MINUTE)), handle(urgent, (n, ctx) => n === 1 && untilAborted(ctx))]
  const start = async (own) => done((await connect()).hf.worker({ handlers: own, concurrency: 1 }))
  await start(handlers)
  await add(bulk, 10)
  await pass(1_000)
  const previous = await start(handlers.slice(1))
  await add(urgent, 2)
  await pass(15 * MINUTE)
  await done(previous.stop({ deadline: '1s' }))
  await pass(MINUTE)
  expect(await hf.findings()).toEqual([])
  await pass(12 * MINUTE)
  expect(await hf.findings()).toMatchObject([{ kind: 'jobs_blocked', text: expect.stringContaining('waited 13 min') }])
})

it('reports a flood although a heartbeat shows a free slot', async () => {
  const { worker, kindsAfter } = await flood()
  worker.link.before = (type, request) => {
    if (type === 'worker.heartbeat') for (const each of request.workers) each.running = 0
  }
  expect(await kindsAfter(13)).toEqual(['jobs_blocked'])
})

it('shows a flood only to the viewers of its queue', async () => {
  const { findings, pass } = await flood()
  await pass(13 * MINUTE)
  expect(await findings({ authorize: () => ({ queues: ['default'] }) })).toMatchObject([{ kind: 'jobs_blocked' }])
  expect(await findings({ authorize: () => ({ queues: ['other'] }) })).toEqual([])
})

it.each([
  ['the wait is expected', { policy: { expectedWait: '2h' } }],
  ['the queue is at its rate limit', { runMs: 55_000, policy: { rate: { limit: 1, per: '1m', burst: 1 } } }],
  ['the waiting type is not known to be prompt', { hasRun: false }],
  ['the waiting job has a higher priority', { options: { priority: 1 } }],
])('finds nothing in a flood if %s', async (_, scene) => {
  const { kindsAfter } = await flood(scene)
  for (const minutes of [13, 20, 37]) expect(await kindsAfter(minutes)).toEqual([])
})

it.each([
  ['paused', {}],
  ['key_paused', { key: 'a' }],
])('reports only %s if a pause explains the wait', async (kind, pause) => {
  const { hf, done, kindsAfter } = await flood({ options: { concurrencyKey: 'a' } })
  await done(hf.pause('default', pause))
  expect(await kindsAfter(13)).toEqual([kind])
})

it('does not blame a flood for a job that no worker can run', async () => {
  const { hf, add, done, kindsAfter } = await flood({ hasRun: false, policy: { maxInFlight: 2 } })
  await add('orphan', 1, () => ({ priority: 1 }))
  await done(hf.runUntilEmpty({ handlers: [handle(defineJob('orphan'), () => {})] }))
  await add('orphan', 1)
  expect(await kindsAfter(13)).toEqual(['no_handler'])
})

it('still reports long jobs that hold every slot of a queue with a rate limit', async () => {
  const { hf, kindsAfter } = await flood({ runMs: 50 * MINUTE, policy: { rate: { limit: 2, per: '1h', burst: 200 } } })
  expect(await kindsAfter(13)).toEqual(['jobs_blocked'])
  expect((await hf.findings())[0].text).toContain('while bulk has run for 13 min')
})

it('names the type that uses most slot time in a growing backlog, although another is more numerous', async () => {
  const { hf, add, done, sleep, pass } = await stage()
  await done(hf.worker({ concurrency: 1, handlers: [handle(bulk, () => sleep(20_000)), handle(urgent, () => {})] }))
  for (let round = 0; round < 30; round += 1) {
    await add(bulk, 1)
    await add(urgent, 10)
    await pass(10_000)
  }
  expect(await hf.findings()).toMatchObject([
    {
      kind: 'growing',
      type: 'bulk',
      text: expect.stringContaining('bulk uses about 100% of the slot time'),
      advice: expect.stringContaining('whether bulk has become slower'),
    },
  ])
})

it('blames no running type for a backlog that grows because another type has lost its handler', async () => {
  const { hf, add, done, pass } = await stage()
  const previous = await done(hf.worker({ handlers: [handle(bulk, () => {})] }))
  await add(bulk, 1)
  await pass(10_000)
  await done(previous.stop())
  await done(hf.worker({ handlers: [handle(urgent, () => {})] }))
  for (let round = 0; round < 30; round += 1) {
    await add(bulk, 10)
    await add(urgent, 1)
    await pass(10_000)
  }
  const [missing, growing] = await hf.findings()
  expect(missing).toMatchObject({ kind: 'no_handler' })
  expect(growing).toMatchObject({ kind: 'growing', advice: missing.advice })
  expect(growing.text).not.toContain('urgent')
})

it('gives the run time of short jobs in a growing backlog in milliseconds', async () => {
  const { hf, add, done, sleep, pass } = await stage()
  await done(hf.setPolicy('default', { ratePerKey: { limit: 1, per: '10s' } }))
  await done(hf.worker({ handlers: [handle(bulk, () => sleep(20))] }))
  for (let round = 0; round < 30; round += 1) {
    await add(bulk, 10, () => ({ concurrencyKey: 'a' }))
    await pass(10_000)
  }
  const growing = (await hf.findings()).find(({ kind }) => kind === 'growing')
  expect(growing?.text).toMatch(/p95 run time of [12]\d ms$/)
})
