/**
 * Checks that each way in which a job becomes runnable wakes a worker. The workers never poll and run no maintenance, so a
 * lost wake-up leaves a job waiting forever. Each job keeps the only slot of its worker, so it needs its own wake-up.
 */
import { randomUUID } from 'node:crypto'
import {
  defineEvent,
  defineJob,
  type EnqueueOptions,
  type Holdfast,
  handle,
  type JobContext,
  PermanentError,
  retry,
} from 'holdfast'
import { afterAll, beforeAll, describe, test } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { openClient } from '#dist/src/client/client.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { eventually, gate } from '../../../support/event.ts'
import { over } from '../../../support/faulty-backend.ts'
import { openBackend as openPostgres } from '../../../support/postgres/support.ts'
import { openBackend as openRedis } from '../../../support/redis/support.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { RedisCluster } from '../../../support/servers/redis-cluster.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { silent } from '../../../support/silent.ts'

const QUEUE = 'default'
const JOBS = 3
const SOON_MS = 100
const STORES = [
  { name: 'redis', open: openRedis, start: () => RedisServer.start() },
  { name: 'redis-cluster', open: openRedis, start: () => RedisCluster.start({ replicas: 0, nodeTimeoutMs: 15_000 }) },
  { name: 'postgres', open: openPostgres, start: () => PostgresServer.start({ settings: { max_connections: 200 } }) },
]
/** Three peers never rest. Six rest, and respond to a PostgreSQL notification in rounds. */
const SHAPES = [
  { shape: 'three workers', peers: JOBS, others: 0 },
  { shape: 'six workers beside another service', peers: 6, others: JOBS },
]

const task = defineJob<null>('task', { retry: retry.fixed(3, SOON_MS) })
/** Runs before the tasks, in the other service if there is one. */
const opener = defineJob<null>('opener')
const paid = defineEvent('paid')

type Jobs = readonly { readonly id: string }[]
type Options = (index: number) => EnqueueOptions

/** The jobs of one case. */
class Scene {
  readonly started: string[] = []
  readonly opened = gate()
  readonly ended = gate()
  /** Runs at the beginning of each attempt of a task. */
  prelude: (ctx: JobContext) => unknown = () => {}
  open: (ctx: JobContext) => unknown = () => this.opened.passed
  closing: Promise<unknown> | undefined
  readonly fleet: Fleet
  readonly hf: Holdfast

  constructor(fleet: Fleet, hf: Holdfast) {
    this.fleet = fleet
    this.hf = hf
  }

  add(options: Options = () => ({}), job = task, hf = this.hf): Promise<Jobs> {
    return hf.enqueueMany(Array.from({ length: JOBS }, (_, index) => ({ job, input: null, options: options(index) })))
  }

  /** Also waits for the claims in flight, which could otherwise find the jobs without a wake-up. */
  async reach(state: string, adding: Promise<Jobs>): Promise<Jobs> {
    const jobs = await adding
    for (const { id } of jobs)
      await eventually(async () => (await this.hf.get(id))?.state === state, `a job is ${state}`)
    await this.fleet.settle()
    return jobs
  }

  async addBehindOpeners(options: Options): Promise<void> {
    await this.reach('running', this.add(options, opener))
    await this.add(options)
    await this.fleet.settle()
    this.opened.open()
  }

  addWith(prelude: Scene['prelude']): Promise<Jobs> {
    this.prelude = prelude
    return this.add()
  }

  addForTomorrow(options?: Options): Promise<Jobs> {
    return this.reach(
      'scheduled',
      this.add((index) => ({ delay: '1d', ...options?.(index) })),
    )
  }
}

class Fleet {
  readonly peers: Holdfast[] = []
  readonly clients: Holdfast[] = []
  /** The size of the fleet in each worker's last heartbeat reply. */
  readonly knownSizes = new Map<Backend, number>()
  scene!: Scene
  readonly #open: () => Promise<Backend>
  readonly #claims = { sent: 0, answered: 0 }

  constructor(open: () => Promise<Backend>) {
    this.#open = open
  }

  async connect(): Promise<Holdfast> {
    const store = await this.#open()
    const call = async (type, request) => {
      if (type === 'store.maintain') throw new Error('maintenance would repair a lost wake-up')
      if (type === 'job.ackAndClaim') this.#claims.sent += 1
      const reply = await store.call(type, request).finally(() => {
        if (type === 'job.ackAndClaim') this.#claims.answered += 1
      })
      if (reply.membership !== undefined) this.knownSizes.set(store, reply.membership.counts.members)
      return reply
    }
    const platform = { clock: systemClock, timers: systemTimers, random: systemRandom }
    const hf = await openClient({ ...platform, backend: over(store, { call }), options: { logger: silent } })
    this.clients.push(hf)
    return hf
  }

  async start(peers: number, others: number): Promise<void> {
    const opens = handle(opener, (_, ctx) => this.scene.open(ctx))
    const works = handle(task, async (_, ctx) => {
      const { prelude, started, ended } = this.scene
      await prelude(ctx)
      started.push(ctx.jobId)
      await ended.passed
    })
    for (let index = 0; index < peers + others; index += 1) {
      const hf = await this.connect()
      const handlers = index < others ? [opens] : others > 0 ? [works] : [works, opens]
      await hf.worker({ handlers, poll: '1h', lease: '1h', concurrency: 1, maxBlocked: 0 })
      if (index >= others) this.peers.push(hf)
    }
    const informed = (): number => [...this.knownSizes.values()].filter((size) => size === peers + others).length
    await eventually((see) => see(informed()) === peers + others, 'the workers know each other')
  }

  async settle(): Promise<void> {
    let sentBefore = -1
    await eventually(() => {
      const { sent, answered } = this.#claims
      const isQuiet = sent === answered && sent === sentBefore
      sentBefore = sent
      return isQuiet
    }, 'the workers stop claiming')
  }
}

const inSequence: Options = (index) => ({ sequence: `s${index}` })

/** Each case makes `JOBS` tasks runnable. */
const CASES: Record<string, (scene: Scene, hf: Holdfast) => Promise<unknown>> = {
  'a burst': (scene) => scene.add(),
  'single enqueues': async (_, hf) => {
    for (let index = 0; index < JOBS; index += 1) await hf.enqueue(task, null)
  },
  'a producer that closes at once': async (scene) => {
    const producer = await scene.fleet.connect()
    await scene.add(inSequence, task, producer)
    await producer.close()
  },
  'staggered delays': (scene) => scene.add((index) => ({ delay: SOON_MS * (index + 1) })),
  'a long delay': (scene) => scene.add(() => ({ delay: 2_500 })),
  'a delay after another job type': async (scene) => {
    scene.opened.open()
    await scene.add((index) => ({ delay: SOON_MS * (index + 1) }), opener)
    await scene.add(() => ({ delay: SOON_MS * (JOBS + 1) }))
  },
  'a delay after cancelled jobs': async (scene, hf) => {
    scene.opened.open()
    const { id } = await hf.enqueue(opener, null, { delay: 3 * SOON_MS })
    await scene.add(() => ({ delay: 4 * SOON_MS }))
    await scene.fleet.settle()
    await hf.cancel(id)
  },
  'a debounce': (scene) => scene.add((key) => ({ debounce: { key, wait: SOON_MS } })),
  retryNow: async (scene, hf) => {
    for (const { id } of await scene.addForTomorrow()) await hf.retryNow(id)
  },
  'an update': async (scene, hf) => {
    for (const { id } of await scene.addForTomorrow()) await hf.update(id, { delay: SOON_MS })
  },
  'a retry': (scene) => scene.addWith(({ attempt }) => attempt > 1 || Promise.reject(new Error('once'))),
  'a replay': async (scene, hf) => {
    const jobs = await scene.reach(
      'dlq',
      scene.addWith(() => Promise.reject(new PermanentError('down'))),
    )
    scene.prelude = () => {}
    for (const { id } of jobs) await hf.replay(id)
  },
  'a resume': async (scene, hf) => {
    await hf.pause(QUEUE)
    await scene.reach('queued', scene.add())
    await hf.resume(QUEUE)
  },
  'a timed pause': (scene, hf) => hf.pause(QUEUE, { for: 2 * SOON_MS }).then(() => scene.add()),
  'a raised limit': async (scene, hf) => {
    await hf.setPolicy(QUEUE, { maxInFlight: 1 })
    await scene.add()
    await eventually(() => scene.started.length > 0, 'the first job starts')
    await scene.fleet.settle()
    await hf.setPolicy(QUEUE, { maxInFlight: JOBS })
  },
  'a freed limit': (scene, hf) =>
    hf.setPolicy(QUEUE, { maxInFlight: JOBS }).then(() => scene.addBehindOpeners(() => ({}))),
  'a freed key': async (scene, hf) => {
    await hf.setPolicy(QUEUE, { maxPerKey: 1 })
    await scene.addBehindOpeners((index) => ({ concurrencyKey: `k${index}` }))
  },
  'a rate limit': (scene, hf) => hf.setPolicy(QUEUE, { rate: { limit: 1, per: SOON_MS } }).then(() => scene.add()),
  'a rate limit per key': async (scene, hf) => {
    await hf.setPolicy(QUEUE, { ratePerKey: { limit: 1, per: SOON_MS } })
    await scene.add(() => ({ concurrencyKey: 'k' }))
  },
  'a completed parent': async (scene, hf) => {
    const after = await hf.enqueue(opener, null)
    await scene.reach(
      'waiting',
      scene.add(() => ({ after })),
    )
    scene.opened.open()
  },
  'a completed head of a sequence': (scene) => scene.addBehindOpeners(inSequence),
  'a cancelled head of a sequence': async (scene, hf) => {
    const heads = await scene.addForTomorrow(inSequence)
    await scene.reach('waiting', scene.add(inSequence))
    for (const { id } of heads) await hf.cancel(id)
  },
  'sub-jobs': (scene, hf) => {
    scene.open = (ctx) => ctx.invokeMany('all', task, Array(JOBS).fill(null))
    return hf.enqueue(opener, null)
  },
  'enqueues of a handler': (scene, hf) => {
    scene.open = async (ctx) => {
      for (let index = 0; index < JOBS; index += 1) await ctx.enqueue(task, null)
    }
    return hf.enqueue(opener, null)
  },
  'a signal': async (scene, hf) => {
    const jobs = await scene.reach(
      'scheduled',
      scene.addWith((ctx) => ctx.waitFor('go', { timeout: '1d' })),
    )
    for (const { id } of jobs) await hf.signal(id, 'go')
  },
  'an event': async (scene, hf) => {
    await scene.reach(
      'scheduled',
      scene.addWith((ctx) => ctx.waitForEvent(paid, 'order', { timeout: '1d' })),
    )
    await hf.sendEvent(paid, 'order', 1)
  },
  'a sleep': (scene) => scene.addWith((ctx) => ctx.sleep('nap', 1_100)),
  // This case is last, because it shrinks the fleet.
  'a delay while workers stop': async (scene) => {
    await scene.add(() => ({ delay: 3 * SOON_MS }))
    await scene.fleet.settle()
    // On a slow machine, these workers may have claimed a job already. A deadline would abandon its lease.
    scene.closing = Promise.all(scene.fleet.peers.slice(JOBS).map((hf) => hf.close({ deadline: '1h' })))
  },
}

// The fleets spend most of their time waiting for heartbeats and delays, so they run at once.
describe.concurrent.each(STORES)('on $name', ({ open, start }) => {
  let server: Awaited<ReturnType<typeof start>>
  beforeAll(async () => {
    server = await start()
  })
  afterAll(() => server.stop())

  test.for(SHAPES)(
    'every runnable job starts without a poll: $shape',
    async ({ peers, others }, { onTestFinished }) => {
      const namespace = `test-${randomUUID()}`
      const fleet = new Fleet(() => open(server.url, namespace))
      onTestFinished(async () => {
        await Promise.all(fleet.clients.map((hf) => hf.close({ deadline: 0 })))
      })
      await fleet.start(peers, others)
      const hf = await fleet.connect()
      for (const [name, run] of Object.entries(CASES)) {
        const scene = new Scene(fleet, hf)
        fleet.scene = scene
        await fleet.settle()
        await run(scene, hf)
        await eventually((see) => see(new Set(scene.started).size) === JOBS, `the jobs start after ${name}`)
        scene.ended.open()
        await scene.closing
        // A list could miss a job that changes its state, which would then occupy a slot in the next case.
        await eventually(async (see) => {
          const { counts, total } = await hf.stats(QUEUE)
          return see(counts).completed + counts.cancelled + counts.dlq === total
        }, `the jobs finish after ${name}`)
        await hf.setPolicy(QUEUE, { maxInFlight: null, maxPerKey: null, rate: null, ratePerKey: null })
      }
    },
  )
})
