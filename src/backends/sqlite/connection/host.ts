/**
 * Opens the store, runs batches of calls and polls for commits of other connections. It reopens the connection after a
 * commit with an unknown outcome, or when the path refers to a different file, because the connection's view of the
 * file can no longer be trusted.
 */

import type { MessageType, Reply } from '../../protocol/index.ts'
import { SqliteStore, type SqliteStoreOptions } from '../store.ts'
import type { WatchedFile } from './commit-watch.ts'
import type { Environment } from './connection.ts'
import { storeError, toWire } from './errors.ts'
import { type Call, runGroup } from './group-commit.ts'
import { MEMORY_PATH } from './mode.ts'
import type { FromServer, WatchPurpose } from './thread-messages.ts'

export type NumberedCall = Call & { readonly id: number }

export class StoreHost implements WatchedFile {
  private store: SqliteStore | null
  private readonly lastDataVersions = new Map<WatchPurpose, unknown>()
  private isLogPinned = false

  /** Throws if the store cannot be opened. */
  constructor(
    private readonly options: SqliteStoreOptions,
    private readonly environment: Environment,
    private readonly post: (message: FromServer) => void,
  ) {
    this.store = new SqliteStore(options, environment)
  }

  get connectionCount(): number {
    return this.store?.connection.connectionCount ?? 1
  }

  /** Runs calls that arrived together, and posts a reply or an error for each. */
  run(calls: readonly NumberedCall[]): void {
    let store: SqliteStore
    try {
      store = this.store ?? new SqliteStore(this.options, this.environment)
      this.store = store
    } catch (error) {
      const wireError = toWire(storeError(error, this.options.path, 'open'))
      for (const { id } of calls) this.post({ kind: 'error', id, error: wireError })
      return
    }
    const results = runGroup(store, calls)
    results.forEach((result, index) => {
      const id = calls[index]?.id ?? -1
      if ('reply' in result) this.post({ kind: 'reply', id, reply: result.reply })
      else this.post({ kind: 'error', id, error: toWire(result.error) })
    })
    const repliesTo = <T extends MessageType>(type: T): readonly Reply<T>[] =>
      results.flatMap((result, index) =>
        calls[index]?.type === type && 'reply' in result ? [result.reply as Reply<T>] : [],
      )
    const claims = repliesTo('job.ackAndClaim').flatMap(({ claimResults }) => claimResults)
    if (claims.length > 0) store.connection.checkpointSize.adaptTo(claims.flatMap(({ jobs }) => jobs))
    const hasUnknownOutcome = results.some((result) => 'error' in result && result.error.details.outcome === 'unknown')
    const mustReopen = hasUnknownOutcome || !store.connection.isUsable
    if (mustReopen && this.options.path !== MEMORY_PATH) this.discard(store)
    else if (calls.some(({ type }) => type === 'store.maintain')) this.maintainWal(store)
  }

  /** Posts one message when the WAL can no longer be truncated, and one when it can be again. */
  private maintainWal(store: SqliteStore): void {
    const bytes = store.connection.maintainWal()
    if ((bytes !== null) === this.isLogPinned) return
    this.isLogPinned = bytes !== null
    this.post({ kind: 'logPinned', bytes })
  }

  private discard(store: SqliteStore): void {
    this.store = null
    try {
      store.close()
    } catch {
      // The failed call has already reported the problem.
    }
  }

  /** Posts `changed` if another connection has committed since the last poll for this purpose. */
  poll(purpose: WatchPurpose): boolean {
    if (this.store === null) return false
    const version = this.versionOf(this.store)
    if (version === null) return false
    const hasChanged = version !== (this.lastDataVersions.get(purpose) ?? version)
    this.lastDataVersions.set(purpose, version)
    if (hasChanged) this.post({ kind: 'changed', purpose })
    return hasChanged
  }

  /** Returns null if the version cannot be read. It is only used for wake-up hints, and real calls report the error. */
  private versionOf(store: SqliteStore): unknown {
    try {
      return store.connection.dataVersion()
    } catch {
      return null
    }
  }

  close(): void {
    this.store?.close()
    this.store = null
  }
}
