/**
 * Orders a bulk cancellation or removal, so that a selected caller comes before its sub-jobs at every depth. A caller
 * would take the cancellation of its sub-job for a failure, and a job cannot be removed while another job needs it.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { ClientMethods } from '../../admin/data-source.ts'
import { isHoldfastError } from '../../core/errors.ts'
import { isTerminal, type JobId, type JobRecord } from '../../core/job.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import type { BulkTask } from '../../definitions/bulk-task.ts'
import { readWithTriggers } from '../dependencies/relatives.ts'
import { listMatcher } from '../jobs/job-list.ts'
import { toRecord } from '../jobs/job-record.ts'
import { readRecord } from '../jobs/replay-links.ts'
import { attachedGroups } from '../subjobs/sub-job-tree.ts'
import { type Outcome, outcomeOf } from './outcome.ts'
import type { RelatedCancellations } from './related-cancellations.ts'

/** A `stopping` job will be cancelled, but its handler may still react to its sub-jobs. */
type Status = 'continuing' | 'stopping' | 'stopped'

function memoized<Value>(cache: Map<JobId, Value>, id: JobId, compute: () => Value): Value {
  if (!cache.has(id)) cache.set(id, compute())
  return cache.get(id) as Value
}

export class CallersFirst {
  /** The changes of the current page, including those of callers from later pages. */
  readonly #changes = new Map<JobId, Promise<Outcome>>()
  readonly #statuses = new Map<JobId, Promise<Status>>()
  readonly #stoppedIds = new Set<JobId>()
  /** The callers that were changed early, and that a later page will still list. */
  readonly #countedIds = new Set<JobId>()
  #related: RelatedCancellations | undefined
  /** The jobs of the last page's `related` that were cancelled without being counted as done. */
  relatedCount = 0

  constructor(
    private readonly task: BulkTask,
    private readonly calls: Pick<ClientMethods, 'cancel' | 'remove'>,
    private readonly backend: BackendActor,
  ) {}

  /** Returns the outcomes of the jobs and of the callers that had to come first. */
  async process(
    page: readonly JobRecord[],
    concurrency: number,
    signal: AbortSignal,
    related?: RelatedCancellations,
  ): Promise<readonly Outcome[]> {
    for (const cache of [this.#changes, this.#statuses, this.#stoppedIds]) cache.clear()
    const jobs = page.filter(({ id }) => !this.#countedIds.delete(id))
    this.#related = related
    await related?.watch(jobs.map(({ id }) => id))
    for (const batch of batchesOf(jobs, concurrency)) {
      signal.throwIfAborted()
      await Promise.all(batch.map((job) => this.#change(job)))
    }
    const listedIds = new Set(jobs.map(({ id }) => id))
    for (const id of this.#changes.keys())
      if (!listedIds.has(id) && (this.task.ids !== undefined || !this.#stoppedIds.has(id))) this.#countedIds.add(id)
    const outcomes = await Promise.all(this.#changes.values())
    const doneIds = [...this.#changes.keys()].filter((_id, index) => outcomes[index] === 'done')
    this.relatedCount = (await related?.count(new Set(doneIds))) ?? 0
    return outcomes
  }

  #change(job: JobRecord): Promise<Outcome> {
    return memoized(this.#changes, job.id, () =>
      (this.task.action === 'cancel' ? this.#cancel(job) : this.#remove(job)).catch((error) =>
        outcomeOf(job.id, error),
      ),
    )
  }

  async #cancel(job: JobRecord): Promise<Outcome> {
    const status = await this.#callerStatus(job)
    const endsWithCaller = status !== 'continuing' && (await this.#isAttached(job))
    // The caller cancels its attached sub-jobs itself, once it has stopped.
    if (endsWithCaller && status === 'stopping') return 'skipped'
    // A caller from a later page is not watched yet.
    await this.#related?.watch([job.id])
    const outcome = await this.calls.cancel(job.id)
    if (outcome !== 'requested') this.#stoppedIds.add(job.id)
    return outcome === 'already_terminal' || endsWithCaller ? 'skipped' : 'done'
  }

  /** Cancels the job's caller if it is selected. */
  async #callerStatus({ invokedBy }: JobRecord): Promise<Status> {
    if (invokedBy === undefined) return 'continuing'
    return memoized(this.#statuses, invokedBy, async () => {
      const { job: caller, isSelected } = await this.#read(invokedBy)
      if (caller === null || isTerminal(caller.state)) return 'stopped'
      if (caller.cancelRequested) return 'stopping'
      if (isSelected) return this.#change(caller).then(() => (this.#stoppedIds.has(caller.id) ? 'stopped' : 'stopping'))
      const endsWithCaller = (await this.#callerStatus(caller)) !== 'continuing' && (await this.#isAttached(caller))
      return endsWithCaller ? 'stopping' : 'continuing'
    })
  }

  async #isAttached({ id }: JobRecord): Promise<boolean> {
    const [job] = await readWithTriggers([id], this.backend)
    return attachedGroups('subjob', job?.children?.ids ?? []).length > 0
  }

  async #remove(job: JobRecord, removedCaller?: JobId): Promise<Outcome> {
    try {
      await this.calls.remove(job.id)
      this.#stoppedIds.add(job.id)
      return 'done'
    } catch (error) {
      if (!isHoldfastError(error) || error.code !== 'INVALID_STATE') throw error
      const { state, callerId } = error.details as { readonly state?: string; readonly callerId?: JobId }
      if (state === 'running') return 'skipped'
      if (callerId === undefined || callerId === removedCaller) throw error
      const { job: caller, isSelected } = await this.#read(callerId)
      if (caller !== null && isSelected) await this.#change(caller)
      return this.#remove(job, callerId)
    }
  }

  async #read(id: JobId): Promise<{ readonly job: JobRecord | null; readonly isSelected: boolean }> {
    const { filter, states, isSelected } = this.task
    const stored = await readRecord(id, this.backend)
    if (stored === null) return { job: null, isSelected: false }
    const job = toRecord(stored)
    return { job, isSelected: listMatcher({ ...filter, state: states })(stored) && isSelected(job) }
  }
}
