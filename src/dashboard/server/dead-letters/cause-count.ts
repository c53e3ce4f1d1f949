/** Counts dead letters by cause. Memory use is bounded, however many distinct errors there are. */
import type { Failure, JobId, JobRecord } from '../../../core/job.ts'
import { type Cause, causeOfJob } from '../../causes.ts'
import type { CauseInfo } from '../../job-api.ts'

const CAUSES_MAX = 1_000
const GROUPS_MAX = 5_000
export const OTHER: Cause = { id: 'other', code: 'OTHER', text: 'other causes', frame: null }

const HOUR_MS = 3_600_000
const HISTORY_HOURS = 24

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
  hasSameMessage: boolean
  /** The number of dead letters per hour, keyed by hours since the epoch. */
  readonly countsByHour: Map<number, number>
}

export interface CauseFilter {
  readonly isVisible: (queue: string) => boolean
  readonly type: string | null
  readonly nowMs: number
}

/** A cause with its raw failure. The displayed text is derived from the failure later, after redaction. */
export type CountedCause = CauseInfo & { readonly failure: Failure | null; readonly hasSameMessage: boolean }

export class CauseCounter {
  /** The number of dead letters counted so far. */
  looked = 0
  readonly #causes = new Set<string>()
  readonly #groups = new Map<string, Group>()

  add(job: JobRecord): void {
    this.looked += 1
    const cause = this.#admitCause(causeOfJob(job) ?? OTHER)
    const finishedAt = job.finishedAt ?? job.updatedAt
    const group = this.#findOrCreateGroup(cause, job, finishedAt)
    group.hasSameMessage &&= group.count === 0 || group.failure?.message === job.lastFailure?.message
    group.count += 1
    group.firstAt = Math.min(group.firstAt, finishedAt)
    if (finishedAt >= group.lastAt)
      Object.assign(group, { lastAt: finishedAt, sample: job.id, failure: job.lastFailure })
    const hour = Math.floor(finishedAt / HOUR_MS)
    group.countsByHour.set(hour, (group.countsByHour.get(hour) ?? 0) + 1)
    if (group.countsByHour.size > HISTORY_HOURS * 2) pruneOldHours(group.countsByHour)
  }

  /** Returns `OTHER` in place of a new cause once `CAUSES_MAX` causes are known. */
  #admitCause(cause: Cause): Cause {
    if (!this.#causes.has(cause.id) && this.#causes.size >= CAUSES_MAX) return OTHER
    this.#causes.add(cause.id)
    return cause
  }

  /** Finds or creates the job's group. After `GROUPS_MAX` groups, new causes and types share one group per queue. */
  #findOrCreateGroup(cause: Cause, { id, queue, type }: JobRecord, finishedAt: number): Group {
    const target = this.#groups.size < GROUPS_MAX ? { cause, type } : { cause: OTHER, type: '…' }
    const key = JSON.stringify([cause.id, queue, type])
    const existingGroup =
      this.#groups.get(key) ?? this.#groups.get(JSON.stringify([target.cause.id, queue, target.type]))
    if (existingGroup !== undefined) return existingGroup
    const totals = { count: 0, firstAt: finishedAt, lastAt: finishedAt, countsByHour: new Map() }
    const group: Group = { ...target, ...totals, queue, sample: id, failure: null, hasSameMessage: true }
    this.#groups.set(JSON.stringify([target.cause.id, queue, target.type]), group)
    return group
  }

  /** Returns the causes that match the filter, largest first. */
  list({ isVisible, type, nowMs }: CauseFilter): readonly CountedCause[] {
    const causes = new Map<string, Group[]>()
    for (const group of this.#groups.values())
      if (isVisible(group.queue) && (type === null || type === group.type))
        causes.set(group.cause.id, [...(causes.get(group.cause.id) ?? []), group])
    const countedCauses = [...causes.values()].map((groups) => mergeGroups(groups, nowMs))
    const dayAgo = nowMs - HISTORY_HOURS * HOUR_MS
    // If all causes appeared within the last day, marking each of them as new would tell the user nothing.
    const hasOlderCause = countedCauses.some(({ firstAt }) => firstAt < dayAgo)
    return countedCauses
      .map((info) => ({ ...info, isNew: hasOlderCause && info.firstAt >= dayAgo }))
      .sort((a, b) => b.count - a.count || b.lastAt - a.lastAt)
  }
}

/** Deletes the entries that are at least 24 hours older than the newest one. */
function pruneOldHours(countsByHour: Map<number, number>): void {
  const newestHour = Math.max(...countsByHour.keys())
  for (const hour of countsByHour.keys()) if (hour <= newestHour - HISTORY_HOURS) countsByHour.delete(hour)
}

function mergeGroups(groups: readonly Group[], nowMs: number): CountedCause {
  const byCount = [...groups].sort((a, b) => b.count - a.count)
  const newest = groups.reduce((a, b) => (b.lastAt > a.lastAt ? b : a))
  const { cause, sample, failure, lastAt } = newest
  const currentHour = Math.floor(nowMs / HOUR_MS)
  const countInHour = (hour: number): number =>
    groups.reduce((sum, { countsByHour }) => sum + (countsByHour.get(hour) ?? 0), 0)
  return {
    ...cause,
    types: [...new Set(byCount.map(({ type }) => type))],
    count: groups.reduce((sum, { count }) => sum + count, 0),
    firstAt: Math.min(...groups.map(({ firstAt }) => firstAt)),
    lastAt,
    isNew: false,
    sample,
    lastDay: Array.from({ length: HISTORY_HOURS }, (_, index) => countInHour(currentHour - HISTORY_HOURS + 1 + index)),
    failure,
    hasSameMessage: groups.every((group) => group.hasSameMessage && group.failure?.message === failure?.message),
  }
}
