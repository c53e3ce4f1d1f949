/** Counts the commands that scripts send for jobs that report progress, log a line and are retained. */
import { Redis } from 'ioredis'
import { expect, onTestFinished, test } from 'vitest'
import { RedisServer } from '../support/servers/redis-server.ts'
import { claim, job, openBackend } from './support.ts'

async function start() {
  const server = await RedisServer.start()
  const [store, redis] = [await openBackend(server.url, 'ns'), new Redis(server.url)]
  onTestFinished(async () => {
    redis.disconnect()
    await store.close()
    await server.stop()
  })
  const lease = async (count: number) => {
    await store.call('job.enqueue', { jobs: Array.from({ length: count }, (_, index) => job(`${count}-${index}`)) })
    const { claimResults } = await store.call('job.ackAndClaim', { acks: [], claims: [claim(count)], resend: false })
    return (claimResults[0]?.jobs ?? []).map(({ id, token }) => ({ id, token }))
  }
  return { store, redis, lease }
}

const update = (number: number) => ({ progress: '0.5', lines: [{ number, text: '{}' }], maxLogLines: 100 })
const COMPLETED = {
  kind: 'complete',
  output: '1',
  durationMs: 1,
  retentionMs: 60_000,
  outputRetentionMs: null,
} as const

test('updates and completes fifty jobs with as many commands as one', async () => {
  const { store, redis, lease } = await start()
  const commandsFor = async (count: number): Promise<number> => {
    const leases = await lease(count)
    await redis.config('RESETSTAT')
    await store.call('job.update', { updates: leases.map((each) => ({ ...each, ...update(1) })) })
    const acks = leases.map((each) => ({ ...each, ...COMPLETED }))
    await store.call('job.ackAndClaim', { acks, claims: [claim(1)], resend: false })
    const counts = (await redis.info('commandstats')).matchAll(/cmdstat_(?!config|info|eval)\w+:calls=(\d+)/g)
    return [...counts].reduce((sum, [, calls]) => sum + Number(calls), 0)
  }
  // The first jobs create the keys that later calls check.
  await commandsFor(2)
  expect([await commandsFor(1), await commandsFor(50)]).toEqual([29, 29])
})

test('keeps each log line once if one call updates a job several times', async () => {
  const { store, lease } = await start()
  const leases = await lease(2)
  const updates = [1, 2, 1].flatMap((number) => leases.map((each) => ({ ...each, ...update(number) })))
  await store.call('job.update', { updates })
  const { logs } = await store.call('job.logs', { queries: leases.map(({ id }) => ({ id, after: null, limit: 9 })) })
  expect(logs.map((lines) => lines.map(({ number }) => number).join())).toEqual(['1,2', '1,2'])
})
