/**
 * Group commit: runs all pending messages in one transaction and replies after it commits. A failing message never
 * fails the others. The transaction is rolled back, and each message is then run separately.
 */
import type { HoldfastError } from '../../../core/errors.ts'
import type { MessageType, Reply, Request } from '../../protocol/index.ts'
import { isRead } from '../../sql/handlers.ts'
import type { SqliteStore } from '../store.ts'
import { storeError } from './errors.ts'

/** A protocol message. `nowMs` is the time of an injected clock, or null to use the system clock. */
export type Call = {
  [T in MessageType]: { readonly type: T; readonly request: Request<T>; readonly nowMs: number | null }
}[MessageType]

export type CallResult = { readonly reply: Reply<MessageType> } | { readonly error: HoldfastError }

/** Returns one result per call, in order. A group that only reads does not take the write lock. */
export function runGroup(store: SqliteStore, calls: readonly Call[]): readonly CallResult[] {
  const [first] = calls
  if (first === undefined) return []
  if (calls.length === 1) return [runAlone(store, first)]
  const isReading = calls.every(({ type, request }) => isRead(type, request))
  if (isReading) return calls.map((call) => runAlone(store, call))
  try {
    return store.connection.write(() =>
      calls.map(({ type, request, nowMs }) => ({ reply: store.handle(type, request, nowMs) })),
    )
  } catch (thrown) {
    const error = storeError(thrown, store.connection.path, 'run')
    // Do not retry separately if the lock is unavailable, or if the transaction may have been committed.
    const failsAllCalls = error.code === 'STORE_BUSY' || error.details.outcome === 'unknown'
    return calls.map((call) => (failsAllCalls ? { error } : runAlone(store, call)))
  }
}

function runAlone(store: SqliteStore, { type, request, nowMs }: Call): CallResult {
  try {
    return { reply: store.call(type, request, nowMs) }
  } catch (error) {
    return { error: storeError(error, store.connection.path, 'run') }
  }
}
