/** Who holds a partition of a group, as the store is told: a consumer that works on it, or one that has stopped at an event which it could not get past. */

const STOPPED = '#stopped'

export interface Holder {
  readonly consumer: string | null
  readonly isStopped: boolean
}

/** `#` is in no id. */
export const stoppedHolder = (consumer: string): string => `${consumer}${STOPPED}`

export function readHolder(holder: string | null): Holder {
  const isStopped = holder?.endsWith(STOPPED) === true
  return { consumer: isStopped ? (holder?.slice(0, -STOPPED.length) ?? null) : holder, isStopped }
}
