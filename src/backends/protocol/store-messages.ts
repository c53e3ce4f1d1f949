/** The messages about lanes and the store as a whole: counts, policies, maintenance, health. */
import type { JobId, JobState, TerminalState } from '../../core/job.ts'

export interface DueCounts {
  readonly scheduled: number
  readonly retry_wait: number
}

export interface LaneStats {
  readonly lane: string
  readonly paused: boolean
  readonly counts: Readonly<Record<JobState, number>>
  /**
   * How many of the `scheduled` and `retry_wait` jobs in `counts` are due. They are ready to run, but their state changes
   * to `queued` only when a worker or maintenance moves them. Absent if no job is due.
   */
  readonly due?: DueCounts
  /** Age of the oldest job that could run now, including jobs that are due; null: none. */
  readonly oldestReadyMs: number | null
}

/** A token bucket on the store's clock: it holds `burst` tokens at most and gains `limit` in each `perMs`. */
export interface RateLimit {
  readonly limit: number
  readonly perMs: number
  readonly burst: number
}

/** null: not limited. */
export interface LaneLimits {
  /** Running jobs of the lane, over all workers. */
  readonly maxInFlight: number | null
  /** Starts. */
  readonly rate: RateLimit | null
  /** Running jobs of the lane that have the same concurrency key. */
  readonly maxPerKey: number | null
  /** Accepted jobs. */
  readonly enqueueRate: RateLimit | null
}

/** Who paused a lane and why, as they said it. */
export interface PauseNote {
  readonly by: string | null
  readonly reason: string | null
}

export interface LanePolicy extends LaneLimits {
  readonly lane: string
  readonly paused: boolean
  /** Of a lane that is paused; `since` in epoch milliseconds of the store. Absent: it was paused by a release that did not keep it. */
  readonly pause?: PauseNote & { readonly since: number }
}

/** Retention of jobs that are found past their deadline; null: for ever. */
export interface KeepDead {
  readonly keepDeadMs: number | null
  /** Of lanes that have their own. */
  readonly keepDeadMsOf?: Readonly<Record<string, number | null>>
}

/** The most ended jobs of each state that a lane keeps, those that came first removed; null: any number. */
export type StateCounts = Readonly<Record<TerminalState, number | null>>

export interface KeepCounts {
  readonly all: StateCounts
  /** Lanes that have their own. */
  readonly lanes: Readonly<Record<string, StateCounts>>
}

/** What is not named stays as it is. */
export interface PolicyChange extends Partial<LaneLimits> {
  readonly lane: string
  /** Of a lane that is paused already only `pause` becomes another one, not since when it is. */
  readonly paused?: boolean
  /** Only with `paused: true`; absent: nobody, for no reason that was told. */
  readonly pause?: PauseNote
}

const THROTTLE_REASONS = ['IN_FLIGHT_EXCEEDED', 'RATE_EXCEEDED', 'KEY_LIMIT_EXCEEDED', 'ENQUEUE_RATE_EXCEEDED'] as const

/** Why a claim was given less than it could have run, or an enqueue was refused. */
export type ThrottleReason = (typeof THROTTLE_REASONS)[number]

/** How often a limit of the lane held something back. Times are the store's. */
export interface ThrottleCount {
  readonly reason: ThrottleReason
  readonly count: number
  readonly firstAt: number
  readonly lastAt: number
}

export interface LaneUsage {
  readonly lane: string
  /** Leases of the lane. */
  readonly inFlight: number
  /** Starts that the rate permits now; null: no rate. */
  readonly tokens: number | null
  /** Enqueues that their rate permits now; null: no rate. */
  readonly enqueueTokens: number | null
  /** Keys that have as many running jobs as they may, up to `FULL_KEYS_MAX`, in order. */
  readonly fullKeys: readonly string[]
  /** Queued jobs that were set aside since their key is, or was, at its limit. */
  readonly parked: number
  /** Since the lane has had limits, by reason, those that occurred. */
  readonly throttles: readonly ThrottleCount[]
}

export const FULL_KEYS_MAX = 100

/** A type of jobs in a lane. */
export interface LaneType {
  readonly lane: string
  readonly type: string
}

/** What somebody who looked at the live workers says of types that a reply of `store.maintain` named as set aside. */
export interface TypeRoll {
  /** A live worker of the lane has a handler for these: nothing is remembered of them. */
  readonly known: readonly LaneType[]
  /** The store remembers since when they are, and when that was last said. */
  readonly unknown: readonly LaneType[]
  /** What was said longer ago than this proves nothing of the time between: then a type is unknown since now. */
  readonly gapMs: number
  /**
   * Jobs that are still set aside and have been ready for so long, of types that have been unknown for so long, become dead letters with
   * UNKNOWN_JOB_TYPE, up to `limit`.
   */
  readonly deadAfterMs: number
}

/** Types that one reply of `store.maintain` names. */
export const ASIDE_TYPES_MAX = 500

/** One bounded step through the jobs of a lane. */
export interface Purge {
  readonly lane: string
  /** `running` matches nothing. */
  readonly states: readonly JobState[]
  /** Since they ended, or were enqueued if they have not. */
  readonly olderThanMs: number
  /** Jobs that are looked at, about. */
  readonly limit: number
  /** Opaque text from the reply before; null: from the beginning. */
  readonly cursor: string | null
}

export interface StoreProtocol {
  /** `lanes` null: all lanes that have a job or a policy. */
  'queue.stats': {
    /** `atMost`: a count of jobs that would have to be counted one by one may end behind this number, as one more than it. */
    request: { readonly lanes: readonly string[] | null; readonly atMost?: number }
    reply: { readonly lanes: readonly LaneStats[] }
  }
  /** Sets policies, then gives those of all lanes that have one, and how much of them is used in the lanes of `usage`. */
  'queue.policy': {
    request: { readonly changes: readonly PolicyChange[]; readonly usage?: readonly string[] }
    reply: { readonly policies: readonly LanePolicy[]; readonly usage: readonly LaneUsage[] }
  }
  /** Removes jobs as `job.remove` does. The last step gives no cursor. */
  'queue.purge': { request: Purge; reply: { readonly removed: number; readonly cursor: string | null } }
  /** Removes up to `limit` terminal jobs and outputs whose time is over or that are too many; moves due jobs and passed deadlines of all lanes. */
  'store.maintain': {
    request: KeepDead & {
      readonly limit: number
      readonly keepCounts?: KeepCounts
      readonly types?: TypeRoll
      /** It follows at once on another: what that one has found to be too many need not be looked for again. */
      readonly goesOn?: boolean
    }
    reply: {
      readonly pruned: number
      readonly outputsDropped: number
      readonly promoted: number
      readonly deadlined: number
      /** Those `deadlined` ones, in the order of their ids; absent: none. */
      readonly overdue?: readonly JobId[]
      readonly more: boolean
      /** Types of jobs that were set aside by claims that were not for them; absent: none. */
      readonly aside?: readonly LaneType[]
      /** What became a dead letter because of `types`; absent: nothing. */
      readonly unknownDead?: readonly JobId[]
    }
  }
  /** With `rights`, `details.missingRights` names what this user lacks; empty: nothing. */
  'store.health': {
    request: { readonly rights?: boolean }
    reply: { readonly nowMs: number; readonly details: Readonly<Record<string, string | number | boolean>> }
  }
}
