/** Tests the order and size of ack-and-claim calls, and that they block nothing else. */
import { connect, defineJob, handle, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Reply, Request } from '#dist/src/backends/protocol/index.js'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import { virtualClient } from '../../support/virtual-client.ts'

type AckAndClaim = Request<'job.ackAndClaim'>
type AckAndClaimReply = Reply<'job.ackAndClaim'>

const task = defineJob<number>('task')
const SLOTS = 4
const JOBS = 400

/** Wraps a store so that each ack-and-claim call takes 1 ms, and records the order of calls and job starts. */
function watched() {
  const timeline: string[] = []
  const calls: { readonly ackAndClaim: AckAndClaim; readonly inFlight: readonly AckAndClaim[] }[] = []
  const inFlight: AckAndClaim[] = []
  /** The difference between claimed and started jobs is the number waiting in the worker. */
  let claimed = 0
  let started = 0
  let maxWaiting = 0
  const virtual = virtualClient((store) => ({
    call: async (type, request) => {
      if (type !== 'job.ackAndClaim') return store.call(type, request)
      const ackAndClaim = request as AckAndClaim
      timeline.push(ackAndClaim.claims.length > 0 ? 'claim' : 'settle')
      calls.push({ ackAndClaim, inFlight: [...inFlight] })
      inFlight.push(ackAndClaim)
      await new Promise<void>((resolve) => {
        virtual.process.set(resolve, 1)
      })
      const reply = await store.call(type, request)
      const { claimResults } = reply as AckAndClaimReply
      claimed += claimResults.reduce((sum, { jobs }) => sum + jobs.length, 0)
      maxWaiting = Math.max(maxWaiting, claimed - started)
      inFlight.splice(inFlight.indexOf(ackAndClaim), 1)
      return reply
    },
  }))
  const worker = async (prefetch: number): Promise<void> => {
    await virtual.client.enqueueMany(Array.from({ length: JOBS }, (_, input) => ({ job: task, input })))
    const handler = handle(task, () => {
      started += 1
      timeline.push('start')
    })
    await virtual.client.worker({ handlers: [handler], concurrency: SLOTS, prefetch, poll: '1h' })
  }
  return { ...virtual, timeline, calls, worker, maxWaiting: () => maxWaiting }
}

describe('while handlers are fast and a backlog exists', () => {
  it('sends one full-size call at a time, within the prefetch limit', async () => {
    const { world, timeline, calls, worker, maxWaiting } = watched()
    await worker(20)
    await world.run(1_000)
    expect(timeline.filter((each) => each === 'start')).toHaveLength(JOBS)
    expect(timeline.join(' ')).not.toContain('claim start start start start claim start start start start claim')
    expect(timeline).not.toContain('settle')
    expect(Math.max(...calls.map(({ inFlight }) => inFlight.length))).toBe(0)
    expect(Math.max(...calls.map(({ ackAndClaim }) => ackAndClaim.claims[0]?.limit ?? 0))).toBe(SLOTS + 20)
    expect(maxWaiting()).toBe(SLOTS + 20)
  })

  it('claims no more jobs than there are free slots when prefetching is off', async () => {
    const { world, timeline, worker, maxWaiting } = watched()
    await worker(0)
    await world.run(1_000)
    expect(timeline.filter((each) => each === 'start')).toHaveLength(JOBS)
    expect(maxWaiting()).toBe(SLOTS)
  })
})

it('does not starve the event loop when the store replies at once', async () => {
  const hf = await connect('memory:', { logger: silent, keepCompleted: 0 })
  await hf.enqueueMany(Array.from({ length: 20_000 }, (_, input) => ({ job: task, input })))
  let done = 0
  const seen: number[] = []
  const look = (): void => {
    seen.push(done)
    if (done < 20_000) setImmediate(look)
  }
  setImmediate(look)
  await hf.worker({
    handlers: [
      handle(task, () => {
        done += 1
      }),
    ],
    concurrency: 10,
  })
  await eventually((see) => see(done) === 20_000, 'all jobs have run')
  const steps = [...seen, done].map((each, index) => each - (seen[index - 1] ?? 0))
  expect(Math.max(...steps)).toBeLessThan(600)
  await hf.close()
})

/**
 * Wraps a store to delay its replies and send no hints. `duringCall` resolves after the store has applied the next
 * ack-and-claim call, but before it replies.
 */
function withSlowReplies() {
  let onApplied = (): void => undefined
  const virtual = virtualClient((store) => ({
    subscribe: (queues) => store.subscribe(queues, () => undefined),
    call: async (type, request) => {
      const reply = await store.call(type, request)
      if (type === 'job.ackAndClaim') onApplied()
      await new Promise<void>((resolve) => {
        virtual.process.set(resolve, 5)
      })
      return reply
    },
  }))
  const duringCall = () =>
    new Promise<void>((resolve) => {
      onApplied = resolve
    })
  return { ...virtual, duringCall }
}

it('`runUntilEmpty` runs a retry that was acknowledged during an empty claim', async () => {
  const { client, world, duringCall } = withSlowReplies()
  const failsDuringCall = () => duringCall().then(() => Promise.reject(new Error('once more')))
  const handlers = [handle(task, (_, { attempt }) => attempt > 1 || failsDuringCall())]
  const runs = client
    .enqueue(task, 1, { retry: retry.immediate(2) })
    .then(() => client.runUntilEmpty({ handlers, concurrency: 2, poll: 100 }))
  await world.run(20_000)
  expect(await runs).toBe(2)
})

it('`runUntilEmpty` runs the next job of a key whose previous job was acknowledged during an empty claim', async () => {
  const { client, world, duringCall } = withSlowReplies()
  const runs = client
    .setPolicy('default', { maxPerKey: 1 })
    .then(() => client.enqueueMany([1, 2].map((input) => ({ job: task, input, options: { concurrencyKey: 'one' } }))))
    .then(() => client.runUntilEmpty({ handlers: [handle(task, duringCall)], concurrency: 2, poll: 100 }))
  await world.run(20_000)
  expect(await runs).toBe(2)
})

it('`runUntilEmpty` runs every job that it claims, however soon a hint follows its last reply', async () => {
  const outcomes = new Set<string>()
  for (let ticks = 0; ticks < 40; ticks += 1) {
    let hint = (): void => undefined
    const hintSoon = async (): Promise<void> => {
      for (let tick = 0; tick < ticks; tick += 1) await null
      hint()
    }
    let [calls, claimed] = [0, 0]
    const { client, world, process } = virtualClient((store) => ({
      subscribe: (queues, listener) => {
        hint = () => listener('default')
        return store.subscribe(queues, () => undefined)
      },
      call: async (type, request) => {
        const reply = await store.call(type, request)
        if (!('claimResults' in reply)) return reply
        claimed += reply.claimResults.flatMap(({ jobs }) => jobs).length
        calls += 1
        if (calls === 1) void client.enqueue(task, 1)
        await new Promise<void>((resolve) => {
          process.set(resolve, 5)
        })
        if (calls === 1) void hintSoon()
        return reply
      },
    }))
    const runs = client.runUntilEmpty({ handlers: [handle(task, () => null)] })
    await world.run(1_000)
    outcomes.add(`${await runs} of ${claimed}`)
  }
  expect([...outcomes]).toEqual(['1 of 1', '0 of 0'])
})
