/** Tests the warnings about steps that repeat their work although nothing throws. */
import { defineJob, handle, type JobContext, PermanentError } from 'holdfast'
import { expect, test } from 'vitest'
import { Checkpoints } from '#dist/src/actors/attempt/steps/checkpoints.js'
import { StepReceipts } from '#dist/src/actors/attempt/steps/step-receipts.js'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<null>('task')

async function runJob(run: (ctx: JobContext, runs: number) => Promise<unknown>) {
  const { client, world, warnings } = virtualClient(() => ({}))
  const settle = (work: Promise<unknown>) => settledAt(world, work)
  let runs = 0
  const enqueued = client.enqueue(task, null)
  await settle(Promise.all([enqueued, client.worker({ handlers: [handle(task, (_, ctx) => run(ctx, ++runs))] })]))
  const { id } = await enqueued
  await settle(client.result(id))
  return { client, id, settle, warningsOf: (wanted: string) => warnings.filter(({ code }) => code === wanted) }
}

test.each([
  ['has another name in each run', (runs: number) => [`charge:${runs}`], [{ steps: ['charge:1'] }]],
  ['was only removed', (runs: number) => (runs === 1 ? ['charge'] : []), []],
  ['was only added', (runs: number) => (runs === 1 ? [] : ['charge']), []],
])('STEPS_UNMATCHED if a step %s', async (_, namesOf, expected) => {
  const { warningsOf } = await runJob(async (ctx, runs) => {
    for (const name of namesOf(runs)) await ctx.step(name, () => undefined)
    await ctx.sleep('pause', '10s')
  })
  expect(warningsOf('STEPS_UNMATCHED')).toMatchObject(expected)
})

test.each([
  [{}, [{ steps: ['charge'] }]],
  [{ resume: true }, []],
  [{ resume: false }, []],
  [{ fromStep: 'charge' }, []],
])('REPLAY_REPEATS_STEPS for a failed job that is replayed with %o', async (options, expected) => {
  const { client, id, settle, warningsOf } = await runJob(async (ctx) => {
    await ctx.step('charge', () => undefined)
    throw new PermanentError('failed')
  })
  await settle(client.replay(id, options))
  expect(warningsOf('REPLAY_REPEATS_STEPS')).toMatchObject(expected)
})

test('RECEIPTS_FULL if a receipt does not fit', async () => {
  const { process } = virtualClient(() => ({}))
  const warnings: unknown[] = []
  const env = { timers: process, payloadBytesMax: 1_000, warn: (fields: unknown) => warnings.push(fields) }
  const owner = { env, job: { token: '1:worker' }, updates: { record: () => Promise.resolve() } }
  const checkpoints = new Checkpoints(owner as never, () => undefined)
  const receipts = new StepReceipts(checkpoints)
  const enqueue = async (key: string): Promise<void> => {
    await receipts.enqueueOnce('step', { key }, async () => ({ id: 'default/job', deduplicated: false }))
    void receipts.flush()
  }
  for (let key = 0; checkpoints.cache.bookkeepingFullness < 1; key += 1) await enqueue(String(key))
  expect(warnings).toEqual([])
  await enqueue('last')
  expect(warnings).toMatchObject([{ code: 'RECEIPTS_FULL' }])
})

test('a debounced input is not replaced until the store no longer vouches for it', async () => {
  const { process } = virtualClient(() => ({}))
  const writes: (() => void)[] = []
  const updates = { record: () => new Promise<void>((resolve) => writes.push(resolve)) }
  const owner = { env: { timers: process, payloadBytesMax: 1_000 }, job: { token: '1:worker' }, updates }
  const receipts = new StepReceipts(new Checkpoints(owner as never, () => undefined))
  const sent: string[] = []
  const enqueue = (digest: string): Promise<unknown> =>
    receipts.enqueueOnce('step', { key: digest, debounce: { marker: 'page', digest } }, async () => {
      sent.push(digest)
      return { id: 'default/job', deduplicated: false }
    })
  await enqueue('a')
  void receipts.flush()
  const retries = Promise.all(['a', 'b', 'a'].map(enqueue))
  await new Promise(setImmediate)
  expect(sent).toEqual(['a'])
  for (const finish of writes) finish()
  await retries
  expect(sent).toEqual(['a', 'b', 'a'])
})
