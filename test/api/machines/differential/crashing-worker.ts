/** A real worker on a memory store in virtual time. Its process is killed at each write, and then replaced. */

import type { Holdfast } from 'holdfast'
import type { Backend } from '#dist/src/backends/backend.js'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import type { MessageType, Reply, Request, StoredJob } from '#dist/src/backends/protocol/index.js'
import { openClient } from '#dist/src/client/client.js'
import type { JobState } from '#dist/src/core/job.js'
import type { InlineHandler } from '#dist/src/definitions/handler.js'
import { over } from '../../../support/faulty-backend.ts'
import { silent } from '../../../support/silent.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { type VirtualProcess, World } from '../../../support/simulation/virtual-time.ts'

/** `after` means that the store applies the write, and the worker never receives the reply. */
export type CrashMode = 'never' | 'before' | 'after'

const LEASE_MS = 5_000
const POLL_MS = 1_000
const ROUNDS_MAX = 200
const READS = /\.(get|list|states|history|steps|kinds|stats|due)$/
const JOB_IDS = /\b[0-9A-HJKMNP-TV-Z]{26}\b/g
const UNFINISHED: readonly JobState[] = ['waiting', 'scheduled', 'queued', 'running', 'retry_wait']

/** Returns the kind and the job of each change that a call makes. */
function writesOf(type: MessageType, request: object, reply?: object): readonly (readonly [string, string])[] {
  if (READS.test(type)) return []
  if (type !== 'job.ackAndClaim') return (JSON.stringify(request).match(JOB_IDS) ?? []).map((id) => [type, id])
  const claimed = (reply as Reply<typeof type> | undefined)?.claimResults.flatMap(({ jobs }) => jobs) ?? []
  const { acks } = request as Request<typeof type>
  return [...acks.map(({ kind, id }) => [kind, id] as const), ...claimed.map(({ id }) => ['claim', id] as const)]
}

export class CrashingWorker {
  readonly world = new World()
  /** A client that never crashes. */
  readonly client: Promise<Holdfast>
  private readonly random = new SeededRandom(1)
  private readonly clock = this.world.process('store')
  private readonly store = new MemoryBackend('', {
    clock: this.clock,
    random: this.random,
    namespace: 'test',
    warn: () => {},
    openDeadlineMs: 0,
  })
  /** The repetition of a write succeeds, so that the worker makes progress. */
  private readonly crashedWrites = new Set<string>()

  constructor(
    private readonly handlers: readonly InlineHandler<unknown>[],
    private readonly mode: CrashMode,
    private readonly count: (event: string) => void,
  ) {
    this.client = this.connect(this.clock, this.store)
    this.startProcess()
  }

  /** Runs until no job is due within `horizonMs`. */
  async runUntilIdle(horizonMs: number): Promise<void> {
    for (let round = 0; ; round += 1) {
      await this.world.run(this.world.time + (this.mode === 'never' ? POLL_MS : 10 * LEASE_MS))
      const job = await this.findJobDueBy(this.clock.now() + horizonMs)
      if (job === undefined) return
      if (round < ROUNDS_MAX) continue
      const { logs } = await this.store.call('job.logs', { queries: [{ id: job.id, after: null, limit: 1 }] })
      throw new Error(`a job of ${job.type} never finished: ${job.lastFailure?.message ?? logs[0]?.[0]?.text}`)
    }
  }

  private async findJobDueBy(time: number): Promise<StoredJob | undefined> {
    const query = { queue: null, type: null, states: UNFINISHED, limit: 100_000, cursor: null }
    const { jobs } = await this.store.call('job.list', query)
    return jobs.find(({ state, runAt }) => state === 'running' || runAt <= time)
  }

  private connect(process: VirtualProcess, backend: Backend): Promise<Holdfast> {
    const options = { logger: silent, keepCompleted: 0 }
    return openClient({ backend, clock: process, timers: process, random: this.random.fork(), options })
  }

  private startProcess(): void {
    const process = this.world.process('worker')
    const subscriptions: { stop(): void }[] = []
    const crashAt = (writes: ReturnType<typeof writesOf>): void => {
      const fresh = writes.filter((write) => !this.crashedWrites.has(write.join()))
      if (fresh.length === 0 || process.isKilled) return
      for (const write of fresh) {
        this.crashedWrites.add(write.join())
        this.count(`crash at ${write[0]}`)
      }
      this.count('killed worker')
      process.kill()
      for (const subscription of subscriptions) subscription.stop()
      this.world.after(LEASE_MS, () => this.startProcess())
    }
    const backend = over(this.store, {
      call: async (type, request) => {
        if (this.mode === 'before') crashAt(writesOf(type, request))
        if (process.isKilled) return new Promise<never>(() => {})
        const reply = await this.store.call(type, request)
        if (this.mode === 'after') crashAt(writesOf(type, request, reply))
        return process.isKilled ? new Promise<never>(() => {}) : reply
      },
      subscribe: (...given) => {
        const subscription = this.store.subscribe(...given)
        subscriptions.push(subscription)
        return subscription
      },
    })
    void this.connect(process, backend).then((hf) =>
      hf.worker({ handlers: this.handlers, concurrency: 1_000, lease: LEASE_MS, poll: 10 * POLL_MS }),
    )
  }
}
