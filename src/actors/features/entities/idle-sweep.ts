/**
 * Applies `idle` to entities that have handled no message since the option was set or shortened. One worker per kind
 * reads the headers in pages, and sends a check to each entity that lacks its idle timer. A repeated check is harmless.
 */

import type { ListedEntity, Reply } from '../../../backends/protocol/index.ts'
import { delay, type TimerHandle } from '../../../core/clock.ts'
import type { JobDefinition, JobId } from '../../../core/job.ts'
import { DEFAULTS } from '../../../core/options/config.ts'
import { warnOfError } from '../../../core/telemetry.ts'
import { batchesOf } from '../../../core/values/chunks.ts'
import { mayRun } from '../../../core/worker-handlers.ts'
import type { AnyEntity } from '../../../definitions/entity.ts'
import { outgoingMessage } from '../../../rules/entities/exchange.ts'
import { IDLE_TIMER, parseHeader } from '../../../rules/entities/header.ts'
import { IDLE_CHECK, missingIdleTime } from '../../../rules/entities/idle.ts'
import { listWorkers } from '../../kernel/store-reads.ts'
import type { ServiceHost } from '../../worker-service.ts'
import type { PrepareMessage } from './commit.ts'

/** Lets workers that start together see each other's heartbeats. */
const START_DELAY_MS = 1_000
const RETRY_MS = 60_000
/** The interval after a sweep that had nothing to do. */
const REPEAT_MS = 3_600_000
/** The least rest after a sweep has read all entities, so that the cost per hour has a limit. */
const REPEAT_MS_PER_PAGE = 60_000
const PAGE_SIZE = 500
/** At most this many checks are ahead of the application's jobs. */
const BATCH_SIZE = 100
const BACKLOG_POLL_MS = { first: 20, max: 5_000 }

export class IdleSweep {
  #timer: TimerHandle | null = null
  #isStopped = false
  /** The number of pages that the last run has read, or 0 if it has not reached the last one. */
  #pageCount = 0

  constructor(
    private readonly host: ServiceHost,
    private readonly entity: AnyEntity,
    private readonly prepare: PrepareMessage,
  ) {}

  start(delayMs = START_DELAY_MS): void {
    if (this.#isStopped || this.host.isOneShot) return
    // A blocked entity lacks its timer in every sweep, although its check is already queued.
    const sweep = async (): Promise<void> =>
      this.start(Math.max((await this.run()) ? REPEAT_MS : RETRY_MS, this.#pageCount * REPEAT_MS_PER_PAGE))
    this.#timer = this.host.env.timers.set(() => void sweep(), delayMs, true)
  }

  stop(): void {
    this.#isStopped = true
    if (this.#timer !== null) this.host.env.timers.clear(this.#timer)
  }

  /** Returns true if this worker has found that no entity lacks its timer. Never rejects. */
  async run(): Promise<boolean> {
    this.#pageCount = 0
    try {
      return (await this.#isResponsible()) && (await this.#sweep())
    } catch (error) {
      if (!this.#isStopped) warnOfError(this.host.env.warn, error, 'could not check for idle entities; will retry')
      return false
    }
  }

  /** The worker with the lowest id sweeps. None does while a deployment leaves it open which `idle` is wanted. */
  async #isResponsible(): Promise<boolean> {
    const { job, idleMs } = this.entity
    if (this.host.dispatcher.isPaused) return false
    if (this.host.fleet.peers.some(({ id }) => id < this.host.env.workerId)) return false
    const { workers } = await listWorkers(this.host.env.backend, DEFAULTS.workerLiveMs)
    return workers.every((worker) => {
      if (worker.isStopping || worker.id === this.host.env.workerId || !mayRun(worker, job)) return true
      const other = worker.definitions?.find(({ type, entity }) => type === job.type && entity?.queue === job.queue)
      return (
        other === undefined ||
        (other.entity?.idleMs === idleMs && (worker.isPaused || worker.id > this.host.env.workerId))
      )
    })
  }

  async #sweep(): Promise<boolean> {
    const { backend, timers } = this.host.env
    const { job, idleMs } = this.entity
    const query = { queue: job.queue, name: job.type, prefix: '', limit: PAGE_SIZE }
    const { nowMs } = await backend.ask('store.health', {})
    let pageCount = 0
    let isComplete = true
    let after: string | null = null
    do {
      const { entities }: Reply<'entity.list'> = await backend.ask('entity.list', { ...query, after })
      pageCount += 1
      const lacking = entities.filter(({ header }) => missingIdleTime(parseHeader(header), idleMs, nowMs) !== null)
      isComplete &&= lacking.length === 0
      for (const batch of batchesOf(lacking, BATCH_SIZE)) if (!(await this.#sendChecks(batch))) return false
      after = entities[PAGE_SIZE - 1]?.key ?? null
      // A store in this process replies without yielding to the event loop.
      await new Promise<void>((resolve) => timers.defer(resolve))
    } while (after !== null && !this.#isStopped)
    this.#pageCount = pageCount
    return isComplete
  }

  /** Returns false if the rest must wait for the next sweep. */
  async #sendChecks(records: readonly ListedEntity[]): Promise<boolean> {
    const allowed = records.slice(0, await this.#enqueueAllowance())
    if (this.#isStopped || allowed.length === 0) return false
    const jobs = allowed.map((record) => this.#checkFor(record))
    const { results } = await this.host.env.backend.ask('job.enqueue', { jobs })
    if (!this.host.isOneShot) await this.#untilClaimed(results.map(({ id }) => id))
    return allowed.length === records.length
  }

  /** Leaves half of the burst of an `enqueueRate` to the application. */
  async #enqueueAllowance(): Promise<number> {
    const { queue } = this.entity.job
    const { policies, usage } = await this.host.env.backend.ask('queue.policy', { changes: [], usage: [queue] })
    const rate = policies.find((policy) => policy.queue === queue)?.enqueueRate
    return rate ? Math.max(0, Math.floor(usage[0]?.enqueueTokens ?? 0) - Math.floor(rate.burst / 2)) : BATCH_SIZE
  }

  #checkFor({ key, writtenBy }: ListedEntity): JobDefinition {
    const message = outgoingMessage(this.entity, key, IDLE_TIMER, '')
    // A paused concurrency key would stall the sweep.
    const check = { ...message, address: { ...message.address, timer: IDLE_CHECK }, concurrencyKey: null }
    // The unique key keeps checks from piling up behind a message that blocks its entity.
    return { ...this.prepare(check, true), deduplication: { kind: 'unique', key: writtenBy } }
  }

  async #untilClaimed(ids: readonly JobId[]): Promise<void> {
    const { backend, timers } = this.host.env
    for (let waitMs = BACKLOG_POLL_MS.first; !this.#isStopped; waitMs = Math.min(2 * waitMs, BACKLOG_POLL_MS.max)) {
      if (!(await backend.ask('job.states', { ids })).states.includes('queued')) return
      await delay(waitMs, timers, true)
    }
  }
}

export const idleSweepsOf = (host: ServiceHost, prepare: PrepareMessage): readonly IdleSweep[] =>
  host.env.handlers
    .values()
    .flatMap(({ entity }) =>
      entity?.idleMs && host.queues.includes(entity.job.queue) ? [new IdleSweep(host, entity, prepare)] : [],
    )
