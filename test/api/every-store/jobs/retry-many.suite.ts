/** `hf.retryNowMany()` ends delays and backoffs, and nothing else. */
import { defineEntity, defineJob, defineLimit, handle, handleEntity, retry, Snooze } from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { expect, it } from 'vitest'
import { createMachine } from 'xstate'
import { over } from '../../../support/faulty-backend.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const api = defineLimit('api', [{ limit: 1, per: '1h' }])
const task = defineJob<string>('task', { retry: retry.fixed(2, '1h') })
const handler = handle(task, async (action, ctx) => {
  if (action === 'sleep') await ctx.sleep('nap', '1d')
  if (action === 'signal') await ctx.waitFor('go', { timeout: '1d' })
  if (action === 'limit') await ctx.take(api)
  if (action === 'snooze') throw new Snooze('1d')
  if (action === 'fail' && ctx.attempt === 1) throw new Error('busy')
})

export function retryManySuite({ harness }: SuiteContext): void {
  it('makes the matching delayed and retrying jobs ready', async () => {
    const hf = await harness().connect({ topics: { orders: { partitions: 1 } } })
    await hf.enqueue(task, 'fail')
    await hf.runUntilEmpty({ handlers: [handler] })
    await hf.update((await hf.enqueue(task, 'edited')).id, { delay: '1d' })
    await hf.enqueue(task, 'ordered', { topic: 'orders', key: 'a', delay: '1d' })
    await hf.enqueue('other', null, { delay: '1d' })
    const result = { total: 3, done: 3, skipped: 0, failed: 0, errors: [] }
    expect(await hf.retryNowMany({ type: 'task' }, { dryRun: true })).toEqual(result)
    expect(await hf.retryNowMany({ type: 'task' })).toEqual(result)
    expect((await hf.stats()).counts).toMatchObject({ queued: 3, scheduled: 1, retry_wait: 0 })
    for (const filter of [{ state: 'dlq' }, { queue: undefined }] as const)
      await expect(hf.retryNowMany(filter)).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' })
  })

  it('skips sleeps, waits and timers', async () => {
    harness().freeze()
    const hf = await harness().connect()
    const cart = defineEntity<null, { expire: null }>('cart', { initial: () => null })
    const door = defineMachine(
      'door',
      createMachine({ initial: 'open', states: { open: { after: { 3600000: 'shut' } }, shut: {} } }),
    )
    await hf.take(api)
    for (const action of ['sleep', 'signal', 'limit', 'snooze']) await hf.enqueue(task, action)
    await hf.entity(cart, 'a').setTimer('abandon', '1h', 'expire', null)
    await durableActor(hf, door, 'a').start()
    await hf.runUntilEmpty({ handlers: [handler, handleEntity(cart, { expire: () => null }), handleMachine(door)] })
    for (const dryRun of [true, false])
      expect(await hf.retryNowMany({}, { dryRun })).toMatchObject({ done: 0, skipped: 6 })
    expect(await hf.count({ state: 'scheduled' })).toBe(6)
  })

  it.each(['sleep', 'snooze'])('skips a job that starts to %s after the scan', async (action) => {
    const hf = await harness().connect()
    const job = await hf.enqueue(task, action, { delay: '1h' })
    const admin = await harness().connect({
      wrap: (store) =>
        over(store, {
          call: async (type, request) => {
            if (type === 'job.promote') {
              await hf.retryNow(job.id)
              await hf.runUntilEmpty({ handlers: [handler] })
            }
            return store.call(type, request)
          },
        }),
    })
    expect(await admin.retryNowMany({})).toMatchObject({ done: 0, skipped: 1 })
    expect(await hf.get(job.id)).toMatchObject({ state: 'scheduled', waitingFor: [{ kind: 'sleep' }] })
  })
}
