/**
 * Tests the attempt history of a job that keeps failing. The first and latest attempts are retained, the rest are
 * counted, and the cost per attempt stays constant.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { QueueKeys } from '#dist/src/backends/redis/key.js'
import { claimOne, sendAck } from '../../../support/protocol.ts'
import { job, openBackend } from '../../../support/redis/support.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'

const history = new QueueKeys('history', 'mail').key('history')
const retry = { kind: 'fixed', attempts: 1_000, baseMs: 0, capMs: 0, jitter: 0 } as const
let server: RedisServer
let backend: RedisBackend

beforeAll(async () => {
  server = await RedisServer.start()
  backend = await openBackend(server.url, 'history')
})
afterAll(async () => {
  await backend.close()
  await server.stop()
})

async function fail(times: number): Promise<void> {
  for (let time = 0; time < times; time += 1) {
    const { id, token } = await claimOne(backend, { queues: ['mail'] })
    const failure = { code: 'BUSY', message: 'm', stack: 'at f\n'.repeat(200) }
    const ack = { kind: 'retry', id, token, failure, crashes: 0, retry, maxAttempts: 1_000 } as const
    expect(await sendAck(backend, { ...ack, durationMs: 1, retentionMs: null, delayMs: 0 })).toBe('applied')
  }
}

const attemptsOf = async (id: string) => (await backend.call('job.history', { ids: [id] })).attempts[0] ?? []
const sizes = async (): Promise<readonly number[]> => {
  const values = (await server.command('HVALS', history)) as readonly Buffer[]
  return values.map((value) => value.length).sort((a, b) => b - a)
}

/** The expected attempt numbers: 1 to 10, and the latest 50 of `count`. */
const shown = (count: number) => Array.from({ length: 60 }, (_, index) => (index < 10 ? index + 1 : count - 59 + index))

test('retains the first 10 and the latest 50 attempts without rewriting them', async () => {
  await backend.call('job.enqueue', { jobs: [job('long')] })
  await fail(60)
  const before = await attemptsOf('mail/long')
  expect(before.map(({ attempt }) => attempt)).toEqual(shown(60))
  expect(before.some((attempt) => 'omittedBefore' in attempt)).toBe(false)
  const [first, ...others] = await sizes()
  await fail(67)
  const after = await attemptsOf('mail/long')
  expect(after.map(({ attempt }) => attempt)).toEqual(shown(127))
  expect(
    after.flatMap(({ omittedBefore }, index) => (omittedBefore === undefined ? [] : [[index, omittedBefore]])),
  ).toEqual([[10, 67]])
  const [largest = 0, ...rest] = await sizes()
  expect(largest).toBe(first)
  expect(rest.length).toBe(others.length)
  expect(rest[0]).toBeLessThan(largest / 9)
  await backend.call('job.cancel', { ids: ['mail/long'], force: true, retentionMs: 0 })
  expect(await server.command('EXISTS', history)).toBe(0)
})

test('continues a history that an older release wrote or still appends to', async () => {
  await backend.call('job.enqueue', { jobs: [job('old')] })
  const line = (attempt: number): string =>
    `${attempt}|${attempt}:w:n.0|${attempt}|${attempt}|failed|1|{"code":"X","message":"m"}\n`
  const lines = (from: number, to: number): string =>
    Array.from({ length: to - from + 1 }, (_, index) => line(from + index)).join('')
  await server.command('HSET', history, 'old', lines(1, 100))
  expect((await attemptsOf('mail/old')).map(({ attempt }) => attempt)).toEqual(shown(100))
  await fail(1)
  const attempts = await attemptsOf('mail/old')
  expect(attempts.map(({ leaseEpoch }) => leaseEpoch).slice(0, -1)).toEqual(shown(101).slice(0, -1))
  expect(attempts[10]?.omittedBefore).toBe(41)
  const text = String(await server.command('HGET', history, 'old'))
  expect(text).toBe(lines(1, 10))
  await server.command('HSET', history, 'old', text + line(101))
  expect(await attemptsOf('mail/old')).toHaveLength(60)
  expect((await attemptsOf('mail/old'))[10]?.omittedBefore).toBe(42)
})
