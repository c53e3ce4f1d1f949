/** Jobs of the memory store that wait for others: the notes under their parents, and they themselves. */
import type { JobId } from '../../../core/job.ts'
import type { Reply, Request, StoredJob, WithEndedParents } from '../../protocol/index.ts'
import type { JobRow } from '../jobs/row.ts'
import { storedOf } from '../jobs/view.ts'
import { HeldRows } from './blocked-jobs.ts'
import { Notes } from './parent-index.ts'

export class Links {
  private readonly notes: Notes
  private readonly held: HeldRows

  /** `onMoved`: told of every job that waits for others no more. */
  constructor(jobs: ReadonlyMap<JobId, JobRow>, onMoved: (row: JobRow) => void) {
    this.notes = new Notes(jobs)
    this.held = new HeldRows(onMoved)
  }

  /** Told of every new job. */
  stored(row: JobRow, now: number): void {
    if (row.state === 'waiting') this.held.add(row, now)
    const { id, children } = row.definition
    if (children !== undefined) this.notes.add(id, children)
  }

  /** Told of every job that has ended. */
  ended(row: JobRow): void {
    if (row.definition.after !== undefined) this.held.delete(row.definition.id)
    this.notes.ended(row)
    // With keepResult: 0 the output is stored only for children to read.
    if (row.run.outputUntil === row.updatedAt && !this.keeps(row, row.updatedAt)) {
      row.run.output = null
      row.run.outputUntil = null
    }
  }

  /** Whether retention has to leave the job where it is; it is named as leaving then. */
  keeps(row: JobRow, now: number): boolean {
    return this.notes.keeps(row.definition.id, now)
  }

  /** Told of every record that is removed. */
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
    return { ...this.notes.due(request, now), questions: this.held.due(request.limit, now) }
  }

  /** A reply that may have ended jobs, with what is to be told of that. */
  withNews<T extends object>(reply: T): T & WithEndedParents {
    const endedParents = this.notes.news()
    return endedParents.length === 0 ? reply : { ...reply, endedParents }
  }

  /** Whether `dependency.due` has something to name. */
  isDue(now: number): boolean {
    return this.notes.isDue(now) || this.held.isDue(now)
  }

  /** A job as `job.get` gives it. */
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
