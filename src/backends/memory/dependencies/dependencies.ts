/** Job dependencies in the memory store. Combines the index of parents with the set of blocked children. */
import type { JobDefinition, JobId } from '../../../core/job.ts'
import { isTrigger } from '../../../core/trigger.ts'
import type { Reply, Request, StoredJob, WithFinishedParents } from '../../protocol/index.ts'
import type { JobRow } from '../jobs/row.ts'
import { toStoredJob } from '../jobs/view.ts'
import { BlockedJobs } from './blocked-jobs.ts'
import { ParentIndex } from './parent-index.ts'

export class Dependencies {
  private readonly parents: ParentIndex
  private readonly blocked: BlockedJobs

  /** `onMoved` is called for every job that stops waiting for its parents. */
  constructor(jobs: ReadonlyMap<JobId, JobRow>, onMoved: (row: JobRow) => void) {
    this.parents = new ParentIndex(jobs)
    this.blocked = new BlockedJobs(onMoved)
  }

  /** Called for every new job. */
  onEnqueued(row: JobRow, now: number): void {
    if (row.definition.after !== undefined) this.blocked.add(row, now)
    const { id, children } = row.definition
    if (children !== undefined) this.parents.add(id, children)
  }

  /** Called when `debounce` has given a job a new definition. */
  onReplaced({ id, children = [] }: JobDefinition): void {
    this.parents.add(id, children.filter(isTrigger))
  }

  /** Called for every job that finishes. */
  onFinished(row: JobRow): void {
    if (row.definition.after !== undefined) this.blocked.delete(row.definition.id)
    this.parents.onFinished(row)
    // With keepResult: 0 the output is stored only for children to read.
    if (row.run.outputUntil === row.updatedAt && !this.isPinned(row, row.updatedAt)) {
      row.run.output = null
      row.run.outputUntil = null
    }
  }

  /**
   * Returns true if the job has children, so that retention must skip it. `dependency.due` then reports it as expired.
   */
  isPinned(row: JobRow, now: number): boolean {
    return this.parents.isPinned(row.definition.id, now)
  }

  hasPendingTrigger(id: JobId): boolean {
    return this.parents.hasPendingTrigger(id)
  }

  /** Called for every job that is removed. */
  onRemoved(id: JobId): void {
    this.parents.onRemoved(id)
  }

  create(request: Request<'dependency.create'>): Reply<'dependency.create'> {
    return this.parents.create(request)
  }

  notify(request: Request<'dependency.notify'>, now: number): Reply<'dependency.notify'> {
    return this.withFinishedParents({ outcomes: this.blocked.notify(request, now) })
  }

  due(request: Request<'dependency.due'>, now: number): Reply<'dependency.due'> {
    return { ...this.parents.due(request, now), polls: this.blocked.due(request.limit, now) }
  }

  /** Adds the parents that have just finished to a reply. */
  withFinishedParents<T extends object>(reply: T): T & WithFinishedParents {
    const finishedParents = this.parents.takeFinished()
    return finishedParents.length === 0 ? reply : { ...reply, finishedParents }
  }

  /** Returns whether `dependency.due` has work to return. */
  isDue(now: number): boolean {
    return this.parents.isDue(now) || this.blocked.isDue(now)
  }

  /** Returns the job with its dependency fields, for `job.get`. */
  view(row: JobRow, childrenAfter: JobId | undefined): StoredJob {
    const { id } = row.definition
    const children = this.parents.childrenOf(id, childrenAfter)
    return {
      ...toStoredJob(row, true),
      ...(row.state === 'waiting' &&
        row.definition.after !== undefined && { blockingParents: this.blocked.blockingParentsOf(id) }),
      ...(children !== null && { children }),
    }
  }
}
