/**
 * Detects that every slot of a worker runs an inline handler that waits for another job. If those jobs need a slot of
 * the same worker, it is deadlocked. So is a handler that waits for a later job of its own sequence.
 * The same applies with free slots, if the waiting handlers hold the resources that the awaited jobs need.
 * Checks run only while the process has a pending wait.
 */

import type { JobActor } from '../actors/attempt/job-actor.ts'
import { markHandler, type ResultWaits } from '../actors/attempt/result-waits.ts'
import type { Dispatcher } from '../actors/dispatch/dispatcher.ts'
import type { Admission } from '../actors/features/admission/admission.ts'
import { WITHOUT_VALUES } from '../actors/kernel/job-reads.ts'
import { readStates } from '../actors/kernel/store-reads.ts'
import type { WorkerService } from '../actors/worker-service.ts'
import { queueOf } from '../backends/shared/retention.ts'
import type { TimerHandle } from '../core/clock.ts'
import type { JobId } from '../core/job.ts'
import { warnOnce } from '../core/warnings.ts'
import type { Engine, WorkerSettings } from './engine.ts'

const CHECK_EVERY_MS = 1_000
/** The number of awaited jobs per handler whose state is read. */
const STATES_MAX = 10

export interface WaitingSlotsOptions extends Pick<Engine, 'backend' | 'timers' | 'warn'> {
  readonly settings: Pick<WorkerSettings, 'id' | 'queues' | 'handlers'>
  readonly waits: ResultWaits
  readonly dispatcher: Dispatcher
  readonly admission: () => Admission | null
  readonly actors: () => readonly JobActor[]
  /** Called when `areAllWaiting` changes. */
  readonly onChange: () => void
}

export class WaitingSlots implements WorkerService {
  readonly #options: WaitingSlotsOptions
  /** The attempts that were the head of a sequence at the last check. */
  #sequenceHeads = new WeakSet<JobActor>()
  #timer: TimerHandle = null
  #isChecking = false
  /** The number of started jobs at the last check. */
  #startedCount: number | null = null
  #areAllWaiting = false
  /** The number of consecutive checks at which every handler waited for a job that needed a slot of this worker. */
  #starvedChecks = 0

  constructor(options: WaitingSlotsOptions) {
    this.#options = options
  }

  get areAllWaiting(): boolean {
    return this.#areAllWaiting && this.#isStalled
  }

  /** One check is not enough, because another worker may be about to claim the awaited jobs. */
  get isDeadlocked(): boolean {
    return this.areAllWaiting && this.#starvedChecks > 1
  }

  start(): void {
    this.#options.waits.listeners.add(this.#scheduleCheck)
  }

  heartbeatFields(): { readonly isWaitingForJobs?: true } {
    return this.areAllWaiting ? { isWaitingForJobs: true } : {}
  }

  stop(): void {
    this.#options.waits.listeners.delete(this.#scheduleCheck)
    this.#options.timers.clear(this.#timer)
  }

  /** True if every slot is in use or a handler lacks capacity, and no job has started since the last check. */
  get #isStalled(): boolean {
    const { active, counts } = this.#options.dispatcher
    return active > 0 && counts.started === this.#startedCount && (this.#isFull || this.#blockedHandlers.length > 0)
  }

  get #isFull(): boolean {
    const { active, concurrency } = this.#options.dispatcher
    return active >= concurrency
  }

  get #blockedHandlers(): readonly unknown[] {
    const handlers = this.#options.admission()?.handlerStatus() ?? []
    return handlers.flatMap(({ handler, shortage }) => (shortage === null ? [] : handler))
  }

  readonly #scheduleCheck = (): void => {
    if (this.#isChecking) return
    this.#isChecking = true
    this.#timer = this.#options.timers.set(() => void this.#check(), CHECK_EVERY_MS, true)
  }

  async #check(): Promise<void> {
    const { waits, dispatcher, actors, onChange } = this.#options
    const awaitedIds =
      this.#isStalled && waits.pending.size > 0 ? [...(await this.#findAwaitedIds(actors())).values()] : []
    const areAllWaiting =
      awaitedIds.length > 0 &&
      awaitedIds.length >= dispatcher.active &&
      (this.#isFull || (await this.#lackCapacity(awaitedIds)))
    const hasChanged = areAllWaiting !== this.#areAllWaiting
    this.#startedCount = dispatcher.counts.started
    this.#areAllWaiting = areAllWaiting
    if (areAllWaiting) this.#warnOfWaiting()
    if (hasChanged) onChange()
    this.#starvedChecks = areAllWaiting && (await this.#areStarved(awaitedIds)) ? this.#starvedChecks + 1 : 0
    if (waits.pending.size > 0) await this.#checkSequenceHeads()
    this.#isChecking = false
    const isNeeded = areAllWaiting || waits.pending.size > 0
    if (isNeeded && waits.listeners.has(this.#scheduleCheck)) this.#scheduleCheck()
  }

  /** Returns the ids of the awaited jobs, for each handler that waits. */
  async #findAwaitedIds(actors: readonly JobActor[]): Promise<ReadonlyMap<JobActor, readonly JobId[]>> {
    const { waits } = this.#options
    const idsByHandler = new Map<unknown, JobId[]>()
    for (const actor of actors) {
      const { inlineResult } = actor
      if (inlineResult === null || actor.isOver) continue
      const marker = markHandler(inlineResult)
      const ids: JobId[] = []
      idsByHandler.set(marker, ids).set(actor, ids)
    }
    if (idsByHandler.size > 0) await waits.probe()
    for (const { id, awaitedBy } of waits.pending) idsByHandler.get(awaitedBy)?.push(id)
    const entries = actors.map((actor) => [actor, idsByHandler.get(actor) ?? []] as const)
    return new Map(entries.filter(([, ids]) => ids.length > 0))
  }

  /** Warns of handlers that wait for their own sequence. Probes are costly, so a handler's first check skips it. */
  async #checkSequenceHeads(): Promise<void> {
    const { actors, backend, warn } = this.#options
    const heads = actors().filter(({ job }) => job.sequence !== undefined)
    const slowHeads = heads.filter((actor) => this.#sequenceHeads.has(actor))
    this.#sequenceHeads = new WeakSet(heads)
    for (const [{ job }, awaitedIds] of await this.#findAwaitedIds(slowHeads)) {
      const ids = awaitedIds.filter((id) => queueOf(id) === job.queue).slice(-STATES_MAX)
      const reply = ids.length === 0 ? null : await backend.ask('job.get', { ...WITHOUT_VALUES, ids }).catch(() => null)
      const behind = reply?.jobs.find((each) => each?.state === 'waiting' && each.sequence === job.sequence)
      if (!behind) continue
      warn(
        { code: 'SEQUENCE_DEADLOCK', job_id: job.id, type: job.type, awaited_id: behind.id },
        'a handler waits for a later job of its own sequence, which cannot start before the handler has returned. Enqueue that job without waiting for it',
      )
    }
  }

  /** Returns true if every handler waits for a ready job whose handler lacks a resource or is at its `concurrency`. */
  async #lackCapacity(awaitedIds: readonly (readonly JobId[])[]): Promise<boolean> {
    const { backend, settings } = this.#options
    for (const ids of awaitedIds) {
      const reply = await backend.ask('job.get', { ...WITHOUT_VALUES, ids: ids.slice(-STATES_MAX) }).catch(() => null)
      const blocked = this.#blockedHandlers
      const ready = reply?.jobs.flatMap((job) => (job?.state === 'queued' ? job : [])) ?? []
      if (!ready.some((job) => settings.queues.includes(job.queue) && blocked.includes(settings.handlers.get(job))))
        return false
    }
    return true
  }

  /** Returns true if every handler waits for a job that is ready in one of this worker's queues. */
  async #areStarved(awaitedIds: readonly (readonly JobId[])[]): Promise<boolean> {
    const { backend, settings } = this.#options
    const ownIds = awaitedIds.map((ids) => ids.filter((id) => settings.queues.includes(queueOf(id))).slice(-STATES_MAX))
    if (ownIds.some((ids) => ids.length === 0)) return false
    // `health()` already reports an unavailable store.
    const states = await readStates(ownIds.flat(), backend).catch(() => null)
    return ownIds.every((ids) => ids.some((id) => states?.get(id) === 'queued'))
  }

  #warnOfWaiting(): void {
    const { settings, dispatcher } = this.#options
    const problem = this.#isFull
      ? 'every slot of the worker runs a handler that waits for another job, so the worker cannot start any job'
      : 'every running handler waits for another job, and holds the resources or the concurrency that this job needs'
    warnOnce(
      this,
      this.#options,
      { code: 'SLOTS_WAITING', worker_id: settings.id, slots: dispatcher.concurrency },
      `${problem}. Use ctx.invoke instead of result(): it frees the slot while the other job runs`,
    )
  }
}
