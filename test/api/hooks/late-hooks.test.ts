/** Tests the hooks that a job gets from a worker's definition while the store rejects some calls. */
import { defineJob, HoldfastError, handle, retry } from 'holdfast'
import { expect, test } from 'vitest'
import type { MessageType } from '#dist/src/backends/protocol/index.js'
import { delay } from '#dist/src/core/clock.js'
import { charge, decline, refund } from '../../support/hooks.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const OUTAGE_MS = 30_000

/** Enqueues a job by name while one kind of call fails. Returns the times at which its handler and its hook ran. */
async function runThroughOutage(failing: MessageType, deadlineInMs: number) {
  const virtual = virtualClient((store) => ({
    call: (type, request) =>
      type === failing && virtual.world.time < OUTAGE_MS
        ? Promise.reject(new HoldfastError('STORE_UNAVAILABLE', 'down', { details: { outcome: 'notDone' } }))
        : store.call(type, request),
  }))
  const { client, world, process } = virtual
  const times = { handler: [] as number[], hook: [] as number[] }
  const scene = async () => {
    await client.enqueue('charge', 1, { retry: retry.none(), deadline: process.now() + deadlineInMs })
    await delay(100, process)
    const declining = handle(charge, () => times.handler.push(world.time) > 0 && decline())
    await client.worker({ handlers: [declining, handle(refund, () => void times.hook.push(world.time))] })
    await delay(2 * OUTAGE_MS, process)
  }
  await settledAt(world, scene())
  return times
}

test('does not start the handler until the hooks are stored', async () => {
  const { handler, hook } = await runThroughOutage('dependency.create', 10 * OUTAGE_MS)
  expect([handler.length, hook.length]).toEqual([1, 1])
  expect(handler[0]).toBeGreaterThanOrEqual(OUTAGE_MS)
})

test.each(['worker.list', 'job.get', 'dependency.create'] as const)(
  'runs the hook after a missed deadline although %s fails at first',
  async (failing) => {
    const { handler, hook } = await runThroughOutage(failing, 50)
    expect([handler.length, hook.length]).toEqual([0, 1])
  },
)

test('keeps trying to enqueue the hook of a missed deadline while its queue is at its enqueue rate limit', async () => {
  const { client, world, process } = virtualClient(() => ({}))
  const inputs: unknown[] = []
  const scene = async () => {
    await client.setPolicy('hooks', { enqueueRate: { limit: 1, per: '10s' } })
    for (const input of [1, 2]) await client.enqueue('charge', input, { deadline: process.now() + 50 })
    await delay(100, process)
    const handlers = [
      handle(defineJob('charge', { onDead: refund }), decline),
      handle(refund, ({ input }) => void inputs.push(input)),
    ]
    await client.worker({ handlers })
    await delay(30_000, process)
  }
  await settledAt(world, scene())
  expect(inputs).toEqual([1, 2])
})
