/** Stages failing steps in virtual time, beside healthy workflows that look like them. */

import { type ConnectOptions, defineJob, handle, retry, Snooze } from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { Registry } from 'prom-client'
import { expect, it } from 'vitest'
import { readWorker, writeWorker } from '#dist/src/backends/shared/worker-record.js'
import { openClient } from '#dist/src/client/client.js'
import { over } from '../../support/faulty-backend.ts'
import { valueIn } from '../../support/observe/exposition.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const MINUTE = 60_000
const fail = () => Promise.reject(new Error('the bank is away'))
const flowWith = (delay) => defineJob('flow', { workflow: { stepRetry: retry.fixed(100, delay) } })
const plain = defineJob('plain')

async function stage(options: ConnectOptions = {}) {
  const calls: { type: string; request: unknown }[] = []
  const { world, process, store } = virtualClient(() => ({}))
  const backend = over(store, {
    call(type, request) {
      calls.push({ type, request })
      return store.call(type, request)
    },
  })
  const platform = { clock: process, timers: process, random: new SeededRandom(2), backend }
  const done = <T>(work: Promise<T>): Promise<T> => settledAt(world, work, 1e9).then(() => work)
  const client = await openClient({ ...platform, options: { logger: silent, ...options } })
  const pass = (minutes: number) => done(new Promise<void>((resolve) => process.set(resolve, minutes * MINUTE)))
  const add = (job, length = 1, options = {}) =>
    done(client.enqueueMany(Array.from({ length }, (_, input) => ({ job, input, options }))))
  const work = (...handlers) => done(client.worker({ handlers, concurrency: 40 }))
  const kindsAfter = async (minutes: number) => {
    await pass(minutes)
    return (await client.findings()).map(({ kind }) => kind)
  }
  return { hf: client, calls, done, pass, add, work, kindsAfter }
}

it.each(['1m', '44m'])('an outage with a backoff of %s is never green, and clears after its end', async (delay) => {
  const { hf, done, add, work, kindsAfter } = await stage()
  const flow = flowWith(delay)
  let isDown = true
  await add(flow, 12)
  await work(handle(flow, (_, ctx) => ctx.step('charge', () => isDown && fail())))
  for (let minute = 0; minute < 60; minute += 3)
    expect((await kindsAfter(3)).join(), `minute ${minute}`).toMatch(/^(failing|jobs_retrying)$/)
  isDown = false
  await done(hf.retryNowMany({}))
  expect(await kindsAfter(1)).toEqual([])
})

it("reports a failing step although the queue's other jobs complete", async () => {
  const { hf, add, work, pass } = await stage()
  const flow = flowWith('5m')
  await add(flow, 10)
  await add(plain, 100)
  await work(
    handle(flow, (_, ctx) => ctx.step('charge', fail)),
    handle(plain, () => {}),
  )
  await pass(1)
  expect(await hf.findings()).toMatchObject([
    { kind: 'failing', text: expect.stringContaining('10 step tries of flow') },
  ])
})

it('finds one failing job and its error between older and newer sleeping jobs', async () => {
  const { hf, add, work, pass } = await stage()
  const flow = flowWith('3h')
  await add(flow, 121)
  await work(handle(flow, (input, ctx) => (input === 60 ? ctx.step('charge', fail) : ctx.sleep('nap', '30d'))))
  await pass(1)
  const [{ id }] = (await hf.list({ waitingFor: 'backoff' })).jobs
  expect((await hf.explain(id))?.suggestedAction).toContain(`holdfast retry ${id}`)
  await pass(11)
  const findings = await hf.findings()
  expect(findings).toMatchObject([{ kind: 'jobs_retrying', jobId: id }])
  expect((await hf.explain(id))?.warnings).toMatchObject([{ text: findings[0].text }])
  const overview = await hf.dashboard({ authorize: () => 'read' })(new Request('http://localhost/api/overview'))
  expect((await overview.json()).retried).toMatchObject([{ text: 'the bank is away', sample: id }])
})

it('finds the jobs in a long backoff behind a sleeping job, after a deployment', async () => {
  const { add, work, pass, done, kindsAfter } = await stage()
  const flow = flowWith('3h')
  const handler = handle(flow, (input, ctx) => (input === 0 ? ctx.sleep('nap', '30d') : ctx.step('charge', fail)))
  await add(flow, 12)
  const worker = await work(handler)
  await pass(1)
  await done(worker.stop())
  await work(handler)
  expect(await kindsAfter(30)).toEqual(['jobs_retrying'])
})

it('shows the end of a snooze as the next try of a step that had failed', async () => {
  const { hf, add, work, pass } = await stage()
  const flow = flowWith('1m')
  const [{ id }] = await add(flow)
  const charge = ({ attempt }) => (attempt === 1 ? fail() : Promise.reject(new Snooze('31m')))
  await work(handle(flow, (_, ctx) => ctx.step('charge', charge)))
  await pass(2)
  expect((await hf.explain(id))?.summary).toMatch(/try 2 is due in 30 min$/)
  expect((await hf.get(id))?.waitingFor).toEqual([{ kind: 'sleep' }])
})

it('does not report flaky steps that recover', async () => {
  const { add, work, kindsAfter } = await stage()
  const flow = flowWith('10s')
  await add(flow, 15)
  await work(
    handle(flow, async (_, ctx) => {
      for (let page = 0; page < 20; page += 1) await ctx.step(`page ${page}`, ({ attempt }) => attempt === 1 && fail())
    }),
  )
  for (const minutes of [1, 1, 5]) expect(await kindsAfter(minutes)).toEqual([])
})

it.each([
  ['sequence_blocked', { sequence: 'a' }],
  ['head_stuck', { topic: 'orders', key: 'a' }],
])('reports %s behind a job in a backoff', async (kind, options) => {
  const { add, work, kindsAfter, done, hf } = await stage({ topics: { orders: { partitions: 1 } } })
  const flow = flowWith('1h')
  await add(flow, 2, options)
  const handler = handle(flow, (_, ctx) => ctx.step('charge', fail))
  await ('topic' in options ? done(hf.worker({ handlers: [handler], queues: ['orders'] })) : work(handler))
  expect(await kindsAfter(3)).toContain(kind)
})

it('reports a schedule whose last run is in a backoff', async () => {
  const { hf, done, work, kindsAfter } = await stage()
  const flow = flowWith('1h')
  await done(hf.schedule('nightly', flow, null, { every: '10m' }))
  await work(handle(flow, (_, ctx) => ctx.step('charge', fail)))
  expect([...(await kindsAfter(8)), ...(await kindsAfter(5))]).toContain('schedule_failed')
})

it('warns of a backoff in a queue without a worker', async () => {
  const { add, work, pass, done, kindsAfter } = await stage()
  const flow = flowWith('1h')
  await add(flow)
  const worker = await work(handle(flow, (_, ctx) => ctx.step('charge', fail)))
  await pass(1)
  await done(worker.stop())
  expect(await kindsAfter(1)).toEqual(['no_worker'])
})

it.each([
  ['none for sleeping jobs', (ctx) => ctx.sleep('nap', '30d'), 0],
  ['those of a few jobs in an outage', (ctx) => ctx.step('charge', fail), 22],
])('the findings read checkpoints: %s', async (_, body, jobsMax) => {
  const { add, work, pass, calls, hf } = await stage()
  const flow = flowWith('9m')
  await add(flow, 200)
  await work(handle(flow, (_, ctx) => body(ctx)))
  await pass(12)
  calls.length = 0
  await hf.findings()
  const queries = calls.flatMap(({ type, request }) => (type === 'job.steps' ? Object(request).queries : []))
  expect(queries.length).toBeLessThanOrEqual(jobsMax)
})

it('counts durable retries in their own metrics, and not as attempts', async () => {
  const { hf, add, work, pass, done } = await stage({ metrics: new Registry() })
  const flow = flowWith('10s')
  await add(flow)
  await add(plain)
  const flaky = ({ attempt }) => attempt < 3 && fail()
  await work(
    handle(flow, (_, ctx) => ctx.step('charge', flaky)),
    handle(plain, (_, ctx) => ctx.step('charge', flaky, { retry: retry.fixed(3, '10s') })),
  )
  await pass(1)
  const text = await done(hf.metrics())
  for (const name of ['holdfast_step_retries_total', 'holdfast_step_retries_recovered_total'])
    expect(['flow', 'plain'].map((type) => valueIn(text, name, { type }))).toEqual([2, 0])
  expect(valueIn(text, 'holdfast_attempts_total', { type: 'flow', outcome: 'failed' })).toBe(0)
})

it('explains a step that retries in memory, encodes its error, and raises no finding', async () => {
  const codec = encryption({ current: 'a', keys: { a: Buffer.alloc(32, 1) } })
  const { hf, add, work, calls, kindsAfter, pass } = await stage({ codec })
  const [{ id }] = await add(plain, 12)
  const flaky = ({ attempt }) => attempt < 3 && fail()
  await work(handle(plain, (_, ctx) => ctx.step('charge', flaky, { retry: retry.fixed(3, '1m') })))
  expect(await kindsAfter(1.5)).toEqual([])
  expect((await hf.explain(id))?.summary).toMatch(
    /; step 'charge' failed 2 times: the bank is away; try 3 is due in 30 s$/,
  )
  const heartbeats = JSON.stringify(calls.filter(({ type }) => type === 'worker.heartbeat'))
  expect([heartbeats.includes('stepRetries'), heartbeats.includes('the bank')]).toEqual([true, false])
  expect((await hf.workers())[0]).not.toHaveProperty('stepRetries')
  await pass(1)
  expect((await hf.explain(id))?.steps).not.toHaveProperty('retrying')
})

it('retries and backoffs survive the serialization of a worker record', () => {
  const stepRetries = [{ id: 'a/1', name: 'b', tries: 2, inMs: 5, error: { code: 'C', message: '', encoded: 'eA==' } }]
  const suspects = { quiet: [], repeated: [], inBackoff: [{ id: 'a/1', type: 'flow' }] }
  const read = readWorker('w', JSON.stringify({ stepRetries: [null, ...stepRetries, { id: 'a/2' }], suspects }), 0)
  expect(read.flatMap((worker) => readWorker('w', writeWorker(worker), 0))).toMatchObject([{ stepRetries, suspects }])
})
