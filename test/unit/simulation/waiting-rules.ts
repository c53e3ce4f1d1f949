/**
 * Checks two rules for the waiting jobs of a simulation:
 *
 * - `wake-up`: if a worker could run a job, the job starts without a poll.
 * - `reason`: if a due job does not start, `explain` gives the true reasons.
 *
 * The checker stops virtual time at intervals, and derives from the stored jobs, limits and leases why each due job
 * waits. It adds no events to the simulation. Call `run` only while no faults occur, because faults lose wake-ups.
 */
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import type { StoredJob, Topic } from '#dist/src/backends/protocol/index.js'
import { connectWith } from '#dist/src/client/client.js'
import type { Explanation } from '#dist/src/observe/explain/explain.js'
import { partitionsBefore } from '#dist/src/partitions/partition.js'
import { over } from '../../support/faulty-backend.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { storeOptions } from '../../support/store-options.ts'
import type { Violation } from './checkers.ts'
import { HEARTBEAT_GAP_MS } from './failing-workers.ts'
import type { SimulatedStore } from './faulty-backend.ts'

const LOOK_MS = 125
/** Covers the head start of a partition's owner, and the pacing of calls. */
const PROMPT_MS = 125
/** A hand-over takes an ack, a hint and two claims. */
const TRIPS = 8
const STORED_REASONS = ['paused', 'key_paused', 'behind_head', 'limit', 'rate', 'key_limit', 'key_rate']
const WORKER_REASONS = ['busy', 'no_worker', 'no_handler']

export type Explain = (id: string) => Promise<Pick<Explanation, 'blockers' | 'summary'> | null>

/** Returns the `explain` of a client that reads the store without a network, while time stands still. */
export function explainerOf(store: SimulatedStore): Explain {
  const { clock } = store
  const call = async (type, request) => store.read(type, request)
  const backend = over(new MemoryBackend('', storeOptions('default', { clock })), { call })
  const timers = { set: () => null, clear: () => {}, defer: queueMicrotask }
  const client = connectWith({ backend, clock, timers, random: new SeededRandom(1), options: { logger: silent } })
  return (id) => client.explain(id)
}

export class WaitingRules {
  readonly violations: Violation[] = []
  readonly #store: SimulatedStore
  readonly #boundMs: number
  #explain: Explain | undefined
  /** When each situation of the last look was first seen. */
  #since = new Map<string, number>()
  /** One job stands for all jobs with the same state and reasons, because `explain` is costly. */
  readonly #explained = new Set<string>()

  /** `latencyMs` is the longest trip of a message. */
  constructor(store: SimulatedStore, latencyMs: number, explain?: Explain) {
    this.#store = store
    this.#boundMs = PROMPT_MS + TRIPS * latencyMs
    this.#explain = explain
  }

  /** Replaces `World.run`. The checks begin at `fromMs`. */
  async run(untilMs: number, fromMs = 0): Promise<void> {
    const { world } = this.#store
    while (world.time < untilMs) {
      await world.run(Math.min(untilMs, Math.max(fromMs, world.time + LOOK_MS)))
      if (world.time >= fromMs && this.violations.length === 0) await this.#look()
    }
  }

  async #look(): Promise<void> {
    const store = this.#store
    const before = this.#since
    this.#since = new Map()
    const ageOf = (...situation: unknown[]): number => {
      const since = before.get(situation.join()) ?? store.world.time
      this.#since.set(situation.join(), since)
      return store.world.time - since
    }
    const now = store.clock.now()
    const due = this.#jobsIn('queued', 'scheduled', 'retry_wait').filter(
      ({ state, runAt, deadlineAt }) => (state === 'queued' || runAt <= now) && (deadlineAt ?? Infinity) > now,
    )
    if (due.length === 0) return
    const running = this.#jobsIn('running')
    const workers = store.liveWorkers().map((worker) => {
      const jobs = running.filter(({ workerId }) => workerId === worker.id)
      // A process that runs a suspected poison job may stop claiming.
      const isFree = jobs.length < worker.concurrency && running.every(({ crashes }) => crashes === 0)
      return { ...worker, isFree, steadyMs: ageOf(worker.id, store.lastJobAt.get(worker.id)) }
    })
    const reasonsOf = this.#readLimits(due, running)
    for (const job of due) {
      const reasons = reasonsOf(job)
      const free = workers.filter(
        ({ id, isFree, queues, types }) =>
          isFree &&
          queues.includes(job.queue) &&
          types.includes(job.type) &&
          !store.failingWorkers.mayLeave(id, job, store.world.time),
      )
      // A worker that starts or ends other jobs between two looks is not idle.
      const idleMs = Math.max(0, ...free.map(({ steadyMs }) => steadyMs))
      const waitedMs = ageOf(job.id, job.leaseEpoch, reasons, free.length > 0, store.lastStartAt.get(job.queue))
      if (reasons.length === 0 && Math.min(idleMs, waitedMs) > this.#boundMs)
        this.#report('wake-up', job, `has been runnable for ${waitedMs} ms beside ${free.map(({ id }) => id)}`)
      // `explain` knows the slots of a worker from its heartbeat.
      if (waitedMs > 0) await this.#checkReasons(job, reasons, idleMs > HEARTBEAT_GAP_MS)
    }
  }

  #jobsIn(...states: StoredJob['state'][]): readonly StoredJob[] {
    return this.#store.read('job.list', { queue: null, states, type: null, limit: 1_000, cursor: null }).jobs
  }

  /** Returns a function that lists the `STORED_REASONS` that apply to a job. */
  #readLimits(due: readonly StoredJob[], running: readonly StoredJob[]): (job: StoredJob) => readonly string[] {
    const store = this.#store
    const queues = [...new Set(due.map(({ queue }) => queue))]
    const { policies, usage } = store.read('queue.policy', { changes: [], usage: queues })
    const { topics } = store.read('topic.describe', { changes: [], backlogs: queues })
    return ({ id, queue, concurrencyKey, partition }) => {
      const policy = policies.find((each) => each.queue === queue)
      const inQueue = running.filter((each) => each.queue === queue)
      const withKey = inQueue.filter((each) => concurrencyKey !== null && each.concurrencyKey === concurrencyKey)
      const keys = concurrencyKey === null || partition !== null ? [] : [concurrencyKey]
      const [key] = keys.length === 0 ? [] : store.read('key.list', { queue, keys, limit: 1, cursor: null }).keys
      const topic = topics.find((each) => each.topic === queue)
      const isBehind = topic !== undefined && isBehindHead(id, topic)
      const applies = {
        paused: policy?.paused,
        key_paused: key?.pause,
        behind_head: isBehind,
        // Limits do not matter until the job is the head of its partition.
        ...(!isBehind && {
          limit: inQueue.length >= (policy?.maxInFlight ?? Infinity),
          rate: usage[queues.indexOf(queue)]?.tokens === 0,
          key_limit: withKey.length >= (key?.override?.maxInFlight ?? policy?.maxPerKey ?? Infinity),
          key_rate: key?.blockedBy === 'rate',
        }),
      }
      return STORED_REASONS.filter((reason) => applies[reason])
    }
  }

  async #checkReasons(job: StoredJob, reasons: readonly string[], hasIdleWorker: boolean): Promise<void> {
    const situation = [job.queue, job.state, reasons, hasIdleWorker].join()
    if (this.#explained.has(situation)) return
    this.#explained.add(situation)
    this.#explain ??= explainerOf(this.#store)
    const { blockers = [], summary = 'nothing' } = (await this.#explain(job.id)) ?? {}
    const checked = hasIdleWorker ? [...STORED_REASONS, ...WORKER_REASONS] : STORED_REASONS
    const given = checked.filter((reason) => blockers.some(({ kind }) => kind === reason))
    for (const reason of reasons) this.#store.count(`explained ${reason}`)
    if (given.join() !== reasons.join())
      this.#report('reason', job, `waits for [${reasons}], but explain gives [${given}]: ${summary}`)
  }

  #report(invariant: string, { id, state }: StoredJob, message: string): void {
    this.violations.push({ invariant, job: id, at: this.#store.world.time, message: `a ${state} job ${message}` })
  }
}

/** After a resize, the head of a new partition also waits for the old partitions that had its keys. */
function isBehindHead(id: string, { backlogs = [], partitions: count, partitionsBefore: before }: Topic): boolean {
  const own = backlogs.find(({ head }) => head.id === id)
  if (own === undefined) return true
  const earlier = own.isOld || before === null ? [] : partitionsBefore(own.partition, { before, count })
  return backlogs.some(({ isOld, partition }) => isOld && earlier.includes(partition))
}
