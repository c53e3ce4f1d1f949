/**
 * The timing rules for lease renewal. They are pure functions that the main thread and the lease thread share.
 *
 * The main thread renews a lease after a third of its duration. The lease thread renews it after half of its duration,
 * or after a third if the main thread's heartbeat has stopped. The lease thread gives up when the main thread has been
 * blocked for `maxBlockedMs`, or when the attempt reaches its time limit.
 */

export interface LeaseTerms {
  /** The lease duration that a renewal asks for. */
  readonly leaseMs: number
  /**
   * The duration from which all intervals are derived. It is the smaller of `leaseMs` and the duration that claims ask
   * for, because a lease has the claim's duration until its first renewal.
   */
  readonly paceMs: number
  /** How long the event loop may be blocked before its leases are left to expire. 0 disables the lease thread. */
  readonly maxBlockedMs: number
  /** Set if the leases are on stream partitions of this consumer group. Absent for job leases. */
  readonly group?: { readonly stream: string; readonly group: string }
}

/** The number of renewals by the main thread per lease duration. */
const RENEWALS_PER_LEASE = 3
/**
 * The fraction of the lease duration after which the lease thread renews even though the main thread is responsive.
 * This covers renewals by the main thread that do not reach the store.
 */
const BACKGROUND_FRACTION = 0.5
/**
 * The number of lease thread checks and main thread heartbeats per lease duration. Even the latest background renewal
 * then has a third of the lease left.
 */
const CHECKS_PER_LEASE = 6
/** The main thread counts as blocked after this fraction of the lease duration without a heartbeat. */
const BLOCKED_FRACTION = 0.25
/** A pause longer than this fraction of the lease duration is a gap, in which leases may have been lost. */
const GAP_FRACTION = 0.5
/** The worker gives up a lease that has not been renewed for this fraction of its duration. */
const OVERDUE_FRACTION = 0.8

/**
 * A lease is fresh for this fraction of its duration. If a periodic renewal skips it, two more are due before the lease
 * expires.
 */
const FRESH_FRACTION = 1 / 12

const HEARTBEAT_MS_MAX = 500
/**
 * The lease thread connects after a twelfth of the lease duration. That is long before the first renewal, but after the
 * first jobs, which the 0.3 s of CPU time for connecting would delay.
 */
const CONNECT_DELAY_DIVISOR = 12
const CONNECT_DELAY_MS_MAX = 1_000

export const renewEveryMs = ({ paceMs }: LeaseTerms): number => paceMs / RENEWALS_PER_LEASE

/** How often the lease thread checks the leases. */
export const checkEveryMs = ({ paceMs }: LeaseTerms): number => paceMs / CHECKS_PER_LEASE

/** How long the lease thread waits before it connects to the store. */
export const openAfterMs = (allTerms: readonly LeaseTerms[]): number =>
  Math.min(CONNECT_DELAY_MS_MAX, ...allTerms.map(({ paceMs }) => paceMs / CONNECT_DELAY_DIVISOR))

/** How long the lease thread waits before it retries a failed renewal. */
export const retryAfterMs = ({ paceMs }: LeaseTerms): number => Math.max(10, Math.min(250, paceMs / 20))

/** How often the main thread writes its heartbeat to the lease table. */
export const heartbeatEveryMs = ({ paceMs }: LeaseTerms): number =>
  Math.min(HEARTBEAT_MS_MAX, paceMs / CHECKS_PER_LEASE)

/** Returns true after a pause so long that all leases must be renewed before any other work. */
export const isAfterGap = (silentMs: number, { paceMs }: LeaseTerms): boolean => silentMs > GAP_FRACTION * paceMs

/** Returns true if the main thread has been blocked for so long that its leases are left to expire. */
export const isAbandoned = (silentMs: number, { maxBlockedMs }: LeaseTerms): boolean => silentMs > maxBlockedMs

/** Returns true if the lease was confirmed so recently that it can wait for the next periodic renewal. */
export const isFresh = (sinceConfirmedMs: number, { paceMs }: LeaseTerms): boolean =>
  sinceConfirmedMs < FRESH_FRACTION * paceMs

/** Returns true if a lease of duration `lifetimeMs` was last confirmed too long ago to be relied on. */
export const isOverdue = (sinceConfirmedMs: number, lifetimeMs: number): boolean =>
  sinceConfirmedMs >= OVERDUE_FRACTION * lifetimeMs

export interface ActiveLease {
  /** The time just before the last successful claim or renewal was sent. */
  readonly confirmedAt: number
  /** The attempt's time limit, including the grace period. Null or infinite if the attempt has no limit. */
  readonly renewUntil: number | null
}

/** Returns true after the attempt's time limit. Renewals then stop, so that a stuck handler cannot keep the job. */
export const isExhausted = ({ renewUntil }: Pick<ActiveLease, 'renewUntil'>, now: number): boolean =>
  renewUntil !== null && now >= renewUntil

/** Returns true if the lease thread should renew the lease. `silentMs` is the age of the main thread's heartbeat. */
export function needsBackgroundRenewal(
  lease: ActiveLease,
  { now, silentMs }: { readonly now: number; readonly silentMs: number },
  { paceMs }: LeaseTerms,
): boolean {
  const dueFraction = silentMs > BLOCKED_FRACTION * paceMs ? 1 / RENEWALS_PER_LEASE : BACKGROUND_FRACTION
  return now - lease.confirmedAt >= dueFraction * paceMs && !isExhausted(lease, now)
}
