/**
 * Loads models for the jobs that wait in the store, so that no job holds a lease or a slot during a load.
 *
 * 1. Claims omit a model that has no idle copy. The store then records that it has skipped the model's jobs.
 * 2. The loader reads the skipped types. A model with such a job is *waiting*. While handlers compete for the place
 *    of a model, the loader also reads the priorities of their next jobs.
 * 3. When `model-turns.ts` allows it, the model *books* the resources of one copy, which new attempts then cannot use.
 * 4. Once the running attempts leave room for it, the copy loads, and the next claim names the model.
 */
import { type Claim, type ClaimResult, DEFERRED_TYPES_MAX } from '../../../backends/protocol/index.ts'
import type { TimerHandle } from '../../../core/clock.ts'
import type { Failure } from '../../../core/job.ts'
import { groupBy } from '../../../core/values/chunks.ts'
import type { JobActor } from '../../attempt/job-actor.ts'
import type { Model } from '../../pool/model.ts'
import { type Amounts, type AnyHandler, add, amountOf, type ResourceKey } from './capacity.ts'
import { backoffMs, ModelState } from './model-turns.ts'
import { type Front, outranks, queuesWithJobsOf, readFronts } from './priorities.ts'
import { checkIntervalMs, type ReservationOptions } from './reservation.ts'

/** All cold peers see the same job. The number of those that load grows by this factor with each load time. */
const PEER_GROWTH = 4

export interface ModelLoaderOptions extends ReservationOptions {
  readonly leased: () => readonly JobActor[]
  /** The number of workers with the same handlers, including this one. */
  readonly groupSize: () => number
  /** Called when `isPending` may have become false. */
  readonly onChecked: () => void
}

interface ClaimFacts {
  isInFlight(): boolean
  /** The handler for which resources are reserved. */
  reserver(): AnyHandler | undefined
}

export interface RunningLoad {
  readonly types: readonly string[]
  readonly startedAt: number
  readonly previousLoadMs: number
}

export class ModelLoader {
  readonly loads = new Set<RunningLoad>()
  readonly #options: ModelLoaderOptions
  readonly #claims: ClaimFacts
  #states: readonly ModelState[] = []
  /** The models that a claim has omitted since the last check began. */
  readonly #omitted = new Set<ModelState>()
  /** The models that the check in flight is for. */
  #checking: Set<ModelState> | null = null
  /** The earliest time at which each waiting model may load, in the order in which they began to wait. */
  readonly #waiting = new Map<ModelState, number>()
  readonly #booked = new Map<ModelState, Amounts>()
  readonly #loading: ModelState[] = []
  #fronts: ReadonlyMap<string, Front> = new Map()
  #timer: TimerHandle = null
  #isCheckUrgent = false
  #isStopped = false

  constructor(options: ModelLoaderOptions, claims: ClaimFacts) {
    this.#options = options
    this.#claims = claims
  }

  start(models: ReadonlyMap<AnyHandler, Model>): void {
    const byModel = groupBy([...models.keys()], (handler) => models.get(handler) as Model)
    this.#states = [...byModel].map(([model, handlers]) => new ModelState(model, handlers, this.#now))
    for (const state of this.#states) {
      const keys = [...state.footprint.keys()]
      state.rivals = this.#states.filter((other) => other !== state && keys.some((key) => other.footprint.has(key)))
      let { overlap } = state.model
      state.model.onChange = () => {
        if (overlap !== state.model.overlap) this.#options.capacity.recount()
        overlap = state.model.overlap
        // A failure on one device must not postpone the model's turn on another.
        if (state.isCold && !state.refusesDevice) state.changedAt = this.#now
        // The backoff after failed loads is for further copies. `ModuleFailures` delays the first one.
        if (state.isCold && state.failedLoads > 0) state.notBefore = 0
        this.#isCheckUrgent = true
        if (!this.#isStopped) this.#options.wake()
      }
    }
  }

  stop(): void {
    this.#isStopped = true
    this.#options.env.timers.clear(this.#timer)
  }

  /** True if the store may have a job for a cold model, although the last claim was empty. */
  get isPending(): boolean {
    const isOpen = (state: ModelState): boolean =>
      this.#omitted.has(state) || this.#checking?.has(state) || this.#waiting.has(state) || state.model.pendingCount > 0
    return !this.#isStopped && this.#states.some((state) => state.isCold && state.vainLoads < 2 && isOpen(state))
  }

  /** True if a claim is useful even if it can name no handler, because it would reveal the jobs of a model. */
  get needsClaim(): boolean {
    return this.#states.some((state) => state.needsCopy && !this.#waiting.has(state) && this.#fitsAttempt(state))
  }

  isLoading(handler: AnyHandler): boolean {
    return this.#loading.some(({ handlers, idleCount }) => idleCount === 0 && handlers.includes(handler))
  }

  /** True if the handler's model has no copy, because it keeps failing to load. */
  isBroken(handler: AnyHandler): boolean {
    const state = this.#stateOf(handler)
    return state?.isCold === true && state.isBroken
  }

  /** Returns a resource for which the handler's model waits while a rival has its turn, or null. */
  shortageOf(handler: AnyHandler): ResourceKey | null {
    const state = this.#stateOf(handler)
    if (state?.isCold !== true || !this.#waiting.has(state)) return null
    const busy = state.rivals.filter((rival) => !rival.isCold && rival.isBusy(this.#now))
    return [...state.footprint.keys()].find((key) => busy.some(({ footprint }) => footprint.has(key))) ?? null
  }

  /** True if the handler's model has its turn, and a job of `other` could evict it. */
  keepsOut(handler: AnyHandler, other: AnyHandler): boolean {
    const state = this.#stateOf(handler)
    return state !== undefined && this.#isKeptFrom(other, state)
  }

  /** Returns the part of `free` that a handler may use without evicting a busy model during its turn. */
  availableTo(handler: AnyHandler, free: Amounts): Amounts {
    const kept = this.#states.filter((state) => this.#isKeptFrom(handler, state))
    if (kept.length === 0) return free
    return kept.reduce((rest, { footprint, idleCount }) => add(rest, footprint, -idleCount), new Map(free))
  }

  /** Returns true if a model has turned out to be idle, so that a handler which the claim omitted may fit now. */
  onReply(named: readonly AnyHandler[], claimed: ReadonlySet<AnyHandler>, claim: Claim, result: ClaimResult): boolean {
    const { jobs, more } = result
    let hasFreed = false
    for (const state of this.#states) {
      const isNamed = state.handlers.some((handler) => named.includes(handler))
      if (isNamed) state.recordThrottles(result, this.#now)
      if (state.handlers.some((handler) => claimed.has(handler))) {
        Object.assign(state, { expectsJobs: true, isUnused: false, vainLoads: 0, usedAt: this.#now })
        if (state.failedLoads === 0) state.notBefore = 0
        // The jobs of a batch pin no copy until the batch starts.
        state.model.awaitsClaim &&= state.handlers.some(({ batch }) => batch !== undefined)
        if (!more) this.#forget(state)
      } else if (isNamed && !more) {
        // If the copy exited before the limit allowed a start, that start would always go to another type.
        state.model.awaitsClaim &&= state.mayHaveJobAfter(claim, result, this.#now) || this.#hasClaimedJobs(state)
        hasFreed ||= this.#isKept(state)
        if (state.isUnused) state.backOff(++state.vainLoads, this.#now)
        Object.assign(state, { expectsJobs: false, isUnused: false })
        this.#forget(state)
      } else if (!isNamed && state.needsCopy && !this.#waiting.has(state)) this.#omitted.add(state)
    }
    // An idle worker claims rarely, so it can afford a check after each claim.
    this.#isCheckUrgent ||= jobs.length === 0 && !more && this.#options.capacity.slots.running === 0
    if (this.#omitted.size > 0 || (this.#timer === null && this.#isContested)) void this.#check()
    return hasFreed
  }

  /** Records that a prefetched job waits for a copy or another resource. */
  onPrefetched(handler: AnyHandler): void {
    const state = this.#stateOf(handler)
    if (state?.needsCopy === true && this.#fitsAttempt(state)) this.#markWaiting(state)
  }

  onReleased(handler: AnyHandler): void {
    const state = this.#stateOf(handler)
    if (state !== undefined) state.usedAt = this.#now
  }

  /** Starts the loads that are due. It waits for a claim in flight, whose jobs count on the loaded copies. */
  review(): void {
    if (this.#waiting.size === 0 || this.#isStopped || this.#claims.isInFlight()) return
    const { capacity } = this.#options
    const ahead: ModelState[] = []
    for (const [state, earliest] of [...this.#waiting]) {
      if (this.#now < earliest) continue
      const moreUrgent = state.rivals.filter(({ outranked }) => outranked.includes(state))
      const isBehind =
        ahead.some((other) => state.rivals.includes(other)) ||
        moreUrgent.some((rival) => rival.isCold && this.#waiting.has(rival))
      while (this.#booked.has(state) || (!isBehind && this.#mayBook(state))) {
        this.#book(state, state.loadNeeds)
        const free = capacity.free()
        if ([...state.footprint.keys()].some((key) => amountOf(free, key) < 0)) break
        void this.#load(state)
      }
      if (!isBehind && this.#mayRetry(state)) {
        this.#book(state, state.footprint)
        void this.#load(state, true)
      }
      // A model that waits for more urgent jobs may wait indefinitely, so it must not hold up other models.
      const isNext = state.isCold && this.#waiting.has(state) && moreUrgent.length === 0
      if (this.#booked.has(state) || isNext) ahead.push(state)
    }
  }

  #mayBook(state: ModelState): boolean {
    const reserver = this.#claims.reserver()
    // Models that always have jobs would otherwise pass a device back and forth, and starve the reserver.
    if (!state.needsCopy || (reserver !== undefined && this.#displaces(reserver, state))) return false
    const { capacity } = this.#options
    const { pendingCount } = state.model
    const isFirst = state.isCold && pendingCount === 0
    const isUseful = isFirst || (capacity.slots.empty > pendingCount && this.#fitsAttempt(state))
    // Two bookings of the same device would wait for each other.
    const isTaken = state.rivals.some((rival) => this.#booked.has(rival) || this.#loading.includes(rival))
    const isDue = !isTaken && state.isDue(this.#now)
    return isDue || (isUseful && state.hasRoom(capacity.free(), this.#now, this.#hasClaimedJobs))
  }

  /** The device may not have caused the failure, and the jobs on the other devices may run for hours. */
  #mayRetry(state: ModelState): boolean {
    if (!this.#waiting.has(state) || !state.needsCopy || !state.refusesDevice || this.#now < state.retryAt) return false
    const free = add(new Map(this.#options.capacity.free()), this.#booked.get(state) ?? new Map(), 1)
    return state.hasRoom(free, this.#now, this.#hasClaimedJobs, state.footprint)
  }

  /** Replaces an earlier booking, because the devices that the model refuses can change. */
  #book(state: ModelState, amounts: Amounts): void {
    this.#unbook(state)
    this.#booked.set(state, amounts)
    add(this.#options.capacity.booked, amounts, 1)
  }

  #unbook(state: ModelState): void {
    const amounts = this.#booked.get(state)
    if (amounts !== undefined) add(this.#options.capacity.booked, amounts, -1)
    this.#booked.delete(state)
  }

  async #load(state: ModelState, isRetry = false): Promise<void> {
    const { capacity, wake } = this.#options
    const booked = this.#booked.get(state) as Amounts
    this.#booked.delete(state)
    this.#waiting.delete(state)
    this.#checking?.delete(state)
    this.#loading.push(state)
    const [wasCold, previousLoadMs] = [state.isCold, state.model.loadMs]
    const load = { types: state.handlers.map(({ contract }) => contract.type), startedAt: this.#now, previousLoadMs }
    this.loads.add(load)
    const failure = await state.model.addCopy(isRetry)
    this.loads.delete(load)
    this.#loading.splice(this.#loading.indexOf(state), 1)
    add(capacity.booked, booked, -1)
    if (this.#isStopped) return
    state.failedLoads = failure === null ? 0 : state.failedLoads + 1
    state.retryAt = this.#now + backoffMs(state.failedLoads)
    state.parallelLoads = failure === null ? state.parallelLoads + 1 : 1
    if (failure === null)
      Object.assign(state, {
        expectsJobs: true,
        isUnused: wasCold,
        changedAt: this.#now,
        usedAt: this.#now,
        previousLoadMs,
      })
    // Another thread or process can usually load a module that has failed once, and so may another device.
    if (failure === null || (state.isCold && state.failedLoads > 1 && !isRetry)) this.#report(state, failure)
    else if (state.failedLoads > 1) state.backOff(state.failedLoads - 1, this.#now)
    wake()
  }

  #report(state: ModelState, failure: Failure | null): void {
    state.isBroken = failure !== null
    const failures = this.#options.env.pool?.moduleFailures
    for (const { contract: job, module } of state.handlers.filter((handler) => handler.kind === 'thread')) {
      if (failure === null) failures?.recordLoaded({ job, module })
      else failures?.recordFailure({ job, module }, failure)
    }
  }

  /**
   * The checks continue while a model waits, because another worker may take its job. They also continue while a
   * model's place is contested, so that an urgent job is found before the next claim passes over it.
   */
  async #check(): Promise<void> {
    const { env, queues, wake, onChecked } = this.#options
    if (this.#isStopped || this.#checking !== null || (this.#timer !== null && !this.#isCheckUrgent)) return
    env.timers.clear(this.#timer)
    const coldRivals = this.#inUse.flatMap(({ rivals }) => rivals.filter((rival) => rival.isCold && rival.needsCopy))
    const states = new Set([...this.#waiting.keys(), ...this.#omitted, ...coldRivals])
    this.#checking = states
    this.#isCheckUrgent = false
    this.#omitted.clear()
    // The next claim reports an unavailable store.
    const reply = await env.backend.ask('queue.skipped', { queues }).catch(() => null)
    const skipped = groupBy(reply?.types ?? [], (entry) => env.handlers.get(entry))
    const skippedIn = ({ handlers }: ModelState): readonly string[] =>
      handlers.flatMap((handler) => skipped.get(handler) ?? []).map(({ queue }) => queue)
    const withJobs = [...states].filter((state) => skippedIn(state).length > 0)
    const contested = this.#isStopped ? [] : this.#contestedQueuesOf([...this.#inUse, ...withJobs])
    this.#setFronts(contested.length === 0 ? new Map() : await readFronts(env, contested), skippedIn)
    this.#checking = null
    if (this.#isStopped) return
    const waited = [...this.#waiting.keys()]
    for (const state of states) {
      const isUrgent = state.isCold && state.outranked.length > 0
      state.queues = [...skippedIn(state), ...(isUrgent ? queuesWithJobsOf(state.handlers, this.#fronts) : [])]
      if (reply === null) this.#omitted.add(state)
      else if (reply.types.length >= DEFERRED_TYPES_MAX || state.queues.length > 0) this.#markWaiting(state)
      else {
        if (state.failedLoads === 0) Object.assign(state, { vainLoads: 0, notBefore: 0 })
        this.#forget(state)
      }
    }
    const onTimer = (): void => {
      this.#timer = null
      if (this.#omitted.size + this.#waiting.size > 0 || this.#isContested) void this.#check()
      else this.#setFronts(new Map(), () => [])
    }
    this.#timer = env.timers.set(onTimer, checkIntervalMs(queues))
    this.review()
    if (waited.some((state) => !this.#waiting.has(state))) wake()
    if (this.#omitted.size > 0) void this.#check()
    onChecked()
  }

  get #inUse(): readonly ModelState[] {
    return this.#states.filter((state) => state.isInUse(this.#now))
  }

  get #isContested(): boolean {
    return this.#states.length > 0 && this.#contestedQueuesOf(this.#inUse).length > 0
  }

  /** Returns the queues of the models that share a queue with a handler which could be waiting for their place. */
  #contestedQueuesOf(states: readonly ModelState[]): readonly string[] {
    const { env, queues } = this.#options
    const mayWait = (rival: ModelState): boolean =>
      rival.isCold || this.#waiting.has(rival) || this.#now < rival.throttledUntil
    return states.flatMap((state) => {
      const own = queues.filter((queue) => state.handlers.some(({ contract }) => contract.queue === queue))
      const contenders = [
        ...state.rivals.flatMap((rival) => (mayWait(rival) ? rival.handlers : [])),
        ...(this.#isKept(state) ? env.handlers.values().filter((handler) => this.#displaces(handler, state)) : []),
      ]
      return contenders.some(({ contract }) => own.includes(contract.queue)) ? own : []
    })
  }

  #setFronts(fronts: ReadonlyMap<string, Front>, skippedIn: (state: ModelState) => readonly string[]): void {
    this.#fronts = fronts
    // A model keeps its turns if it also has jobs whose priorities are unknown, for example in a queue that was not read.
    const ranked = this.#states.filter((state) =>
      skippedIn(state).every((queue) => queuesWithJobsOf(state.handlers, fronts).includes(queue)),
    )
    for (const state of this.#states)
      state.outranked = state.rivals.filter(
        (rival) => state.mayOutrank && ranked.includes(rival) && outranks(state.handlers, rival.handlers, fronts),
      )
  }

  #markWaiting(state: ModelState): void {
    const { env, groupSize } = this.#options
    const isBroken = state.handlers.every((handler) => env.pool?.moduleFailures.blocks(handler))
    if (this.#waiting.has(state) || !state.needsCopy || this.#now < state.notBefore || isBroken) return
    const rank = state.isCold ? Math.max(1, env.random.next() * groupSize()) : 1
    // This delay extends the turn of a rival, which must not depend on a download.
    const loadMs = state.rivals.some((rival) => rival.isInUse(this.#now)) ? state.usualLoadMs : state.model.loadMs
    this.#waiting.set(state, this.#now + (loadMs * Math.log(rank)) / Math.log(PEER_GROWTH))
  }

  /** Called when no job waits for the model. */
  #forget(state: ModelState): void {
    state.parallelLoads = 1
    this.#waiting.delete(state)
    this.#checking?.delete(state)
    this.#unbook(state)
  }

  /** True if a job of the model lacks nothing but a copy. */
  #fitsAttempt({ handlers }: ModelState): boolean {
    const { capacity } = this.#options
    return handlers.some((handler) => capacity.shortageOf(handler, capacity.free()) === null)
  }

  readonly #hasClaimedJobs = ({ handlers }: ModelState): boolean => {
    const { env, leased } = this.#options
    return leased().some(({ job, isOver }) => !isOver && handlers.includes(env.handlers.get(job) as AnyHandler))
  }

  /** True if the handler needs what the model holds, and takes no turns because it holds nothing itself. */
  #displaces(handler: AnyHandler, { footprint }: ModelState): boolean {
    const { capacity } = this.#options
    return (
      !capacity.models.get(handler)?.footprint &&
      [...footprint.keys()].some((key) => capacity.demandOf(handler).has(key))
    )
  }

  #isKept(state: ModelState): boolean {
    return state.footprint.size > 0 && state.isBusy(this.#now) && this.#now - state.changedAt < state.turnMs
  }

  /** True if the handler has to wait for the end of the model's turn. */
  #isKeptFrom(handler: AnyHandler, state: ModelState): boolean {
    if (!this.#displaces(handler, state) || !this.#isKept(state)) return false
    return state.isUnused || !outranks([handler], state.handlers, this.#fronts)
  }

  #stateOf(handler: AnyHandler): ModelState | undefined {
    return this.#states.find(({ handlers }) => handlers.includes(handler))
  }

  get #now(): number {
    return this.#options.env.clock.monotonic()
  }
}
