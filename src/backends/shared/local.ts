/**
 * `Backend` members for stores without a server: every listener receives every hint, delivery is not guaranteed, and
 * there is no failover.
 */
import type { HintListener, HintSubscription } from '../backend.ts'

/** A subscription for stores where wake-ups are free, so it ignores whether the worker wants them. */
export function localSubscription(stop: () => void): HintSubscription {
  return { want: () => {}, isReliable: false, stop }
}

/** `HintSubscription.handOver` for the worker with the listener `own`. */
export function hintOthers(listeners: Iterable<HintListener>, own: HintListener): void {
  for (const listener of listeners) if (listener !== own) listener(null)
}

/** `Backend.onChange` for a store that has no failover. */
export const neverChanges = (): (() => void) => () => {}

/** `Backend.keepLeases` for a store in which no other process can take a lease while this one is blocked. */
export const noLeaseTracking = (): null => null
