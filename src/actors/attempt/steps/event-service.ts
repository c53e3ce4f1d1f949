/** The store operations that `ctx.waitForEvent` needs. The client implements them in `client/events/`. */
import type { StoredSignal } from '../../../backends/protocol/index.ts'
import type { JobId } from '../../../core/job.ts'

export type EventContent = Pick<StoredSignal, 'value' | 'isValidated'>

export interface Subscription {
  readonly id: JobId
  readonly signal: string
  /** When the wait expires, on the store's clock. */
  readonly until: number
}

export interface EventService {
  /** Returns the event that a wait with this signal name waits for, or null if it is not stored. */
  read(signal: string): Promise<(EventContent & { readonly at: number }) | null>
  subscribe(subscription: Subscription): Promise<void>
}
