/**
 * Tests waiting for job results: how often the store is polled, what wakes a waiter, and timeouts. Runs in virtual
 * time.
 */

import { defineJob, HoldfastError, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Reply, Request } from '#dist/src/backends/protocol/index.js'
import { settledAt, type VirtualClient, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: O2.

const task = defineJob<number>('task')

/** Wraps a store to record result polls. The test can make the polls fail or hang, and can send hints. */
function watched() {
  const polls: number[] = []
  const state: { fault: 'away' | 'silent' | null; hint: () => void; awaited: number } = {
    fault: null,
    hint: () => {},
    awaited: 0,
  }
  const virtual: VirtualClient = virtualClient((store) => ({
    call: (type, request) => {
      if (type !== 'job.states') return store.call(type, request)
      polls.push(virtual.world.time)
      if (state.fault === 'silent') return new Promise<never>(() => {})
      const away = new HoldfastError('STORE_UNAVAILABLE', 'away', { details: { outcome: 'notDone' } })
      return state.fault === 'away' ? Promise.reject(away) : store.call(type, request)
    },
    onJobsFinished: (_queue, listener) => {
      state.awaited += 1
      state.hint = listener
      return () => {
        state.awaited -= 1
      }
    },
  }))
  return { ...virtual, polls, state }
}

/** Completes a job directly in the store, as another process would. */
async function complete({ store }: VirtualClient): Promise<void> {
  const claim = { workerId: 'w', nonce: 'n', queues: ['default'], limit: 1, leaseMs: 1_000, deadRetentionMs: null }
  const ackAndClaim = (request: Partial<Request<'job.ackAndClaim'>>): Promise<Reply<'job.ackAndClaim'>> =>
    store.call('job.ackAndClaim', { acks: [], claims: [], resend: false, ...request })
  const [job] = (await ackAndClaim({ claims: [claim] })).claimResults[0]?.jobs ?? []
  if (job === undefined) throw new Error('no job')
  const ending = { durationMs: 1, retentionMs: null, output: '7', outputRetentionMs: null }
  await ackAndClaim({ acks: [{ kind: 'complete', id: job.id, token: job.token, ...ending }] })
}

describe('waiting for results', () => {
  it('shares one poll between a thousand jobs, with backoff', async () => {
    const { world, client, polls } = watched()
    const jobs = await client.enqueueMany(Array.from({ length: 1_000 }, (_, n) => ({ job: task, input: n })))
    const waits = Promise.allSettled(jobs.map((job) => job.result({ timeout: '60s' })))
    await settledAt(world, waits)
    expect(polls.length).toBeLessThan(80)
    expect(polls.length).toBeGreaterThan(50)
    for (const each of await waits)
      expect(each).toMatchObject({ reason: { code: 'RESULT_TIMEOUT', details: { state: 'queued' } } })
  })

  it('shares polls between waits that start at different times', async () => {
    const { world, process, client, polls } = watched()
    const jobs = await client.enqueueMany(Array.from({ length: 1_000 }, (_, n) => ({ job: task, input: n })))
    const waits = jobs.map(
      (job, n) =>
        new Promise<unknown>((resolve) => {
          process.set(() => resolve(job.result({ timeout: '30s' }).catch((error: unknown) => error)), n * 3)
        }),
    )
    await settledAt(world, Promise.all(waits))
    // New waits start for 3 s, with at most one poll per 20 ms. After that, their polls coincide.
    expect(polls.length).toBeLessThan(3_000 / 20 + 33_000 / 20)
    polls.slice(1).forEach((at, index) => {
      expect(at - (polls[index] ?? 0)).toBeGreaterThanOrEqual(19.9)
    })
  })

  it('resolves without a poll when a worker of the same client finishes the job', async () => {
    const { world, client, polls } = watched()
    const job = await client.enqueue(task, 1, { delay: 5_000 })
    const result = job.result()
    await world.run(world.time + 4_000)
    const before = polls.length
    await client.worker({ handlers: [handle(task, (n) => n)] })
    const startedAt = world.time
    const endedAt = await settledAt(world, result)
    expect(await result).toBe(1)
    expect(endedAt).toBeGreaterThan(startedAt)
    expect(polls.length - before).toBeLessThan(6)
  })

  it('polls on a hint, backs off on unrelated hints, and unsubscribes after the last wait', async () => {
    const virtual = watched()
    const { world, client, polls, state } = virtual
    const job = await client.enqueue(task, 1)
    const result = job.result({ timeout: '100s' })
    await world.run(world.time + 10_000)
    expect(state.awaited).toBe(1)
    const before = polls.length
    for (let hints = 0; hints < 2_000; hints += 1) {
      state.hint()
      await world.run(world.time + 1)
    }
    // Two seconds of hints about other jobs cause polls that are 20, 40, 80 … 250 ms apart.
    expect(polls.length - before).toBeGreaterThan(6)
    expect(polls.length - before).toBeLessThan(20)
    await complete(virtual)
    await world.run(world.time + 260)
    const hintedAt = world.time
    state.hint()
    expect(await settledAt(world, result)).toBeLessThan(hintedAt + 300)
    expect(await result).toBe(7)
    expect(state.awaited).toBe(0)
  })

  it('survives an outage, and finds a job that finished during it', async () => {
    const virtual = watched()
    const { world, client, state } = virtual
    const job = await client.enqueue(task, 1)
    const result = job.result({ timeout: '60s' })
    state.fault = 'away'
    await world.run(world.time + 25_000)
    await complete(virtual)
    state.fault = null
    await settledAt(world, result)
    expect(await result).toBe(7)
  })

  it('times out at most a second late when the store does not respond', async () => {
    const { world, client, state } = watched()
    const job = await client.enqueue(task, 1)
    state.fault = 'silent'
    const startedAt = world.time
    const result = job.result({ timeout: 2_000 })
    const endedAt = await settledAt(world, result)
    await expect(result).rejects.toMatchObject({ code: 'RESULT_TIMEOUT', details: { state: null } })
    expect(endedAt - startedAt).toBeLessThanOrEqual(3_050)
  })

  it('polls once more at the timeout', async () => {
    const virtual = watched()
    const { world, client } = virtual
    const job = await client.enqueue(task, 1)
    const result = job.result({ timeout: 10_500 })
    await world.run(world.time + 10_400)
    await complete(virtual)
    await settledAt(world, result)
    expect(await result).toBe(7)
  })
})
