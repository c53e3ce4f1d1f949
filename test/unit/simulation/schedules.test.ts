/**
 * Simulates schedules with crashes, pauses, clock skew, store clock jumps and a faulty network. Each tick must create
 * exactly one job, and never early.
 */
import { pino } from 'pino'
import { expect, test } from 'vitest'
import type { MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { connectWith } from '#dist/src/client/client.js'
import { isTerminal } from '#dist/src/core/job.js'
import { originOf } from '#dist/src/core/origin.js'
import { handle } from '#dist/src/definitions/handler.js'
import { defineJob } from '#dist/src/definitions/job-definition.js'
import type { ScheduleOptions } from '#dist/src/rules/schedules/options.js'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { World } from '../../support/simulation/virtual-time.ts'
import { type Crowd, type Incarnation, runCrowd } from './crowd.ts'
import { type Faults, SimulatedStore } from './faulty-backend.ts'

// Guarantees: N1.

const FAULTY_MS = 240_000
const CALM_MS = 120_000
const EVERY_MS = 7_000

const FAULTS: Faults = {
  ...{ delayMs: 20, late: 0.02, lateMs: 5_000, loseRequest: 0.01, refuse: 0.02 },
  ...{ cutReply: 0.03, loseReply: 0.02, duplicate: 0.04, dropHints: 0.2 },
}

const task = defineJob<string>('task')
const SCHEDULES: Readonly<Record<string, ScheduleOptions>> = {
  each: { every: EVERY_MS, catchUp: 'all' },
  cron: { cron: '*/10 * * * * *', catchUp: 'all' },
  last: { every: EVERY_MS },
  queue: { every: EVERY_MS, overlap: 'queue', queue: 'slow' },
}

interface Made {
  readonly schedule: string
  readonly tick: number
  /** The highest store time so far. The clock may go back while a request is in flight. */
  readonly latest: number
  /** Unfinished jobs of the same schedule. */
  readonly living: number
}

/** Records each job that a schedule creates. */
class WatchedStore extends SimulatedStore {
  readonly made: Made[] = []
  readonly ids = new Map<string, string[]>()
  private latest = 0

  override execute<T extends MessageType>(
    type: T,
    request: Request<T>,
    from: { origin: string; copy: number },
  ): Reply<T> {
    const jobs =
      type === 'schedule.change'
        ? (request as Request<'schedule.change'>).changes.flatMap((each) => each.jobs ?? [])
        : []
    const before = this.statesOf(jobs.map(({ id }) => id))
    this.latest = Math.max(this.latest, this.clock.now())
    const reply = super.execute(type, request, from)
    const after = this.statesOf(jobs.map(({ id }) => id))
    jobs.forEach(({ id, metadata }, index) => {
      const { schedule } = originOf(metadata) ?? {}
      if (schedule === undefined || before[index] !== null || after[index] === null) return
      const others = this.ids.get(schedule.id) ?? []
      const living = this.statesOf(others).filter((state) => state !== null && !isTerminal(state)).length
      this.ids.set(schedule.id, [...others, id])
      this.made.push({ schedule: schedule.id, tick: schedule.at, latest: this.latest, living })
    })
    return reply
  }

  private statesOf(ids: readonly string[]) {
    return ids.length === 0 ? [] : this.read('job.states', { ids }).states
  }
}

/** Runs one seed. Returns the scheduled jobs and the final store time. */
async function simulate(
  seed: number,
): Promise<{ readonly store: WatchedStore; readonly nextOf: (id: string) => number }> {
  const random = new SeededRandom(seed)
  const world = new World({ tieBreak: random.fork(), budget: 600_000 })
  const store = new WatchedStore(world)
  const begin = ({ process, backend }: Incarnation): void => {
    const options = { logger: pino({ level: 'silent' }), keepCompleted: 'forever' } as const
    const client = connectWith({ backend, clock: process, timers: process, random: random.fork(), options })
    const handler = handle(task, async (queue) => {
      if (queue === 'queue') await new Promise<void>((resolve) => void process.set(resolve, 9_000))
    })
    const start = async (): Promise<void> => {
      for (const [id, how] of Object.entries(SCHEDULES)) await client.schedule(id, task, id, how)
      await client.worker({ handlers: [handler], queues: ['default', 'slow'], poll: 500 })
    }
    const startAgain = (): void => void start().catch(() => process.set(startAgain, 1_000))
    startAgain()
  }
  const incidents: Crowd['incidents'] = [
    (each) => each?.process.jumpWallClock(random.integer(-3_600_000, 3_600_000)),
    () => store.jumpClock(random.integer(-20_000, 60_000)),
  ]
  const times = { faultyMs: FAULTY_MS, calmMs: CALM_MS }
  await runCrowd({ world, store, random, faults: FAULTS, ...times, begin, incidents })
  const { schedules } = store.read('schedule.list', { due: false, after: null, limit: 100 })
  return { store, nextOf: (id) => schedules.find((schedule) => schedule.id === id)?.checkAt ?? 0 }
}

async function check(seed: number): Promise<void> {
  const { store, nextOf } = await simulate(seed)
  expect(store.failures).toEqual([])
  for (const id of Object.keys(SCHEDULES)) {
    const made = store.made.filter(({ schedule }) => schedule === id)
    const ticks = made.map(({ tick }) => tick).sort((a, b) => a - b)
    expect([id, new Set(ticks).size]).toEqual([id, ticks.length])
    expect([id, made.filter(({ tick, latest }) => tick > latest)]).toEqual([id, []])
    const [first = 0, last = 0] = [ticks[0], ticks.at(-1)]
    const distance = id === 'cron' ? 10_000 : EVERY_MS
    expect([id, ticks.filter((tick) => (tick - first) % distance !== 0)]).toEqual([id, []])
    if (id === 'queue') expect([id, made.filter(({ living }) => living > 0)]).toEqual([id, []])
    // Keep one process firing the schedules until the end.
    else expect([id, last, store.clock.now() - last < distance + 2_000]).toEqual([id, nextOf(id) - distance, true])
    if (id === 'each' || id === 'cron') expect([id, ticks.length]).toEqual([id, (last - first) / distance + 1])
    expect([id, made.length > 5]).toEqual([id, true])
  }
}

test.each(seeds(12))('each tick creates exactly one job, never early: seed %i', check)
