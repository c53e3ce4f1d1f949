/** Simulates debounced enqueues with crashes, pauses and a network that delays, loses and duplicates requests. */
import { expect, test } from 'vitest'
import type { MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { connectWith } from '#dist/src/client/client.js'
import { isTerminal } from '#dist/src/core/job.js'
import { handle } from '#dist/src/definitions/handler.js'
import { defineJob } from '#dist/src/definitions/job-definition.js'
import { retry } from '#dist/src/definitions/retry-policy.js'
import { seeds } from '../../support/seeds.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { World } from '../../support/simulation/virtual-time.ts'
import { type Incarnation, runCrowd } from './crowd.ts'
import { type Faults, SimulatedStore } from './faulty-backend.ts'

// Guarantees: U3.

const FAULTY_MS = 120_000
const KEYS = ['a', 'b', 'c']

const FAULTS: Faults = {
  ...{ delayMs: 20, late: 0.03, lateMs: 5_000, loseRequest: 0.01, refuse: 0.02 },
  ...{ cutReply: 0.05, loseReply: 0.02, duplicate: 0.1, dropHints: 0.2 },
}

/** `number` increases over all enqueues of a run. */
interface Trigger {
  readonly key: string
  readonly sender: string
  readonly number: number
}

const reindex = defineJob<Trigger>('reindex', {
  debounce: { key: ({ key }) => key, wait: 500, maxWait: 3_000 },
  retry: retry.fixed(100, 200),
  maxCrashes: 100,
})

/** Checks the jobs of each key after every message. */
class WatchedStore extends SimulatedStore {
  readonly problems: string[] = []
  /** For each key, the greatest `sent` at which one of its jobs was first claimed. */
  readonly startedAfter = new Map<string, number>()
  sent = 0
  private readonly inputs = new Map<string, Trigger>()
  private readonly started = new Map<string, string>()

  override execute<T extends MessageType>(
    type: T,
    request: Request<T>,
    from: { origin: string; copy: number },
  ): Reply<T> {
    const reply = super.execute(type, request, from)
    if (type === 'job.enqueue') for (const key of KEYS) this.checkInputs(key)
    if ('claimResults' in reply)
      for (const { id, payload } of reply.claimResults.flatMap(({ jobs }) => jobs))
        this.checkStart(id, JSON.parse(String(payload)))
    return reply
  }

  holdersOf(key: string): readonly string[] {
    return this.read('job.keyHolders', { queue: 'default', type: 'reindex', key }).ids
  }

  private checkInputs(key: string): void {
    for (const job of this.read('job.get', { ids: this.holdersOf(key) }).jobs) {
      if (job === null) continue
      const input: Trigger = JSON.parse(String(job.payload))
      const before = this.inputs.get(job.id)
      if (before?.sender === input.sender && before.number > input.number)
        this.problems.push(`input ${input.number} overwrote the newer input ${before.number}`)
      this.inputs.set(job.id, input)
    }
  }

  private checkStart(id: string, { key }: Trigger): void {
    const previous = this.started.get(key)
    if (previous === id) return
    const [state = null] = previous === undefined ? [] : this.read('job.states', { ids: [previous] }).states
    if (state !== null && !isTerminal(state)) this.problems.push(`${id} started while ${previous} was ${state}`)
    this.started.set(key, id)
    this.startedAfter.set(key, this.sent)
  }
}

async function check(seed: number): Promise<void> {
  const random = new SeededRandom(seed)
  const world = new World({ tieBreak: random.fork(), budget: 600_000 })
  const store = new WatchedStore(world)
  const lastAccepted = new Map<string, number>()
  let followUps = 0
  let senders = 0
  const begin = ({ process, backend }: Incarnation): void => {
    const options = { logger: silent, callDeadline: 2_000 }
    const client = connectWith({ backend, clock: process, timers: process, random: random.fork(), options })
    const sender = `sender ${++senders}`
    const produce = (): void => {
      if (world.time > FAULTY_MS) return
      const input = { key: random.pick(KEYS), sender, number: ++store.sent }
      const record = ({ state }: { readonly state: string }): void => {
        lastAccepted.set(input.key, Math.max(input.number, lastAccepted.get(input.key) ?? 0))
        if (state === 'waiting') followUps += 1
      }
      client.enqueue(reindex, input).then(record, () => {})
      process.set(produce, random.integer(0, 1_000))
    }
    const handler = handle(reindex, async () => {
      await new Promise<void>((resolve) => void process.set(resolve, random.integer(0, 2_000)))
      if (random.chance(0.2)) throw new Error('temporary failure')
    })
    const work = (): void =>
      void client.worker({ handlers: [handler], poll: 500, lease: 5_000 }).catch(() => process.set(work, 1_000))
    work()
    produce()
  }
  await runCrowd({ world, store, random, faults: FAULTS, faultyMs: FAULTY_MS, calmMs: 90_000, begin })
  expect([store.failures, store.problems, KEYS.flatMap((key) => store.holdersOf(key))]).toEqual([[], [], []])
  expect(followUps).toBeGreaterThan(0)
  for (const key of KEYS) expect(store.startedAfter.get(key), key).toBeGreaterThanOrEqual(lastAccepted.get(key) ?? 1)
}

test.each(seeds(8))('no trigger is lost, no jobs overlap and no key is left: seed %i', check)
