/** Tests how a fleet shares its periodic tasks and its membership. Each worker is a process in virtual time. */
import { type ConnectOptions, defineJob, HoldfastError, handle, type WorkerOptions } from 'holdfast'
import { pino } from 'pino'
import { Registry } from 'prom-client'
import { beforeAll, describe, expect, test } from 'vitest'
import { Membership } from '#dist/src/actors/kernel/membership.js'
import type { Archive } from '#dist/src/backends/archive.js'
import type { Backend } from '#dist/src/backends/backend.js'
import type { MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { connectWith } from '#dist/src/client/client.js'
import { loadRendezvous } from '#dist/src/partitions/rendezvous.js'
import { over } from '../../support/faulty-backend.ts'
import { heartbeatOf } from '../../support/protocol.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

// Virtual time does not wait for the worker's own import of this library.
beforeAll(async () => void (await loadRendezvous()))

const task = defineJob<null>('task')
const TOPICS = { topics: { orders: { partitions: 32 } } }

function newFleet(extras: Pick<Backend, 'archive'> = {}) {
  const { world, store, client } = virtualClient(() => ({}))
  const calls: { id: string; type: MessageType; request: unknown; reply: unknown; at: number }[] = []
  const starts: { id: string; at: number }[] = []
  const denied = new Set<string>()
  let count = 0
  const run = (ms: number) => world.run(world.time + ms)
  const finish = async <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)

  async function add(settings: Partial<WorkerOptions> = {}, options: ConnectOptions = {}) {
    count += 1
    const id = `w${count}`
    const process = world.process(id)
    const call: Backend['call'] = async (type, request) => {
      if (process.isKilled || process.isPaused) return new Promise(() => {})
      if (denied.has(`${id} ${type}`))
        throw new HoldfastError('STORE_DENIED', 'no', { details: { outcome: 'refused' } })
      const reply = await store.call(type, request)
      calls.push({ id, type, request, reply, at: world.time })
      return reply
    }
    const backend = over(store, { call, ...extras })
    const hf = connectWith({
      ...{ clock: process, timers: process, random: new SeededRandom(count), backend },
      options: { logger: pino({ level: 'silent' }), ...options },
    })
    const neverEnds = handle(task, () => new Promise<void>(() => starts.push({ id, at: world.time })))
    const worker = await finish(hf.worker({ id, handlers: [neverEnds], poll: '1m', ...settings }))
    await run(100)
    return { id, hf, worker, process }
  }

  async function addMany(size: number, ...settings: Parameters<typeof add>) {
    const members = []
    while (members.length < size) members.push(await add(...settings))
    return members
  }

  /** Returns the calls of the next `ms` milliseconds, without claims. */
  async function callsIn(ms: number) {
    calls.length = 0
    await run(ms)
    return calls.filter(({ type }) => type !== 'job.ackAndClaim')
  }

  const callersOf = (type: MessageType) =>
    [...new Set(calls.filter((call) => call.type === type).map(({ id }) => id))].sort()
  const registerTopic = (kind: 'register' | 'repartition', partitions: number) =>
    store.call('topic.describe', { changes: [{ kind, topic: 'orders', partitions }], backlogs: [] })
  /** Returns the times at which schedules have created jobs. */
  const firings = () =>
    calls.flatMap(({ type, reply, at }) =>
      type === 'schedule.change' && (reply as Reply<'schedule.change'>).outcomes.includes('applied') ? at : [],
    )
  return {
    ...{ world, store, client, calls, starts, denied },
    ...{ run, finish, add, addMany, callsIn, callersOf, registerTopic, firings },
  }
}

type Member = Awaited<ReturnType<ReturnType<typeof newFleet>['add']>>

const FAULTS = {
  killed: ({ process }: Member) => process.kill(),
  frozen: ({ process }: Member) => process.pause(),
  stopped: ({ worker }: Member) => void worker.stop(),
}

describe('an idle fleet', () => {
  test.each(['killed', 'stopped'] as const)(
    'checks the memory in one worker every 5 s, also after a holder is %s',
    async (fault) => {
      let checks = 0
      const isNearlyFull = async (): Promise<boolean> => {
        checks += 1
        return false
      }
      // An outage during a round must not stop the checks either.
      const maintain: Archive['maintain'] = () => Promise.reject(new HoldfastError('STORE_UNAVAILABLE', 'down'))
      const fleet = newFleet({ archive: { isNearlyFull, maintain } as Archive })
      const holder = await fleet.add()
      await fleet.addMany(3)
      await fleet.run(11_000)
      const checksIn20s = async (): Promise<number> => {
        checks = 0
        await fleet.run(20_000)
        return checks
      }
      expect(await checksIn20s()).toBe(4)
      FAULTS[fault](holder)
      await fleet.run(30_000)
      expect(await checksIn20s()).toBe(4)
    },
  )

  test('checks a server without a memory limit every 15 s, until it gets a limit', async () => {
    let checks = 0
    const isNearlyFull = async (): Promise<boolean> => {
      checks += 1
      return false
    }
    const archive = { isUnlimited: true, isNearlyFull } as Archive
    const fleet = newFleet({ archive })
    await fleet.add()
    await fleet.run(21_000)
    expect(checks).toBe(2)
    Object.assign(archive, { isUnlimited: false })
    await fleet.run(20_000)
    expect(checks).toBe(4)
  })

  test('checks the memory every second, but only while it runs jobs and the usage of a nearly full server changes', async () => {
    let [checks, change] = [0, 1]
    const isNearlyFull = async (): Promise<boolean> => {
      checks += 1
      archive.usageChanges += change
      return false
    }
    const archive = { usageChanges: 0, isNearlyFull }
    const fleet = newFleet({ archive: archive as Archive })
    await fleet.add({ handlers: [handle(task, () => {})] })
    const work = async (ms: number): Promise<void> => {
      checks = 0
      for (let left = ms; left > 0; left -= 500) await Promise.all([fleet.client.enqueue(task, null), fleet.run(500)])
    }
    await fleet.run(10_500)
    expect(checks).toBe(2)
    await work(10_000)
    expect(checks).toBe(6)
    change = 0
    await work(5_000)
    await work(20_000)
    expect(checks).toBe(4)
  })

  test('tries again after a round that could not make room', async () => {
    let rounds = 0
    const shortenHistory = async () => {
      rounds += 1
      return null
    }
    const fleet = newFleet({ archive: { isNearlyFull: async () => true, maintain: async () => {}, shortenHistory } })
    await fleet.add()
    await fleet.run(21_000)
    expect(rounds).toBeGreaterThanOrEqual(4)
  })

  test('sends only heartbeats from workers without a lock, and their size does not grow with the fleet', async () => {
    const bytesPerWorker = async (size: number): Promise<number> => {
      const fleet = newFleet()
      await fleet.registerTopic('register', 32)
      await fleet.addMany(size, { queues: ['orders'] }, TOPICS)
      await fleet.run(15_000)
      const calls = (await fleet.callsIn(90_000)).filter(({ id }) => id !== 'w1')
      expect(new Set(calls.map(({ type }) => type))).toEqual(new Set(['worker.heartbeat']))
      expect([fleet.callersOf('lease.reap'), fleet.callersOf('store.maintain')]).toEqual([['w1'], ['w1']])
      return JSON.stringify(calls).length / (size - 1)
    }
    expect(await bytesPerWorker(16)).toBeLessThan(1.1 * (await bytesPerWorker(4)))
  })

  test('maintains the store once for each retention setting and service', async () => {
    const fleet = newFleet()
    await fleet.addMany(2)
    await fleet.addMany(2, {}, { retention: { queues: { mail: { completed: { count: 5 } } } } })
    await fleet.addMany(2, { handlers: [handle(defineJob('other'), () => {})] })
    await fleet.callsIn(80_000)
    expect(fleet.callersOf('store.maintain')).toEqual(['w1', 'w3', 'w5'])
  })

  test('counts workers for metrics without reading their heartbeats', async () => {
    const fleet = newFleet()
    await fleet.registerTopic('register', 32)
    const [{ hf }, dead] = [await fleet.add(), await fleet.add()]
    FAULTS.killed(dead)
    await fleet.run(20_000)
    // The first call imports prom-client, which takes real time.
    const pending = hf.metrics()
    await import('prom-client')
    const metrics = await fleet.finish(pending)
    for (const state of ['live', 'silent']) expect(metrics).toMatch(new RegExp(`holdfast_workers.*"${state}".* 1\n`))
    expect(fleet.callersOf('worker.list')).toEqual([])
  })

  test.each([5_000, 12_000])('does not count a worker as live %i ms after it was killed while loading', async (ms) => {
    const { world, store, client } = virtualClient(() => ({}), { metrics: new Registry() })
    await store.call('worker.heartbeat', {
      workers: [{ ...heartbeatOf('w (loading)'), isLoading: true }],
      stoppedWorkerIds: [],
      forgetAfterMs: 300_000,
      member: { record: '{"isLoading":true,"isStopping":true}', since: 0, locks: [], unlocks: [], lockMs: 1 },
    })
    await world.run(world.time + ms)
    const metrics = client.metrics()
    await settledAt(world, metrics)
    expect(await metrics).toMatch(/holdfast_workers.*"live".* 0\n/)
  })
})

describe.each(Object.entries(FAULTS))('when the holder of the locks is %s', (_, fail) => {
  test.each([
    { lease: 30_000, reap: 5_000, afterMs: 0 },
    { lease: 30_000, reap: 5_000, afterMs: 29_000 },
    { lease: 10_000, reap: 2_500, afterMs: 0 },
    { lease: 1_000, reap: 500, afterMs: 0 },
  ])('$afterMs ms after a crash, a lease of $lease ms is recovered in time', async ({ afterMs, ...settings }) => {
    const fleet = newFleet()
    const holder = await fleet.add(settings)
    await fleet.addMany(2, settings)
    await fleet.run(10_000)
    await fleet.finish(fleet.client.enqueue(task, null, { queue: 'other' }))
    FAULTS.killed(await fleet.add({ ...settings, queues: ['other'] }))
    expect(fleet.starts).toHaveLength(1)
    await fleet.run(afterMs)
    fail(holder)
    const calls = await fleet.callsIn(settings.lease + settings.reap - afterMs)
    const reaps = calls.filter(({ type }) => type === 'lease.reap')
    expect(reaps.flatMap(({ reply }) => (reply as Reply<'lease.reap'>).ackResults)).toContain('applied')
  })

  test('every tick of a schedule still fires within a second', async () => {
    const fleet = newFleet()
    const holder = await fleet.add()
    await fleet.addMany(10)
    await fleet.finish(fleet.client.schedule('often', defineJob('tick', { queue: 'ticks' }), null, { every: '1s' }))
    await fleet.run(12_000)
    fail(holder)
    await fleet.callsIn(30_000)
    const firings = fleet.firings()
    expect(firings.length).toBeGreaterThanOrEqual(30)
    expect(Math.max(...firings.map((at, index) => at - (firings[index - 1] ?? at)))).toBeLessThan(1_700)
  })

  test('a new schedule fires after the next heartbeat of any worker', async () => {
    const fleet = newFleet()
    const holder = await fleet.add()
    await fleet.addMany(50)
    fail(holder)
    const startAt = new Date(fleet.world.startMs + fleet.world.time + 500)
    await fleet.finish(fleet.client.schedule('new', task, null, { every: '1h', startAt }))
    await fleet.callsIn(1_500)
    expect(fleet.firings()).toHaveLength(1)
  })

  test('one other worker continues the maintenance', async () => {
    const fleet = newFleet()
    const holder = await fleet.add()
    await fleet.addMany(3)
    await fleet.run(80_000)
    fail(holder)
    await fleet.callsIn(12_000)
    expect(fleet.callersOf('store.maintain')).toHaveLength(1)
  })
})

describe('a worker with jobs', () => {
  test.each([
    { work: 'one long job', run: () => new Promise<void>(() => {}) },
    { work: 'short jobs', run: () => {} },
  ])('notices a new memory limit within 5 s while it runs $work', async ({ run }) => {
    const checkedAt: number[] = []
    const isNearlyFull = async (): Promise<boolean> => checkedAt.push(fleet.world.time) < 0
    const fleet = newFleet({ archive: { isUnlimited: true, isNearlyFull } as Archive })
    await fleet.add({ handlers: [handle(task, run)], concurrency: 1 })
    for (let count = 0; count < 7; count += 1) {
      await fleet.finish(fleet.client.enqueue(task, null))
      await fleet.run(3_000)
    }
    expect(checkedAt).toEqual([5_000, 10_000, 15_000, 20_000])
  })
})

describe('with several services', () => {
  const SETTINGS = { lease: 30_000, reap: 5_000 }
  const mail = { ...SETTINGS, handlers: [handle(defineJob('mail'), () => {})] }

  /** Kills a worker in the middle of a `task`. Returns the time at which its lease expires. */
  async function crashIn(fleet: ReturnType<typeof newFleet>, settings: Partial<WorkerOptions> = SETTINGS) {
    const { id } = await fleet.finish(fleet.client.enqueue(task, null))
    FAULTS.killed(await fleet.add(settings))
    return ((await fleet.finish(fleet.client.get(id)))?.leaseExpiresAt ?? 0) - fleet.world.startMs
  }

  /** Stores report the age of a lease in whole milliseconds. */
  const takeOverAfter = (expiresAt: number) => [{ at: expect.closeTo(expiresAt + SETTINGS.reap + 0.5, 0) }]

  const recoveriesIn = (calls: ReturnType<typeof newFleet>['calls']) =>
    calls.filter(
      ({ type, reply }) => type === 'lease.reap' && (reply as Reply<'lease.reap'>).ackResults.includes('applied'),
    )

  // Guarantees: L18.
  test.each([0, 1_000, 2_000, 3_000, 4_000])('the service with the handler recovers a lease (+%i ms)', async (ms) => {
    const fleet = newFleet()
    await fleet.addMany(3, mail)
    await crashIn(fleet)
    await fleet.run(ms)
    const ids = (await fleet.addMany(3, SETTINGS)).map(({ id }) => id)
    expect(recoveriesIn(await fleet.callsIn(35_000)).map(({ id }) => ids.includes(id))).toEqual([true])
  })

  // Guarantees: L18.
  test('another service takes over exactly one reap after the expiry', async () => {
    const fleet = newFleet()
    await fleet.addMany(3, mail)
    const expiresAt = await crashIn(fleet)
    await fleet.add({ ...SETTINGS, reap: '1h' })
    expect(recoveriesIn(await fleet.callsIn(40_000))).toMatchObject(takeOverAfter(expiresAt))
  })

  test.each([0, 2_000, 4_000])(
    'a lease is taken over in time if the holder dies %i ms after the expiry',
    async (ms) => {
      const fleet = newFleet()
      const holder = await fleet.add(mail)
      await fleet.addMany(2, mail)
      const expiresAt = await crashIn(fleet)
      await fleet.add({ ...SETTINGS, reap: '1h' })
      await fleet.world.run(expiresAt + ms)
      FAULTS.killed(holder)
      expect(recoveriesIn(await fleet.callsIn(10_000))).toMatchObject(takeOverAfter(expiresAt))
    },
  )

  test('a lease is not left to the worker that has died with it', async () => {
    const fleet = newFleet()
    await fleet.add({ ...mail, reap: 3_000 })
    const expiresAt = await crashIn(fleet, { lease: 1_000 })
    const [recovery] = recoveriesIn(await fleet.callsIn(5_000))
    expect(recovery?.at).toBeLessThan(expiresAt + 3_000)
  })

  test('a lease is left to a worker that has restarted with the same id', async () => {
    const fleet = newFleet()
    await fleet.add(mail)
    const expiresAt = await crashIn(fleet, { ...SETTINGS, id: 'pod' })
    await fleet.world.run(expiresAt - 200)
    const restarted = await fleet.add({ ...SETTINGS, id: 'pod' })
    expect(recoveriesIn(await fleet.callsIn(6_000))).toMatchObject([{ id: restarted.id }])
  })

  test('a single service looks up no other workers to recover its leases', async () => {
    const fleet = newFleet()
    await crashIn(fleet)
    await fleet.addMany(3, SETTINGS)
    const calls = await fleet.callsIn(35_000)
    expect(recoveriesIn(calls)).toHaveLength(1)
    expect(fleet.callersOf('worker.members')).toEqual([])
  })
})

describe('a lock', () => {
  test('moves away from a worker on which the task fails', async () => {
    const fleet = newFleet()
    fleet.denied.add('w1 lease.reap')
    await fleet.addMany(3)
    await fleet.callsIn(20_000)
    expect(fleet.callersOf('lease.reap')).toHaveLength(1)
  })

  test('is not needed by a worker whose heartbeats fail', async () => {
    const fleet = newFleet()
    await fleet.addMany(2)
    fleet.denied.add('w2 worker.heartbeat')
    await fleet.callsIn(20_000)
    expect(fleet.callersOf('lease.reap')).toEqual(['w1', 'w2'])
  })

  test('is neither needed nor taken by runUntilEmpty and maintain', async () => {
    const fleet = newFleet()
    const [holder, { hf, worker }] = [await fleet.add(), await fleet.add()]
    await fleet.finish(worker.stop())
    FAULTS.frozen(holder)
    await fleet.finish(fleet.client.schedule('often', task, null, { every: '1s' }))
    await fleet.callsIn(1_100)
    await fleet.finish(hf.runUntilEmpty({ handlers: [handle(task, () => {})] }))
    expect(fleet.firings()).toHaveLength(1)
    await fleet.run(1_100)
    expect(await fleet.finish(hf.maintain())).toMatchObject({ fired: 1 })
    expect(fleet.calls.flatMap(({ request }) => (request as Request<'worker.heartbeat'>).member?.locks ?? [])).toEqual(
      [],
    )
  })
})

describe('the membership', () => {
  test('tells all workers of a topic about a new partition count', async () => {
    const fleet = newFleet()
    await fleet.registerTopic('register', 32)
    await fleet.addMany(3, { queues: ['orders'] }, TOPICS)
    await fleet.run(15_000)
    await fleet.registerTopic('repartition', 64)
    await fleet.callsIn(17_000)
    expect(fleet.callersOf('topic.describe')).toEqual(['w1', 'w2', 'w3'])
  })

  test('follows workers that join, stop and die', async () => {
    const fleet = newFleet()
    const backend = { ask: fleet.store.call.bind(fleet.store) } as never
    const membership = new Membership({ backend })
    const idsAfter = async (ms: number): Promise<readonly string[]> => {
      await fleet.run(ms)
      await membership.refresh()
      return membership.others.map(({ id }) => id).sort()
    }
    const [first, second, third] = [await fleet.add(), await fleet.add(), await fleet.add()]
    expect(await idsAfter(1_000)).toEqual(['w1', 'w2', 'w3'])
    FAULTS.stopped(first)
    FAULTS.frozen(second)
    expect(await idsAfter(1_000)).toEqual(['w2', 'w3'])
    expect(await idsAfter(9_000)).toEqual(['w3'])
    second.process.resume()
    expect(await idsAfter(1_000)).toEqual(['w2', 'w3'])
    // The store forgets this member before the next read.
    FAULTS.killed(third)
    expect(await idsAfter(400_000)).toEqual(['w2'])
  })
})
