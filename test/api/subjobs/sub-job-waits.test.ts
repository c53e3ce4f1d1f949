/** Tests the time limits of the waits for sub-jobs, on the memory store and in virtual time. */

import { defineJob, handle } from 'holdfast'
import { expect, it } from 'vitest'
import { codeOf } from '../../support/event.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const part = defineJob<number>('part', { queue: 'parts' })
const whole = defineJob<null>('whole', { onCancelled: defineJob('undo', { queue: 'hooks' }) })

/** Cancels a caller that is suspended for two sub-jobs, which no worker handles. */
async function cancelCaller(options: { readonly detached?: true; readonly enqueueLimit?: number }) {
  const { world, client } = virtualClient(() => ({}))
  const run = async <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
  if (options.enqueueLimit !== undefined)
    await run(client.setPolicy('parts', { enqueueRate: { limit: options.enqueueLimit, per: '1d' } }))
  const { id } = await run(client.enqueue(whole, null))
  const handler = handle(whole, (_, ctx) =>
    ctx.invokeMany('parts', part, [1, 2], { detached: options.detached ?? false }),
  )
  await run(client.worker({ handlers: [handler] }))
  await world.run(world.time + 3_000)
  await run(client.cancel(id))
  return { world, client, run, id }
}

it('rejects a replay with resume while a detached sub-job is unfinished, and accepts it once that is cancelled', async () => {
  const { client, run, id } = await cancelCaller({ detached: true })
  const resume = () => client.replay(id, { resume: true, afterHook: 'resume' })
  expect(await run(codeOf(resume()))).toBe('INVALID_STATE')
  for (const job of (await run(client.list({ queue: 'parts' }))).jobs) await run(client.cancel(job.id))
  expect((await run(resume())).state).toBe('queued')
})

it('enqueues a hook although some sub-jobs never reach the store', async () => {
  const { world, client, run, id } = await cancelCaller({ enqueueLimit: 1 })
  await world.run(world.time + 20_000)
  expect((await run(client.explain(id)))?.hookJob?.state).toBe('queued')
})
