/** Dead letters counted by their causes, within bounds whatever they say. Pure. */
import type { Failure, JobId, JobRecord } from '../../../core/job.ts'
import { type Cause, causeOfJob } from '../../causes.ts'
import type { CauseInfo } from '../../job-api.ts'

const CAUSES_MAX = 1_000
const GROUPS_MAX = 5_000
export const OTHER: Cause = { id: 'other', code: 'OTHER', text: 'other causes', frame: null }

const HOUR = 3_600_000
const HOURS = 24

/** Those of one queue and type, so that each viewer is told of the queues that he may see. */
interface Group {
  readonly cause: Cause
  readonly queue: string
  readonly type: string
  count: number
  firstAt: number
  lastAt: number
  sample: JobId
  /** Of the sample; null: it has none. */
  failure: Failure | null
  /** All of them say the same, numbers too. */
  isSame: boolean
  /** Deaths by the number of the hour. */
  readonly hours: Map<number, number>
}

export interface CauseFilter {
  readonly isVisible: (queue: string) => boolean
  readonly type: string | null
  readonly nowMs: number
}

/** What is known of a cause beside its text, which depends on what may be seen. */
export type CountedCause = CauseInfo & { readonly failure: Failure | null; readonly isSame: boolean }

export class CauseCount {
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
    if (group.hours.size > HOURS * 2) for (const each of group.hours.keys()) forget(group.hours, each)
  }

  #bounded(cause: Cause): Cause {
    if (!this.#causes.has(cause.id) && this.#causes.size >= CAUSES_MAX) return OTHER
    this.#causes.add(cause.id)
    return cause
  }

  #groupOf(cause: Cause, { id, queue, type }: JobRecord, at: number): Group {
    const named = this.#groups.size < GROUPS_MAX ? { cause, type } : { cause: OTHER, type: '…' }
    const key = JSON.stringify([cause.id, queue, type])
    const known = this.#groups.get(key) ?? this.#groups.get(JSON.stringify([named.cause.id, queue, named.type]))
    if (known !== undefined) return known
    const group: Group = {
      ...{ ...named, queue, sample: id, failure: null, isSame: true, count: 0, firstAt: at, lastAt: at },
      hours: new Map(),
    }
    this.#groups.set(JSON.stringify([named.cause.id, queue, named.type]), group)
    return group
  }

  /** By count. */
  told({ isVisible, type, nowMs }: CauseFilter): readonly CountedCause[] {
    const causes = new Map<string, Group[]>()
    for (const group of this.#groups.values())
      if (isVisible(group.queue) && (type === null || type === group.type))
        causes.set(group.cause.id, [...(causes.get(group.cause.id) ?? []), group])
    const infos = [...causes.values()].map((groups) => infoOf(groups, nowMs))
    const dayAgo = nowMs - HOURS * HOUR
    const isAnyOld = infos.some(({ firstAt }) => firstAt < dayAgo)
    return infos
      .map((info) => ({ ...info, isNew: isAnyOld && info.firstAt >= dayAgo }))
      .sort((one, other) => other.count - one.count || other.lastAt - one.lastAt)
  }
}

/** All but the latest day that it knows. */
function forget(hours: Map<number, number>, hour: number): void {
  if (hour <= Math.max(...hours.keys()) - HOURS) hours.delete(hour)
}

function infoOf(groups: readonly Group[], nowMs: number): CountedCause {
  const byCount = [...groups].sort((one, other) => other.count - one.count)
  const newest = groups.reduce((one, other) => (other.lastAt > one.lastAt ? other : one))
  const { cause, sample, failure, lastAt } = newest
  const last = Math.floor(nowMs / HOUR)
  const deathsIn = (hour: number): number => groups.reduce((sum, { hours }) => sum + (hours.get(hour) ?? 0), 0)
  return {
    ...cause,
    types: [...new Set(byCount.map(({ type }) => type))],
    count: groups.reduce((sum, { count }) => sum + count, 0),
    firstAt: Math.min(...groups.map(({ firstAt }) => firstAt)),
    lastAt,
    isNew: false,
    sample,
    lastDay: Array.from({ length: HOURS }, (_, index) => deathsIn(last - HOURS + 1 + index)),
    failure,
    isSame: groups.every((group) => group.isSame && group.failure?.message === failure?.message),
  }
}
