/** The store operations that `ctx.waitForEvent` needs. The client implements them in `client/events/`. */
import type { JobId, Payload } from '../../../core/job.ts'

export interface Subscription {
  readonly id: JobId
  readonly signal: string
  /** When the wait expires, on the store's clock. */
  readonly until: number
}

export interface EventService {
  /** Returns the event that a wait with this signal name waits for, or null if it is not stored. */
  read(signal: string): Promise<{ readonly at: number; readonly value: Payload } | null>
  subscribe(subscription: Subscription): Promise<void>
}
