/**
 * The dispatcher's interface to resources and to the `concurrency` of handlers. It plans claims, and tracks what each
 * attempt holds. A worker whose jobs need only a slot has no admission.
 *
 * A single job takes its resources when it is claimed, a prefetched job when they become free, and a batch when it
 * starts. They are released when the attempt ends. A handler that could not be stopped keeps them until it finishes,
 * because it still uses them.
 */

import { isLastChance, type PrefetchMode, prefetchModeOf } from '../../../backends/prefetch-rules.ts'
import type { Claim, ClaimResult } from '../../../backends/protocol/index.ts'
import { queueMicrotask } from '../../../core/clock.ts'
import { fromUnits } from '../../../definitions/resources.ts'
import { type AttemptEnvironment, crashCountsOf } from '../../attempt/attempt.ts'
import type { JobActor } from '../../attempt/job-actor.ts'
import type { ClaimPlan, Collaborator, PrefetchSize, StartLimits } from '../../dispatch/collaborators.ts'
import type { Dispatcher } from '../../dispatch/dispatcher.ts'
import type { DeviceLease } from '../../pool/device-pool.ts'
import type { LostSlot } from '../../pool/lost-slots.ts'
import type { Model } from '../../pool/model.ts'
import {
  type Amounts,
  type AnyHandler,
  add,
  amountOf,
  Capacity,
  type CapacityLimits,
  type Hold,
  type ResourceKey,
} from './capacity.ts'
import { ClaimPlanner, type PrefetchTarget } from './claim-plan.ts'
import { Lookahead } from './lookahead.ts'
import { ModelLoader, type ModelLoaderOptions, type RunningLoad } from './model-loader.ts'
import { Reservation } from './reservation.ts'

interface AdmissionOptions extends ModelLoaderOptions {
  readonly env: AttemptEnvironment
  readonly prefetchMode: PrefetchMode
  /** Returns one job of each batch that waits to start, in order. */
  readonly readyBatches: () => readonly JobActor[]
}

/** The state of one handler that has `needs`, `holds` or a `concurrency`, or whose model is loading. */
export interface HandlerStatus {
  readonly handler: AnyHandler
  readonly running: number
  /** The resource that keeps its next job from starting, the handler itself for its `concurrency`, or null. */
  readonly shortage: ResourceKey | null
  /** The other handler for which that resource is reserved, if the job would fit otherwise. */
  readonly reservedFor: AnyHandler | null
  /** If that resource is a device, one job of each attempt or batch that holds it. */
  readonly heldBy: readonly string[]
  /** True if its next job waits for a copy of its model that is loading. */
  readonly isLoading: boolean
  /** True if the last loads have failed. `isLoading` is then true between the retries too. */
  readonly hasLoadFailed: boolean
}

interface AttemptHold extends Hold {
  readonly jobIds: readonly string[]
  /** The number of its attempts that have not ended, and of its handlers that could not be stopped. */
  userCount: number
  /** The model of which the attempt has pinned a copy. */
  model: Model | undefined
  hasBegun: boolean
  /** What the attempt has leased from the device pool. Threads and processes have their own leases. */
  devices: DeviceLease | null
}

export class Admission implements Collaborator, StartLimits {
  readonly #loader: ModelLoader
  readonly #options: AdmissionOptions
  readonly capacity: Capacity
  readonly #reservation: Reservation
  readonly #lookahead: Lookahead
  readonly #planner: ClaimPlanner
  readonly #holds = new Map<JobActor | LostSlot, AttemptHold>()
  /** The prefetched jobs that wait for resources, in claim order, and the sum of their demands. */
  readonly #waiting = new Map<JobActor, Amounts>()
  readonly #awaited = new Map<ResourceKey, number>()

  constructor(dispatcher: Dispatcher, size: CapacityLimits, readyBatches: AdmissionOptions['readyBatches']) {
    const { env, queues, prefetchMode, namesAllQueues, wakeUps } = dispatcher.options
    const options: AdmissionOptions = {
      ...{ env, queues, prefetchMode, readyBatches },
      capacity: new Capacity(env.handlers.values(), size, dispatcher.slots),
      wake: () => dispatcher.wake(),
      leased: () => dispatcher.leased,
      groupSize: () => (namesAllQueues === true ? 1 : wakeUps.groupSize),
      onChecked: () => dispatcher.tell({ type: 'mayBeIdle' }),
    }
    this.#options = options
    this.capacity = options.capacity
    this.#reservation = new Reservation(options)
    this.#lookahead = new Lookahead(options, this.#reservation)
    this.#loader = new ModelLoader(options, {
      isInFlight: () => this.#planner.isClaimInFlight,
      reserver: () => this.#reservation.current?.handler,
    })
    this.#planner = new ClaimPlanner(env, this.capacity, this.#reservation, this.#loader, this.#lookahead)
  }

  /** Only an import shows which modules are models. Must be called before the first claim. */
  setModels(models: ReadonlyMap<AnyHandler, Model>): void {
    this.capacity.setModels(models)
    this.#loader.start(models)
  }

  /** Also counts the running jobs of handlers that had no limit until now. */
  resize(size: CapacityLimits, runningBatches: readonly (readonly JobActor[])[]): void {
    this.capacity.resize(size)
    for (const actors of runningBatches) this.hold(actors)
    for (const actor of this.#options.leased()) if (actor.isActive) this.hold([actor])
  }

  /** True if no handler has the resources for another job, and no new job would make the worker load a model. */
  get isExhausted(): boolean {
    const [candidates, free] = [this.#candidates(), this.#freeForClaims()]
    if (candidates.length === 0 || this.#loader.needsClaim) return false
    return candidates.every((handler) => this.#planner.shortageOf(handler, free) !== null)
  }

  /** True if a handler could not start another job, even with a slot. */
  get skipsJobs(): boolean {
    const free = this.#freeForClaims()
    return this.#candidates().some((handler) => this.#planner.shortageOf(handler, free) !== null)
  }

  get expectsJobs(): boolean {
    return this.#loader.isPending
  }

  get stopsPrefetch(): boolean {
    return !this.#options.env.handlers.values().some((handler) => this.#prefetchesFor(handler))
  }

  stop(): void {
    this.#reservation.stop()
    this.#lookahead.stop()
    this.#loader.stop()
  }

  /** Returns null if no handler can start another job. */
  planClaim(freeSlots: number, prefetch: PrefetchSize | null): ClaimPlan | null {
    this.#loader.review()
    const target: PrefetchTarget | null =
      prefetch && ((handler, ...load) => (this.#prefetchesFor(handler) ? prefetch(...load) : 0))
    return this.#planner.next(this.#candidates(), this.#freeForClaims(), freeSlots, target)
  }

  /** Returns true if another claim is due, whatever the reply says. */
  onClaimResult(claim: Claim, result: ClaimResult): boolean {
    return this.#planner.onReply(claim, result)
  }

  afterClaim(): void {
    this.#loader.review()
  }

  onClaimRefused(): void {
    this.#planner.forget()
  }

  /**
   * Takes the resources of a claimed job, or lets a prefetched job wait for them. Returns false if they are gone,
   * because of a `resize` during the claim.
   */
  tryAdmit(actor: JobActor): boolean {
    const capacity = this.capacity
    const handler = this.#handlerOf(actor)
    if (handler === undefined || capacity.demandOf(handler).size === 0) return true
    const mayWait = prefetchModeOf(actor.job.token) !== null
    const free = mayWait ? capacity.freeAndLoaded(this.#awaited) : capacity.free()
    if (capacity.shortageOf(handler, free) === null) this.hold([actor])
    else if (!mayWait) return false
    else {
      this.#waiting.set(actor, capacity.demandOf(handler))
      add(this.#awaited, capacity.demandOf(handler), 1)
      this.#loader.onPrefetched(handler)
    }
    return true
  }

  readonly mayStart = (actor: JobActor): boolean => this.#waiting.size === 0 || !this.#waiting.has(actor)

  /** Gives free resources to the prefetched jobs. A job can pass an earlier one only if it needs other resources. */
  beforeStarts(): void {
    if (this.#waiting.size === 0) return
    const free = this.capacity.freeAndLoaded()
    const unmet = new Set<Amounts>()
    for (const [actor, demand] of this.#waiting) {
      if (unmet.has(demand)) continue
      if (this.capacity.shortageOf(this.#handlerOf(actor) as AnyHandler, free) === null) {
        this.#endWait(actor)
        this.hold([actor])
      } else unmet.add(demand)
      add(free, demand, -1)
    }
  }

  /** Takes the resources for one attempt, or for the attempts of one batch. Does nothing if they have them. */
  hold(actors: readonly JobActor[]): void {
    const [first] = actors
    const handler = first && !this.#holds.has(first) ? this.#handlerOf(first) : undefined
    if (handler === undefined || this.capacity.demandOf(handler).size === 0) return
    const since = this.#options.env.clock.monotonic()
    const [jobIds, model] = [actors.map(({ job }) => job.id), this.capacity.models.get(handler)]
    const hold = { handler, since, jobIds, model, userCount: actors.length, hasBegun: false, devices: null }
    model?.pin(1)
    model?.allowOverlap?.(actors.every((actor) => this.#mayWaitInLine(actor)))
    this.capacity.take(hold)
    for (const actor of actors) this.#holds.set(actor, hold)
  }

  /** Returns how many of the ready batches can start now, or `freeSlots` if all of them can. */
  countStartableBatches(freeSlots: number): number {
    const free = this.capacity.free(this.#planner.promised)
    let count = 0
    for (const actor of this.#options.readyBatches()) {
      const handler = this.#handlerOf(actor) as AnyHandler
      if (count >= freeSlots || this.capacity.shortageOf(handler, free) !== null) return count
      add(free, this.capacity.demandOf(handler), -1)
      count += 1
    }
    return freeSlots
  }

  /** Calls `start` for one attempt or batch. It may have to wait until an idle thread or process has exited. */
  begin(actors: readonly JobActor[], now: number, start: (now: number) => void): void {
    const { env } = this.#options
    this.hold(actors)
    const hold = actors[0] && this.#holds.get(actors[0])
    if (hold !== undefined) hold.hasBegun = true
    const deviceNeeds = hold === undefined ? null : env.devices.attemptNeedsOf(hold.handler)
    if (hold === undefined || deviceNeeds === null) {
      start(now)
      return
    }
    env.devices.request(deviceNeeds, (lease) => {
      hold.devices = lease
      for (const actor of actors) actor.devices = lease.names
      // The handler must not run inside the device pool's own call.
      queueMicrotask(() => env.inContext(() => start(env.clock.monotonic())))
    })
  }

  /** Called when an attempt has ended or a lost slot has recovered. Returns true if that freed resources. */
  release(user: JobActor | LostSlot): boolean {
    if (this.#waiting.size > 0 && 'job' in user) this.#endWait(user)
    const hold = this.#holds.get(user)
    if (hold === undefined) return false
    this.#holds.delete(user)
    hold.userCount -= 1
    if (hold.userCount > 0) return false
    this.capacity.release(hold)
    if (hold.hasBegun) this.#reservation.onReleased(hold)
    this.#lookahead.onJobsChanged([hold.handler])
    this.#planner.onReleased(hold.handler)
    this.#loader.onReleased(hold.handler)
    if (hold.devices !== null) this.#options.env.devices.release(hold.devices)
    hold.model?.pin(-1)
    return true
  }

  /** Must be called before the attempt of the lost slot ends. */
  keepFor(slot: LostSlot): void {
    const hold = [...this.#holds.values()].findLast(({ jobIds }) => jobIds.includes(slot.jobId))
    if (hold === undefined) return
    hold.userCount += 1
    this.#holds.set(slot, hold)
    // The pool has given up the copy.
    hold.model?.pin(-1)
    hold.model = undefined
  }

  /** One message for each handler that cannot start until a handler that could not be stopped has finished. */
  get problems(): readonly string[] {
    const lost = [...this.#holds].flatMap(([user, { handler }]) => ('where' in user ? handler : []))
    if (lost.length === 0) return []
    const remaining = add(new Map(this.capacity.total), this.capacity.sum(lost), -1)
    return this.#options.env.handlers.values().flatMap((handler) => {
      const shortage = this.capacity.shortageOf(handler, remaining)
      if (shortage === null) return []
      const resource = typeof shortage === 'string' ? `the resource '${shortage}'` : 'their concurrency'
      return `jobs of type '${handler.contract.type}' are blocked: a handler that could not be stopped still holds ${resource}`
    })
  }

  /** Returns the handlers that could not start a job even if only `actors` were running. */
  blockedBy(actors: readonly JobActor[], handlers: readonly AnyHandler[]): readonly AnyHandler[] {
    const held = this.capacity.sum(actors.flatMap((actor) => this.#handlerOf(actor) ?? []))
    const remaining = add(new Map(this.capacity.total), held, -1)
    return handlers.filter((handler) => held.size > 0 && this.#planner.shortageOf(handler, remaining) !== null)
  }

  get loads(): readonly RunningLoad[] {
    return [...this.#loader.loads]
  }

  usedOf(resource: string): number {
    const { devices } = this.#options.env
    const used = fromUnits(amountOf(this.capacity.used, resource))
    // Attempts that overlap each hold a share of a device.
    return devices.leasedOf(resource) ?? (devices.isDevice(resource) ? Math.ceil(used) : used)
  }

  handlerStatus(): readonly HandlerStatus[] {
    const capacity = this.capacity
    const { handlers, devices } = this.#options.env
    const free = capacity.free(this.#unstartedDemand())
    const holds = [...new Set(this.#holds.values())]
    return handlers.values().flatMap((handler) => {
      const model = capacity.models.get(handler)
      const hasLoadFailed = this.#loader.isBroken(handler)
      const isLoading = hasLoadFailed || this.#loader.isLoading(handler)
      if (!isLoading && [...capacity.demandOf(handler).keys()].every((key) => key === model)) return []
      const shortage = isLoading ? null : (this.#planner.shortageOf(handler, free) ?? this.#loader.shortageOf(handler))
      const reserver = this.#reservation.current?.handler ?? null
      const isReserved = shortage !== null && reserver !== handler && capacity.shortageOf(handler, free) === null
      const isDevice = typeof shortage === 'string' && devices.isDevice(shortage)
      const holders = isDevice ? holds.filter((hold) => capacity.demandOf(hold.handler).has(shortage)) : []
      const heldBy = holders.flatMap(({ jobIds }) => jobIds.slice(0, 1))
      const running = holds.filter((hold) => hold.handler === handler).length
      return { handler, running, shortage, reservedFor: isReserved ? reserver : null, heldBy, isLoading, hasLoadFailed }
    })
  }

  /** Jobs beyond a handler's own `concurrency` stay in the store, unless the application has set `prefetch`. */
  #prefetchesFor(handler: AnyHandler): boolean {
    return this.#options.prefetchMode === 'lastAttempts' || !this.capacity.demandOf(handler).has(handler)
  }

  /**
   * A crash of the worker charges the jobs in a model's line, as it does prefetched ones, and would dead-letter a last
   * attempt. A claim cannot leave those out, so the latest jobs of the model stand for its next ones.
   */
  #mayWaitInLine({ env, job }: JobActor): boolean {
    return this.#options.prefetchMode === 'lastAttempts' || !isLastChance(crashCountsOf(env, job))
  }

  #endWait(actor: JobActor): void {
    const demand = this.#waiting.get(actor)
    if (demand !== undefined) add(this.#awaited, demand, -1)
    this.#waiting.delete(actor)
  }

  /** Prefetched jobs and ready batches come before new jobs. */
  #freeForClaims(): Amounts {
    return this.capacity.freeAndLoaded(this.#unstartedDemand())
  }

  #unstartedDemand(): Amounts {
    const batches = this.#options.readyBatches().flatMap((actor) => this.#handlerOf(actor) ?? [])
    return add(this.capacity.sum(batches), this.#awaited, 1)
  }

  #candidates(): readonly AnyHandler[] {
    const { handlers, pool } = this.#options.env
    return handlers.values().filter((handler) => pool?.moduleFailures.blocks(handler) !== true)
  }

  #handlerOf({ job }: JobActor): AnyHandler | undefined {
    return this.#options.env.handlers.get(job)
  }
}
