/**
 * Encodes the holder of a group's partition for the store. The holder is either a working consumer, or a consumer that
 * has stopped at an event that keeps failing.
 */

const STOPPED = '#stopped'

export interface Holder {
  readonly consumer: string | null
  readonly isStopped: boolean
}

/** The suffix is unambiguous, because a consumer id cannot contain `#`. */
export const stoppedHolder = (consumer: string): string => `${consumer}${STOPPED}`

export function readHolder(holder: string | null): Holder {
  const isStopped = holder?.endsWith(STOPPED) === true
  return { consumer: isStopped ? (holder?.slice(0, -STOPPED.length) ?? null) : holder, isStopped }
}
