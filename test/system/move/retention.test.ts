/** `holdfast move` copies the retention that workers have recorded. */
import { defineJob, handle } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { moveStore } from '#dist/src/cli/move/move.js'
import { CHAOS_STORES } from '../chaos/stores.ts'
import { openSide } from './records.ts'

const handlers = [handle(defineJob('charge'), () => {})]
const topics = { orders: { partitions: 2 } }

test("a worker's age applies after moves through every store, also to targets on which a worker has run", async () => {
  const urls: string[] = []
  for (const name of ['sqlite', 'redis', 'postgres', 'sqlite']) {
    const store = await CHAOS_STORES[name]()
    onTestFinished(() => store.stop())
    urls.push(store.url)
  }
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
