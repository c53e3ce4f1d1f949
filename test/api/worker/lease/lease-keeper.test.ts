/**
 * Tests lease renewal during and after a blocked event loop, with and without the lease thread. Runs in virtual time.
 */

import { defineJob, handle, handleBatch } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { BackgroundRenewer } from '#dist/src/backends/lease/background-renewer.js'
import type { MessageType, Request } from '#dist/src/backends/protocol/index.js'
import { connectWith } from '#dist/src/client/client.js'
import type { EnqueueOptions } from '#dist/src/definitions/job-definition.js'
import type { WorkerOptions } from '#dist/src/worker/worker.js'
import { gate } from '../../../support/event.ts'
import { silent } from '../../../support/silent.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import type { VirtualProcess } from '../../../support/simulation/virtual-time.ts'
import { type VirtualClient, virtualClient } from '../../../support/virtual-client.ts'

// Guarantees: L11, L12, W11.

const task = defineJob<number>('task')
const LEASE_MS = 3_000

interface Scene extends VirtualClient {
  /** The main thread's store calls, in order. */
  readonly calls: MessageType[]
  /** The lease thread's renewal requests. */
  readonly backgroundRenewals: Request<'lease.renew'>[]
  endHandlers(): void
  /** The number of handler runs in this process. */
  ran(): number
  /** The number of jobs that this process has claimed. */
  claimed(): number
}

interface SceneOptions {
  readonly worker?: Partial<WorkerOptions>
  readonly job?: EnqueueOptions
  readonly jobs?: number
  readonly hasThread?: boolean
  /** The name that the memory store reports. */
  readonly name?: Backend['name']
  /** Delays ack-and-claim replies by more than a heartbeat interval. They arrive only while the event loop runs. */
  readonly hasSlowReplies?: boolean
  readonly renewing?: Promise<void>
  /** Input validation waits for this promise. */
  readonly checking?: Promise<void>
}

/** Starts a worker that has just claimed jobs. Their handlers wait until `endHandlers` is called. */
async function scene(options: SceneOptions = {}): Promise<Scene> {
  const { worker = {}, job = {}, jobs = 1, hasThread = false, hasSlowReplies = false, renewing, checking } = options
  const calls: MessageType[] = []
  const backgroundRenewals: Request<'lease.renew'>[] = []
  const known: { thread?: VirtualProcess; process?: VirtualProcess } = {}
  let claimed = 0
  const changes = (store: Backend): Partial<Backend> => ({
    name: options.name ?? store.name,
    call: async (type, request) => {
      calls.push(type)
      if (type === 'lease.renew') await renewing
      const reply = await store.call(type, request)
      if ('claimResults' in reply) claimed += reply.claimResults.flatMap((each) => each.jobs).length
      if (hasSlowReplies && type === 'job.ackAndClaim')
        await new Promise<void>((resolve) => known.process?.set(resolve, LEASE_MS / 5))
      return reply
    },
    keepLeases: (terms) => {
      const { thread } = known
      if (!hasThread || thread === undefined) return null
      const renew = (request: Request<'lease.renew'>) => {
        backgroundRenewals.push(request)
        return store.call('lease.renew', request)
      }
      const backgroundRenewer = new BackgroundRenewer({ clock: thread, timers: thread, renew })
      backgroundRenewer.add(1, terms, [])
      return {
        isReady: true,
        addPage: (memory) => backgroundRenewer.addPage(1, memory),
        stop: () => backgroundRenewer.stop(),
      }
    },
  })
  const virtual = virtualClient(changes)
  known.process = virtual.process
  known.thread = virtual.world.process('thread')
  const { client, world } = virtual
  const ends: (() => void)[] = []
  let runs = 0
  const validate = async (value: unknown) => {
    await checking
    return { value: value as number }
  }
  const checked = defineJob('task', { input: { '~standard': { version: 1, vendor: 'test', validate } } })
  const handler = handle(checking === undefined ? task : checked, async () => {
    runs += 1
    const end = gate()
    ends.push(end.open)
    await end.passed
    return 'of the first'
  })
  await client.worker({ handlers: [handler], lease: LEASE_MS, reap: 100, killGrace: 100, ...worker })
  await client.enqueueMany(Array.from({ length: jobs }, (_, n) => ({ job: task, input: n, options: job })))
  await world.run(20)
  return {
    ...virtual,
    calls,
    backgroundRenewals,
    endHandlers: () => {
      for (const end of ends.splice(0)) end()
    },
    ran: () => runs,
    claimed: () => claimed,
  }
}

/** Starts a worker in another process on the same store. Returns a function that counts its runs. */
async function other({ world, store }: Scene): Promise<() => number> {
  const process = world.process('other')
  const options = { logger: silent }
  const client = connectWith({ backend: store, clock: process, timers: process, random: new SeededRandom(2), options })
  let runs = 0
  const handler = handle(task, () => {
    runs += 1
    return 'of the second'
  })
  await client.worker({ handlers: [handler], lease: LEASE_MS, reap: 100, poll: 50 })
  return () => runs
}

/** Blocks the event loop for `ms`. The lease thread and other processes keep running. */
async function block({ world, process }: Scene, ms: number): Promise<void> {
  process.pause()
  await world.run(world.time + ms)
  process.resume()
}

const pass = ({ world }: Scene, ms: number): Promise<void> => world.run(world.time + ms)

async function ends({ client }: Scene): Promise<string[]> {
  const { jobs } = await client.list()
  return jobs.map(({ state, attempts }) => `${state} after ${attempts}`)
}

it('leaves a job that was just claimed and has not started to the next periodic renewal', async () => {
  const renewals: string[][] = []
  const { client, world } = virtualClient((store) => ({
    call: (type, request) => {
      if (type === 'lease.renew') renewals.push((request as Request<'lease.renew'>).leases.map(({ id }) => id).sort())
      return store.call(type, request)
    },
  }))
  const batched = defineJob<number>('batched')
  const end = gate()
  const handlers = [handle(task, () => end.passed), handleBatch(batched, () => {}, { size: 10, maxWait: '1m' })]
  await client.worker({ handlers, lease: LEASE_MS })
  const older = await client.enqueue(batched, 1)
  await world.run(LEASE_MS / 3 - 100)
  const [fresh, running] = [await client.enqueue(batched, 2), await client.enqueue(task, 3)]
  await world.run((2 * LEASE_MS) / 3 + 100)
  expect(renewals).toEqual([[older.id, running.id].sort(), [older.id, fresh.id, running.id].sort()])
  end.open()
})

describe('after a gap', () => {
  it('renews leases before it starts, acknowledges, claims or reaps any job', async () => {
    const answer = gate()
    const here = await scene({ worker: { concurrency: 1 }, jobs: 3, renewing: answer.passed })
    here.calls.length = 0
    here.process.pause()
    await pass(here, 0.6 * LEASE_MS)
    here.endHandlers()
    here.process.resume()
    await pass(here, 500)
    expect([...here.calls, here.ran()]).toEqual(['lease.renew', 1])
    answer.open()
    await pass(here, 500)
    expect(here.calls).toEqual(expect.arrayContaining(['job.ackAndClaim', 'lease.reap']))
    expect([here.ran(), (await ends(here)).sort()]).toEqual([
      2,
      ['completed after 1', 'queued after 0', 'running after 1'],
    ])
  })

  it('renews leases before the periodic check of free space', async () => {
    const here = await scene({ name: 'sqlite', worker: { reap: 20 } })
    here.calls.length = 0
    // Each pause is followed by one run of the reaper, until it is the run that includes the check.
    for (let pauses = 0; pauses < 100 && !here.calls.includes('store.health'); pauses += 1) {
      here.calls.length = 0
      here.process.pause()
      await pass(here, 0.6 * LEASE_MS)
      here.process.resume()
      await pass(here, 5)
    }
    const calls = here.calls.filter((type) => type === 'lease.renew' || type === 'store.health')
    expect([...new Set(calls)]).toEqual(['lease.renew', 'store.health'])
  })

  it('neither a reaper nor maintain() recovers a job of another worker in the same process', async () => {
    const here = await scene()
    const idle = handle(defineJob('other'), () => {})
    await here.client.worker({ handlers: [idle], queues: ['default'], lease: 500, reap: 20 })
    await block(here, 4 * LEASE_MS)
    const maintained = here.client.maintain()
    await pass(here, 200)
    expect((await maintained).reaped).toBe(0)
    here.endHandlers()
    await pass(here, 200)
    expect(await ends(here)).toEqual(['completed after 1'])
    const { keeper, blocks, longestBlockMs } = (await here.client.health()).leases
    expect([keeper, blocks, longestBlockMs > 3.8 * LEASE_MS]).toEqual(['main', 2, true])
  })

  it('does not start a job that another worker took while the claim reply was delayed', async () => {
    const here = await scene({ jobs: 0, hasSlowReplies: true, worker: { poll: 50 } })
    void here.client.enqueue(task, 7)
    await here.world.run(here.world.time + 2_000, () => here.claimed() > 0)
    const runs = await other(here)
    await block(here, 2 * LEASE_MS)
    await pass(here, 500)
    expect([here.ran(), runs(), await ends(here)]).toEqual([0, 1, ['completed after 2']])
  })

  it('does not start a job that another worker took during input validation', async () => {
    const checking = gate()
    const here = await scene({ checking: checking.passed })
    const runs = await other(here)
    here.process.pause()
    await pass(here, 2 * LEASE_MS)
    checking.open()
    here.process.resume()
    await pass(here, 500)
    expect([here.ran(), runs(), await ends(here)]).toEqual([0, 1, ['completed after 2']])
  })

  it('starts a job that was validated during the gap only after the renewal', async () => {
    const [checking, answer] = [gate(), gate()]
    const here = await scene({ checking: checking.passed, renewing: answer.passed })
    here.process.pause()
    await pass(here, 0.6 * LEASE_MS)
    checking.open()
    here.process.resume()
    await pass(here, 200)
    expect(here.ran()).toBe(0)
    answer.open()
    await pass(here, 200)
    expect(here.ran()).toBe(1)
  })
})

describe('while the event loop is blocked', () => {
  it('the lease thread renews in time and not too often, so no other process gets the job', async () => {
    const here = await scene({ hasThread: true })
    const runs = await other(here)
    await block(here, 4 * LEASE_MS)
    expect(here.backgroundRenewals.length).toBeGreaterThanOrEqual(9)
    expect(here.backgroundRenewals.length).toBeLessThanOrEqual(12)
    here.endHandlers()
    await pass(here, 200)
    expect([runs(), await ends(here)]).toEqual([0, ['completed after 1']])
  })

  it('the lease thread renews nothing while the event loop runs', async () => {
    const here = await scene({ hasThread: true })
    await pass(here, 10 * LEASE_MS)
    expect(here.backgroundRenewals).toEqual([])
    expect(here.calls.filter((type) => type === 'lease.renew').length).toBeGreaterThan(25)
  })

  it('leases expire after maxBlocked, and the late ack is rejected', async () => {
    const here = await scene({ hasThread: true, worker: { maxBlocked: 2 * LEASE_MS } })
    const runs = await other(here)
    here.process.pause()
    await pass(here, 2 * LEASE_MS)
    expect(runs()).toBe(0)
    await pass(here, 1.5 * LEASE_MS)
    expect(runs()).toBe(1)
    here.endHandlers()
    here.process.resume()
    await pass(here, 200)
    expect([here.ran(), await ends(here)]).toEqual([1, ['completed after 2']])
    expect((await here.client.list()).jobs[0]?.lastFailure?.code).toBe('LEASE_EXPIRED')
  })

  it('a lease expires after the job timeout, and not before', async () => {
    const timeout = 2 * LEASE_MS
    const here = await scene({ hasThread: true, job: { timeout } })
    const runs = await other(here)
    here.process.pause()
    await pass(here, timeout)
    expect(runs()).toBe(0)
    await pass(here, 1.5 * LEASE_MS)
    expect(runs()).toBe(1)
  })

  it('the lease thread does not retry a renewal that the store refused', async () => {
    const here = await scene({ hasThread: true })
    const [job] = (await here.client.list()).jobs
    here.process.pause()
    await here.store.call('job.cancel', { ids: [job?.id ?? ''], force: true, retentionMs: null })
    await pass(here, 4 * LEASE_MS)
    expect(here.backgroundRenewals.length).toBe(1)
  })
})
