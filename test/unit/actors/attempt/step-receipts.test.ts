/** Tests the receipts that a step stores for its enqueues. */
import { expect, test } from 'vitest'
import { Checkpoints } from '#dist/src/actors/attempt/steps/checkpoints.js'
import { StepReceipts } from '#dist/src/actors/attempt/steps/step-receipts.js'
import { virtualClient } from '../../../support/virtual-client.ts'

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
