/** Makes the schedules with a prefix match a list. `rules/schedules/sync.ts` decides whose list applies. */

import { digestOf } from '../../actors/kernel/task-locks.ts'
import type { TimerHandle } from '../../core/clock.ts'
import { type HoldfastError, invalidArgument, withEntryIndex } from '../../core/errors.ts'
import { LIMITS, parseFlag, parseText, refuseUnknown, show } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { warnOfError } from '../../core/telemetry.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import type { JobContract } from '../../definitions/job-definition.ts'
import type { ScheduleOptions } from '../../rules/schedules/options.ts'
import { INITIAL_PROGRESS, type Plan } from '../../rules/schedules/schedule.ts'
import { claimSync, isOlder, SYNC_CHECK_MS, type SyncState } from '../../rules/schedules/sync.ts'
import type { Engine } from '../../worker/engine.ts'
import { type DefinitionContext, prepareJob, toTarget } from '../jobs/enqueue.ts'
import type { Scheduled, ScheduleOperations } from './schedule-operations.ts'
import { eachSchedule } from './schedule-reads.ts'

/** One schedule of `hf.syncSchedules()`. The fields are the arguments of `hf.schedule()`. */
export interface ScheduleRequest<Input = unknown> {
  /** The id of the schedule. It must start with the prefix. */
  readonly id: string
  /** The job definition or job type. */
  readonly job: JobContract<Input, never, unknown, never> | JobContract<Input, unknown, unknown, unknown> | string
  /** The input of each job. */
  readonly input: NoInfer<Input>
  /** The timing, and the options of each job. */
  readonly options: ScheduleOptions
}

/** The options of `hf.syncSchedules()`. */
export interface SyncSchedulesOptions {
  /**
   * Applies the list once, even if it seems to come from an earlier deployment. Use it for a list that you have just
   * read from your database. Default false. Also use it for a prefix per tenant, because a client otherwise checks each
   * of its prefixes once a minute.
   */
  readonly force?: boolean | Unset
}

/** The result of `hf.syncSchedules()`. */
export interface SyncedSchedules {
  /** `deferred` means that nothing was changed, because processes with a newer list may still be running. */
  readonly outcome: 'applied' | 'deferred'
  /** The result for each entry of the list. Empty if the list was deferred. */
  readonly schedules: readonly Scheduled[]
  /** The ids of the schedules that were removed. */
  readonly removed: readonly string[]
}

interface List {
  readonly prefix: string
  readonly version: string
  /** The function that stores each schedule, by id. */
  readonly entries: ReadonlyMap<string, () => Promise<Scheduled>>
  /** The version that was current when this list was deferred. */
  deferredTo?: string | undefined
  /** `SyncState.forced` at the time of the call. */
  forced?: number | undefined
  /** For this many checks, an expired lease may be due to an outage of the store. */
  doubtfulChecks: number
  isHalfApplied?: boolean
  timer?: TimerHandle
}

type Context = Pick<Engine, 'backend' | 'timers' | 'warn' | 'release'> & { readonly definition: DefinitionContext }

const OPTIONS = new Set(['force'])
const ENTRY_FIELDS = new Set(['id', 'job', 'input', 'options'])
const CONCURRENT_WRITES = 25
/** Gives the newer processes time to reconnect and renew their lease. */
const CHECKS_AFTER_OUTAGE = 3
const STATE_NAME = 'holdfast.sync'

export class ScheduleSync {
  readonly #lists = new Map<string, List>()
  /** Calls and periodic checks take turns, so that an earlier list of this client never overwrites a later one. */
  #lastTask: Promise<unknown> = Promise.resolve()

  constructor(
    private readonly schedules: ScheduleOperations,
    private readonly context: Context,
  ) {}

  sync(
    prefix: string,
    requests: readonly ScheduleRequest[],
    options: SyncSchedulesOptions = {},
  ): Promise<SyncedSchedules> {
    return this.#inTurn(async () => {
      refuseUnknown(options, OPTIONS, 'options')
      const force = parseFlag(options.force, 'force')
      const list = await this.#prepare(parseText(prefix, 'prefix', LIMITS.nameChars), requests)
      const { version } = list
      const previous = this.#lists.get(prefix)?.version
      const { after } = await this.#update(prefix, (state, now) => {
        if (state === null) return force ? null : claimSync(null, version, true, now)
        const replacesOwn = previous === state.current && previous !== version
        const forced = state.forced + Number(force)
        return claimSync({ ...state, forced }, version, force || replacesOwn || !state.versions.includes(version), now)
      })
      list.forced = after?.forced
      this.#forget(prefix)
      if (!force) this.#watch(list)
      if (after === null || after.current === version) return this.#apply(list, 'all')
      list.deferredTo = after.current
      this.context.warn(
        { code: 'SCHEDULE_SYNC_DEFERRED', prefix },
        'a newer list of schedules is in use, so this list applies only after the processes with that list have stopped. To apply it now, pass { force: true }',
      )
      return { outcome: 'deferred', schedules: [], removed: [] }
    })
  }

  close(): void {
    for (const prefix of this.#lists.keys()) this.#forget(prefix)
  }

  #inTurn<T>(task: () => Promise<T>): Promise<T> {
    const result = this.#lastTask.then(task)
    this.#lastTask = result.catch(() => {})
    return result
  }

  /** Validates every entry before anything is stored. */
  async #prepare(prefix: string, requests: readonly ScheduleRequest[]): Promise<List> {
    if (!Array.isArray(requests))
      throw invalidArgument('list', `expected an array of { id, job, input, options }; got ${show(requests)}`)
    const entries = new Map<string, () => Promise<Scheduled>>()
    for (const [index, request] of requests.entries()) {
      const field = `list[${index}]`
      refuseUnknown(request, ENTRY_FIELDS, field)
      const id = parseText(request.id, `${field}.id`, LIMITS.nameChars)
      if (!id.startsWith(prefix))
        throw invalidArgument(`${field}.id`, `expected an id that starts with ${show(prefix)}; got ${show(id)}`)
      if (entries.has(id)) throw invalidArgument(`${field}.id`, `${show(id)} is in the list twice`)
      const store = await this.schedules
        .prepare(id, request.job, request.input, request.options, true)
        .catch((error: unknown) => {
          throw withEntryIndex('list', index, error)
        })
      entries.set(id, store)
    }
    // Inputs and options are no part of the version, because they can differ between two starts of the same code.
    return { prefix, entries, doubtfulChecks: 0, version: digestOf(this.context.release ?? [...entries.keys()].sort()) }
  }

  /** A list that is applied later spares the schedules that `hf.schedule()` has created, perhaps since the call. */
  async #apply(list: List, removes: 'all' | 'synced'): Promise<SyncedSchedules> {
    const { prefix, version, entries } = list
    list.isHalfApplied = true
    const others: string[] = []
    for await (const { id, schedule } of eachSchedule(this.context.backend, { prefix }))
      if (!entries.has(id) && (removes === 'all' || schedule.progress.isSynced)) others.push(id)
    const schedules = await inBatches([...entries.values()], (store) => store())
    const isStillCurrent = async (): Promise<boolean> => {
      const { after } = await this.#update(prefix, (state) =>
        state === null || state.current === version ? null : { ...state, needsRepair: true },
      )
      return after === null || after.current === version
    }
    // This check follows the listing, so `others` has no schedule that a newer version has created.
    const removed = (await isStillCurrent()) ? others : []
    await inBatches(removed, (id) => this.schedules.remove(id))
    if (removed.length > 0) await isStillCurrent()
    list.isHalfApplied = false
    return { outcome: 'applied', schedules, removed }
  }

  #watch(list: List): void {
    const { timers, warn } = this.context
    const isWatched = (): boolean => this.#lists.get(list.prefix) === list
    const check = async (): Promise<void> => {
      if (!isWatched()) return
      await this.#check(list).catch((error: HoldfastError) => {
        list.doubtfulChecks = CHECKS_AFTER_OUTAGE
        if (error.code === 'CLOSED') this.close()
        else warnOfError(warn, error, 'could not synchronize schedules; retrying')
      })
      if (isWatched()) this.#watch(list)
    }
    this.#lists.set(list.prefix, list)
    list.timer = timers.set(() => void this.#inTurn(check), SYNC_CHECK_MS, true)
  }

  #forget(prefix: string): void {
    this.context.timers.clear(this.#lists.get(prefix)?.timer ?? null)
    this.#lists.delete(prefix)
  }

  /** Renews the lease of a current list, or applies a waiting one. */
  async #check(list: List): Promise<void> {
    const { prefix, version } = list
    let isAbandoned = false
    const { before, after } = await this.#update(prefix, (state, now) => {
      if (state === null || (state.current !== version && state.forced !== list.forced)) return null
      const claimed = claimSync(state, version, false, now)
      if (claimed === null || !isOlder(state, version)) return claimed
      if (list.doubtfulChecks > 0) return null
      // Without a release, a list that was replaced after its call may just have outdated data. It must never return.
      isAbandoned = this.context.release === null && state.current !== list.deferredTo
      return isAbandoned ? null : claimed
    })
    list.doubtfulChecks = Math.max(0, list.doubtfulChecks - 1)
    if (isAbandoned)
      this.context.warn(
        { code: 'SCHEDULE_SYNC_ABANDONED', prefix },
        'the schedules come from a newer list whose processes have all stopped. If a deployment has failed, restart this process to restore its list. With the release option, that is automatic',
      )
    if (isAbandoned || before === null) this.#forget(prefix)
    if (after?.current !== version || after.forced !== list.forced) return
    list.deferredTo = undefined
    if (before?.current !== version || before.needsRepair || list.isHalfApplied) await this.#apply(list, 'synced')
  }

  /** Changes the state of a prefix, unless `decide` returns null. */
  async #update(prefix: string, decide: (state: SyncState | null, now: number) => SyncState | null) {
    const { result } = await this.schedules.compareAndSet(`${STATE_NAME}:${digestOf(prefix)}`, (stored, now) => {
      const before = stored?.schedule.progress.sync ?? null
      const after = decide(before, now) ?? before
      const to = after !== null &&
        after !== before && { plan: this.#endedPlan(prefix), progress: { ...INITIAL_PROGRESS, sync: after } }
      return { ...(to && { to }), result: { before, after } }
    })
    return result
  }

  #endedPlan(prefix: string): Plan {
    const job = prepareJob(toTarget(STATE_NAME), prefix, {}, { ...this.context.definition, middleware: [] })
    const timing = { rule: { everyMs: SYNC_CHECK_MS, from: 0 }, startAt: null, endAt: 0 }
    return { ...timing, overlap: 'allow', catchUp: 'none', jitterMs: 0, deadlineMs: null, job }
  }
}

async function inBatches<T, R>(items: readonly T[], call: (item: T) => Promise<R>): Promise<readonly R[]> {
  const results: R[] = []
  for (const batch of batchesOf(items, CONCURRENT_WRITES)) results.push(...(await Promise.all(batch.map(call))))
  return results
}
