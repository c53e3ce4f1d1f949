/**
 * The messages between the backend, the store thread and the server, which opens the file. All of them are plain data.
 */
import type { MessagePort } from 'node:worker_threads'
import type { LeaseTableMessage, RenewerMessage } from '../../lease/lease-thread-messages.ts'
import type { MessageType, Reply } from '../../protocol/index.ts'
import type { MigrationPlan } from '../migration-plan.ts'
import type { SqliteStoreOptions } from '../store.ts'
import type { WireError } from './errors.ts'
import type { Call } from './group-commit.ts'

/** `plan` and `upgrade` are the parts of `migrate()`. They accept no calls. */
export type Task = 'serve' | 'plan' | 'upgrade'

/** The data that the thread receives when it starts. */
export interface ThreadData {
  readonly store: SqliteStoreOptions
  readonly task: Task
  /**
   * The leases to renew while the main thread is blocked. `originMs` is the offset between the monotonic clock that all
   * threads share and the client's clock.
   */
  readonly leaseTables: readonly LeaseTableMessage[]
  readonly originMs: number
  /** A shared cell that is 1 from the opening of the store until the thread has closed it. */
  readonly isOpen: Int32Array
  /** Leads to the client, if another thread has started the store thread for it. */
  readonly port?: MessagePort
}

/** A client in a handler thread needs a SQLite store thread. `file` is the entry point of that client's Holdfast. */
export interface StoreThreadRequest {
  readonly type: 'startStoreThread'
  readonly file: string
  readonly data: Required<Omit<ThreadData, 'isOpen'>>
}

/** Why the file is polled: for workers, for results and events, or for live output and signals. */
export type WatchPurpose = 'jobs' | 'finishes' | 'jobHints'

/** Starts or stops polling for commits of other connections. */
export interface WatchMessage {
  readonly kind: 'watch'
  readonly purpose: WatchPurpose
  readonly isWatching: boolean
}

export type ToServer =
  | { readonly kind: 'open'; readonly store: SqliteStoreOptions; readonly task: Task }
  | (Call & { readonly kind: 'call'; readonly id: number })
  | WatchMessage
  | { readonly kind: 'close' }

/** `plan` is the result of the task of that name. */
export type OpenResult =
  | { readonly kind: 'opened'; readonly plan: MigrationPlan | null }
  | { readonly kind: 'openFailed'; readonly error: WireError }

export type FromServer =
  | OpenResult
  | { readonly kind: 'reply'; readonly id: number; readonly reply: Reply<MessageType> }
  | { readonly kind: 'error'; readonly id: number; readonly error: WireError }
  | { readonly kind: 'changed'; readonly purpose: WatchPurpose }
  /**
   * A reader prevents the WAL from being truncated. `bytes` is the size of the WAL, or null once the problem is over.
   */
  | { readonly kind: 'logPinned'; readonly bytes: number | null }

export type ToThread =
  /** `bytes` is the encoded message for the server. */
  | { readonly kind: 'call'; readonly id: number; readonly bytes: Uint8Array }
  | WatchMessage
  | RenewerMessage
  | { readonly kind: 'close' }

/** Bytes are an encoded list of the server's messages. */
export type FromThread = Uint8Array | FromServer
