/**
 * Reads and changes sub-jobs in the store. A *group* is the sub-jobs of one `ctx.invoke` or `ctx.invokeMany` call, and
 * its *caller* is the job that made the call. A *trigger* is a follow-up task that is stored as a child of a job, so
 * that the store reports it when that job finishes.
 */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import { LOCK_WAIT_MS } from '../../actors/kernel/lock-backoff.ts'
import { batched } from '../../actors/kernel/merger.ts'
import { readStates, readStepHeads } from '../../actors/kernel/store-reads.ts'
import { encodeValue } from '../../backends/codec.ts'
import type { LockWait, ParentNotification, StoredJob } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { BEFORE_HOOK_TRIGGERS } from '../../core/hooks.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { type Retention, retentionIn } from '../../definitions/retention.ts'
import type { StepHead } from '../../rules/steps/checkpoint.ts'
import { type Group, groupSignal, groupTrigger } from '../../rules/steps/sub-jobs.ts'
import { carriesKey } from '../jobs/first-id.ts'
import { readRecord } from '../jobs/replay-links.ts'
import type { CancelledWaiters } from '../limits/cancelled-waiters.ts'
import type { States } from './group-scan.ts'

export interface GroupStoreContext {
  readonly backend: BackendActor
  readonly limitWaiters: CancelledWaiters
  readonly retention: Retention
  /** Aborts the signal of a job if it is running in this process. */
  readonly cancelRunning: (id: JobId) => void
  readonly onFinished: (id: JobId) => void
  /** Gives the jobs any `onDead` and `onCancelled` hooks that only a worker knows, so that a failure runs them. */
  readonly beforeFailure: (ids: readonly JobId[]) => Promise<void>
}

const BATCH_SIZE = 500

/** The dependency resolver runs one trigger after another, so a trigger must not wait long for a locked job. */
const BRIEF_WAIT = { lockWaitMs: LOCK_WAIT_MS.retry }

export class GroupStore {
  readonly #context: GroupStoreContext
  /** Many small groups can be active at once, so they share the calls that start sub-jobs. */
  readonly #notifyChildren = batched(async (notifications: readonly ParentNotification[]) => {
    // `lostAfterMs` has no effect here, because no parent is reported as missing.
    // A child that is skipped because it is locked starts at its next poll.
    const request = { notifications, lostAfterMs: 0, skipLocked: true } as const
    return (await this.#context.backend.ask('dependency.notify', request)).outcomes
  })

  constructor(context: GroupStoreContext) {
    this.#context = context
  }

  /** The state of a job that does not exist is null. */
  states(ids: readonly JobId[]): Promise<States> {
    return readStates(ids, this.#context.backend)
  }

  /** Reads a job. Its `children` omit child jobs, and include the triggers of its failure hooks and its own group. */
  async withHookTriggers(id: JobId): Promise<StoredJob | null> {
    const request = { ids: [id], ...WITHOUT_VALUES, childrenAfter: BEFORE_HOOK_TRIGGERS }
    return (await this.#context.backend.ask('job.get', request)).jobs[0] ?? null
  }

  async carriesKey(id: JobId): Promise<boolean> {
    return carriesKey(await readRecord(id, this.#context.backend), this.#context.backend)
  }

  /** Adds the trigger that cleans up the group when its caller finishes. Returns false if it is too late for that. */
  async register(group: Group): Promise<boolean> {
    const dependency = { parent: group.caller, child: groupTrigger('caller', group) }
    const [caller = null] = (await this.#context.backend.ask('dependency.create', { dependencies: [dependency] }))
      .parents
    return caller !== null && !isTerminal(caller.state)
  }

  /** Starts sub-jobs beyond the group's concurrency limit. They wait for a placeholder parent, which this completes. */
  async start(group: Group, ids: readonly JobId[]): Promise<void> {
    const parent = groupTrigger('subjob', group)
    await this.#notifyChildren(ids.map((child) => ({ parent, child, parentOutcome: 'completed' })))
  }

  /** Sends the signal that the caller waits for. Returns false if the caller has no room for another signal. */
  async resumeCaller(group: Group, failedId: JobId | undefined): Promise<boolean> {
    const name = groupSignal(group)
    // The store ignores a repeated key. The colon keeps this key apart from the application's keys.
    const signal = { id: group.caller, name, key: `:${name}`, value: encodeValue(failedId, 'value') }
    const request = { signals: [signal], whenFull: 'always', ...BRIEF_WAIT } as const
    return (await this.#context.backend.ask('job.signal', request)).outcomes[0] !== 'full'
  }

  /** Returns true if a checkpoint of the caller confirms that all sub-jobs of the group are enqueued. */
  async isEnqueued(group: Group): Promise<boolean> {
    const confirms = ({ isEnqueued, signal }: StepHead): boolean => isEnqueued === true && signal === groupSignal(group)
    return (await readStepHeads(group.caller, this.#context.backend, confirms)).length > 0
  }

  /** Cancels sub-jobs. Without `force`, a running job is only asked to stop, and the result is then false. */
  async cancel(group: Group, allIds: readonly JobId[], force = false, wait: LockWait = {}): Promise<boolean> {
    const { backend, retention, beforeFailure, cancelRunning, onFinished, limitWaiters } = this.#context
    const retentionMs = retentionIn(retention, queueOf(group.idPrefix)).cancelledMs
    const outcomeIfRunning = force ? 'cancelled' : 'requested'
    let haveStopped = true
    for (const ids of batchesOf(allIds, BATCH_SIZE)) {
      const [waiters] = await Promise.all([limitWaiters.findByIds(ids), beforeFailure(ids)])
      const { outcomes } = await backend.ask('job.cancel', { ids, force, retentionMs, ...wait })
      for (const [index, id] of ids.entries()) {
        const outcome = outcomes[index]
        if (outcome === outcomeIfRunning) cancelRunning(id)
        if (outcome === 'cancelled') onFinished(id)
        if (outcome === 'requested') haveStopped = false
      }
      await limitWaiters.remove(waiters)
    }
    return haveStopped
  }
}
