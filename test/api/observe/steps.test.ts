/** Metrics and explanations of running steps. */
import { connect, defineJob, handle } from 'holdfast'
import { Registry } from 'prom-client'
import { expect, it, onTestFinished } from 'vitest'
import { readWorker, writeWorker } from '#dist/src/backends/shared/worker-record.js'
import { valueIn } from '../../support/observe/exposition.ts'
import { silent } from '../../support/silent.ts'
import { runOrders, stepped } from '../../support/stepped.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

it('counts step calls by type and outcome, but not stored results', async () => {
  const hf = await connect('memory:', { logger: silent, metrics: new Registry() })
  onTestFinished(() => hf.close())
  await hf.replay(await stepped(hf, 'declined'), { resume: true })
  await runOrders(hf)
  const text = await hf.metrics()
  expect(valueIn(text, 'holdfast_steps_total', { type: 'shop.order', outcome: 'done' })).toBe(3)
  expect(valueIn(text, 'holdfast_steps_total', { type: 'shop.order', outcome: 'failed' })).toBe(6)
  expect(valueIn(text, 'holdfast_step_duration_seconds_count', { type: 'shop.order' })).toBe(9)
  expect(text).not.toContain('reserve')
})

it('explain names the running step and its duration until its result is stored', async () => {
  const { client, world, process } = virtualClient(() => ({}))
  const settled = async <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
  const pause = (ms: number) => new Promise<void>((resolve) => void process.set(resolve, ms))
  const crawl = defineJob('crawl')
  const handler = handle(crawl, async (_, ctx) => {
    await ctx.step('page:7', () => pause(41_000))
    await pause(5_000)
  })
  const { id } = await settled(client.enqueue(crawl, null))
  await settled(client.worker({ handlers: [handler] }))
  await settled(pause(40_000))
  expect((await settled(client.explain(id)))?.summary).toMatch(/; running 'page:7' for 40 s$/)
  // Permission to see a worker does not imply permission to see the jobs of all its queues.
  const [worker] = await settled(client.workers())
  expect(worker).not.toHaveProperty('steps')
  await settled(pause(1_100))
  expect((await settled(client.explain(id)))?.steps).toMatchObject({ running: [], done: 1 })
  await settled(client.close())
})

it('running steps survive the serialization of a worker record', () => {
  const steps = [{ id: 'a/1', name: 'page:7', forMs: 900 }]
  const read = readWorker('w', JSON.stringify({ steps: [null, ...steps, { id: 1 }] }), 0)
  expect(read.flatMap((worker) => readWorker('w', writeWorker(worker), 0))).toMatchObject([{ steps }])
})

it('explain names the step whose failure was not stored', async () => {
  const hf = await connect('memory:', { logger: silent })
  onTestFinished(() => hf.close())
  const pay = defineJob('pay')
  const { id } = await hf.enqueue(pay, null, { maxAttempts: 1 })
  const handler = handle(pay, async (_, ctx) => {
    await ctx.step('look up', () => 1)
    await ctx.step('charge', () => Promise.reject(new Error('the bank is away')))
  })
  await hf.runUntilEmpty({ handlers: [handler] })
  expect(await hf.explain(id)).toMatchObject({
    summary: expect.stringContaining("HANDLER_ERROR in step 'charge': the bank is away; 1 step done"),
    suggestedAction: expect.stringContaining(`holdfast redrive ${id}`),
  })
})
