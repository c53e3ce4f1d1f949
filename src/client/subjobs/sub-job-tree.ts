/**
 * Follows the calls of sub-jobs down from a caller and up from a sub-job, so that a failure hook starts only after the
 * attached sub-jobs of its job have stopped. Both directions read the triggers of the jobs, and end at a detached call.
 */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { FinishedParent, StoredJob } from '../../backends/protocol/index.ts'
import { LAST_CHECKPOINT } from '../../backends/protocol/index.ts'
import { HOOK_ENQUEUED_MARKER, HOOK_TRIGGER, warnOfHookOverlap } from '../../core/hooks.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { type TriggerKind, triggerId } from '../../core/trigger.ts'
import { type Group, parseGroupTrigger, subJobId, subJobIds } from '../../rules/steps/sub-jobs.ts'
import { eachWithTriggers } from '../dependencies/relatives.ts'
import type { GroupStore } from './group-store.ts'

export interface SubJobTreeContext {
  readonly backend: BackendActor
  readonly warn: Warn
  /** Runs the triggers of finished jobs again. */
  readonly notify: (parents: readonly FinishedParent[]) => void
}

/** An attempt can end while its enqueue is in flight. Its sub-jobs are expected for this long afterwards. */
const LATE_ENQUEUE_MS = 10_000

export const attachedGroups = (kind: TriggerKind, triggers: readonly string[]): readonly Group[] =>
  triggers
    .filter((trigger) => trigger.startsWith(triggerId(kind)))
    .map(parseGroupTrigger)
    .filter(({ isDetached }) => !isDetached)

export class SubJobTree {
  readonly #store: GroupStore
  readonly #context: SubJobTreeContext

  constructor(store: GroupStore, context: SubJobTreeContext) {
    this.#store = store
    this.#context = context
  }

  /**
   * Cancels the attached sub-jobs of a finished job at every depth. Returns true if all of them have stopped. A caller
   * is cancelled before its sub-jobs, or their cancellation would dead-letter it.
   */
  async stop(id: JobId, force = false): Promise<boolean> {
    for (let callers = [id]; callers.length > 0; ) {
      const subJobs: JobId[] = []
      for await (const [caller, triggers] of eachWithTriggers(callers, this.#context.backend)) {
        if (!isTerminal(caller.state)) return false
        for (const group of attachedGroups('caller', triggers)) {
          const states = await this.#store.states(subJobIds(group))
          const stored = [...states].flatMap(([subJob, state]) => (state === null ? [] : [{ subJob, state }]))
          const unfinished = stored.filter(({ state }) => !isTerminal(state)).map(({ subJob }) => subJob)
          const running = force ? stored.find(({ state }) => state === 'running') : undefined
          if (running !== undefined) await this.warnBeforeForce(running.subJob)
          if (!(await this.#store.cancel(group, unfinished, force))) return false
          const isIncomplete = states.get(subJobId(group, group.size - 1)) === null
          if (isIncomplete && !force && (await this.#mayStillEnqueue(caller, group))) return false
          // A sub-job that has completed may have left running sub-jobs of its own.
          subJobs.push(...stored.map(({ subJob }) => subJob))
        }
      }
      callers = subJobs
    }
    return true
  }

  /** Warns if a hook would have waited for this running job, which is about to be cancelled by force. */
  async warnBeforeForce(id: JobId): Promise<void> {
    const { done } = await this.#withPendingHook(id).next()
    if (!done) warnOfHookOverlap(id, 'a job is cancelled by force while its handler runs', this.#context.warn)
  }

  async #mayStillEnqueue({ id, finishedAt }: StoredJob, group: Group): Promise<boolean> {
    if (await this.#store.isEnqueued(group)) return false
    const { nowMs } = await this.#context.backend.ask('job.steps', {
      queries: [{ id, after: LAST_CHECKPOINT }],
      headsOnly: true,
    })
    return nowMs - (finishedAt ?? 0) < LATE_ENQUEUE_MS
  }

  /** Returns true if the hook of a job further up may still have to find the sub-jobs of this caller. */
  async isNeededByHook(caller: JobId): Promise<boolean> {
    for await (const { id } of this.#withPendingHook(caller)) if (id !== caller) return true
    return false
  }

  /** Retries the hooks that may have waited for a sub-job of this caller, so that they need not wait for the reaper. */
  async retryHooks(caller: JobId): Promise<void> {
    for await (const { id: parent, state } of this.#withPendingHook(caller))
      if (isTerminal(state))
        this.#context.notify([{ parent, state, isResolvedByReplay: false, children: [HOOK_TRIGGER] }])
  }

  /** Yields those of a job and its callers whose hook job may still be enqueued. */
  async *#withPendingHook(first: JobId): AsyncGenerator<StoredJob> {
    for (let id: JobId | undefined = first; id !== undefined; ) {
      const job: StoredJob | null = await this.#store.withHookTriggers(id)
      const triggers: readonly string[] = job?.children?.ids ?? []
      const hasHook = triggers.includes(HOOK_TRIGGER) && !triggers.includes(HOOK_ENQUEUED_MARKER)
      if (job !== null && job.state !== 'completed' && hasHook) yield job
      id = attachedGroups('subjob', triggers)[0]?.caller
    }
  }
}
