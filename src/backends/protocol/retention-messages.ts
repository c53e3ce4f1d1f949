/**
 * The owner of a job is the worker that last recorded its ages for the job's queue and type. A message that finishes a
 * job without its worker retains the job for at least the owner's age: `job.cancel`, `lease.reap`, `dependency.notify`,
 * `store.maintain`, and a claim that finds a passed deadline. Without a record, the age of the request applies.
 */
import type { QueueType } from './store-messages.ts'
import type { TypeRecord } from './type-messages.ts'

/** A record outlives its worker, because other services finish its jobs mostly while it is down. */
export const OWNER_RETENTION_MS = 30 * 86_400_000
export const OWNER_REFRESH_MS = 3_600_000
/** The worker of a younger record may still be running. A store may skip one refresh. */
export const OWNER_ACTIVE_MS = 3 * OWNER_REFRESH_MS

/** A record with this type applies to the types of its queue that have no record. */
export const OTHER_TYPES = ''

/** Null means forever. */
export interface OwnerAges {
  readonly cancelledMs: number | null
  /** False if `cancelledMs` is the default, which does not raise the age of `job.cancel`. */
  readonly isCancelledSet: boolean
  readonly deadMs: number | null
}

export interface RetentionOwner extends QueueType, OwnerAges {}

export interface StoredOwner extends OwnerAges {
  readonly type: string
  readonly expiresAt: number
}

export interface RetentionProtocol {
  /**
   * Replaces the records of these queues and types, which must be distinct. It also deletes expired records.
   *
   * A script may run the workers' handlers without their settings. A default `cancelledMs` therefore does not replace a
   * longer one that is younger than `OWNER_ACTIVE_MS`. Only the record's `deadMs` changes then.
   */
  'retention.record': {
    request: { readonly owners: readonly RetentionOwner[]; readonly types?: readonly TypeRecord[] }
    reply: Record<string, never>
  }
}
