/**
 * Tests `MainChannel` on its own, mainly with aborts that arrive before their task. In a real pool that happens only by
 * chance.
 */
import { MessageChannel } from 'node:worker_threads'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { MainChannel } from '#dist/workers/main-channel.js'

let channel: MessageChannel
let mainChannel: MainChannel

beforeEach(() => {
  channel = new MessageChannel()
  mainChannel = new MainChannel(channel.port1)
})

afterEach(() => {
  channel.port1.close()
  channel.port2.close()
})

/** Completes one round trip, so that all messages posted earlier have been received when it resolves. */
async function received(): Promise<void> {
  const scope = mainChannel.begin(0)
  let fence = 0
  const answer = mainChannel.call(scope, (call) => {
    fence = call
    return { type: 'progress', task: 0, call, value: null }
  })
  channel.port2.postMessage({ type: 'resolve', call: fence, value: null })
  channel.port1.ref()
  await answer
  mainChannel.end(scope)
}

it('remembers an abort that arrives before its task, and applies it only to that task', async () => {
  channel.port2.postMessage({ type: 'abort', task: 5, reason: { code: 'TIMEOUT', message: 'too long' } })
  await received()
  expect(mainChannel.begin(4).signal.aborted).toBe(false)
  const { signal } = mainChannel.begin(5)
  expect(signal.aborted).toBe(true)
  expect(signal.reason).toMatchObject({ name: 'HoldfastError', code: 'TIMEOUT', message: 'too long' })
})

it('discards an early abort on a forget message', async () => {
  channel.port2.postMessage({ type: 'abort', task: 5, reason: { code: 'TIMEOUT', message: 'too long' } })
  channel.port2.postMessage({ type: 'forget', task: 5 })
  await received()
  expect(mainChannel.begin(5).signal.aborted).toBe(false)
})

it('does not count waits of finished attempts against the limit of open calls', async () => {
  const silent = new MainChannel({ postMessage: () => undefined, on: () => undefined, unref: () => undefined }, null)
  const errors: unknown[] = []
  for (let task = 0; task <= 10_000; task += 1) {
    const scope = silent.begin(task)
    const wait = silent.call(
      scope,
      (call) => ({ type: 'awaited', task, call, wait: 1 }),
      () => undefined,
    )
    wait.catch((error) => errors.push(error))
    silent.end(scope)
  }
  await new Promise(setImmediate)
  expect(errors).toEqual([])
})
