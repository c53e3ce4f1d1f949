/**
 * Decides how long to postpone the jobs of entities that this worker cannot run now.
 *
 * The worker that postpones a message knows its due time best, so it would claim the message again before any other.
 * If a live worker has a newer definition, this worker therefore releases the message without a delay, and does not
 * claim that entity's jobs for a while.
 */

import type { ClaimedJob, PublishedEntity, StoredWorker } from '../../../backends/protocol/index.ts'
import type { JobId } from '../../../core/job.ts'
import { DEFAULTS } from '../../../core/options/config.ts'
import { batchesOf } from '../../../core/values/chunks.ts'
import { mayRun } from '../../../core/worker-handlers.ts'
import type { AnyEntity } from '../../../definitions/entity.ts'
import type { Handler } from '../../../definitions/handler.ts'
import { type ChartSource, countPart, type MissingPart } from '../../../rules/entities/machine-chart.ts'
import { unpackChart } from '../../../rules/entities/packed-chart.ts'
import type { ActorServices } from '../../kernel/backend-actor.ts'
import type { MeterSwitch } from '../../kernel/meter.ts'

const DELAY_MIN_MS = 1_000
const DELAY_MAX_MS = 60_000
/** Postponed messages become due this far apart, so that many blocked entities do not keep the worker busy. */
const SPACING_MS = 10
/** Longer than the default poll interval of an idle worker, in case its wake-up is lost. */
const HAND_OVER_MS = 3_000
/** Shorter than any delay, so that a message that returns is compared with a new list. */
const WORKER_LIST_MS = 500
/** A large fleet reads the list less often, so that the traffic per worker does not grow with the fleet. */
const WORKER_LIST_MS_PER_WORKER = 20
const REMEMBERED_MAX = 100_000
const PROMOTE_BATCH_SIZE = 100

const keyOf = ({ queue, type }: Pick<ClaimedJob, 'queue' | 'type'>): string => `${queue}/${type}`

type IsAble = (definition: PublishedEntity) => boolean

/** Selects the definitions of at least `version`, and the machines of this worker's version that have `missing`. */
export function ableDefinitions(own: AnyEntity & Partial<ChartSource>, version: number, missing?: MissingPart): IsAble {
  if (missing === undefined) return (other) => other.version >= version
  const ownCount = countPart(own.toChart?.() ?? [], missing)
  // A fleet has many workers, but few charts.
  const counts = new Map<string, number>()
  return ({ version: otherVersion, chart }) => {
    if (otherVersion !== own.version || typeof chart !== 'string') return otherVersion >= version
    const count = counts.get(chart) ?? countPart(unpackChart(chart) ?? [], missing)
    counts.set(chart, count)
    return count > ownCount
  }
}

const canHandle = (worker: StoredWorker, job: ClaimedJob, isAble: IsAble): boolean =>
  !worker.isStopping &&
  !worker.isPaused &&
  mayRun(worker, job) &&
  (worker.definitions ?? []).some(
    ({ type, entity }) => type === job.type && entity?.queue === job.queue && isAble(entity),
  )

/** Times are on the monotonic clock, and maps are keyed by `keyOf`. */
export class Postponements {
  readonly #handedOverUntil = new Map<string, number>()
  /** The due times of the messages that found no newer worker, earliest first. */
  readonly #delayed = new Map<string, Map<JobId, number>>()
  #lastDueAt = Number.NEGATIVE_INFINITY
  #workers: Promise<readonly StoredWorker[]> = Promise.resolve([])
  #listMs = WORKER_LIST_MS
  #listedAt = Number.NEGATIVE_INFINITY

  constructor(private readonly services: ActorServices & { readonly meter: MeterSwitch }) {}

  nextDelay(): number {
    const now = this.services.clock.monotonic()
    this.#lastDueAt = Math.min(now + DELAY_MAX_MS, Math.max(now + DELAY_MIN_MS, this.#lastDueAt + SPACING_MS))
    return Math.round(this.#lastDueAt - now)
  }

  /** `isAble` selects the definitions that may handle the message. It is null if the definition is not the cause. */
  async delayFor(job: ClaimedJob, isAble: IsAble | null): Promise<number> {
    const { clock, meter } = this.services
    meter.on?.messagePostponed?.(job)
    if (isAble === null) return this.nextDelay()
    if (!(await this.#liveWorkers()).some((worker) => canHandle(worker, job, isAble))) return this.#delay(job)
    this.#handedOverUntil.set(keyOf(job), clock.monotonic() + HAND_OVER_MS)
    // After a failure, those messages are still due at their own time.
    await this.#promoteDelayed(keyOf(job)).catch(() => undefined)
    return 0
  }

  get isHandingOver(): boolean {
    if (this.#handedOverUntil.size === 0) return false
    const now = this.services.clock.monotonic()
    for (const [key, until] of this.#handedOverUntil) if (until <= now) this.#handedOverUntil.delete(key)
    return this.#handedOverUntil.size > 0
  }

  /** Drops the handlers whose jobs are left to a newer worker at the moment. */
  claimable(handlers: readonly Handler<unknown>[]): readonly Handler<unknown>[] {
    return this.isHandingOver
      ? handlers.filter(({ contract }) => !this.#handedOverUntil.has(keyOf(contract)))
      : handlers
  }

  #liveWorkers(): Promise<readonly StoredWorker[]> {
    const { backend, clock } = this.services
    if (clock.monotonic() - this.#listedAt < this.#listMs) return this.#workers
    this.#listedAt = clock.monotonic()
    const request = { forgetAfterMs: DEFAULTS.workerLiveMs, limit: DEFAULTS.workerListMax }
    this.#workers = backend.ask('worker.list', request).then(
      ({ workers }) => {
        this.#listMs = Math.max(WORKER_LIST_MS, WORKER_LIST_MS_PER_WORKER * workers.length)
        return workers
      },
      () => [],
    )
    return this.#workers
  }

  #delay(job: ClaimedJob): number {
    const delayMs = this.nextDelay()
    const now = this.services.clock.monotonic()
    const delayed = this.#delayed.get(keyOf(job)) ?? new Map<JobId, number>()
    this.#delayed.set(keyOf(job), delayed)
    for (const [id, dueAt] of delayed) {
      if (dueAt > now) break
      delayed.delete(id)
    }
    if (delayed.size < REMEMBERED_MAX) delayed.set(job.id, now + delayMs)
    return delayMs
  }

  async #promoteDelayed(key: string): Promise<void> {
    const { backend, clock } = this.services
    const delayed = [...(this.#delayed.get(key) ?? [])]
    if (this.#delayed.delete(key) && this.#delayed.size === 0) this.#lastDueAt = Number.NEGATIVE_INFINITY
    for (const batch of batchesOf(delayed, PROMOTE_BATCH_SIZE)) {
      const queries = batch.map(([id]) => ({ id, after: 0 }))
      const { jobs } = await backend.ask('job.steps', { queries, headsOnly: true })
      // Promoting a job with steps could end its sleep.
      const withoutSteps = batch.filter((_, index) => jobs[index]?.steps.length === 0 && !jobs[index].more)
      // A message that is due soon may have run by the time of this call, and may then wait for a retry.
      const ids = withoutSteps.flatMap(([id, dueAt]) => (dueAt > clock.monotonic() + DELAY_MIN_MS ? id : []))
      if (ids.length > 0) await backend.ask('job.promote', { ids })
    }
  }
}
