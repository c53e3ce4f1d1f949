/**
 * Decides whose list of schedules applies when processes of several deployments synchronize one prefix. Each list has a
 * version, and versions are ordered by their first use. A newer version applies at once. An older one may come from a
 * restart during a deployment or from a rollback, so it waits until the newer processes stop renewing their lease.
 */

export interface SyncState {
  /** Oldest first. */
  readonly versions: readonly string[]
  readonly current: string
  readonly leasedUntil: number
  /** The number of forced lists. A list from before the last one is outdated. */
  readonly forced: number
  /** A replaced version was still writing, so the current one must be applied again. */
  readonly needsRepair?: true
}

export const SYNC_CHECK_MS = 60_000
const LEASE_MS = 300_000
const VERSIONS_MAX = 100

export const isOlder = ({ versions, current }: SyncState, version: string): boolean =>
  versions.indexOf(version) < versions.indexOf(current)

/** Returns the state with `version` as the current one, or null if it must wait. `isLatest` makes it the newest. */
export function claimSync(state: SyncState | null, version: string, isLatest: boolean, now: number): SyncState | null {
  const lease = { current: version, leasedUntil: now + LEASE_MS, forced: state?.forced ?? 0 }
  if (state === null) return { versions: [version], ...lease }
  const { versions, current, leasedUntil, needsRepair } = state
  if (isLatest)
    return { versions: [...versions.filter((each) => each !== version), version].slice(-VERSIONS_MAX), ...lease }
  // A lease that ends much too late was written before the clock was set back.
  const remainingMs = leasedUntil - now > 2 * LEASE_MS ? 0 : leasedUntil - now
  if (isOlder(state, version) && remainingMs > 0) return null
  // One renewal per interval is enough, however many processes share the version.
  const isRenewed = current === version && !needsRepair && remainingMs > LEASE_MS - SYNC_CHECK_MS
  return isRenewed ? state : { versions, ...lease }
}
