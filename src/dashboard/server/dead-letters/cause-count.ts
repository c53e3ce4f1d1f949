/** Counts dead letters by cause. Memory use is bounded, however many distinct errors there are. */
import type { Failure, JobId, JobRecord } from '../../../core/job.ts'
import { type Cause, causeOfJob } from '../../causes.ts'
import type { CauseInfo } from '../../job-api.ts'

const CAUSES_MAX = 1_000
const GROUPS_MAX = 5_000
export const OTHER: Cause = { id: 'other', code: 'OTHER', text: 'other causes', frame: null }

const HOUR = 3_600_000
const HOURS = 24

/**
 * The dead letters of one cause, queue and job type. Keeping queues separate lets each user see only their permitted
 * queues.
 */
interface Group {
  readonly cause: Cause
  readonly queue: string
  readonly type: string
  count: number
  firstAt: number
  lastAt: number
  sample: JobId
  /** The failure of the sample job, or null if it has none. */
  failure: Failure | null
  /** True if all messages in the group are identical, including their numbers. */
  isSame: boolean
  /** The number of dead letters per hour, keyed by hours since the epoch. */
  readonly hours: Map<number, number>
}

export interface CauseFilter {
  readonly isVisible: (queue: string) => boolean
  readonly type: string | null
  readonly nowMs: number
}

/** A cause with its raw failure. The displayed text is derived from the failure later, after redaction. */
export type CountedCause = CauseInfo & { readonly failure: Failure | null; readonly isSame: boolean }

export class CauseCounter {
  /** The number of dead letters counted so far. */
  looked = 0
  readonly #causes = new Set<string>()
  readonly #groups = new Map<string, Group>()

  add(job: JobRecord): void {
    this.looked += 1
    const cause = this.#bounded(causeOfJob(job) ?? OTHER)
    const at = job.finishedAt ?? job.updatedAt
    const group = this.#groupOf(cause, job, at)
    group.isSame &&= group.count === 0 || group.failure?.message === job.lastFailure?.message
    group.count += 1
    group.firstAt = Math.min(group.firstAt, at)
    if (at >= group.lastAt) Object.assign(group, { lastAt: at, sample: job.id, failure: job.lastFailure })
    const hour = Math.floor(at / HOUR)
    group.hours.set(hour, (group.hours.get(hour) ?? 0) + 1)
    if (group.hours.size > HOURS * 2) for (const each of group.hours.keys()) pruneHour(group.hours, each)
  }

  /** Returns `OTHER` in place of a new cause once `CAUSES_MAX` causes are known. */
  #bounded(cause: Cause): Cause {
    if (!this.#causes.has(cause.id) && this.#causes.size >= CAUSES_MAX) return OTHER
    this.#causes.add(cause.id)
    return cause
  }

  /** Finds or creates the job's group. After `GROUPS_MAX` groups, new causes and types share one group per queue. */
  #groupOf(cause: Cause, { id, queue, type }: JobRecord, at: number): Group {
    const target = this.#groups.size < GROUPS_MAX ? { cause, type } : { cause: OTHER, type: '…' }
    const key = JSON.stringify([cause.id, queue, type])
    const known = this.#groups.get(key) ?? this.#groups.get(JSON.stringify([target.cause.id, queue, target.type]))
    if (known !== undefined) return known
    const group: Group = {
      ...target,
      queue,
      sample: id,
      failure: null,
      isSame: true,
      count: 0,
      firstAt: at,
      lastAt: at,
      hours: new Map(),
    }
    this.#groups.set(JSON.stringify([target.cause.id, queue, target.type]), group)
    return group
  }

  /** Returns the causes that match the filter, largest first. */
  list({ isVisible, type, nowMs }: CauseFilter): readonly CountedCause[] {
    const causes = new Map<string, Group[]>()
    for (const group of this.#groups.values())
      if (isVisible(group.queue) && (type === null || type === group.type))
        causes.set(group.cause.id, [...(causes.get(group.cause.id) ?? []), group])
    const infos = [...causes.values()].map((groups) => infoOf(groups, nowMs))
    const dayAgo = nowMs - HOURS * HOUR
    // If all causes appeared within the last day, marking each of them as new would tell the user nothing.
    const isAnyOld = infos.some(({ firstAt }) => firstAt < dayAgo)
    return infos
      .map((info) => ({ ...info, isNew: isAnyOld && info.firstAt >= dayAgo }))
      .sort((one, other) => other.count - one.count || other.lastAt - one.lastAt)
  }
}

/** Deletes `hour` if it is at least 24 hours older than the newest entry. */
function pruneHour(hours: Map<number, number>, hour: number): void {
  if (hour <= Math.max(...hours.keys()) - HOURS) hours.delete(hour)
}

function infoOf(groups: readonly Group[], nowMs: number): CountedCause {
  const byCount = [...groups].sort((one, other) => other.count - one.count)
  const newest = groups.reduce((one, other) => (other.lastAt > one.lastAt ? other : one))
  const { cause, sample, failure, lastAt } = newest
  const last = Math.floor(nowMs / HOUR)
  const countIn = (hour: number): number => groups.reduce((sum, { hours }) => sum + (hours.get(hour) ?? 0), 0)
  return {
    ...cause,
    types: [...new Set(byCount.map(({ type }) => type))],
    count: groups.reduce((sum, { count }) => sum + count, 0),
    firstAt: Math.min(...groups.map(({ firstAt }) => firstAt)),
    lastAt,
    isNew: false,
    sample,
    lastDay: Array.from({ length: HOURS }, (_, index) => countIn(last - HOURS + 1 + index)),
    failure,
    isSame: groups.every((group) => group.isSame && group.failure?.message === failure?.message),
  }
}
