/** The messages between the backend on the main thread and the store thread. All of them are plain data. */
import type { LeaseTableMessage, RenewerMessage } from '../../lease/lease-thread-messages.ts'
import type { MessageType, Reply } from '../../protocol/index.ts'
import type { SqliteStoreOptions } from '../store.ts'
import type { WireError } from './errors.ts'
import type { Call } from './group-commit.ts'

/** The data that the thread receives when it starts. */
export interface ThreadData {
  readonly store: SqliteStoreOptions
  /**
   * The leases to renew while the main thread is blocked. `originMs` is the offset between the monotonic clock that all
   * threads share and the client's clock.
   */
  readonly leaseTables: readonly LeaseTableMessage[]
  readonly originMs: number
}

/** Why the file is polled: for workers, for results and events, or for live output and signals. */
export type WatchPurpose = 'jobs' | 'finishes' | 'jobHints'

export type ToThread =
  | (Call & { readonly kind: 'call'; readonly id: number })
  /** Starts or stops polling for commits of other connections. */
  | { readonly kind: 'watch'; readonly purpose: WatchPurpose; readonly isWatching: boolean }
  | RenewerMessage
  | { readonly kind: 'close' }

export type FromThread =
  | { readonly kind: 'opened' }
  | { readonly kind: 'openFailed'; readonly error: WireError }
  | { readonly kind: 'reply'; readonly id: number; readonly reply: Reply<MessageType> }
  | { readonly kind: 'error'; readonly id: number; readonly error: WireError }
  | { readonly kind: 'changed'; readonly purpose: WatchPurpose }
  /**
   * A reader prevents the WAL from being truncated. `bytes` is the size of the WAL, or null once the problem is over.
   */
  | { readonly kind: 'logPinned'; readonly bytes: number | null }
