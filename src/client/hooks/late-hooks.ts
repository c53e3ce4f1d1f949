/**
 * Attaches the failure hooks of a worker's job definition to jobs that were enqueued without them. A late hook is stored
 * in the id of a trigger, so from then on any process can enqueue it, exactly like a hook from the enqueue.
 *
 * The hooks are attached before the handler starts, and before anything else can fail the job. A deadline is the only
 * exception: the store dead-letters the job during a claim or maintenance, so the hooks are attached afterwards.
 */

import { crashLimit } from '../../actors/attempt/definition-defaults.ts'
import type { FiredTrigger, TriggerHandler } from '../../actors/features/dependencies/triggers.ts'
import type { ActorServices } from '../../actors/kernel/backend-actor.ts'
import { readStates } from '../../actors/kernel/store-reads.ts'
import { isLastChance } from '../../backends/prefetch-rules.ts'
import type { ClaimedJob, Dependency, ExpiredLease, StoredJob } from '../../backends/protocol/index.ts'
import type { AttemptCounts } from '../../backends/rules.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import type { HoldfastError } from '../../core/errors.ts'
import {
  findDueHook,
  HOOK_ENQUEUED_MARKER,
  HOOK_TRIGGER,
  type HookTargets,
  hookNameFor,
  lateHookTrigger,
} from '../../core/hooks.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import { isAuxiliaryJob } from '../../core/origin.ts'
import { type Retention, retentionIn } from '../../definitions/retention.ts'
import { createDependencies } from '../dependencies/parents.ts'
import { readWithTriggers } from '../dependencies/relatives.ts'
import type { HookTrigger } from './hook-trigger.ts'
import {
  type DefinedJob,
  type DefinitionFilter,
  findDefinition,
  type Publisher,
  type WorkerDefinitions,
} from './worker-definitions.ts'

export interface LateHooksContext extends ActorServices {
  readonly retention: Retention
  readonly definitions: WorkerDefinitions
  readonly hooks: HookTrigger
  readonly unpin: (ids: readonly JobId[], triggerCount: number) => void
}

const RETRY_MS = 5_000
/** A starting worker searches this many failed jobs of each queue for missed hooks, and ignores older failures. */
const MISSED = { limit: 100, timeLimitMs: 200, withinMs: 86_400_000, loggedIds: 10 } as const

/** True if the store would refuse the same call again. After any other error, the caller must retry. */
const isRefusal = ({ code, retryable }: HoldfastError): boolean => !retryable && code !== 'CLOSED'

const hasHooks: DefinitionFilter = ({ hooks }) => hooks !== undefined
const hasOnDead: DefinitionFilter = ({ hooks }) => hooks?.onDead !== undefined
const isAny: DefinitionFilter = () => true

export class LateHooks implements TriggerHandler {
  readonly #context: LateHooksContext

  constructor(context: LateHooksContext) {
    this.#context = context
  }

  /** A failed job stays pinned until its retention expires, because only its triggers record that it had hooks. */
  fire(triggers: readonly FiredTrigger[]): Promise<readonly FiredTrigger[]> {
    const completed = triggers.filter(({ state }) => state === 'completed').map(({ parent }) => parent)
    // A completed job needs neither of its two triggers: the late one and `HOOK_TRIGGER`.
    this.#context.unpin(completed, 2)
    return this.#context.hooks.fire(triggers.filter(({ state }) => state !== 'completed'))
  }

  /** Returns null if the job lacks no hook. Otherwise attaches the hooks and resolves to whether the job may start. */
  beforeStart(job: ClaimedJob, hooks: HookTargets): Promise<boolean> | null {
    const child = lateHookTrigger(job, hooks)
    if (child === null) return null
    return this.#attach([{ parent: job.id, child }]).then(
      (unfinishedCount) => unfinishedCount === 1,
      (error: HoldfastError) => {
        this.#warnOfError(error, job.id)
        return isRefusal(error)
      },
    )
  }

  /** Call this before a store call that may cancel or dead-letter the jobs. Rejects if the store is unavailable. */
  async beforeFailure(ids: readonly JobId[]): Promise<void> {
    await this.#forEachBatch(ids, hasHooks, (jobs) => this.#attachTo(jobs.filter(({ job }) => !isTerminal(job.state))))
  }

  /** Returns a test for the jobs that a worker's definition would give an `onCancelled` hook. */
  async cancelHookFilter(): Promise<(job: StoredJob) => boolean> {
    const workers = await this.#context.definitions.publishers().catch((error: HoldfastError) => {
      if (isRefusal(error)) return []
      throw error
    })
    return (job) => !isAuxiliaryJob(job) && findDefinition(workers, job)?.hooks?.onCancelled !== undefined
  }

  /** Attaches hooks where an expired lease may finish the job. Returns the counts with the definitions' limits. */
  async beforeExpiry(leases: readonly ExpiredLease[]): Promise<ReadonlyMap<JobId, AttemptCounts>> {
    const fatal = new Map(
      leases.filter((lease) => lease.cancelRequested || isLastChance(lease)).map((lease) => [lease.id, lease]),
    )
    const counts = new Map<JobId, AttemptCounts>()
    await this.#forEachBatch([...fatal.keys()], isAny, async (jobs) => {
      await this.#attachTo(jobs.filter(({ job }) => !isTerminal(job.state)))
      for (const { job, definition } of jobs) {
        const lease = fatal.get(job.id)
        if (lease === undefined) continue
        const hasOwnAttempts = job.retry !== null || job.maxAttemptsFixed
        const maxAttempts = hasOwnAttempts ? lease.maxAttempts : (definition.attempts ?? lease.maxAttempts)
        counts.set(job.id, { ...lease, maxAttempts, maxCrashes: crashLimit(job, definition.maxCrashes) })
      }
    })
    return counts
  }

  async afterDeadline(ids: readonly JobId[]): Promise<void> {
    try {
      await this.#warnIfDeleted(ids)
      await this.#forEachBatch(ids, hasOnDead, async (jobs) => {
        await this.#attachTo(jobs.filter(({ job }) => findDueHook(job) === null))
        // An earlier try may have attached the hooks, and failed before it enqueued them.
        const attached = jobs.filter(({ job }) => findDueHook(job)?.isLate === true)
        await this.#fireNow(attached.map(({ job }) => ({ parent: job.id, child: HOOK_TRIGGER, state: 'dlq' })))
      })
    } catch (error) {
      this.#retryLater(error as HoldfastError, ids[0], () => this.afterDeadline(ids))
    }
  }

  async warnOfMissed(worker: Publisher): Promise<void> {
    if (worker.definitions?.some(hasHooks) !== true) return
    // The check is only a diagnostic, and a failing store is reported by the worker's other calls.
    const missed = await Promise.all(worker.queues.map((queue) => this.#findMissed(worker, queue).catch(() => [])))
    const ids = missed.flat()
    if (ids.length === 0) return
    this.#context.warn(
      { code: 'HOOKS_MISSING', count: ids.length, job_ids: ids.slice(0, MISSED.loggedIds) },
      'these jobs failed without their hooks, because they were enqueued without them and no worker with the hooks was running. Compensate for them manually if necessary, then remove them',
    )
  }

  async #findMissed(worker: Publisher, queue: string): Promise<readonly JobId[]> {
    const { backend, clock } = this.#context
    const { limit, timeLimitMs, withinMs } = MISSED
    const query = { queue, states: ['dlq', 'cancelled'], type: null, limit, timeLimitMs, cursor: null } as const
    const now = clock.now()
    // Hooks are still being attached to later failures. An imported dead letter did not fail in Holdfast.
    const isRecent = ({ finishedAt, dlqCode }: StoredJob): boolean =>
      finishedAt !== null && finishedAt <= now && finishedAt > now - withinMs && dlqCode !== 'IMPORTED_FAILURE'
    const missed: JobId[] = []
    for (const listed of (await backend.ask('job.list', query)).jobs) {
      const name = hookNameFor(listed.state)
      const isExpected = name !== null && findDefinition([worker], listed)?.hooks?.[name] !== undefined
      if (!isExpected || isAuxiliaryJob(listed) || findDueHook(listed) !== null || !isRecent(listed)) continue
      const [job] = await readWithTriggers([listed.id], backend)
      if (job === undefined || !isTerminal(job.state)) continue
      if (findDueHook(job) === null) missed.push(job.id)
      // A process may have died between attaching the hook to the finished job and enqueueing it.
      else if (job.children?.ids.includes(HOOK_ENQUEUED_MARKER) !== true)
        await this.#fireNow([{ parent: job.id, child: HOOK_TRIGGER, state: job.state }])
    }
    return missed
  }

  /** Without retention, the store has deleted a job that had no hooks, and with it the input for a hook job. */
  async #warnIfDeleted(ids: readonly JobId[]): Promise<void> {
    const { backend, definitions, retention, warn } = this.#context
    const unretained = ids.filter((id) => retentionIn(retention, queueOf(id)).deadMs === 0)
    if (unretained.length === 0) return
    // This read is sent first, because a job that had hooks is deleted once its hook job is enqueued.
    const { states } = await backend.ask('job.states', { ids: unretained })
    const deleted = await definitions.filterCovered(
      unretained.filter((_, index) => states[index] === null),
      hasOnDead,
    )
    if (deleted.length === 0) return
    warn(
      { code: 'HOOKS_MISSING', count: deleted.length, job_ids: deleted.slice(0, MISSED.loggedIds) },
      'these jobs missed their deadline and were deleted at once. If they were enqueued without the onDead hook of their definition, it does not run. Retain dead letters to prevent this',
    )
  }

  /** A store that refuses a call, for example because a record is damaged, must not keep the jobs from finishing. */
  async #forEachBatch(
    ids: readonly JobId[],
    matches: DefinitionFilter,
    visit: (jobs: readonly DefinedJob[]) => Promise<unknown>,
  ): Promise<void> {
    try {
      for await (const jobs of this.#context.definitions.read(ids, matches)) await visit(jobs)
    } catch (error) {
      if (!isRefusal(error as HoldfastError)) throw error
      this.#warnOfError(error as HoldfastError, ids[0])
    }
  }

  #attachTo(jobs: readonly DefinedJob[]): Promise<number> {
    return this.#attach(
      jobs.flatMap(({ job, definition }) => {
        const child = lateHookTrigger(job, definition.hooks ?? {})
        return child === null ? [] : [{ parent: job.id, child }]
      }),
    )
  }

  /** Returns the number of jobs that are unfinished. */
  async #attach(lateTriggers: readonly Dependency[]): Promise<number> {
    const dependencies = lateTriggers.flatMap((late) => [{ parent: late.parent, child: HOOK_TRIGGER }, late])
    const parents = await createDependencies(dependencies, this.#context.backend)
    const states = lateTriggers.map((_, index) => parents[2 * index + 1]?.state)
    const finished = lateTriggers.flatMap((trigger, index) => {
      const state = states[index]
      return state !== undefined && isTerminal(state) ? [{ ...trigger, state }] : []
    })
    await this.#fireNow(finished)
    return states.filter((state) => state !== undefined && !isTerminal(state)).length
  }

  /** A store reports a trigger that was registered on a finished job only when the job's retention expires. */
  async #fireNow(triggers: readonly FiredTrigger[]): Promise<void> {
    if (triggers.length === 0) return
    try {
      const postponed = await this.fire(triggers)
      if (postponed.length > 0) this.#context.timers.set(() => void this.#fireAgain(postponed), RETRY_MS, true)
    } catch (error) {
      this.#retryLater(error as HoldfastError, triggers[0]?.parent, () => this.#fireAgain(triggers))
    }
  }

  /** The store does not know that these hooks are pending, so it does not protect their jobs from deletion. */
  async #fireAgain(triggers: readonly FiredTrigger[]): Promise<void> {
    const { backend, warn } = this.#context
    const ids = triggers.map(({ parent }) => parent)
    const states = await readStates(ids, backend).catch(() => null)
    const deleted = ids.filter((id) => states?.get(id) === null)
    if (deleted.length > 0)
      warn(
        { code: 'HOOKS_MISSING', count: deleted.length, job_ids: deleted.slice(0, MISSED.loggedIds) },
        'these jobs were deleted while their hooks were postponed, so the hooks may not have run',
      )
    await this.#fireNow(triggers.filter(({ parent }) => !deleted.includes(parent)))
  }

  #retryLater(error: HoldfastError, id: JobId | undefined, task: () => Promise<void>): void {
    this.#warnOfError(error, id)
    if (error.retryable) this.#context.timers.set(() => void task(), RETRY_MS, true)
  }

  #warnOfError({ code, message, retryable }: HoldfastError, id: JobId | undefined): void {
    if (code === 'CLOSED') return
    this.#context.warn(
      { code: retryable ? code : 'HOOKS_MISSING', err: message, job_id: id },
      `could not attach the failure hooks of a worker's job definition to a job; ${retryable ? 'Holdfast will retry' : 'they will not run'}`,
    )
  }
}
