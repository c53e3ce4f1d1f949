/**
 * Indexes the children of each parent in the memory store, and tracks which of them have been notified. An entry
 * protects its parent from retention, and outlives a removed parent until all children have been notified.
 */
import { isTerminal, type JobDefinition, type JobId, type TerminalState } from '../../../core/job.ts'
import { CHILDREN_MAX, CHILDREN_PREVIEW, type EndedParent, type Reply, type Request } from '../../protocol/index.ts'
import { queueOf } from '../../shared/retention.ts'
import type { JobRow } from '../jobs/row.ts'
import { Intervals } from './backoff-schedule.ts'

interface Noted {
  readonly untold: Set<JobId>
  readonly notified: Set<JobId>
  /** The parent's terminal state, or null if it is unfinished. */
  ended: TerminalState | null
}

const NOBODY: readonly EndedParent[] = []

export class Notes {
  private readonly jobs: ReadonlyMap<JobId, JobRow>
  private readonly notes = new Map<JobId, Noted>()
  /** Finished parents with pending notifications. */
  private readonly unheard = new Set<JobId>()
  /** Maps a failed parent to the completed replay that resolved it. */
  private readonly madeGood = new Map<JobId, JobId>()
  /** Parents that retention would remove. */
  private readonly expiring = new Intervals()
  /** Parents that have finished since the last reply that reported finished parents. */
  private fresh: JobId[] = []

  constructor(jobs: ReadonlyMap<JobId, JobRow>) {
    this.jobs = jobs
  }

  /** Registers the children that were enqueued together with a job. */
  add(id: JobId, children: readonly JobId[]): void {
    for (const child of children) this.note(id, child, null)
  }

  make({ links }: Request<'dependency.create'>): Reply<'dependency.create'> {
    const parents = links.map(({ parent, child }) => {
      const row = this.jobs.get(parent)
      if (row === undefined) return null
      this.note(parent, child, isTerminal(row.state) ? row.state : null)
      const resolvedBy = this.madeGood.get(parent)
      return {
        state: row.state,
        isResolvedByReplay: resolvedBy !== undefined,
        ...(resolvedBy !== undefined && { resolvedBy }),
      }
    })
    return { parents }
  }

  private note(parent: JobId, child: JobId, ended: TerminalState | null): void {
    const noted = this.notes.get(parent) ?? { untold: new Set(), notified: new Set(), ended }
    this.notes.set(parent, noted)
    // If the parent has already finished, the caller learns that from the reply, so the child counts as notified.
    if (!noted.untold.has(child) && !noted.notified.has(child))
      (ended === null ? noted.untold : noted.notified).add(child)
  }

  /** Called for every job that finishes. */
  ended({ definition, state }: JobRow): void {
    const { id, replayOf } = definition
    if (replayOf !== null && state === 'completed') this.makeGood(replayOf, definition)
    const noted = this.notes.size === 0 ? undefined : this.notes.get(id)
    if (noted === undefined) return
    noted.ended = state as TerminalState
    if (noted.untold.size > 0) this.hasToTell(id)
  }

  /** Resolves every failed job in the replay chain, and notifies all their children again. */
  private makeGood(replayed: JobId, { id: by, queue }: JobDefinition): void {
    for (let id: JobId | null = replayed; id !== null && queueOf(id) === queue; ) {
      const source = this.jobs.get(id)
      if (source === undefined || (source.state !== 'dlq' && source.state !== 'cancelled')) return
      this.madeGood.set(id, by)
      const noted = this.notes.get(id)
      if (noted !== undefined) {
        for (const child of noted.notified) noted.untold.add(child)
        noted.notified.clear()
        this.hasToTell(id)
      }
      id = source.definition.replayOf
    }
  }

  private hasToTell(id: JobId): void {
    this.unheard.add(id)
    this.fresh.push(id)
  }

  /** Returns and clears the parents to report in the next reply. */
  news(): readonly EndedParent[] {
    if (this.fresh.length === 0) return NOBODY
    const ended = this.fresh.flatMap((id) => this.entryOf(id))
    this.fresh = []
    return ended
  }

  private entryOf(parent: JobId): readonly EndedParent[] {
    const noted = this.notes.get(parent)
    if (noted === undefined || noted.ended === null || noted.untold.size === 0) return []
    const children = firstOf(noted.untold, CHILDREN_MAX)
    return [{ parent, state: noted.ended, isResolvedByReplay: this.madeGood.has(parent), children }]
  }

  /**
   * Returns true if the job has children, so that retention must skip it. `dependency.due` then reports it as expired.
   */
  keeps(id: JobId, now: number): boolean {
    if (this.notes.size === 0 || !this.notes.has(id)) return false
    this.expiring.add(id, now)
    return true
  }

  /** Called for every job that is removed. */
  removed(id: JobId): void {
    if (this.madeGood.size > 0) this.madeGood.delete(id)
    this.expiring.delete(id)
    if (this.notes.size > 0 && this.notes.get(id)?.untold.size === 0) this.notes.delete(id)
  }

  isDue(now: number): boolean {
    return this.unheard.size > 0 || this.expiring.isDue(now)
  }

  due(
    { notified, forget, finishedChildren, limit }: Request<'dependency.due'>,
    now: number,
  ): Pick<Reply<'dependency.due'>, 'ended' | 'expiring'> {
    for (const { parent, children } of notified) this.heard(parent, children)
    for (const [index, parent] of forget.entries()) {
      const noted = this.notes.get(parent)
      const count = noted === undefined ? 0 : noted.untold.size + noted.notified.size
      if (count <= (finishedChildren?.[index] ?? count)) this.drop(parent)
    }
    const expiring = this.expiring.take(now, limit).map((parent) => ({
      parent,
      endedAgoMs: now - (this.jobs.get(parent)?.view.finishedAt ?? now),
      children: this.idsUnder(parent).slice(0, CHILDREN_MAX),
    }))
    return { ended: firstOf(this.unheard, limit).flatMap((id) => this.entryOf(id)), expiring }
  }

  private heard(parent: JobId, children: readonly JobId[]): void {
    const noted = this.notes.get(parent)
    if (noted === undefined) return
    for (const child of children) if (noted.untold.delete(child)) noted.notified.add(child)
    if (noted.untold.size > 0) return
    this.unheard.delete(parent)
    if (!this.jobs.has(parent)) this.notes.delete(parent)
  }

  private drop(parent: JobId): void {
    this.notes.delete(parent)
    this.unheard.delete(parent)
    this.expiring.delete(parent)
  }

  /** Returns the children for `job.get`, or null if there are none. */
  childrenOf(
    parent: JobId,
    after: JobId | undefined,
  ): { readonly count: number; readonly ids: readonly JobId[] } | null {
    if (!this.notes.has(parent)) return null
    const ids = this.idsUnder(parent)
    const page = after === undefined ? ids.slice(0, CHILDREN_PREVIEW) : ids.filter((id) => id > after)
    return { count: ids.length, ids: page.slice(0, CHILDREN_MAX) }
  }

  private idsUnder(parent: JobId): readonly JobId[] {
    const noted = this.notes.get(parent)
    return noted === undefined ? [] : [...noted.untold, ...noted.notified].sort()
  }
}

function firstOf(ids: Iterable<JobId>, limit: number): readonly JobId[] {
  const first: JobId[] = []
  for (const id of ids) {
    if (first.length >= limit) break
    first.push(id)
  }
  return first
}
