/** Ack-and-claim on a topic does its checks before its first write. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { QueueKeys } from '#dist/src/backends/redis/key.js'
import { loadCatalog, loadTopicCatalog } from '#dist/src/lua/catalog.js'
import type { LuaScript } from '#dist/src/lua/script.js'
import { type Argument, Queue, type ScriptReply } from './queue.ts'

const HOUR = 3_600_000
const topic = new QueueKeys('lua', 'default', true)
const ackAndClaim = loadTopicCatalog().get('job_ack_and_claim') as LuaScript

let queue: Queue
beforeAll(async () => {
  queue = await Queue.open()
})
afterAll(async () => {
  await queue.close()
})

const run = async (script: LuaScript, args: readonly Argument[]): Promise<readonly ScriptReply[]> => {
  const keys = topic.of(script)
  const reply = (await queue.redis.call('EVAL', script.source, keys.length, ...keys, ...args)) as ScriptReply
  return Array.isArray(reply) ? reply : [reply]
}

const UNUSED = [
  'archive_trash',
  'entities',
  'entity_index',
  'outbox',
  'sequences',
  'sequence_history',
  'sequence_positions',
  'key_expiry',
  'key_order',
  'key_state',
]
test.each([
  ['is not retained', [0, 1, 0, 0], []],
  ['is retained', [0, 0, 1, 0], [HOUR, HOUR, 1]],
])('writes all or nothing with a key of the wrong type, when the completed job %s', async (_name, counts, kept) => {
  const harmless: string[] = []
  for (const role of ackAndClaim.keys) {
    await queue.redis.flushall()
    await queue.redis.hset(topic.key('meta'), 'partitions', 'a1')
    await run(loadCatalog().topic_enqueue, [...['a', '', 't\n\nu', 'b', '', 't\n\nu'], ...[0, '', 0, '']])
    await run(ackAndClaim, ['1,00', 'w', 'n1', 60_000, 0, 0, 0, 0, 0])
    const token = (await queue.redis.hget(topic.key('run'), 'a'))?.slice(1).split('|')[0] ?? ''
    await queue.redis.set(topic.key(role), 'damaged')
    const before = await queue.digest()
    const acked = [...kept, 'a', token, ...(kept.length > 0 ? [5, 'j1'] : [])]
    const isDone = await run(ackAndClaim, ['1,00', 'w', 'n2', 60_000, 0, ...counts, ...acked]).then(
      () => true,
      () => false,
    )
    if (isDone) harmless.push(role)
    else expect(await queue.digest(), role).toBe(before)
  }
  // These are the keys that the call does not touch.
  expect(harmless.sort()).toEqual([...UNUSED].sort())
})
