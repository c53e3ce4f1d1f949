/**
 * Tests the Redis-specific parts of topics: keys that earlier releases ignore, and repair of a missing partition head.
 */
import { defineJob, handle } from 'holdfast'
import { afterEach, expect, it } from 'vitest'
import { WorkStealing } from '#dist/src/actors/features/topics/work-stealing.js'
import { openServers } from '#dist/src/backends/redis/connection/connect.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { QueueKeys } from '#dist/src/backends/redis/key.js'
import { listOf, textOf } from '#dist/src/backends/redis/reply.js'
import { RedisSession } from '#dist/src/backends/redis/session.js'
import { clientInternals } from '#dist/src/client/client-internals.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { claimOf, claimResultOf } from '../../../support/protocol.ts'
import { miscounts, RedisStage } from '../../../support/redis/stage.ts'
import { storeOptions } from '../../../support/store-options.ts'

const stage = new RedisStage()
afterEach(() => stage.clear())

const topics = { orders: { partitions: 4 } }
const order = defineJob<number, string>('order', { topic: 'orders', key: () => 'one' })
const plain = defineJob<number, string>('plain', { queue: 'orders' })

it('keeps finished jobs when a queue becomes a topic, which earlier releases see as empty and paused', async () => {
  const server = await stage.server()
  const before = await stage.client(server.url)
  const ended = await before.enqueue(plain, 1)
  await before.runUntilEmpty({ handlers: [handle(plain, () => 'kept')] })
  const hf = await stage.client(server.url, { topics })
  const { id } = await hf.enqueue(order, 1)

  // Simulate an earlier release by running the scripts for ordinary queues on the topic.
  const location = parseRedisUrl(server.url)
  const servers = await openServers(location, { ...storeOptions(stage.namespace), timers: systemTimers })
  stage.defer(() => servers.close())
  const earlier = new RedisSession(servers, stage.namespace)
  const local = id.slice('orders/'.length)
  expect(textOf(await earlier.run('job_cancel', 'orders', [1, '', '{}', local]))).toBe('n')
  const claimed = listOf(await earlier.run('job_claim', 'orders', [9, 'w', 'n', 1_000, 0]))
  expect([textOf(claimed[2]), claimed[4]]).toEqual(['p', []])
  expect(textOf(await earlier.run('job_add', 'orders', ['x', 'plain\n\nu']))).toBe('')
  await expect(earlier.run('job_enqueue', 'orders', ['x', '', 'plain\n\nu'])).rejects.toThrow('HOLDFAST_TOPIC')

  expect(await before.result(ended.id)).toBe('kept')
  expect(await before.get(id)).toMatchObject({ state: 'queued', partition: expect.any(Number) })
  await hf.runUntilEmpty({ handlers: [handle(order, () => 'done')] })
  expect(await hf.result(id)).toBe('done')
  expect(await miscounts(server, stage.namespace)).toEqual([])
})

it('restores the missing head of a partition during maintenance', async () => {
  const server = await stage.server()
  const hf = await stage.client(server.url, { topics })
  const jobs = await hf.enqueueMany([1, 2, 3].map((input) => ({ job: order, input })))
  const keys = new QueueKeys(stage.namespace, 'orders', true)
  await server.command('DEL', keys.key('heads'))
  await server.command('HDEL', keys.key('defs'), jobs[0]?.id.slice('orders/'.length) ?? '')
  const ran: number[] = []
  const handler = handle(order, (input) => String(ran.push(input)))
  await hf.maintain()
  await hf.runUntilEmpty({ handlers: [handler] })
  expect(ran).toEqual([2, 3])
})

it("follows a claim with one for the other workers' partitions only if a partition has a job", async () => {
  const hf = await stage.client((await stage.server()).url, { topics })
  const { backend } = clientInternals(hf).engine.backend
  const partitions = { all: { orders: [0, 1, 2, 3] }, own: { orders: [] }, shared: ['orders'], uniform: [] }
  async function plansToSteal(): Promise<boolean> {
    const stealing = new WorkStealing(systemClock, 1, partitions)
    const draft = { fields: {} }
    stealing.shapeClaim(draft)
    const claim = claimOf({ queues: ['orders'], ...draft.fields })
    stealing.onClaimResult(claim, await claimResultOf(backend, claim))
    return stealing.dueInMs !== null
  }
  expect(await plansToSteal()).toBe(false)
  await hf.enqueue(order, 1)
  expect(await plansToSteal()).toBe(true)
})
