/** Runs one workflow on each real store. `npm run test:stores` runs the conformance suites on them. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defineJob, handle, retry } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { within } from '../support/event.ts'
import { PostgresServer } from '../support/servers/postgres-server.ts'
import { RedisCluster } from '../support/servers/redis-cluster.ts'
import { RedisServer } from '../support/servers/redis-server.ts'
import { Stage } from '../support/stage.ts'

const STORES: Record<string, () => Promise<{ readonly url: string; stop(): Promise<void> }>> = {
  SQLite: async () => {
    const folder = await mkdtemp(join(tmpdir(), 'holdfast-smoke-'))
    return { url: `sqlite:${join(folder, 'jobs.db')}`, stop: () => rm(folder, { recursive: true, force: true }) }
  },
  PostgreSQL: () => PostgresServer.start(),
  Redis: () => RedisServer.start(),
  'Redis Cluster': () => RedisCluster.start({ replicas: 0 }),
}

const order = defineJob<number, number>('order', { retry: retry.fixed(2, 1) })
const tax = defineJob<number, number>('tax', { queue: 'billing' })

test.for(Object.entries(STORES))('%s runs a workflow with a step, a retry and a sub-job', async ([, start]) => {
  const stage = new Stage()
  onTestFinished(() => stage.clear())
  const store = await start()
  stage.defer(() => store.stop())

  const producer = await stage.client(store.url)
  const { id } = await producer.enqueue(order, 100, { idempotencyKey: 'first' })
  expect(await producer.enqueue(order, 100, { idempotencyKey: 'first' })).toMatchObject({ id, deduplicated: true })
  await producer.close()

  let [charges, runs] = [0, 0]
  const hf = await stage.client(store.url)
  const handlers = [
    handle(tax, (amount) => amount / 5),
    handle(order, async (amount, ctx) => {
      await ctx.step('charge', () => ++charges)
      if (++runs === 1) throw new Error('the first attempt fails')
      return amount + (await ctx.invoke('tax', tax, amount))
    }),
  ]
  await hf.worker({ handlers, poll: 50 })
  expect(await within(hf.result(id), 'the result')).toBe(120)
  expect(charges).toBe(1)
})
