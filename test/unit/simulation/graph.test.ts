/**
 * Simulates job dependencies with crashes, pauses, store outages and a faulty network. No job may start before its
 * parents finish, or keep waiting afterwards.
 */
import { pino } from 'pino'
import { expect, test } from 'vitest'
import type { MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { connectWith, type Holdfast } from '#dist/src/client/client.js'
import { isTerminal, type JobDefinition, type JobState, type ParentPolicy } from '#dist/src/core/job.js'
import { originOf } from '#dist/src/core/origin.js'
import { handle } from '#dist/src/definitions/handler.js'
import { defineJob } from '#dist/src/definitions/job-definition.js'
import { retry } from '#dist/src/definitions/retry-policy.js'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { World } from '../../support/simulation/virtual-time.ts'
import { type Incarnation, runCrowd } from './crowd.ts'
import { type Faults, SimulatedStore } from './faulty-backend.ts'

// Guarantees: G3.

const FAULTY_MS = 60_000
/** A child polls its parents with a backoff that at most doubles. */
const CALM_MS = 150_000
const POLICIES: readonly ParentPolicy[] = ['cancel', 'run', 'wait']

const FAULTS: Faults = {
  ...{ delayMs: 20, late: 0.02, lateMs: 5_000, loseRequest: 0.02, refuse: 0.03 },
  ...{ cutReply: 0.05, loseReply: 0.03, duplicate: 0.04, dropHints: 0.2 },
}

const task = defineJob<boolean>('task', { retry: retry.fixed(2, 300) })

/** Records jobs that started before a parent had the required outcome. */
class WatchedStore extends SimulatedStore {
  readonly jobs = new Map<string, JobDefinition>()
  readonly early: string[] = []

  override execute<T extends MessageType>(
    type: T,
    request: Request<T>,
    from: { origin: string; copy: number },
  ): Reply<T> {
    if (type === 'job.enqueue') for (const job of (request as Request<'job.enqueue'>).jobs) this.jobs.set(job.id, job)
    const reply = super.execute(type, request, from)
    if (type === 'job.ackAndClaim') {
      for (const { id } of (reply as Reply<'job.ackAndClaim'>).claimResults.flatMap(({ jobs }) => jobs))
        if (this.parentsOf(id).some((state) => !this.isEnough(id, state))) this.early.push(id)
    }
    return reply
  }

  parentsOf(id: string): readonly (JobState | null)[] {
    const ids = originOf(this.jobs.get(id)?.metadata ?? null)?.parents ?? []
    return ids.length === 0 ? [] : this.read('job.states', { ids }).states
  }

  /** A parent that is no longer stored must have completed. */
  isEnough(id: string, parent: JobState | null): boolean {
    const policy = this.jobs.get(id)?.after?.onFailure
    return (
      parent === null || parent === 'completed' || (isTerminal(parent) && (policy === 'run' || policy === undefined))
    )
  }
}

async function addJobs(client: Holdfast, store: WatchedStore, random: SeededRandom): Promise<void> {
  const known = [...store.jobs.keys()].slice(-20)
  const isBad = (): boolean => random.chance(0.2)
  const onParentFailure = random.pick(POLICIES)
  if (known.length === 0 || random.chance(0.5)) {
    await client.enqueueMany([
      { job: task, input: isBad(), options: { after: ['left', 'right'], onParentFailure } },
      { job: task, input: isBad(), as: 'left', options: { after: 'root' } },
      { job: task, input: isBad(), as: 'right', options: { after: 'root', queue: 'other' } },
      { job: task, input: isBad(), as: 'root' },
    ])
  } else await client.enqueue(task, isBad(), { after: [random.pick(known), random.pick(known)], onParentFailure })
}

async function simulate(seed: number): Promise<WatchedStore> {
  const random = new SeededRandom(seed)
  const world = new World({ tieBreak: random.fork(), budget: 600_000 })
  const store = new WatchedStore(world)
  const begin = ({ process, backend }: Incarnation): void => {
    const options = { logger: pino({ level: 'silent' }), keepCompleted: seed % 2 === 0 ? 'forever' : 0 } as const
    const client = connectWith({ backend, clock: process, timers: process, random: random.fork(), options })
    const handler = handle(task, async (isBad) => {
      await new Promise<void>((resolve) => void process.set(resolve, 200))
      if (isBad) throw new Error('bad')
    })
    const startAgain = (): void => {
      const starting = client.worker({ handlers: [handler], queues: ['default', 'other'], poll: 500 })
      starting.catch(() => process.set(startAgain, 1_000))
    }
    startAgain()
    const own = random.fork()
    const add = (): void => {
      if (world.time >= FAULTY_MS) return
      addJobs(client, store, own).catch(() => undefined)
      process.set(add, own.integer(200, 3_000))
    }
    add()
  }
  await runCrowd({ world, store, random, faults: FAULTS, faultyMs: FAULTY_MS, calmMs: CALM_MS, begin })
  return store
}

async function check(seed: number): Promise<void> {
  const store = await simulate(seed)
  expect(store.failures).toEqual([])
  expect(store.early).toEqual([])
  const query = {
    queue: null,
    states: ['waiting', 'queued', 'scheduled', 'retry_wait', 'running'],
    type: null,
  } as const
  const left = store.read('job.list', { ...query, limit: 10_000, cursor: null }).jobs
  // With the `wait` policy, a job waits for its parent to be replayed, and so do its descendants.
  const isHeld = (id: string): boolean => {
    const parents = originOf(store.jobs.get(id)?.metadata ?? null)?.parents ?? []
    const states = store.parentsOf(id)
    const isWaiting = store.jobs.get(id)?.after?.onFailure === 'wait'
    return parents.some((parent, index) => {
      const state = states[index]
      return state === 'waiting' ? isHeld(parent) : isWaiting && (state === 'dlq' || state === 'cancelled')
    })
  }
  expect(
    left.filter(({ id, state }) => state !== 'waiting' || !isHeld(id)).map(({ id, state }) => [id, state]),
  ).toEqual([])
  const withParents = [...store.jobs.keys()].filter((id) => store.parentsOf(id).length > 0)
  expect(withParents.length).toBeGreaterThan(20)
}

test.each(seeds(40))('no job keeps waiting after all its parents have finished: seed %i', check)
