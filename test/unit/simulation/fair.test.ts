/** Simulates a fair queue with a backlog, with crashes, pauses, store outages and a faulty network. */
import { expect, test } from 'vitest'
import type { MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { connectWith } from '#dist/src/client/client.js'
import { delay } from '#dist/src/core/clock.js'
import type { JobDefinition, JobState } from '#dist/src/core/job.js'
import { handle } from '#dist/src/definitions/handler.js'
import { defineJob } from '#dist/src/definitions/job-definition.js'
import { retry } from '#dist/src/definitions/retry-policy.js'
import { seeds } from '../../support/seeds.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { World } from '../../support/simulation/virtual-time.ts'
import { type Incarnation, runCrowd } from './crowd.ts'
import { type Faults, SimulatedStore } from './faulty-backend.ts'

const FAULTY_MS = 30_000
const WEIGHTS = new Map<string | null, number>([['heavy', 3]])
/** Most jobs belong to `busy`. Null stands for the jobs without a key. */
const KEYS = ['busy', 'busy', 'busy', 'heavy', 'heavy', 'rare', null]

const FAULTS: Faults = {
  ...{ delayMs: 20, late: 0.03, lateMs: 3_000, loseRequest: 0.005, refuse: 0.02 },
  ...{ cutReply: 0.05, loseReply: 0.005, duplicate: 0.1, dropHints: 0.2 },
}

const task = defineJob<null>('task', { retry: retry.fixed(100, 200), maxCrashes: 100 })

/** Checks each claim against the jobs that were ready both before and after it. */
class FairStore extends SimulatedStore {
  readonly problems = new Set<string>()
  readonly #jobs = new Map<string, JobDefinition>()
  readonly #tokens = new Set<string>()
  /** For each key with ready jobs, the keys that were served since its own last turn. */
  readonly #passedBy = new Map<string | null, (string | null)[]>()

  override execute<T extends MessageType>(
    type: T,
    request: Request<T>,
    from: { origin: string; copy: number },
  ): Reply<T> {
    const readyBefore = new Set(this.jobsIn('queued'))
    const reply = super.execute(type, request, from)
    if (type === 'job.enqueue') for (const job of (request as Request<'job.enqueue'>).jobs) this.#jobs.set(job.id, job)
    const ready = this.jobsIn('queued').filter((job) => readyBefore.has(job))
    for (const key of this.#passedBy.keys())
      if (!ready.some(({ concurrencyKey }) => concurrencyKey === key)) this.#passedBy.delete(key)
    if ('claimResults' in reply)
      for (const { id, token } of reply.claimResults.flatMap(({ jobs }) => jobs)) {
        // A resent claim returns the same jobs again.
        if (!this.#tokens.has(`${id} ${token}`)) this.#checkClaim(this.#jobs.get(id) as JobDefinition, ready)
        this.#tokens.add(`${id} ${token}`)
      }
    return reply
  }

  jobsIn(state: JobState): JobDefinition[] {
    const { states } = this.read('job.states', { ids: [...this.#jobs.keys()] })
    return [...this.#jobs.values()].filter((_, index) => states[index] === state)
  }

  #checkClaim({ id, concurrencyKey: key, priority }: JobDefinition, ready: readonly JobDefinition[]): void {
    if (ready.some((job) => job.concurrencyKey === key && job.priority > priority))
      this.problems.add(`${id} was claimed before a job of the same key with a higher priority`)
    this.#passedBy.delete(key)
    for (const other of new Set(ready.map(({ concurrencyKey }) => concurrencyKey))) {
      if (other === key) continue
      const served = [...(this.#passedBy.get(other) ?? []), key]
      this.#passedBy.set(other, served)
      this.count('contested claim')
      const turns = served.filter((each) => each === key).length
      if (turns > (WEIGHTS.get(key) ?? 1)) this.problems.add(`${key} started ${turns} jobs while ${other} waited`)
    }
  }
}

async function check(seed: number): Promise<void> {
  const random = new SeededRandom(seed)
  const world = new World({ tieBreak: random.fork(), budget: 600_000 })
  const store = new FairStore(world)
  store.read('queue.policy', { changes: [{ queue: 'default', fair: true }] })
  store.read('key.change', { queue: 'default', changes: [{ key: 'heavy', weight: WEIGHTS.get('heavy') ?? 1 }] })
  const begin = ({ process, backend }: Incarnation): void => {
    const options = { logger: silent, callDeadline: 2_000 }
    const client = connectWith({ backend, clock: process, timers: process, random: random.fork(), options })
    const produce = (): void => {
      if (world.time > FAULTY_MS) return
      const concurrencyKey = KEYS[random.integer(0, KEYS.length - 1)] ?? null
      for (let left = random.integer(1, 5); left > 0; left--)
        client.enqueue(task, null, { concurrencyKey, priority: random.integer(0, 2) }).catch(() => {})
      process.set(produce, random.integer(0, 3_000))
    }
    const handler = handle(task, async () => {
      await delay(random.integer(0, 2_000), process)
      if (random.chance(0.2)) throw new Error('temporary failure')
    })
    const work = (): void =>
      void client
        .worker({ handlers: [handler], poll: 2_000, lease: 5_000, concurrency: 2 })
        .catch(() => process.set(work, 1_000))
    work()
    produce()
  }
  await runCrowd({ world, store, random, faults: FAULTS, faultyMs: FAULTY_MS, calmMs: 90_000, begin })
  expect([store.failures, [...store.problems], store.jobsIn('queued')]).toEqual([[], [], []])
  expect(store.counts.get('contested claim')).toBeGreaterThan(0)
}

test.each(seeds(4))('each key is served within one round, in the order of its priorities: seed %i', check)
