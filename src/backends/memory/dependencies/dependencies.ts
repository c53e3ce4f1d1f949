/** Job dependencies in the memory store. Combines the index of parents with the set of blocked children. */
import type { JobId } from '../../../core/job.ts'
import type { Reply, Request, StoredJob, WithEndedParents } from '../../protocol/index.ts'
import type { JobRow } from '../jobs/row.ts'
import { storedOf } from '../jobs/view.ts'
import { HeldRows } from './blocked-jobs.ts'
import { Notes } from './parent-index.ts'

export class Links {
  private readonly notes: Notes
  private readonly held: HeldRows

  /** `onMoved` is called for every job that stops waiting for its parents. */
  constructor(jobs: ReadonlyMap<JobId, JobRow>, onMoved: (row: JobRow) => void) {
    this.notes = new Notes(jobs)
    this.held = new HeldRows(onMoved)
  }

  /** Called for every new job. */
  stored(row: JobRow, now: number): void {
    if (row.state === 'waiting') this.held.add(row, now)
    const { id, children } = row.definition
    if (children !== undefined) this.notes.add(id, children)
  }

  /** Called for every job that finishes. */
  ended(row: JobRow): void {
    if (row.definition.after !== undefined) this.held.delete(row.definition.id)
    this.notes.ended(row)
    // With keepResult: 0 the output is stored only for children to read.
    if (row.run.outputUntil === row.updatedAt && !this.keeps(row, row.updatedAt)) {
      row.run.output = null
      row.run.outputUntil = null
    }
  }

  /**
   * Returns true if the job has children, so that retention must skip it. `dependency.due` then reports it as expired.
   */
  keeps(row: JobRow, now: number): boolean {
    return this.notes.keeps(row.definition.id, now)
  }

  /** Called for every job that is removed. */
  removed(id: JobId): void {
    this.notes.removed(id)
  }

  make(request: Request<'dependency.create'>): Reply<'dependency.create'> {
    return this.notes.make(request)
  }

  tell(request: Request<'dependency.notify'>, now: number): Reply<'dependency.notify'> {
    return this.withNews({ outcomes: this.held.tell(request, now) })
  }

  due(request: Request<'dependency.due'>, now: number): Reply<'dependency.due'> {
    return { ...this.notes.due(request, now), polls: this.held.due(request.limit, now) }
  }

  /** Adds the parents that have just finished to a reply. */
  withNews<T extends object>(reply: T): T & WithEndedParents {
    const endedParents = this.notes.news()
    return endedParents.length === 0 ? reply : { ...reply, endedParents }
  }

  /** Returns whether `dependency.due` has work to return. */
  isDue(now: number): boolean {
    return this.notes.isDue(now) || this.held.isDue(now)
  }

  /** Returns the job with its dependency fields, for `job.get`. */
  view(row: JobRow, childrenAfter: JobId | undefined): StoredJob {
    const { id } = row.definition
    const children = this.notes.childrenOf(id, childrenAfter)
    return {
      ...storedOf(row, true),
      ...(row.state === 'waiting' && { openParents: this.held.openParentsOf(id) }),
      ...(children !== null && { children }),
    }
  }
}
