/** Tests that the documented ACL commands and key patterns are sufficient, and that each command is necessary. */

import { connect, defineJob, handle } from 'holdfast'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { aclRules, CONDITIONAL, redisCommands } from '../../../../scripts/redis-commands.mjs'
import { eventually, rejection, within } from '../../../support/event.ts'
import { claimOne, complete, put, sendAck } from '../../../support/protocol.ts'
import { job, openBackend, wholeLife } from '../../../support/redis/support.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { silent } from '../../../support/silent.ts'

/** Includes SELECT because these tests use database 1. */
const NEEDED: readonly string[] = redisCommands().filter(
  (name) => name === 'select' || !Object.hasOwn(CONDITIONAL, name),
)
const NAMESPACE = 'acl'

let server: RedisServer
let url: string

beforeAll(async () => {
  server = await RedisServer.start()
  url = `redis://holdfast:secret@127.0.0.1:${server.port}/1`
})
afterAll(() => server.stop())

async function permit(commands: readonly string[]): Promise<void> {
  const rules = `reset on >secret ${aclRules(NAMESPACE, commands)}`
  await server.command('ACL', 'SETUSER', 'holdfast', ...rules.split(' '))
  await server.command('ACL', 'LOG', 'RESET')
  await server.command('FLUSHALL')
  await server.command('SCRIPT', 'FLUSH')
}

/** Returns the denied commands, except CONFIG GET, which is optional. */
async function denied(): Promise<readonly string[]> {
  const log = (await server.command('ACL', 'LOG')) as readonly (readonly unknown[])[]
  return log.map((entry) => String(entry[entry.indexOf('object') + 1])).filter((name) => name !== 'config|get')
}

/** Exercises wake-ups: starts a blocking wait, adds a queue to it, and pushes a token from another connection. */
async function wakeUps(waiting: RedisBackend, telling: RedisBackend, name: string): Promise<void> {
  const heard: (string | null)[] = []
  const subscription = waiting.subscribe(['mail'], (queue) => heard.push(queue))
  const other = waiting.subscribe(['other'], (queue) => heard.push(queue))
  subscription.want(true)
  const isDone = async (condition: () => boolean) => condition() || (await denied()).length > 0
  await eventually(() => isDone(() => subscription.isReliable), 'a blocking wait')
  other.want(true)
  await telling.call('job.enqueue', { jobs: [{ ...job(`${name}-w`), id: `other/${name}-w`, queue: 'other' }] })
  await eventually(() => isDone(() => heard.includes('other')), 'a wake-up')
  subscription.stop()
  other.stop()
}

/** Exercises completion notifications: one connection subscribes and another finishes jobs. */
async function ends(waiting: RedisBackend, telling: RedisBackend, name: string): Promise<void> {
  let heard = 0
  const stop = waiting.onJobsFinished('mail', () => {
    heard += 1
  })
  // The listener also fires once when the subscription starts, so wait for two calls.
  for (let round = 0; heard < 2 && (await denied()).length === 0; round += 1) {
    await put(telling, { id: `mail/${name}-e${round}`, queue: 'mail' })
    await sendAck(telling, complete(await claimOne(telling, { queues: ['mail'] })))
  }
  stop()
}

/** Turns a queue with a finished job into a topic, and counts the jobs of its partitions. */
async function topic(backend: RedisBackend): Promise<void> {
  await backend.call('job.enqueue', { jobs: [{ ...job('t'), id: 't/1', queue: 't' }] })
  await backend.call('job.cancel', { ids: ['t/1'], force: false, retentionMs: null })
  await backend.call('topic.describe', { changes: [{ kind: 'register', topic: 't', partitions: 2 }], backlogs: null })
  await put(backend, { id: 't/2', queue: 't', keyHash: 1 })
  await backend.call('topic.describe', { changes: [], backlogs: ['t'] })
}

/** Reads all stored values, as the blob sweep does. */
async function scanValues(backend: RedisBackend, from: string | null = null): Promise<void> {
  const { cursor } = await backend.call('value.scan', { cursor: from, limit: 1_000 })
  if (cursor !== null) await scanValues(backend, cursor)
}

async function everything(): Promise<void> {
  const backend = await openBackend(url, NAMESPACE)
  try {
    const other = await openBackend(url, NAMESPACE)
    try {
      await wholeLife(backend, 'one')
      // Cancelling the last waiting job deletes the emptied queue index.
      await backend.call('job.enqueue', { jobs: [{ ...job('z'), id: 'z/1', queue: 'z' }] })
      await backend.call('job.cancel', { ids: ['z/1'], force: false, retentionMs: 0 })
      await topic(backend)
      await scanValues(backend)
      await wakeUps(backend, other, 'one')
      await ends(backend, other, 'one')
    } finally {
      await other.close()
    }
  } finally {
    await backend.close()
  }
}

test('requires no command in the @dangerous category except INFO and CLUSTER subcommands', async () => {
  const dangerous = (await server.command('ACL', 'CAT', 'dangerous')) as readonly Buffer[]
  const names = new Set(dangerous.map(String))
  expect(redisCommands().filter((name) => names.has(name) && !name.startsWith('cluster|'))).toEqual(['info'])
})

test.each([
  ['denied', { users: ['holdfast on >secret ~* +@all -info'] }, 'grant +info'],
  ['disabled', { users: ['holdfast on >secret ~* +@all'], config: ['rename-command INFO ""'] }, 'rename-command'],
])('connect() fails with STORE_DENIED and gives the fix if INFO is %s', async (_, options, fix) => {
  const restricted = await RedisServer.start(options)
  onTestFinished(() => restricted.stop())
  const error = await rejection(connect(`redis://holdfast:secret@127.0.0.1:${restricted.port}`))
  expect(error).toMatchObject({ code: 'STORE_DENIED', retryable: false })
  expect(error.message).toContain('does not allow INFO')
  expect(error.message).toContain(fix)
})

describe('a user with exactly these commands', () => {
  test('can run every operation, also after SCRIPT FLUSH and a reconnect', async () => {
    await permit(NEEDED)
    await everything()
    await server.command('SCRIPT', 'FLUSH')
    const backend = await openBackend(url, NAMESPACE)
    await wholeLife(backend, 'two')
    await server.command('SCRIPT', 'FLUSH')
    await wholeLife(backend, 'three')
    await server.command('CLIENT', 'KILL', 'USER', 'holdfast')
    await eventually(() => backend.call('store.health', {}).catch(() => null), 'a new connection')
    await wholeLife(backend, 'four')
    await backend.close()
    expect(await denied()).toEqual([])
  })

  test("gets 'unknown' as the appendfsync setting", async () => {
    await permit(NEEDED)
    const backend = await openBackend(url, NAMESPACE)
    const { details } = await backend.call('store.health', {})
    await backend.close()
    expect(details.appendFsync).toBe('unknown')
  })

  test('runs a worker', async () => {
    await permit(NEEDED)
    const hf = await connect(url, { namespace: NAMESPACE, logger: silent })
    const double = defineJob<number, number>('double')
    await hf.worker({ handlers: [handle(double, (n) => n * 2)] })
    expect(await within((await hf.enqueue(double, 21)).result(), 'the result')).toBe(42)
    await hf.close()
    expect(await denied()).toEqual([])
  })

  test('cannot touch another namespace', async () => {
    await permit(NEEDED)
    for (const namespace of ['other', 'acl2', 'acl.b', 'ac']) {
      const error = await rejection(openBackend(url, namespace))
      expect([namespace, error.code]).toEqual([namespace, 'STORE_DENIED'])
    }
  })

  test.each(NEEDED)('needs %s', async (name) => {
    await permit(NEEDED.filter((each) => each !== name))
    const failed = await everything().then(
      () => null,
      (error: Error & { code?: string }) => error.code,
    )
    expect(await eventually(async () => (await denied()).at(-1) ?? false, `a refusal of ${name}`)).toBe(name)
    // These commands only serve notifications. Without them, polling still finds the jobs.
    if (!['blpop', 'pexpire', 'publish', 'subscribe'].includes(name)) expect(failed).toBe('STORE_DENIED')
  })
})
