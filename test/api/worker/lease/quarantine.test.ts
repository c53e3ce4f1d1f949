/**
 * Tests the quarantine of suspected poison jobs: a process runs only one at a time.
 */
import { type ConnectOptions, defineJob, handle, type JobHandle, type WorkerOptions } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { CLAIM_PAUSE_MS } from '#dist/src/actors/dispatch/quarantine.js'
import type { Reply, Request } from '#dist/src/backends/protocol/index.js'
import { connectWith } from '#dist/src/client/client.js'
import { type Gate, gate } from '../../../support/event.ts'
import { over } from '../../../support/faulty-backend.ts'
import { silent } from '../../../support/silent.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { virtualClient } from '../../../support/virtual-client.ts'

// Guarantees: F11, F12.

const task = defineJob<string>('task', { maxCrashes: 3 })
const OPTIONS = { maxAttempts: 5 }

interface Run {
  readonly input: string
  readonly worker: string
  readonly from: number
  to: number
}

/** Wraps a store so that each ack-and-claim call takes 1 ms, and records all handler runs in virtual time. */
function stage(options: ConnectOptions = {}) {
  const runs: Run[] = []
  const claims: number[] = []
  const released: Gate[] = []
  let holdsReleases = false
  let renewals: Gate | null = null
  const scene = virtualClient(
    (store) => ({
      call: async (type, request) => {
        if (type === 'lease.renew' && renewals !== null) await renewals.passed
        if (type !== 'job.ackAndClaim') return store.call(type, request)
        const { acks, claims: asked } = request as Request<'job.ackAndClaim'>
        if (asked.some(({ workerId }) => workerId !== 'dead')) claims.push(scene.world.time)
        await new Promise<void>((resolve) => {
          scene.process.set(resolve, 1)
        })
        if (holdsReleases && acks.some(({ kind }) => kind === 'release')) {
          const held = gate()
          released.push(held)
          await held.passed
        }
        return store.call(type, request)
      },
    }),
    options,
  )
  const { world, store, client } = scene

  /** Enqueues jobs and makes each of them crash twice. */
  async function crashed(inputs: readonly string[]): Promise<readonly JobHandle<unknown>[]> {
    const jobs = await client.enqueueMany(inputs.map((input) => ({ job: task, input, options: OPTIONS })))
    for (const nonce of ['a', 'b']) {
      const claim = {
        workerId: 'dead',
        nonce,
        queues: ['default'],
        limit: jobs.length,
        leaseMs: 1,
        deadRetentionMs: null,
      }
      const ackAndClaim = { acks: [], claims: [claim], resend: false }
      const { claimResults } = (await store.call('job.ackAndClaim', ackAndClaim)) as Reply<'job.ackAndClaim'>
      expect(claimResults[0]?.jobs).toHaveLength(jobs.length)
      await world.run(world.time + 10)
      expect((await client.maintain()).reaped).toBe(jobs.length)
    }
    return jobs
  }

  const connectIn = (process: typeof scene.process) =>
    connectWith({
      ...{ clock: process, timers: process, random: new SeededRandom(2) },
      ...{ backend: over(store, {}), options: { logger: silent } },
    })

  const work = (id: string, ms: (input: string) => number, options: Partial<WorkerOptions> = {}, hf = client) =>
    hf.worker({
      id,
      poll: '1h',
      reap: '1h',
      ...options,
      handlers: [
        handle(task, async (input) => {
          const run = { input, worker: id, from: world.time, to: Number.POSITIVE_INFINITY }
          runs.push(run)
          await new Promise<void>((resolve) => {
            scene.process.set(resolve, ms(input))
          })
          run.to = world.time
        }),
      ],
    })

  const ordinary = (count: number) =>
    client.enqueueMany(Array.from({ length: count }, () => ({ job: task, input: 'fresh' })))

  return {
    ...scene,
    runs,
    claims,
    crashed,
    connectIn,
    work,
    ordinary,
    holdRenewals: () => {
      renewals = gate()
    },
    /** Blocks calls that release jobs until `go` is called. */
    holdReleases: () => {
      holdsReleases = true
    },
    go: () => {
      holdsReleases = false
      for (const each of released.splice(0)) each.open()
    },
  }
}

const together = (runs: readonly Run[]): number =>
  Math.max(0, ...runs.map((run) => runs.filter(({ from, to }) => from <= run.from && run.from < to).length))
const names = (count: number): string[] => Array.from({ length: count }, (_, n) => `crashed ${n}`)
const isCrashed = ({ input }: Run): boolean => input.startsWith('crashed')

describe('suspected poison jobs in one worker', () => {
  it.each([1, 4])('run one at a time with %s slots, and no other suspect is leased when one starts', async (slots) => {
    const { world, client, runs, claims, crashed, work, ordinary } = stage()
    const jobs = await crashed(names(6))
    const others = await ordinary(8)
    const leases: number[] = []
    await work(
      'w',
      (input) => {
        if (input !== 'fresh') {
          // The memory store replies with its state at this exact moment.
          void client.list({ state: 'running' }).then(({ jobs: held }) => {
            leases.push(held.filter(({ crashes }) => crashes > 0).length)
          })
        }
        return 100
      },
      { concurrency: slots },
    )
    await world.run(world.time + 5_000)
    expect(runs).toHaveLength(14)
    expect(together(runs.filter(isCrashed))).toBe(1)
    expect(leases).toEqual(Array(6).fill(1))
    for (const { id } of [...jobs, ...others]) expect((await client.get(id))?.state).toBe('completed')
    // The releases did not use an attempt.
    for (const { id } of jobs) expect((await client.get(id))?.attempts).toBe(3)
    expect(claims.length).toBeLessThan(2 * runs.length + 4)
  })

  it('stop all claims during the quarantine, while running jobs continue', async () => {
    const { world, runs, claims, crashed, work, ordinary } = stage()
    await crashed(names(2))
    await ordinary(2)
    await work('w', (input) => (input === 'fresh' ? 300 : 1_000), { concurrency: 4 })
    await world.run(world.time + 500)
    const [first] = runs.filter(isCrashed)
    expect(runs.filter(({ input, to }) => input === 'fresh' && Number.isFinite(to))).toHaveLength(2)
    expect(claims.filter((at) => at > (first?.from ?? 0))).toEqual([])
    await world.run(world.time + 5_000)
    expect(runs).toHaveLength(4)
  })

  it('are released without using an attempt if their lease cannot be renewed, before the next starts', async () => {
    const { world, client, runs, crashed, work, holdRenewals } = stage()
    await crashed(names(2))
    holdRenewals()
    const worker = await work('w', () => 2_000, { concurrency: 4, lease: 1_000 })
    const lost: number[] = []
    worker.on('lost', ({ attempt }) => lost.push(attempt))
    await world.run(world.time + 2_500)
    expect(lost).toEqual([3])
    expect(runs).toHaveLength(2)
    expect((await client.list({ state: 'running' })).jobs).toMatchObject([{ attempts: 3 }])
    expect((await client.list({ state: 'queued' })).jobs).toMatchObject([{ attempts: 2 }])
  })

  it('can be claimed by another process after their release', async () => {
    const { world, runs, crashed, work, connectIn } = stage()
    await crashed(names(2))
    for (const name of ['one', 'two'])
      await work(name, () => 1_000, { concurrency: 4, poll: 50 }, connectIn(world.process(name)))
    await world.run(world.time + 900)
    expect(new Set(runs.map(({ worker }) => worker))).toEqual(new Set(['one', 'two']))
    expect(together(runs)).toBe(2)
  })

  it('run one at a time for an hour, without stopping the jobs behind them or claiming in a loop', async () => {
    const { world, client, runs, claims, crashed, work, ordinary } = stage()
    const jobs = await crashed(names(6))
    await work('w', (input) => (input === 'fresh' ? 1 : 3_600_000), { concurrency: 2 })
    await world.run(world.time + 50)
    await ordinary(1)
    await world.run(world.time + CLAIM_PAUSE_MS + 100)
    expect(runs.map(({ input }) => input)).toEqual(['crashed 0', 'fresh'])
    expect((await client.explain(jobs[1]?.id ?? ''))?.summary).toContain('one suspected poison job at a time')
    await world.run(world.time + 3_660_000)
    expect([runs.length, together(runs.filter(isCrashed))]).toEqual([3, 1])
    // Each of the other five is claimed about once a minute.
    expect(claims.length).toBeLessThan(2 * 5 * 80)
  })

  it('are not charged for a crash between their claim and their postponement', async () => {
    const { world, process, crashed, work, holdReleases, connectIn } = stage()
    const jobs = await crashed(names(2))
    await work('w', () => 3_600_000, { concurrency: 2, lease: 1_000 })
    await world.run(world.time + 50)
    holdReleases()
    await world.run(world.time + CLAIM_PAUSE_MS)
    process.kill()
    await world.run(world.time + 60_000)
    const hf = connectIn(world.process('next'))
    expect((await hf.maintain()).reaped).toBe(2)
    expect(await Promise.all(jobs.map(({ id }) => hf.get(id)))).toMatchObject([
      { state: 'dlq', dlqCode: 'CRASH_LOOP' },
      { state: 'queued', crashes: 2, attempts: 2 },
    ])
  })

  it('can await other suspects, which then run one at a time', async () => {
    const { world, process, client, crashed } = stage()
    const [, , ...children] = await crashed(['parent', 'unrelated', 'child', 'child'])
    const events: string[] = []
    const run = async (input: string) => {
      events.push(`start ${input}`)
      if (input === 'parent') await Promise.all(children.map((child) => child.result({ timeout: '1h' })))
      else await new Promise<void>((resolve) => process.set(resolve, 20_000))
      events.push(`end ${input}`)
    }
    await client.worker({ handlers: [handle(task, run)], concurrency: 4 })
    await world.run(world.time + 120_000)
    expect(events.join(', ')).toBe(
      'start parent, start child, end child, start child, end child, end parent, start unrelated, end unrelated',
    )
  })
})

describe('suspected poison jobs in two clients of one process', () => {
  it('run one at a time', async () => {
    const { world, process, runs, crashed, work, connectIn } = stage()
    await crashed(names(4))
    await work('one', () => 15_000, { concurrency: 2, poll: 500 })
    await work('two', () => 15_000, { concurrency: 2, poll: 500 }, connectIn(process))
    await world.run(world.time + 90_000)
    expect([runs.length, together(runs)]).toEqual([4, 1])
  })

  it.each([
    ['has released its suspects', true],
    ['has not reached its store for 10 s', false],
  ])('start only when the other worker %s', async (_name, isAnswered) => {
    const { world, process, runs, crashed, work, connectIn, holdReleases, go } = stage()
    await crashed(names(2))
    holdReleases()
    const options = { concurrency: 1 }
    await Promise.all([work('slow', () => 60_000, options), work('fast', () => 60_000, options, connectIn(process))])
    await world.run(world.time + 1_000)
    expect(runs).toEqual([])
    if (isAnswered) go()
    await world.run(world.time + (isAnswered ? 100 : CLAIM_PAUSE_MS))
    expect(runs).toMatchObject([{ worker: 'fast' }])
  })
})

describe('a suspected poison job that waits to start', () => {
  async function waiting() {
    const scene = stage()
    const [first, second] = await scene.crashed(names(2))
    scene.holdReleases()
    const worker = await scene.work('w', () => 100, { concurrency: 3, lease: 900 })
    await scene.world.run(scene.world.time + 60)
    expect(scene.runs).toEqual([])
    const stateOf = async (job = first) => {
      const { state, attempts } = (await scene.client.get(job?.id ?? '')) ?? {}
      return [state, attempts]
    }
    expect([await stateOf(), await stateOf(second)]).toEqual([
      ['running', 3],
      ['running', 3],
    ])
    return { ...scene, worker, first: first?.id ?? '', stateOf }
  }

  it('starts after the other suspects are released', async () => {
    const { world, runs, go, stateOf } = await waiting()
    go()
    await world.run(world.time + 150)
    expect(runs[0]?.input).toBe('crashed 0')
    expect(await stateOf()).toEqual(['completed', 3])
  })

  it('never runs after a cancel request', async () => {
    const { world, client, runs, go, first, stateOf } = await waiting()
    expect(await client.cancel(first)).toBe('requested')
    go()
    await world.run(world.time + 1_000)
    expect(runs.map(({ input }) => input)).toEqual(['crashed 1'])
    expect((await stateOf())[0]).toBe('cancelled')
  })

  it('never runs after its lease is lost, and the next suspect runs instead', async () => {
    const { world, client, worker, runs, go, first } = await waiting()
    const lost: string[] = []
    worker.on('lost', ({ jobId }) => lost.push(jobId))
    expect(await client.cancel(first, { force: true })).toBe('cancelled')
    // The lease keeper notices the loss at its next renewal.
    await world.run(world.time + 600)
    go()
    await world.run(world.time + 1_000)
    expect([lost, runs.map(({ input }) => input)]).toEqual([[first], ['crashed 1']])
  })

  it('is released without using an attempt when its worker stops', async () => {
    const { world, runs, worker, go, stateOf } = await waiting()
    const stopped = worker.stop()
    go()
    await world.run(world.time + 1_000)
    await stopped
    expect(runs).toEqual([])
    expect(await stateOf()).toEqual(['queued', 2])
  })

  it('is released without using an attempt when its slot is removed', async () => {
    const scene = stage()
    await scene.ordinary(1)
    const worker = await scene.work('w', (input) => (input === 'fresh' ? 3_600_000 : 100), { concurrency: 3 })
    await scene.world.run(scene.world.time + 10)
    const [first] = await scene.crashed(names(2))
    scene.holdReleases()
    worker.addSlot()
    await scene.world.run(scene.world.time + 60)
    expect((await scene.client.get(first?.id ?? ''))?.state).toBe('running')
    for (let slots = 4; slots > 1; slots -= 1) void worker.removeSlot()
    scene.go()
    await scene.world.run(scene.world.time + 60)
    expect(scene.runs.map(({ input }) => input)).toEqual(['fresh'])
    expect(await scene.client.get(first?.id ?? '')).toMatchObject({ state: 'queued', attempts: 2 })
  })
})

describe('suspected poison jobs while fast jobs occupy all slots', () => {
  const first = (inputs: readonly string[]) => inputs.map((input) => ({ job: task, input, options: { priority: 9 } }))

  it.each([[['default']], [['other', 'default']], [['default', 'other']]])(
    'are not starved: queues %j',
    async (queues) => {
      const { world, client, runs, crashed, work, ordinary } = stage()
      await crashed(names(3))
      await ordinary(1_000)
      for (const queue of queues) {
        await client.enqueueMany(
          Array.from({ length: 1_000 }, () => ({ job: task, input: 'fresh', options: { queue } })),
        )
      }
      await client.enqueueMany(first(Array(100).fill('fast')))
      await work('w', () => 1, { concurrency: 2, queues })
      await world.run(world.time + 10_000)
      expect(runs).toHaveLength(3 + 1_000 + 1_000 * queues.length + 100)
      const last = runs.findLastIndex(isCrashed)
      // Allow for the jobs that were prefetched meanwhile from each queue.
      expect(last).toBeLessThan(100 + 200 * queues.length)
    },
  )

  it('are not claimed and released repeatedly', async () => {
    const { world, client, runs, claims, crashed, work } = stage()
    await crashed(names(20))
    await client.enqueueMany(first([...Array(100).fill('fast'), 'long']))
    await work('w', (input) => (input === 'long' ? 5_000 : 3), { concurrency: 1 })
    await world.run(world.time + 3_000)
    const long = runs.find(({ input }) => input === 'long')
    expect(long?.to).toBe(Number.POSITIVE_INFINITY)
    expect(claims.filter((at) => at > (long?.from ?? at)).length).toBeLessThan(3)
    await world.run(world.time + 20_000)
    expect(runs.filter(isCrashed)).toHaveLength(20)
  })
})

it('a worker stays healthy during a quarantine, even with a short poll interval and call deadline', async () => {
  const { world, client, runs, crashed, work } = stage({ callDeadline: '1s' })
  await crashed(names(2))
  await work('w', () => 3_600_000, { concurrency: 3, poll: 100 })
  await world.run(world.time + CLAIM_PAUSE_MS - 100)
  expect(runs).toHaveLength(1)
  const asked = client.health()
  await world.run(world.time + 10)
  expect((await asked).claiming.each).toMatchObject([{ ok: true, problems: [], running: 1 }])
})
