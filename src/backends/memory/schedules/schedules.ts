/** The schedules of the memory store. Records are replaced by compare-and-swap on their revision. */

import type { JobDefinition } from '../../../core/job.ts'
import type { Reply, Request, ScheduleChange, ScheduleOutcome, ScheduleRecord } from '../../protocol/index.ts'
import { filterSchedules } from '../../shared/schedule-requests.ts'
import type { StoreAccess } from '../jobs/control.ts'

/** Enqueues all jobs or none. Returns false if a queue would reject any of them. */
function enqueueAll(definitions: readonly JobDefinition[], store: StoreAccess, now: number): boolean {
  const newJobs = definitions.filter(({ id }) => !store.jobs.has(id))
  if (!newJobs.every(({ queue }) => store.queue(queue).hasCapacityFor(newJobs, now))) return false
  store.enqueue(definitions)
  return true
}

export class Schedules {
  private readonly records = new Map<string, ScheduleRecord>()
  /** Caches the earliest check time. Undefined means that it must be recomputed. */
  private earliestCheckAt: number | null | undefined = null

  change({ changes }: Request<'schedule.change'>, store: StoreAccess, now: number): Reply<'schedule.change'> {
    return { outcomes: changes.map((change) => this.apply(change, (jobs) => enqueueAll(jobs, store, now))) }
  }

  private apply(
    { id, from: expectedRevision, to: newRecord, jobs = [] }: ScheduleChange,
    enqueue: (jobs: readonly JobDefinition[]) => boolean,
  ): ScheduleOutcome {
    const revision = this.records.get(id)?.revision ?? null
    // The schedule is already in the requested state, as after a resend, so the jobs are not enqueued again.
    if (revision === (newRecord?.revision ?? null)) return 'applied'
    // @guard memory-schedule-checks-revision
    if (revision !== expectedRevision) return 'conflict'
    if (!enqueue(jobs)) return 'refused'
    if (newRecord === null) this.records.delete(id)
    else this.records.set(id, newRecord)
    this.earliestCheckAt = undefined
    return 'applied'
  }

  list(query: Request<'schedule.list'>, now: number): Reply<'schedule.list'> {
    // Sorting by id first breaks ties between schedules that are due at the same time.
    const schedules = [...new Set(query.ids ?? this.records.keys())].sort().flatMap((id) => {
      const record = this.records.get(id)
      return record === undefined ? [] : [{ id, ...record }]
    })
    return { schedules: filterSchedules(schedules, query, now), nowMs: now, nextInMs: this.nextInMs(now) }
  }

  /** Returns the time until the next check, or null if none is pending. */
  nextInMs(now: number): number | null {
    if (this.earliestCheckAt === undefined) {
      this.earliestCheckAt = null
      for (const { checkAt } of this.records.values())
        if (checkAt !== null) this.earliestCheckAt = Math.min(this.earliestCheckAt ?? checkAt, checkAt)
    }
    return this.earliestCheckAt === null ? null : Math.max(0, this.earliestCheckAt - now)
  }
}
