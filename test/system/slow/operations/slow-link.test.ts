/** Tests that a value arrives although its transfer takes longer than every timeout of the worker's connection. */
import { connect, defineJob, handle } from 'holdfast'
import { test } from 'vitest'
import { within } from '../../../support/event.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { FaultProxy } from '../../../support/servers/proxy.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { RECOVERY_MS } from '../../../support/wait.ts'

const echo = defineJob<string, string>('echo')

test.concurrent.for([
  { store: 'Redis', start: () => RedisServer.start(), bytes: 4e6 },
  { store: 'PostgreSQL', start: () => PostgresServer.start(), bytes: 6e6 },
])('a worker on a slow link to $store runs a large job once', async ({ start, bytes }, { expect, onTestFinished }) => {
  const server = await start()
  onTestFinished(() => server.stop())
  const proxy = await FaultProxy.start({ upstream: server.port })
  onTestFinished(() => proxy.close())
  const producer = await connect(server.url)
  onTestFinished(() => producer.close())
  const slow = await connect(server.url.replace(`:${server.port}`, `:${proxy.port}`), {
    callDeadline: bytes / 1_000 - 400,
  })
  onTestFinished(() => slow.close())
  await slow.worker({ handlers: [handle(echo, (input) => input)] })
  proxy.set({ mode: 'slow', bytesPerSecond: 1e6 })
  const job = await producer.enqueue(echo, 'x'.repeat(bytes))
  expect((await within(job.result(), 'the result', { idleMs: RECOVERY_MS })).length).toBe(bytes)
  expect(await producer.attempts(job.id)).toHaveLength(1)
})
