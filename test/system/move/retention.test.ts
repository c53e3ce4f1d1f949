/** `holdfast move` copies the retention, the hooks and the codec that workers have recorded. */
import { defineJob, handle } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { moveStore } from '#dist/src/cli/move/move.js'
import { plainValues } from '#dist/src/client/codec/plain-value-guard.js'
import { expectEventually } from '../../support/expect-eventually.ts'
import { keyed } from '../../support/suites/codec/workload.ts'
import { CHAOS_STORES } from '../chaos/stores.ts'
import { openSide } from './records.ts'

const handlers = [handle(defineJob('charge'), () => {})]
const topics = { orders: { partitions: 2 } }

async function startRoute(): Promise<string[]> {
  const urls: string[] = []
  for (const name of ['sqlite', 'redis', 'postgres', 'sqlite']) {
    const store = await CHAOS_STORES[name]()
    onTestFinished(() => store.stop())
    urls.push(store.url)
  }
  return urls
}

test("a worker's age applies after moves through every store, also to targets on which a worker has run", async () => {
  const urls = await startRoute()
  const { hf: billing } = await openSide(urls[0], 'default', { keepCancelled: 'forever', topics })
  await billing.runUntilEmpty({ handlers, queues: ['default', 'orders', 'unused'] })
  for (const [index, to] of urls.slice(1).entries()) {
    const { hf: early } = await openSide(to, 'default', { keepCancelled: 0 })
    await early.runUntilEmpty({ handlers })
    await early.close()
    expect(await moveStore({ from: urls[index], to })).toMatchObject({ records: { retention: { count: 3 } } })
    const { hf: web } = await openSide(to, 'default', { keepCancelled: 0, topics })
    for (const options of [{}, { topic: 'orders', key: 'a' }]) {
      const { id } = await web.enqueue('charge', 1, options)
      await web.cancel(id)
      expect(await web.get(id)).toMatchObject({ state: 'cancelled' })
    }
    expect((await web.queues()).map(({ queue }) => queue)).toEqual(['default', 'orders'])
  }
})

test("a worker's hook and codec apply after moves through every store, and replace those of the target", async () => {
  const urls = await startRoute()
  const order = (hook: string) => defineJob('orders/new', { onCancelled: defineJob(hook) })
  const { hf: shop } = await openSide(urls[0], 'default')
  await shop.runUntilEmpty({ handlers: [handle(order('refund'), () => {})] })
  // A namespace without jobs needs no move.
  await shop.enqueue('charge', 1)
  const { hf: vault } = await openSide(urls[0], 'default', keyed(1))
  await vault.runUntilEmpty({ handlers: [handle(defineJob('card', { queue: 'cards' }), () => {})] })
  for (const [index, to] of urls.slice(1).entries()) {
    const { hf: early } = await openSide(to, 'default', keyed(1))
    await early.runUntilEmpty({ handlers: [handle(order('ignore'), () => {}), ...handlers] })
    await early.close()
    await moveStore({ from: urls[index], to })
    const { hf: web } = await openSide(to, 'default')
    await expect(plainValues(web).checkNewJob({ queue: 'cards', type: 'card' })).rejects.toThrow('has a codec')
    for (const type of ['orders/new', 'charge']) await plainValues(web).checkNewJob({ queue: 'default', type })
    await web.cancel((await web.enqueue('orders/new', index)).id)
    await expectEventually(() => web.count({ type: 'refund' })).toBe(index + 1)
  }
})
