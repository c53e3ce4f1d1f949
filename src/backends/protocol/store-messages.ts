/** The messages about queues and the store as a whole: counts, policies, maintenance, health. */
import type { JobId, JobState, TerminalState } from '../../core/job.ts'

export interface DueCounts {
  readonly scheduled: number
  readonly retry_wait: number
}

export interface QueueStats {
  readonly queue: string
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
export interface QueueLimits {
  /** Running jobs of the queue, over all workers. */
  readonly maxInFlight: number | null
  /** Starts. */
  readonly rate: RateLimit | null
  /** Running jobs of the queue that have the same concurrency key. */
  readonly maxPerKey: number | null
  /** Accepted jobs. */
  readonly enqueueRate: RateLimit | null
}

/** Who paused a queue and why, as they said it. */
export interface PauseNote {
  readonly by: string | null
  readonly reason: string | null
}

export interface QueuePolicy extends QueueLimits {
  readonly queue: string
  readonly paused: boolean
  /** Of a queue that is paused; `since` in epoch milliseconds of the store. Absent: it was paused by a release that did not keep it. */
  readonly pause?: PauseNote & { readonly since: number }
}

/** Retention of jobs that are found past their deadline; null: for ever. */
export interface KeepDead {
  readonly keepDeadMs: number | null
  /** Of queues that have their own. */
  readonly keepDeadMsOf?: Readonly<Record<string, number | null>>
}

/** The most ended jobs of each state that a queue keeps, those that came first removed; null: any number. */
export type StateCounts = Readonly<Record<TerminalState, number | null>>

export interface KeepCounts {
  readonly all: StateCounts
  /** Queues that have their own. */
  readonly queues: Readonly<Record<string, StateCounts>>
}

/** What is not named stays as it is. */
export interface PolicyChange extends Partial<QueueLimits> {
  readonly queue: string
  /** Of a queue that is paused already only `pause` becomes another one, not since when it is. */
  readonly paused?: boolean
  /** Only with `paused: true`; absent: nobody, for no reason that was told. */
  readonly pause?: PauseNote
}

const THROTTLE_REASONS = ['IN_FLIGHT_EXCEEDED', 'RATE_EXCEEDED', 'KEY_LIMIT_EXCEEDED', 'ENQUEUE_RATE_EXCEEDED'] as const

/** Why a claim was given less than it could have run, or an enqueue was refused. */
export type ThrottleReason = (typeof THROTTLE_REASONS)[number]

/** How often a limit of the queue held something back. Times are the store's. */
export interface ThrottleCount {
  readonly reason: ThrottleReason
  readonly count: number
  readonly firstAt: number
  readonly lastAt: number
}

export interface QueueUsage {
  readonly queue: string
  /** Leases of the queue. */
  readonly inFlight: number
  /** Starts that the rate permits now; null: no rate. */
  readonly tokens: number | null
  /** Enqueues that their rate permits now; null: no rate. */
  readonly enqueueTokens: number | null
  /** Keys that have as many running jobs as they may, up to `FULL_KEYS_MAX`, in order. */
  readonly fullKeys: readonly string[]
  /** Queued jobs that were set aside since their key is, or was, at its limit. */
  readonly parked: number
  /** Since the queue has had limits, by reason, those that occurred. */
  readonly throttles: readonly ThrottleCount[]
}

export const FULL_KEYS_MAX = 100

/** A type of jobs in a queue. */
export interface QueueType {
  readonly queue: string
  readonly type: string
}

/** What somebody who looked at the live workers says of types that a reply of `store.maintain` named as set aside. */
export interface TypeRoll {
  /** A live worker of the queue has a handler for these: nothing is remembered of them. */
  readonly known: readonly QueueType[]
  /** The store remembers since when they are, and when that was last said. */
  readonly unknown: readonly QueueType[]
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

/** One bounded step through the jobs of a queue. */
export interface Purge {
  readonly queue: string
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
  /** `queues` null: all queues that have a job or a policy. */
  'queue.stats': {
    /** `atMost`: a count of jobs that would have to be counted one by one may end behind this number, as one more than it. */
    request: { readonly queues: readonly string[] | null; readonly atMost?: number }
    reply: { readonly queues: readonly QueueStats[] }
  }
  /** Sets policies, then gives those of all queues that have one, and how much of them is used in the queues of `usage`. */
  'queue.policy': {
    request: { readonly changes: readonly PolicyChange[]; readonly usage?: readonly string[] }
    reply: { readonly policies: readonly QueuePolicy[]; readonly usage: readonly QueueUsage[] }
  }
  /** Removes jobs as `job.remove` does. The last step gives no cursor. */
  'queue.purge': { request: Purge; reply: { readonly removed: number; readonly cursor: string | null } }
  /** Removes up to `limit` terminal jobs and outputs whose time is over or that are too many; moves due jobs and passed deadlines of all queues. */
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
      readonly aside?: readonly QueueType[]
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
