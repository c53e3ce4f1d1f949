/**
 * Tests how ack-and-claim calls overlap: which are in flight together, in which order, and that they block nothing
 * else.
 */
import { connect, defineJob, handle, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Reply, Request } from '#dist/src/backends/protocol/index.js'
import { eventually, type Gate, gate } from '../support/event.ts'
import { silent } from '../support/silent.ts'
import { virtualClient } from '../support/virtual-client.ts'

type AckAndClaim = Request<'job.ackAndClaim'>
type AckAndClaimReply = Reply<'job.ackAndClaim'>

const task = defineJob<number>('task')
const SLOTS = 4
const JOBS = 400

/** Wraps a store so that each ack-and-claim call takes 1 ms, and records the order of calls and job starts. */
function watched({ overlapsAcks = true, onCall = async (_: AckAndClaim): Promise<void> => {} } = {}) {
  const timeline: string[] = []
  const calls: { readonly ackAndClaim: AckAndClaim; readonly inFlight: readonly AckAndClaim[] }[] = []
  const inFlight: AckAndClaim[] = []
  /** The difference between claimed and started jobs is the number waiting in the worker. */
  let claimed = 0
  let started = 0
  let maxWaiting = 0
  const virtual = virtualClient((store) => ({
    overlapsAcks,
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
      await onCall(ackAndClaim)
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
  it('sends the next claim before the previous jobs start, one claim at a time and within the prefetch limit', async () => {
    const { world, timeline, calls, worker, maxWaiting } = watched()
    await worker(20)
    await world.run(1_000)
    expect(timeline.filter((each) => each === 'start')).toHaveLength(JOBS)
    const middle = timeline.slice(timeline.length / 3, (2 * timeline.length) / 3).join(' ')
    expect(middle).toContain('claim start start start')
    expect(
      calls.filter(
        ({ ackAndClaim, inFlight }) => [ackAndClaim, ...inFlight].flatMap(({ claims }) => claims).length > 1,
      ),
    ).toEqual([])
    expect(Math.max(...calls.map(({ inFlight }) => inFlight.length))).toBe(1)
    expect([maxWaiting() > SLOTS, maxWaiting() <= SLOTS + 20]).toEqual([true, true])
    expect(Math.max(...calls.map(({ ackAndClaim }) => ackAndClaim.claims[0]?.limit ?? 0))).toBe((SLOTS + 20) / 2)
  })

  it('sends one full-size call at a time if the store does not support overlapping calls', async () => {
    const { world, timeline, calls, worker } = watched({ overlapsAcks: false })
    await worker(20)
    await world.run(1_000)
    expect(timeline.filter((each) => each === 'start')).toHaveLength(JOBS)
    expect(timeline.join(' ')).not.toContain('claim start start start start claim start start start start claim')
    expect(timeline).not.toContain('settle')
    expect(Math.max(...calls.map(({ inFlight }) => inFlight.length))).toBe(0)
    expect(Math.max(...calls.map(({ ackAndClaim }) => ackAndClaim.claims[0]?.limit ?? 0))).toBe(SLOTS + 20)
  })

  it('claims no more jobs than there are free slots when prefetching is off', async () => {
    const { world, timeline, worker, maxWaiting } = watched()
    await worker(0)
    await world.run(1_000)
    expect(timeline.filter((each) => each === 'start')).toHaveLength(JOBS)
    expect(maxWaiting()).toBe(SLOTS)
  })
})

it('sends acks separately when no job is running and a claim is still in flight', async () => {
  let held: Gate | null = null
  let claims = 0
  const { world, calls, worker, client } = watched({
    onCall: async ({ claims: asked }) => {
      claims += asked.length
      if (claims !== 5 || asked.length === 0) return
      held = gate()
      await held.passed
    },
  })
  await worker(20)
  await world.run(100)
  expect(held).not.toBeNull()
  const last = calls.at(-1)?.ackAndClaim
  expect(last?.claims).toEqual([])
  expect(last?.acks.length).toBeGreaterThan(0)
  // Only the jobs in the delayed reply remain unacknowledged.
  const { completed, running } = (await client.stats()).counts
  expect([completed > 0, running]).toEqual([true, (SLOTS + 20) / 2])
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
  await eventually(() => done === 20_000, 'all jobs have run')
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
    overlapsAcks: true,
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
