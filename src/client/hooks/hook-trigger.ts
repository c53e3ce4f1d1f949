/**
 * Enqueues the `onDead` or `onCancelled` job of a finished job. The store retains the finished job and reports its
 * trigger until these steps have succeeded, each of which is idempotent:
 *
 * 1. Wait until the job's attached sub-jobs have stopped, so that the hook can undo all of their work.
 * 2. Enqueue the hook job, with a derived id and a deduplication key.
 * 3. Register `HOOK_ENQUEUED_MARKER` on the finished job.
 * 4. Unpin the finished job, so that retention applies to it.
 *
 * A failover can lose step 2 and keep step 3, so the steps start again if the server has changed in between.
 */

import type { FiredTrigger, TriggerHandler } from '../../actors/features/dependencies/triggers.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { loadField } from '../../actors/kernel/blobs.ts'
import { readInParts, WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import type { EnqueueResult, StoredJob } from '../../backends/protocol/index.ts'
import { isBlobRef } from '../../backends/value/blob-ref.ts'
import { isWrapped, unreadableError } from '../../backends/value/envelope.ts'
import {
  BEFORE_HOOK_TRIGGERS,
  type DueHook,
  findDueHook,
  HOOK_ENQUEUED_MARKER,
  HOOK_TRIGGER,
} from '../../core/hooks.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import { isClosure } from '../../core/origin.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { hashOfKey } from '../../partitions/partition.ts'
import { envelopeOf } from '../codec/stored-errors.ts'
import { recordClosure } from '../jobs/closures.ts'
import { buildHookJob, type HookJobContext, toHookFailure } from './hook-job.ts'

export interface HookTriggerContext extends HookJobContext {
  readonly backend: BackendActor
  /**
   * Lets retention delete the jobs that have at most `triggerCount` children and triggers. The count is 1 for
   * `HOOK_TRIGGER` alone, and 2 with `HOOK_ENQUEUED_MARKER`.
   */
  readonly unpin: (ids: readonly JobId[], triggerCount: number) => void
  /** Cancels the attached sub-jobs of a job at every depth. Returns true if all of them have stopped. */
  readonly stopSubJobs: (id: JobId) => Promise<boolean>
  readonly runBeside: (task: () => Promise<unknown>) => void
}

/** The batch is small because job records include their inputs. */
const BATCH_SIZE = 20

interface PendingHook {
  readonly source: StoredJob
  readonly hook: DueHook
}

export class HookTrigger implements TriggerHandler {
  readonly #context: HookTriggerContext
  readonly #copying = new Set<JobId>()

  constructor(context: HookTriggerContext) {
    this.#context = context
  }

  /** Returns the triggers that must run again later. The `parent` of a trigger is the finished job. */
  async fire(triggers: readonly FiredTrigger[]): Promise<readonly FiredTrigger[]> {
    const [completed, failed] = [new Set<JobId>(), new Set<JobId>()]
    for (const { parent, state } of triggers) (state === 'completed' ? completed : failed).add(parent)
    this.#context.unpin([...completed], 1)
    const { backend } = this.#context
    const page = { childrenAfter: BEFORE_HOOK_TRIGGERS }
    const postponed = new Set<JobId>()
    for (const batch of batchesOf([...failed], BATCH_SIZE)) {
      // A trigger can run again long after its hook job was enqueued, and then needs no input.
      const { jobs: records } = await backend.ask('job.get', { ids: batch, ...WITHOUT_VALUES, ...page })
      const ids = this.#selectPending(records).map(({ source }) => source.id)
      if (ids.length === 0) continue
      for await (const { jobs } of readInParts(ids, backend, page))
        for (const { id } of await this.#enqueuePending(jobs)) postponed.add(id)
    }
    return triggers.filter(({ parent }) => postponed.has(parent))
  }

  /** Returns the jobs that still need a hook job, and unpins those that need none. */
  #selectPending(jobs: readonly (StoredJob | null)[]): readonly PendingHook[] {
    const { unpin } = this.#context
    const pending: PendingHook[] = []
    for (const source of jobs) {
      // A job that was removed has no record, and therefore no hooks.
      if (source === null || !isTerminal(source.state)) continue
      const triggerIds = source.children?.ids ?? []
      if (!triggerIds.includes(HOOK_TRIGGER)) continue
      const hook = findDueHook(source)
      // @guard hook-is-not-enqueued-again
      if (triggerIds.includes(HOOK_ENQUEUED_MARKER)) unpin([source.id], 2)
      else if (hook === null) unpin([source.id], 1)
      else pending.push({ source, hook })
    }
    return pending
  }

  /** Enqueues the hook jobs that these jobs still need. Returns the jobs whose hook job was postponed. */
  async #enqueuePending(jobs: readonly (StoredJob | null)[], mayTransfer = false): Promise<readonly StoredJob[]> {
    const { backend, unpin } = this.#context
    const pending = this.#selectPending(jobs)
    const { serverChanges } = backend
    const isStored = await Promise.all(pending.map(({ source, hook }) => this.#enqueue(source, hook, mayTransfer)))
    const sources = pending.map(({ source }) => source)
    if (backend.serverChanges !== serverChanges) return sources
    const enqueued = pending.filter((_, index) => isStored[index])
    if (enqueued.length > 0) {
      const dependencies = enqueued.map(({ source }) => ({ parent: source.id, child: HOOK_ENQUEUED_MARKER }))
      const { parents } = await backend.ask('dependency.create', { dependencies })
      // The marker has reached the new server, so no later run would enqueue the hook job there.
      if (backend.serverChanges !== serverChanges) {
        const stillFailed = enqueued.filter(({ source }, index) => parents[index]?.state === source.state)
        await Promise.all(stillFailed.map(({ source, hook }) => this.#enqueue(source, hook, true)))
      }
      unpin(
        dependencies.map(({ parent }) => parent),
        2,
      )
    }
    return sources.filter((_, index) => !isStored[index])
  }

  /** Copying a blob must not delay the children of other jobs. The trigger stays pending, and then finds the marker. */
  #enqueueLater(id: JobId): false {
    const { backend } = this.#context
    const enqueue = async (): Promise<unknown> => {
      const { jobs } = await backend.ask('job.get', { ids: [id], childrenAfter: BEFORE_HOOK_TRIGGERS })
      return this.#enqueuePending(jobs, true)
    }
    if (!this.#copying.has(id)) this.#context.runBeside(() => enqueue().finally(() => this.#copying.delete(id)))
    this.#copying.add(id)
    return false
  }

  /** Returns false if a sub-job still runs, the queue rejected the hook job, or the source cannot be decoded here. */
  async #enqueue(stored: StoredJob, hook: DueHook, mayTransfer: boolean): Promise<boolean> {
    const { backend, warn } = this.#context
    if (!mayTransfer && backend.blobs !== null && isBlobRef(stored.payload)) return this.#enqueueLater(stored.id)
    const source = mayTransfer ? await loadField(backend, stored, 'payload') : stored
    // A job that invoked sub-jobs has `caller` triggers. They sort before the listed page, so only the count has them.
    const mayBeCaller = (source.children?.count ?? 0) > (source.children?.ids.length ?? 0)
    // @guard hook-waits-for-sub-jobs
    if (mayBeCaller && !(await this.#context.stopSubJobs(source.id))) return false
    if (isClosure(source)) {
      // The call that stored the closure may have died before it recorded anything.
      await recordClosure(source.id, this.#context)
      if (!(await this.#context.stopSubJobs(source.replayOf ?? ''))) return false
    }
    const unreadable = [source.payload, envelopeOf(toHookFailure(source))].find(isWrapped)
    if (unreadable !== undefined) {
      const { code, message } = unreadableError(unreadable)
      warn(
        { code, err: message, job_id: source.id },
        `left the ${hook.name} hook to a worker that can decode the input and the error`,
      )
      return false
    }
    const job = buildHookJob(source, hook, this.#context)
    const send = async (placement: { readonly keyHash?: number }): Promise<EnqueueResult['outcome'] | undefined> => {
      const jobs = [{ ...job, ...placement }]
      return (await backend.ask('job.enqueue', { jobs, resend: true, whenFull: 'reserve' })).results[0]?.outcome
    }
    let outcome = await send({})
    // The hook's queue is a topic, which accepts only jobs with a key.
    if (outcome === 'misplaced') outcome = await send({ keyHash: hashOfKey(source.id) })
    if (outcome === 'created' || outcome === 'deduplicated') return true
    const fields = { code: 'HOOK_POSTPONED', job_id: source.id, queue: job.queue } as const
    warn(fields, `the queue of the ${hook.name} hook exceeded its enqueueRate; the reaper will retry`)
    return false
  }
}
