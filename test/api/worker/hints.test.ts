/**
 * Tests wake-ups, which only idle workers ask for, and the fallback poll. Also tests lease renewal after a failover.
 */

import { defineJob, HoldfastError, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend, HintListener } from '#dist/src/backends/backend.js'
import type { Reply, Request } from '#dist/src/backends/protocol/index.js'
import { type Gate, gate } from '../../support/event.ts'
import { type VirtualClient, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<number>('task')

/** Wraps a store to record requests for wake-ups. It sends a hint only when the test calls `hint`. */
function hinted(isReliable: () => boolean = () => false) {
  const wants: boolean[] = []
  const subscribed: string[][] = []
  let calls = 0
  let hint: HintListener = () => {}
  const virtual = virtualClient((store) => ({
    call: (type, request) => {
      if (type === 'job.ackAndClaim') calls += 1
      return store.call(type, request)
    },
    subscribe: (queues, listener) => {
      hint = listener
      subscribed.push([...queues])
      return {
        want: (isWanted) => wants.push(isWanted),
        get isReliable() {
          return isReliable()
        },
        stop: () => {
          hint = () => {}
        },
      }
    },
  }))
  return { ...virtual, wants, subscribed, calls: () => calls, hint: (queue: string | null) => hint(queue) }
}

describe('a worker asks for wake-ups', () => {
  const working = ({ process }: VirtualClient) =>
    handle(task, async () => {
      await new Promise<void>((resolve) => {
        process.set(resolve, 100)
      })
    })

  it('while it has a free slot and no work, and reports only changes to the store', async () => {
    const virtual = hinted()
    const { world, client, wants, hint, subscribed } = virtual
    const worker = await client.worker({ handlers: [working(virtual)], queues: ['a', 'b'], concurrency: 1, poll: '1h' })
    expect(subscribed).toEqual([['a', 'b']])
    await world.run(10)
    expect(wants).toEqual([true])
    await client.enqueueMany([1, 2].map((input) => ({ job: task, input, options: { queue: 'a' } })))
    hint('a')
    await world.run(150)
    expect(worker.activeJobs).toBe(1)
    expect(wants).toEqual([true, false])
    await world.run(250)
    expect(wants).toEqual([true, false, true])
    void worker.stop()
    await world.run(300)
    expect(wants).toEqual([true, false, true, false])
  })

  it('while one of two slots is free, but not after its last free slot is removed', async () => {
    const virtual = hinted()
    const { world, client, wants, hint } = virtual
    const worker = await client.worker({ handlers: [working(virtual)], concurrency: 2, poll: '1h' })
    await client.enqueue(task, 1)
    hint(null)
    await world.run(50)
    expect(worker.activeJobs).toBe(1)
    expect(wants.at(-1)).toBe(true)
    void worker.removeSlot()
    await world.run(60)
    expect(wants.at(-1)).toBe(false)
    await world.run(200)
    expect(wants.at(-1)).toBe(true)
  })

  it('and ignores hints about other queues', async () => {
    const virtual = hinted()
    const { world, client, hint, calls } = virtual
    await client.worker({ handlers: [working(virtual)], queues: ['a'], poll: '1h' })
    await world.run(10)
    hint('b')
    await world.run(20)
    expect(calls()).toBe(1)
    hint('a')
    await world.run(30)
    expect(calls()).toBe(2)
  })
})

it('a worker polls half as often while wake-ups are reliable', async () => {
  let isReliable = true
  const { world, client, calls } = hinted(() => isReliable)
  await client.worker({ handlers: [handle(task, () => 1)], poll: 1_000 })
  await world.run(200_000)
  const rare = calls()
  isReliable = false
  await world.run(400_000)
  const usual = calls() - rare
  // One poll every 2 s, then every 1 s, with 20% jitter.
  expect([rare > 80, rare < 125, usual > 165, usual < 251]).toEqual([true, true, true, true])
})

it('a worker whose claims fail polls at the normal rate and asks for no wake-ups', async () => {
  const wants: boolean[] = []
  let calls = 0
  const { world, client } = virtualClient(
    () => ({
      call: async () => {
        calls += 1
        throw new HoldfastError('STORE_CORRUPT', 'no', { details: { outcome: 'refused' } })
      },
      subscribe: () => ({ want: (isWanted) => wants.push(isWanted), isReliable: true, stop: () => {} }),
    }),
    { callDeadline: 1 },
  )
  await client.worker({ handlers: [handle(task, () => 1)], poll: 1_000, reap: '1h' })
  await world.run(50_000)
  expect(calls).toBeGreaterThan(41)
  expect(wants).toEqual([])
})

describe('after a possible failover', () => {
  type Renewal = Request<'lease.renew'>

  /** Lets the test reply to renewals. `change` simulates the store's failover notification. */
  async function renewing() {
    const renewals: { readonly request: Renewal; readonly answer: Gate<Reply<'lease.renew'> | HoldfastError> }[] = []
    const listeners = new Set<() => Promise<void>>()
    const virtual = virtualClient((store: Backend) => ({
      call: async (type, request) => {
        if (type !== 'lease.renew') return store.call(type, request)
        const answer = gate<Reply<'lease.renew'> | HoldfastError>()
        renewals.push({ request: request as Renewal, answer })
        const given = await answer.passed
        if (given instanceof HoldfastError) throw given
        return given as never
      },
      onChange: (listener) => {
        listeners.add(listener)
        return () => listeners.delete(listener)
      },
    }))
    const { client, world } = virtual
    let signal = new AbortController().signal
    const handler = handle(task, async (_, context) => {
      signal = context.signal
      await new Promise(() => {})
    })
    const worker = await client.worker({ handlers: [handler], lease: 30_000 })
    await client.enqueue(task, 1)
    await world.run(10)
    const change = (): { readonly isDone: () => boolean } => {
      let isDone = false
      for (const listener of listeners) void listener().then(() => (isDone = true))
      return { isDone: () => isDone }
    }
    return { ...virtual, renewals, listeners, worker, change, isAborted: () => signal.aborted }
  }
  const renewed = { outcomes: ['renewed'] } as const

  it('renews all leases at once, and handles the reply before the store continues', async () => {
    const { world, renewals, change, isAborted } = await renewing()
    const { isDone } = change()
    await world.settle()
    expect(renewals.map(({ request }) => request.leases.length)).toEqual([1])
    expect(isDone()).toBe(false)
    let wasAborted = false
    renewals[0]?.answer.open({ outcomes: ['leaseLost'] })
    await world.run(11, () => {
      wasAborted = isAborted()
      return isDone()
    })
    expect([isDone(), wasAborted]).toEqual([true, true])
  })

  it('sends exactly one more renewal if one is already in flight', async () => {
    const { world, renewals, change } = await renewing()
    await world.run(10_020)
    expect(renewals.length).toBe(1)
    const changes = [change(), change()]
    await world.settle()
    expect(renewals.length).toBe(1)
    renewals[0]?.answer.open(renewed)
    await world.settle()
    expect(renewals.length).toBe(2)
    expect(changes.map(({ isDone }) => isDone())).toEqual([false, false])
    renewals[1]?.answer.open(renewed)
    await world.settle()
    expect(changes.map(({ isDone }) => isDone())).toEqual([true, true])
    expect(renewals.length).toBe(2)
  })

  it('stops waiting when the renewal fails, and retries on the next timer', async () => {
    const { world, renewals, change, isAborted } = await renewing()
    const { isDone } = change()
    await world.settle()
    renewals[0]?.answer.open(new HoldfastError('STORE_CORRUPT', 'no', { details: { outcome: 'refused' } }))
    await world.settle()
    expect([isDone(), isAborted()]).toEqual([true, false])
    await world.run(10_020)
    expect(renewals.length).toBe(2)
  })

  it('a stopped worker removes its listener', async () => {
    const { world, listeners, worker } = await renewing()
    expect(listeners.size).toBe(1)
    void worker.stop({ deadline: 10 })
    await world.run(6_000)
    expect(listeners.size).toBe(0)
  })
})
