/** The schedules of the memory store. Records are replaced by compare-and-swap on their revision. */
import type { JobDefinition, JobId } from '../../../core/job.ts'
import type { Reply, Request, ScheduleChange, ScheduleOutcome, ScheduleRecord } from '../../protocol/index.ts'
import type { Queue } from '../jobs/queue.ts'

/** The parts of the store that schedules use. */
interface Jobs {
  readonly jobs: { has(id: JobId): boolean }
  queue(name: string): Queue
  enqueue(jobs: readonly JobDefinition[]): unknown
}

/** Enqueues all jobs or none. Returns false if a queue would reject any of them. */
function enqueueAll(definitions: readonly JobDefinition[], { jobs, queue, enqueue }: Jobs, now: number): boolean {
  const fresh = definitions.filter(({ id }) => !jobs.has(id))
  if (!fresh.every((each) => queue(each.queue).hasCapacityFor(fresh, now))) return false
  enqueue(definitions)
  return true
}

export class Schedules {
  private readonly records = new Map<string, ScheduleRecord>()
  /** Caches the earliest check time. Undefined means that it must be recomputed. */
  private first: number | null | undefined = null

  change({ changes }: Request<'schedule.change'>, store: Jobs, now: number): Reply<'schedule.change'> {
    return { outcomes: changes.map((change) => this.apply(change, (jobs) => enqueueAll(jobs, store, now))) }
  }

  private apply(
    { id, from, to, jobs = [] }: ScheduleChange,
    enqueue: (jobs: readonly JobDefinition[]) => boolean,
  ): ScheduleOutcome {
    const revision = this.records.get(id)?.revision ?? null
    if (revision === (to?.revision ?? null)) return 'applied'
    // @guard memory-schedule-checks-revision
    if (revision !== from) return 'conflict'
    if (!enqueue(jobs)) return 'refused'
    if (to === null) this.records.delete(id)
    else this.records.set(id, to)
    this.first = undefined
    return 'applied'
  }

  list({ ids, due, after, limit }: Request<'schedule.list'>, now: number): Reply<'schedule.list'> {
    const matches = (id: string, { checkAt }: ScheduleRecord): boolean =>
      due ? checkAt !== null && checkAt <= now : after === null || id > after
    const schedules = [...new Set(ids ?? this.records.keys())]
      .flatMap((id) => {
        const record = this.records.get(id)
        return record !== undefined && matches(id, record) ? [{ id, ...record }] : []
      })
      .sort((a, b) => (due ? (a.checkAt ?? 0) - (b.checkAt ?? 0) : 0) || (a.id < b.id ? -1 : 1))
    return { schedules: schedules.slice(0, limit), nowMs: now, nextInMs: this.nextInMs(now) }
  }

  /** Returns the time until the next check, or null if none is pending. */
  nextInMs(now: number): number | null {
    if (this.first === undefined) {
      this.first = null
      for (const { checkAt } of this.records.values())
        if (checkAt !== null) this.first = Math.min(this.first ?? checkAt, checkAt)
    }
    return this.first === null ? null : Math.max(0, this.first - now)
  }
}
