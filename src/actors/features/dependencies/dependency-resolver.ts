/**
 * The dependency resolver notifies child jobs when their parents finish. It also checks the parents of children that
 * are due for a poll, and lets retention delete the finished parents that no child needs any more. A child that is a
 * trigger is run instead of notified.
 *
 * A store reports a finished parent in the reply to the call that finished it. If that notification is lost, the reaper
 * finds it again through `dependency.due`. If no job has dependencies, the resolver makes no calls.
 *
 * The resolver is either idle or running a round. A round makes one call at a time, batches the work that arrives
 * in the meantime, and ends when no work is left.
 */

import {
  CHILDREN_MAX,
  type Dependency,
  type FinishedParent,
  type ParentNotification,
  type ParentStatus,
  type Reply,
} from '../../../backends/protocol/index.ts'
import { queueOf } from '../../../backends/shared/retention.ts'
import { delay, type Timers } from '../../../core/clock.ts'
import { type Failure, isTerminal, type JobId, type JobState } from '../../../core/job.ts'
import { type Warn, warnOfError } from '../../../core/telemetry.ts'
import { isTrigger } from '../../../core/trigger.ts'
import { batchesOf, chunksOf } from '../../../core/values/chunks.ts'
import { type Retention, retentionIn } from '../../../definitions/retention.ts'
import type { BackendActor } from '../../kernel/backend-actor.ts'
import { childrenAfter, readStates } from '../../kernel/store-reads.ts'
import type { SharedRetention } from '../../maintenance/shared-retention.ts'
import { type FiredTrigger, type TriggerHandlers, Triggers } from './triggers.ts'

export interface DependencyResolverOptions {
  readonly backend: BackendActor
  readonly retention: Retention
  readonly sharedRetention?: SharedRetention
  readonly warn: Warn
  readonly triggers: TriggerHandlers
  /** Called with the children that a notification may cancel or dead-letter, before it is sent. */
  readonly beforeFailure?: (ids: readonly JobId[]) => Promise<void>
  /** Called for each child that was cancelled or dead-lettered because of a parent. */
  readonly onFinished: (id: JobId, state: 'cancelled' | 'dlq', failure: Failure) => void
}

type ExpiringParent = Reply<'dependency.due'>['expiring'][number]

/** A parent whose children had all finished when they were read. */
interface UnusedParent {
  readonly parent: JobId
  readonly childCount: number
}

interface FinishedChildren {
  readonly childCount: number
  readonly triggerIds: readonly string[]
}

/** A child is dead-lettered after its parent has been missing for this long. */
const PARENT_LOST_AFTER_MS = 60_000
/** A child that is registered with a parent but still not stored after this time is assumed never to be stored. */
const CHILD_STORE_TIMEOUT_MS = 600_000
/** The maximum number of entries of each kind in one `dependency.due` reply. */
const DUE_ENTRIES_MAX = 100
/** The approximate number of children to notify or confirm per call. A batch takes the store a few milliseconds. */
const BATCH_SIZE = 500
/** `dependency.due` lists failing triggers again, so the resolver asks for up to this many extra entries. */
const FAILING_PARENTS_MAX = 1_000
/** A round never ends while jobs keep finishing, so `processDue` waits for at most this many further steps. */
const STEPS_AFTER_DUE_MAX = 100

export class DependencyResolver {
  readonly #options: DependencyResolverOptions
  readonly #triggers: Triggers
  /** Dependencies of newly stored children, whose parents may have finished already. */
  #uncheckedDependencies: Dependency[] = []
  #unregistered: Dependency[] = []
  /** Finished parents whose children still have to be notified. */
  #finishedParents: FinishedParent[] = []
  /** Notifications that were sent, and that the next `dependency.due` call confirms to the store. */
  #notified: FinishedParent[] = []
  /** The value of `serverChanges` before the oldest of these notifications. */
  #notifiedOn = 0
  /** Parents that no child needs any more. The next `dependency.due` call lets retention delete them. */
  #unusedParents: UnusedParent[] = []
  /** The triggers that have failed in this round, by job. Only `notify` and `processDue` run them again. */
  readonly #failedTriggers = new Map<JobId, Set<string>>()
  readonly #dueWaiters = new Set<{ stepsLeft: number; readonly resolve: () => void }>()
  /** Calls of `findExpendable`. They run triggers, so they wait for a step of the round. */
  readonly #queries: (() => Promise<void>)[] = []
  #isDue = false
  #round: Promise<void> | null = null
  #finishedRounds = 0
  #lastSideTask: Promise<void> | null = null

  constructor(options: DependencyResolverOptions) {
    this.#options = options
    this.#triggers = new Triggers(options.triggers, options.warn)
  }

  /** Notifies the children of the finished parents that a reply reported. */
  notify(parents: readonly FinishedParent[]): void {
    const withChildren = parents.filter(({ children }) => children.length > 0)
    if (withChildren.length === 0) return
    this.#finishedParents.push(...withChildren)
    void this.#startRound()
  }

  /** Checks the parents of newly stored children, because a parent may have finished since the child was registered. */
  checkParents(dependencies: readonly Dependency[]): void {
    if (dependencies.length === 0) return
    this.#uncheckedDependencies.push(...dependencies)
    void this.#startRound()
  }

  /** Registers children that were stored without being registered with their parents. */
  register(dependencies: readonly Dependency[]): void {
    this.#unregistered.push(...dependencies)
    void this.#startRound()
  }

  /** Notifies these children now of the parents that have finished. Rejects if the store fails. */
  deliver(dependencies: readonly Dependency[]): Promise<void> {
    return this.#notifyIfFinished(dependencies)
  }

  /** Runs these triggers now, outside a round, and confirms those that succeed. Rejects if the store fails. */
  async runTriggers(triggers: readonly FiredTrigger[]): Promise<void> {
    let postponed = new Set(await this.#triggers.fire(triggers))
    if (postponed.size > 0 && this.#lastSideTask !== null) {
      await this.#lastSideTask
      postponed = new Set(await this.#triggers.fire([...postponed]))
    }
    const notified = triggers.flatMap((each) =>
      postponed.has(each) ? [] : [{ parent: each.parent, children: [each.child] }],
    )
    if (notified.length > 0) await this.#options.backend.ask('dependency.due', { notified, forget: [], limit: 0 })
  }

  /**
   * Lets retention delete finished jobs whose trigger has run and no longer needs them. A job with further children or
   * triggers is skipped, and is checked again when its retention expires.
   */
  unpin(ids: readonly JobId[], childCount = 1): void {
    if (ids.length === 0) return
    for (const parent of ids) this.#unusedParents.push({ parent, childCount })
    void this.#startRound()
  }

  /**
   * Returns the parents that may be deleted before their retention ends. The rule is that of retention, except that a
   * dead or cancelled child keeps its parents, because its replay reads their outputs. Rejects if the store fails.
   */
  findExpendable(parents: readonly ExpiringParent[]): Promise<readonly UnusedParent[]> {
    return new Promise((resolve, reject) => {
      this.#queries.push(() => this.#findUnused(parents, (state) => state === 'completed').then(resolve, reject))
      void this.#startRound()
    })
  }

  /** Processes the pending notifications and polls that the store has. Resolves when that work is done. */
  processDue(): Promise<void> {
    this.#isDue = true
    this.#failedTriggers.clear()
    void this.#startRound()
    return new Promise((resolve) => this.#dueWaiters.add({ stepsLeft: STEPS_AFTER_DUE_MAX, resolve }))
  }

  get finishedRounds(): number {
    return this.#finishedRounds
  }

  get isBusy(): boolean {
    return this.#round !== null || this.#lastSideTask !== null
  }

  /** Waits for the current round and the background tasks. */
  async flush(): Promise<void> {
    await this.#round
    if (this.#lastSideTask !== null) await this.#lastSideTask.then(() => this.#round)
  }

  /** Runs the slow work of a postponed trigger in the background, one task at a time. */
  runBeside(task: () => Promise<unknown>): void {
    const done: Promise<void> = Promise.resolve(this.#lastSideTask)
      .then(task)
      .catch((error: unknown) => warnOfError(this.#options.warn, error, 'a trigger failed; the reaper will retry'))
      .then(() => {
        if (this.#lastSideTask === done) this.#lastSideTask = null
      })
    this.#lastSideTask = done
  }

  #startRound(): Promise<void> {
    this.#round ??= this.#runRound()
    return this.#round
  }

  get #hasWork(): boolean {
    const dependencyCount = this.#uncheckedDependencies.length + this.#unregistered.length
    const parentCount = this.#finishedParents.length + this.#notified.length + this.#unusedParents.length
    return this.#isDue || dependencyCount + parentCount + this.#queries.length > 0
  }

  /** Clears `#round` in the same tick as the last check for work, so that later work always starts a new round. */
  async #runRound(): Promise<void> {
    // Yield first, so that `#round` is assigned before it is cleared.
    await null
    while (this.#hasWork) {
      await this.#tryStep()
      if (!this.#isDue) this.#advanceDueWaiters(1)
    }
    this.#round = null
    this.#finishedRounds += 1
    this.#failedTriggers.clear()
    this.#advanceDueWaiters(STEPS_AFTER_DUE_MAX)
  }

  #advanceDueWaiters(steps: number): void {
    for (const waiter of this.#dueWaiters) {
      waiter.stepsLeft -= steps
      if (waiter.stepsLeft > 0) continue
      this.#dueWaiters.delete(waiter)
      waiter.resolve()
    }
  }

  async #tryStep(): Promise<void> {
    try {
      await this.#step()
    } catch (thrown) {
      // It is safe to drop this work, because `dependency.due` reports it again.
      this.#uncheckedDependencies = []
      this.#unregistered = []
      this.#finishedParents = []
      this.#notified = []
      this.#unusedParents = []
      this.#isDue = false
      warnOfError(this.#options.warn, thrown, 'could not notify dependent jobs; the reaper will retry')
    }
  }

  async #step(): Promise<void> {
    const query = this.#queries.shift()
    if (query !== undefined) return query()
    const unconfirmedCount = this.#notified.reduce((sum, { children }) => sum + children.length, 0)
    if (this.#uncheckedDependencies.length + this.#unregistered.length > 0) {
      await this.#notifyIfFinished(this.#uncheckedDependencies.splice(0))
      await this.#registerAndNotify(this.#unregistered.splice(0))
    } else if (this.#finishedParents.length > 0 && unconfirmedCount < BATCH_SIZE) await this.#notifyNextBatch()
    else await this.#confirmAndFetchDue()
  }

  async #notifyNextBatch(): Promise<void> {
    const [batch = []] = chunksOf(this.#finishedParents.slice(0, BATCH_SIZE), ({ children }) => children.length, {
      size: BATCH_SIZE,
    })
    const parents = this.#finishedParents.splice(0, batch.length)
    if (this.#notified.length === 0) this.#notifiedOn = this.#options.backend.serverChanges
    const notifications: ParentNotification[] = []
    const triggers: FiredTrigger[] = []
    for (const finished of parents)
      for (const child of finished.children) {
        if (isTrigger(child)) triggers.push({ parent: finished.parent, child, state: finished.state })
        else notifications.push(this.#notificationFor(finished, child))
      }
    await this.#sendNotifications(notifications)
    for (const { parent, child } of triggers) this.#failedTriggers.get(parent)?.delete(child)
    for (const trigger of await this.#triggers.fire(triggers)) this.#keepPending(trigger)
    this.#notified.push(...this.#withoutFailedTriggers(parents))
  }

  /** Leaves a failed trigger, or the notification of a locked child, to a later round. */
  #keepPending({ parent, child }: Dependency): void {
    this.#failedTriggers.set(parent, (this.#failedTriggers.get(parent) ?? new Set<string>()).add(child))
  }

  #withoutFailedTriggers(parents: readonly FinishedParent[]): readonly FinishedParent[] {
    // @guard resolver-keeps-failed-trigger-pending
    if (this.#failedTriggers.size === 0) return parents
    return parents.flatMap((finished) => {
      const failed = this.#failedTriggers.get(finished.parent)
      const children = finished.children.filter((child) => failed?.has(child) !== true)
      return children.length === 0 ? [] : [{ ...finished, children }]
    })
  }

  /** Confirms the sent notifications and the unused parents to the store, and fetches the work that is due. */
  async #confirmAndFetchDue(): Promise<void> {
    // Other processes may be about to send their own notifications, so ask for more only when necessary.
    const shouldFetchMore = this.#isDue || this.#notified.some(({ children }) => children.length >= CHILDREN_MAX)
    const sent = this.#notified.splice(0)
    const notified = sent.map(({ parent, children }) => ({ parent, children }))
    const unused = this.#unusedParents.splice(0, 2 * BATCH_SIZE)
    const request = {
      notified,
      forget: unused.map(({ parent }) => parent),
      finishedChildren: unused.map(({ childCount }) => childCount),
      limit: shouldFetchMore ? DUE_ENTRIES_MAX + Math.min(this.#failedTriggers.size, FAILING_PARENTS_MAX) : 0,
    }
    this.#isDue = false
    const { pendingParents, polls, expiring } = await this.#options.backend.ask('dependency.due', request)
    if (this.#options.backend.serverChanges !== this.#notifiedOn) await this.#repeatAfterFailover(sent)
    const newParents = this.#withoutFailedTriggers(pendingParents)
    this.#finishedParents.push(...newParents)
    // A page that has only failing triggers would be returned again and again.
    const pages = newParents.length === 0 ? [polls, expiring] : [pendingParents, polls, expiring]
    if (shouldFetchMore && pages.some(({ length }) => length >= request.limit)) this.#isDue = true
    const waits = polls.flatMap(({ child, parents }) => parents.map((parent) => ({ parent, child })))
    await this.#registerAndNotify(waits)
    await this.#triggers.poll(waits.filter(({ parent }) => isTrigger(parent)))
    if (expiring.length === 0) return
    const unusedParents = await this.#findUnused(expiring, isTerminal)
    this.#unusedParents.push(...unusedParents)
  }

  /** Repeats notifications and triggers, because a failover may have lost them but kept their confirmation. */
  async #repeatAfterFailover(sent: readonly FinishedParent[]): Promise<void> {
    const { backend } = this.#options
    // The confirming call may also have unregistered these children.
    const all = sent.flatMap(({ parent, children }) => children.map((child) => ({ parent, child })))
    const states = new Map<JobId, JobState | undefined>()
    for (const dependencies of batchesOf(all, BATCH_SIZE)) {
      const { parents } = await backend.ask('dependency.create', { dependencies })
      for (const [index, { parent }] of dependencies.entries()) states.set(parent, parents[index]?.state)
    }
    this.#finishedParents.push(...sent.filter(({ parent, state }) => states.get(parent) === state))
  }

  /** Builds the notification for one child. A parent without a state is missing from the store. */
  #notificationFor(
    { parent, ...status }: { readonly parent: JobId } & Partial<ParentStatus>,
    child: JobId,
  ): ParentNotification {
    const { state, isResolvedByReplay } = status
    if (state === 'completed' || isResolvedByReplay === true) return { parent, child, parentOutcome: 'completed' }
    const parentOutcome = state === undefined ? 'missing' : 'failed'
    return {
      parent,
      child,
      parentOutcome,
      failure: parentFailure(parent, state),
      ...agesOf(child, this.#options.retention),
    }
  }

  async #sendNotifications(notifications: readonly ParentNotification[]): Promise<void> {
    for (const batch of batchesOf(notifications, BATCH_SIZE)) {
      const endangered = batch.filter(({ parentOutcome }) => parentOutcome !== 'completed').map(({ child }) => child)
      if (endangered.length > 0) await this.#options.beforeFailure?.(endangered)
      // A child may belong to another service.
      const shared = endangered.length > 0 ? await this.#options.sharedRetention?.ages() : undefined
      const { outcomes } = await this.#options.backend.ask('dependency.notify', {
        notifications: batch.map((each) =>
          shared === undefined || each.parentOutcome === 'completed'
            ? each
            : { ...each, ...agesOf(each.child, shared) },
        ),
        lostAfterMs: PARENT_LOST_AFTER_MS,
        skipLocked: true,
      })
      batch.forEach((notification, index) => {
        const outcome = outcomes[index]
        if (outcome === 'unavailable') this.#keepPending(notification)
        if (notification.parentOutcome === 'completed' || (outcome !== 'cancelled' && outcome !== 'dead')) return
        this.#options.onFinished(notification.child, outcome === 'dead' ? 'dlq' : 'cancelled', notification.failure)
      })
    }
  }

  /** Reads only the parents' states first, because nearly all parents are still unfinished. */
  async #notifyIfFinished(dependencies: readonly Dependency[]): Promise<void> {
    const parentIds = dependencies.map(({ parent }) => parent)
    const states = await readStates(parentIds, this.#options.backend)
    const isFinished = ({ parent }: Dependency): boolean => {
      const state = states.get(parent) ?? null
      return state === null || isTerminal(state)
    }
    const finished = dependencies.filter(isFinished)
    if (finished.length > 0) await this.#registerAndNotify(finished)
  }

  /**
   * Registers the children with their parents again, and notifies them of parents that are finished or missing. A
   * trigger that a job waits for is skipped, because it is not a job and would count as missing.
   */
  async #registerAndNotify(dependencies: readonly Dependency[]): Promise<void> {
    const onJobs = dependencies.filter(({ parent }) => !isTrigger(parent))
    for (const batch of batchesOf(onJobs, BATCH_SIZE)) {
      const { parents } = await this.#options.backend.ask('dependency.create', { dependencies: batch })
      const notifications = batch.flatMap(({ parent, child }, index) => {
        const status = parents[index] ?? null
        if (status !== null && !isTerminal(status.state)) return []
        return [this.#notificationFor({ parent, ...status }, child)]
      })
      if (notifications.length > 0) await this.#sendNotifications(notifications)
    }
  }

  /** Returns the parents whose children have all finished, and whose triggers no longer need them. */
  async #findUnused(
    expiring: readonly ExpiringParent[],
    isFinal: (state: JobState) => boolean,
  ): Promise<readonly UnusedParent[]> {
    const states = await this.#readChildStates(expiring.flatMap(({ children }) => children))
    const candidates: (ExpiringParent & FinishedChildren)[] = []
    for (const expiringParent of expiring) {
      const finishedChildren = await this.#listIfFinished(expiringParent, states, isFinal)
      if (finishedChildren !== null) candidates.push({ ...expiringParent, ...finishedChildren })
    }
    const needed = await this.#findNeededByTriggers(candidates.filter(({ triggerIds }) => triggerIds.length > 0))
    return candidates.filter(({ parent }) => !needed.has(parent))
  }

  /**
   * Unpinning a parent also deletes its pending triggers, and the store does not say which triggers are pending. The
   * triggers therefore run once more before their job is unpinned.
   */
  async #findNeededByTriggers(parents: readonly (ExpiringParent & FinishedChildren)[]): Promise<ReadonlySet<JobId>> {
    const triggers = parents.flatMap(({ parent, finishedAgoMs, triggerIds }) =>
      triggerIds.map((child) => ({ parent, child, finishedAgoMs })),
    )
    const needed = new Set((await this.#triggers.retain(triggers)).map(({ parent }) => parent))
    const others = triggers.filter(({ parent }) => !needed.has(parent))
    const states = await readStates(
      others.map(({ parent }) => parent),
      this.#options.backend,
    )
    const fired = others.map(({ parent, child }): FiredTrigger => {
      const state = states.get(parent) ?? null
      return { parent, child, state: state !== null && isTerminal(state) ? state : 'cancelled' }
    })
    // @guard resolver-fires-trigger-before-unpin
    for (const { parent } of await this.#triggers.fire(fired)) needed.add(parent)
    return needed
  }

  /** Returns null if one of the children has not finished. */
  async #listIfFinished(
    { parent, finishedAgoMs, children }: ExpiringParent,
    firstPageStates: ReadonlyMap<JobId, JobState | null>,
    isFinal: (state: JobState) => boolean,
  ): Promise<FinishedChildren | null> {
    const hasFinished = (state: JobState | null): boolean =>
      state === null ? finishedAgoMs >= CHILD_STORE_TIMEOUT_MS : isFinal(state)
    let states = firstPageStates
    let childCount = 0
    const triggerIds: string[] = []
    for (let page = children; page.length > 0; ) {
      if (!page.every((id) => isTrigger(id) || hasFinished(states.get(id) ?? null))) return null
      childCount += page.length
      triggerIds.push(...page.filter(isTrigger))
      if (page.length < CHILDREN_MAX) break
      page = await childrenAfter(parent, page.at(-1) ?? '', this.#options.backend)
      states = await this.#readChildStates(page)
    }
    return { childCount, triggerIds }
  }

  #readChildStates(children: readonly JobId[]): Promise<ReadonlyMap<JobId, JobState | null>> {
    return readStates(
      children.filter((id) => !isTrigger(id)),
      this.#options.backend,
    )
  }
}

const SHUTDOWN_FLUSH_MS = 1_000

/** Lets the resolver finish its round before a shutdown, within a time limit. Other workers do any work that remains. */
export async function flushBriefly(resolver: DependencyResolver, timers: Timers): Promise<void> {
  await Promise.race([resolver.flush(), delay(SHUTDOWN_FLUSH_MS, timers, true)])
}

function parentFailure(parent: JobId, state: ParentStatus['state'] | undefined): Failure {
  if (state === undefined) return { code: 'PARENT_LOST', message: `parent job ${parent} no longer exists` }
  const description = state === 'dlq' ? 'was dead-lettered' : 'was cancelled'
  return { code: 'PARENT_FAILED', message: `parent job ${parent} ${description}` }
}

function agesOf(child: JobId, retention: Retention): Record<'cancelledRetentionMs' | 'deadRetentionMs', number | null> {
  const { cancelledMs, deadMs } = retentionIn(retention, queueOf(child))
  return { cancelledRetentionMs: cancelledMs, deadRetentionMs: deadMs }
}
