/**
 * Tests wake-up tokens. A ready queue wakes one idle worker, and a busy worker never consumes a token that an idle
 * worker needs.
 */
import { afterEach, expect, test } from 'vitest'
import type { ServerFacts } from '#dist/src/backends/redis/connection/servers.js'
import { wakeKey, wakeSignalKey } from '#dist/src/backends/redis/key.js'
import { Wake } from '#dist/src/backends/redis/notify/wake.js'
import { RedisSession } from '#dist/src/backends/redis/session.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import { systemRandom } from '#dist/src/core/random.js'
import { eventually } from '../../../../support/event.ts'
import { ScriptedServers } from '../connection/scripted-servers.ts'

// Guarantees: D8.

const opened: Wake[] = []
afterEach(() => {
  for (const wake of opened.splice(0)) wake.close()
})

interface Process {
  readonly servers: ScriptedServers
  readonly session: RedisSession
  readonly wake: Wake
  /** The queues for which a token was pushed, in order. */
  tokens(): readonly string[]
}

function start(facts: Partial<ServerFacts> = {}): Process {
  const servers = new ScriptedServers(facts)
  const session = new RedisSession(servers, 'ns')
  const wake = new Wake({ session, clock: systemClock, timers: systemTimers, random: systemRandom })
  opened.push(wake)
  const pushed = () => servers.sent.filter(({ name }) => name === 'wake_push').map(({ keys }) => keys[0] ?? '')
  return {
    servers,
    session,
    wake,
    tokens: () => pushed().flatMap((key) => (key.includes(':wake:') ? key.slice(key.lastIndexOf(':') + 1) : [])),
  }
}

/** Subscribes a simulated worker and records its wake-ups. */
function worker({ wake }: Process, queues: readonly string[], isIdle = true) {
  const heard: (string | null)[] = []
  const subscription = wake.subscribe(queues, (queue) => heard.push(queue))
  subscription.want(isIdle)
  return { heard, subscription }
}

test('wakes one idle local worker for a ready queue, and pushes no token', () => {
  const own = start()
  const workers = [worker(own, ['a'], false), worker(own, ['b']), worker(own, ['a']), worker(own, ['a'])]
  own.wake.ready('a')
  expect(workers.map(({ heard }) => heard)).toEqual([[], [], ['a'], []])
  expect(own.tokens()).toEqual([])
})

test('pushes one token for other processes if no local worker is idle', () => {
  const own = start()
  worker(own, ['a'], false)
  own.wake.ready('a')
  expect(own.tokens()).toEqual(['a'])
  expect(own.servers.sent[0]?.args).toEqual([1])
})

test('wakes all idle workers in all processes for a topic job, because only one can claim it', async () => {
  const own = start()
  own.session.markTopic('a')
  const workers = [worker(own, ['a']), worker(own, ['a'], false), worker(own, ['a'])]
  // Other processes take the first tokens. Pushing stops when a token stays in the list.
  const waiting = [1, 1, 1, 2]
  own.servers.answer = () => Promise.resolve(waiting.shift() ?? 2)
  own.wake.ready('a')
  await eventually((see) => see(waiting.length) === 0, 'the last token')
  expect(workers.map(({ heard }) => heard)).toEqual([['a'], [], ['a']])
  own.wake.ready('a')
  expect(own.tokens()).toEqual(['a', 'a', 'a', 'a', 'a'])
  expect(own.wake.listFor('a')).toBeNull()
})

test('passes a token on when a worker leaves jobs behind, but not on every claim of a busy worker', () => {
  const own = start()
  worker(own, ['a'])
  own.wake.workRemains('a', false)
  own.wake.workRemains('a', false)
  own.wake.workRemains('a', true)
  expect(own.tokens()).toEqual(['a', 'a'])
})

test('pushes only the token of its group if the ack saw a token in the list of the queue', () => {
  const own = start()
  const group = { name: 'work', size: () => 2, canStandIn: () => true, othersIn: () => ['mail'] }
  worker(own, ['a'], false).subscription.joinGroup?.(group)
  own.wake.workRemains('a', true, true)
  expect([own.tokens(), own.servers.count('wake_push')]).toEqual([[], 1])
})

test('waits on all wanted queues and reports the queue that gave a token', async () => {
  const own = start()
  const { heard } = worker(own, ['a', 'b'])
  expect(own.servers.waits[0]?.lists.slice(1)).toEqual([wakeKey('ns', 'a'), wakeKey('ns', 'b')])
  own.servers.waits[0]?.end(wakeKey('ns', 'b'))
  await eventually(() => own.servers.waits.length === 2, 'the next wait')
  expect(heard).toEqual(['b'])
  expect(own.tokens()).toEqual([])
})

test('passes on a token that arrives after the worker became busy, and stops waiting', async () => {
  const own = start()
  const { heard, subscription } = worker(own, ['a'])
  subscription.want(false)
  own.servers.waits[0]?.end(wakeKey('ns', 'a'))
  await eventually(() => own.tokens().length > 0, 'the token', { idleMs: 2_000 })
  expect(own.tokens()).toEqual(['a'])
  expect(heard).toEqual([])
  expect(own.servers.waits).toHaveLength(1)
})

test('interrupts a wait once when queues are added, and includes them all in the next wait', async () => {
  const own = start()
  worker(own, ['a'])
  worker(own, ['b'])
  worker(own, ['c'])
  const nudge = own.servers.waits[0]?.lists[0] ?? ''
  expect(own.servers.sent.filter(({ name, keys }) => name === 'wake_push' && keys[0] === nudge)).toHaveLength(1)
  own.servers.waits[0]?.end(nudge)
  await eventually(() => own.servers.waits.length === 2, 'the next wait')
  expect(own.servers.waits[1]?.lists).toHaveLength(4)
  expect(own.tokens()).toEqual([])
})

test('restarts a failed wait after a pause', async () => {
  const own = start()
  worker(own, ['a'])
  own.servers.waits[0]?.fail()
  await eventually(() => own.servers.waits.length === 2, 'the next wait')
})

test('waits on fewer lists after the server has refused a pop with thousands', async () => {
  const own = start()
  worker(
    own,
    Array.from({ length: 5_000 }, (_, index) => `q${index}`),
  )
  own.servers.waits[0]?.fail(new HoldfastError('INTERNAL', 'too many arguments', { details: { reply: 'ERR' } }))
  await eventually(() => own.servers.waits.length === 2, 'the next wait')
  expect(own.servers.waits.map(({ lists }) => lists.length)).toEqual([5_001, 3_996])
})

test('lets the enqueue script push the token, except in a Cluster or with an idle local worker', () => {
  const own = start()
  expect(own.wake.listFor('a')).toBe(wakeKey('ns', 'a'))
  const { subscription } = worker(own, ['a'])
  expect(own.wake.listFor('a')).toBeNull()
  expect(own.wake.listFor('b')).toBe(wakeKey('ns', 'b'))
  subscription.want(false)
  expect(own.wake.listFor('a')).toBe(wakeKey('ns', 'a'))
  expect(own.tokens()).toEqual([])
  expect(start({ isCluster: true }).wake.listFor('a')).toBeNull()
})

test('clears a backlog of tokens in one call, except for topics, and makes the worker poll all queues', async () => {
  const own = start()
  own.session.markTopic('topic')
  const queues = Array.from({ length: 100 }, (_, index) => `l${index}`)
  const { heard } = worker(own, [...queues, 'topic'])
  for (const [index, queue] of queues.slice(0, 32).entries()) {
    await eventually((see) => see(own.servers.waits.length) > index, 'the next wait')
    own.servers.waits[index]?.end(wakeKey('ns', queue))
  }
  await eventually(() => heard.includes(null), 'a look at all queues')
  const sent = own.servers.sent.map(({ name, keys, args }) => [name, ...keys, ...args])
  expect(sent).toEqual([['DEL', ...queues.map((queue) => wakeKey('ns', queue))]])
})

test.each([
  { situation: 'another service shares the queue', others: ['mail'], size: 2, groupTokens: 1 },
  { situation: 'the other workers are unknown', others: null, size: 2, groupTokens: 1 },
  { situation: 'no other service shares the queue', others: [], size: 2, groupTokens: 0 },
  { situation: 'it has no peers', others: ['mail'], size: 1, groupTokens: 0 },
])('pushes $groupTokens tokens for its own group when work remains and $situation', ({ others, size, groupTokens }) => {
  const own = start()
  const group = { name: 'work', size: () => size, canStandIn: () => true, othersIn: () => others }
  worker(own, ['a'], false).subscription.joinGroup?.(group)
  own.wake.workRemains('a', true)
  const pushes = own.servers.sent.filter(
    ({ name, keys }) => name === 'wake_push' && keys[0] === wakeSignalKey('ns', 'work'),
  )
  expect([own.tokens(), pushes.length]).toEqual([['a'], groupTokens])
})
