/** Tests partition ownership when consumers in several processes join, stop, crash or pause. Runs in virtual time. */
import type { ConsumeHandler, ConsumeOptions, Consumer, EventStream } from 'holdfast'
import { beforeAll, describe, expect, it, vi } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { connectWith } from '#dist/src/client/client.js'
import { loadRendezvous } from '#dist/src/partitions/rendezvous.js'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { type VirtualProcess, World } from '../../support/simulation/virtual-time.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const PARTITIONS = 8

interface Shop {
  readonly process: VirtualProcess
  readonly orders: EventStream
  readonly consumer: Consumer
}

class Scene {
  readonly world = new World()
  readonly #store: Backend
  readonly partitions: number

  constructor(partitions = PARTITIONS) {
    this.partitions = partitions
    const server = this.world.process('server')
    const platform = { clock: server, timers: server, random: new SeededRandom(1) }
    this.#store = new MemoryBackend('', { ...platform, namespace: 'test', warn: () => {}, openDeadlineMs: 1_000 })
  }

  client(name: string): Omit<Shop, 'consumer'> {
    const process = this.world.process(name)
    const platform = { clock: process, timers: process, random: new SeededRandom(name.charCodeAt(0)) }
    const hf = connectWith({ ...platform, backend: this.#store, options: { logger: silent } })
    return { process, orders: hf.stream('orders', { partitions: this.partitions }) }
  }

  /** Starts a new process with its own consumer. */
  async join(id: string, handler: ConsumeHandler = () => {}, options: ConsumeOptions = {}): Promise<Shop> {
    const client = this.client(id)
    const starting = client.orders.consume('billing', handler, { ...options, id })
    await settledAt(this.world, starting)
    return { ...client, consumer: await starting }
  }

  pass(ms: number): Promise<void> {
    return this.world.run(this.world.time + ms)
  }

  async is<T>(work: Promise<T>): Promise<T> {
    await settledAt(this.world, work)
    return work
  }
}

describe('events that crash their consumer', () => {
  beforeAll(() => loadRendezvous().then(() => undefined))

  /** Restarts the consumer after each crash, as a supervisor would, until it survives for two minutes. */
  async function supervise(scene: Scene, options: ConsumeOptions, isFatal: (value: unknown) => boolean) {
    const handled: unknown[] = []
    const poisoned: unknown[] = []
    for (let crashes = 0; crashes < 20; crashes += 1) {
      let hasCrashed = false
      const shop: Shop = await scene.join(
        `c${scene.world.time}`,
        async (events) => {
          await new Promise<void>((resolve) => shop.process.set(resolve, 10))
          if (!events.some(({ value }) => isFatal(value))) return void handled.push(...events.map(({ value }) => value))
          hasCrashed = true
          shop.process.kill()
          await new Promise(() => {})
        },
        options,
      )
      shop.consumer.on('skipped', ({ failure }) => poisoned.push(failure.code))
      shop.consumer.on('stopped', ({ first, failure }) => poisoned.push(`${failure.code} ${first}`))
      await scene.pass(120_000)
      if (!hasCrashed) return { shop, crashes, handled, poisoned }
    }
    throw new Error('the consumer keeps crashing')
  }

  async function sceneWith(partitions: number, count: number) {
    const scene = new Scene(partitions)
    const { orders } = scene.client('p')
    const values = Array.from({ length: count }, (_, index) => index + 1)
    await scene.is(orders.publishMany(values.map((value) => ({ type: 'created', value, key: `k${value}` }))))
    return { scene, orders, values }
  }

  it('skips only those events, although other partitions run in the same process', async () => {
    const { scene, orders, values } = await sceneWith(4, 100)
    const fatal = [7, 8, 60]
    const options = { batch: 5, onPoison: 'skip' } as const
    const { handled, poisoned } = await supervise(scene, options, (value) => fatal.includes(value as number))
    expect(poisoned).toEqual(fatal.map(() => 'CRASH_LOOP'))
    expect(new Set(handled)).toEqual(new Set(values.filter((value) => !fatal.includes(value))))
    expect(await scene.is(orders.lag('billing'))).toBe(0)
  })

  it('stops the partition after maxCrashes, and keeps it stopped across restarts until a seek', async () => {
    const { scene, orders } = await sceneWith(1, 5)
    const options = { batch: 5, maxCrashes: 4 }
    const first = await supervise(scene, options, (value) => value === 3)
    expect(first).toMatchObject({ crashes: 4, handled: [1, 2], poisoned: ['CRASH_LOOP 3'] })
    expect(await scene.is(orders.groups())).toMatchObject([{ partitions: [{ offset: 2, isStopped: true }] }])
    await scene.is(first.shop.consumer.stop())
    const fixed = await supervise(scene, options, () => false)
    expect(fixed).toMatchObject({ handled: [], poisoned: ['CRASH_LOOP 3'] })
    await scene.is(orders.seek('billing', { partition: 0, offset: 2 }))
    await scene.pass(10_000)
    expect(fixed.handled).toEqual([3, 4, 5])
  })

  it('runs no other handler of the client next to a quarantined event', async () => {
    const { scene } = await sceneWith(1, 2)
    for (const id of ['a', 'b']) {
      const { process } = await scene.join(id, () => new Promise(() => {}))
      await scene.pass(60_000)
      process.kill()
    }
    await scene.pass(60_000)
    const { process, orders } = scene.client('c')
    const log: string[] = []
    const handler: ConsumeHandler = async ([event], { group }) => {
      log.push(`start ${group} ${event?.offset}`)
      await new Promise<void>((resolve) => process.set(resolve, 3_000))
      log.push(`end ${group} ${event?.offset}`)
    }
    await scene.is(orders.consume('mail', handler))
    await scene.pass(1_000)
    await scene.is(orders.consume('billing', handler))
    await scene.pass(20_000)
    expect(log.slice(0, 4)).toEqual(['start mail 1', 'end mail 1', 'start billing 1', 'end billing 1'])
    expect(log.slice(4, 6).sort()).toEqual(['start billing 2', 'start mail 2'])
  })

  it('does not count a graceful stop, or a crash while the partition is idle', async () => {
    const { scene, orders } = await sceneWith(1, 3)
    for (const id of ['a', 'b', 'c', 'd']) {
      const { consumer } = await scene.join(id, () => new Promise(() => {}))
      await scene.pass(1_000)
      await scene.is(consumer.stop({ deadline: 0 }))
    }
    const sizes: number[] = []
    for (const id of ['e', 'f', 'g', 'h']) {
      const { process } = await scene.join(id, ({ length }) => sizes.push(length), { batch: 3 })
      await scene.pass(60_000)
      await scene.is(orders.publishMany([1, 2, 3].map((value) => ({ type: 'created', value }))))
      await scene.pass(2_000)
      process.kill()
    }
    expect(sizes).toEqual([3, 3, 3, 3, 3])
  })
})

it('leaves no timer behind when a consumer is stopped twice', async () => {
  await loadRendezvous()
  const scene = new Scene(1)
  const { process, orders, consumer } = await scene.join(
    'a',
    () => new Promise<void>((resolve) => scene.world.after(1_100, resolve)),
  )
  await scene.is(orders.publishMany([{ type: 'created', value: 1 }]))
  await scene.pass(1_000)
  const set = vi.spyOn(process, 'set')
  await scene.is(Promise.all([consumer.stop({ deadline: 0 }), consumer.stop({ deadline: 1 })]))
  expect(set.mock.calls.filter((_, index) => set.mock.results[index]?.value.run !== null)).toEqual([])
})

describe('consumers of one group', () => {
  // Load the module first, or virtual time would advance while it loads.
  beforeAll(() => loadRendezvous().then(() => undefined))

  it('rebalance the partitions within 10 s after a consumer starts or stops', async () => {
    const scene = new Scene()
    const one = await scene.join('a')
    await scene.pass(1_000)
    expect(one.consumer.partitions).toHaveLength(PARTITIONS)
    const two = await scene.join('b')
    await scene.pass(10_000)
    const shares = [one.consumer.partitions, two.consumer.partitions]
    expect(shares.flat().sort()).toEqual([0, 1, 2, 3, 4, 5, 6, 7])
    expect(Math.min(...shares.map(({ length }) => length))).toBeGreaterThan(0)
    await scene.is(one.consumer.stop())
    await scene.pass(10_000)
    expect(two.consumer.partitions).toHaveLength(PARTITIONS)
  })

  it('take over the partitions of a crashed consumer when its leases expire', async () => {
    const scene = new Scene()
    const [one, two] = [await scene.join('a'), await scene.join('b')]
    await scene.pass(10_000)
    const share = two.consumer.partitions.length
    one.process.kill()
    await scene.pass(20_000)
    expect(two.consumer.partitions).toHaveLength(share)
    await scene.pass(12_000)
    expect(two.consumer.partitions).toHaveLength(PARTITIONS)
  })

  it('do not acknowledge events after a pause longer than the lease', async () => {
    const scene = new Scene(1)
    const seen: string[] = []
    const reasons: unknown[] = []
    const one = await scene.join('a', async ([event], { signal }) => {
      signal.addEventListener('abort', () => reasons.push(signal.reason))
      await new Promise<void>((resolve) => one.process.set(resolve, 5_000))
      seen.push(`a ${event?.offset}`)
    })
    const lost: unknown[] = []
    one.consumer.on('lost', (reported) => lost.push(reported))
    const producer = scene.client('p')
    await scene.is(producer.orders.publishMany([1, 2, 3].map((value) => ({ type: 'created', value }))))
    await scene.pass(6_000)
    expect(seen).toEqual(['a 1'])
    one.process.pause()
    const two = await scene.join('b', ([event]) => {
      seen.push(`b ${event?.offset}`)
      if (event?.offset === 3) throw new Error('not yet')
    })
    await scene.pass(32_000)
    expect(two.consumer.partitions).toEqual([0])
    expect(seen).toEqual(expect.arrayContaining(['b 2', 'b 3']))
    one.process.resume()
    await scene.pass(100)
    expect(reasons).toMatchObject([{ code: 'LEASE_LOST' }])
    expect(lost).toEqual([{ partition: 0 }])
    expect(await scene.is(producer.orders.lag('billing'))).toBe(1)
    // The running handler still finished, but no further handler started.
    expect(seen.filter((text) => text.startsWith('a'))).toEqual(['a 1', 'a 2'])
  })
  it('do not start a batch that was waiting for a slot when the process paused', async () => {
    const scene = new Scene(2)
    const begun: string[] = []
    const work = async (): Promise<void> => {
      begun.push('a')
      await new Promise<void>((resolve) => one.process.set(resolve, 3_000))
    }
    const one = await scene.join('a', work, { concurrency: 1 })
    const { orders } = scene.client('p')
    // Events without a key go to the partitions in rotation.
    for (const value of [1, 2]) await scene.is(orders.publish('created', value))
    await scene.pass(2_000)
    expect(begun).toEqual(['a'])
    one.process.pause()
    await scene.join('b', () => void begun.push('b'))
    await scene.pass(32_000)
    one.process.resume()
    await scene.pass(10_000)
    expect(begun).toEqual(['a', 'b', 'b'])
  })
  it('read at most 2,000 events ahead of the acknowledged offset', async () => {
    let isSlow = true
    const slow: (() => void)[] = []
    const { world, client } = virtualClient((store) => ({
      call: async (type, request) => {
        const isAck = 'changes' in request && JSON.stringify(request.changes).includes('"ack"')
        if (isAck && isSlow) await new Promise<void>((resolve) => slow.push(resolve))
        return store.call(type, request)
      },
    }))
    const orders = client.stream('orders')
    const events = Array.from({ length: 2_500 }, (_, value) => ({ type: 'created', value }))
    await settledAt(world, orders.publishMany(events))
    let seen = 0
    await settledAt(
      world,
      orders.consume('billing', () => {
        seen += 1
      }),
    )
    await world.run(world.time + 1_000)
    expect(seen).toBe(2_000)
    isSlow = false
    for (const go of slow) go()
    await world.run(world.time + 1_000)
    expect(seen).toBe(2_500)
  })
})
