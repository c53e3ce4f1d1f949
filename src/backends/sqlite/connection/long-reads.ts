/**
 * Runs counts and searches of a large file on a second, read-only connection, so that they do not delay claims and
 * enqueues. Its thread and process start with the first such read. A small store, or one that is never queried, does
 * not start them.
 */
import { statSync } from 'node:fs'
import type { MessageType, Reply } from '../../protocol/index.ts'
import { isRead } from '../../sql/handlers.ts'
import { maySearch } from '../../sql/jobs/list.ts'
import type { SqliteStoreOptions } from '../store.ts'
import type { Call } from './group-commit.ts'
import { StoreThread } from './thread.ts'

/** A smaller file has at most about 100,000 jobs, which take 10 ms to count. */
const LARGE_BYTES = 32 * 1024 * 1024
/**
 * Thresholds for a count's `atMost`. A short count is negligible, and a medium one is faster than starting a thread.
 */
const COUNT_LIMITS = { short: 1_000, medium: 10_000 } as const

type ReadCost = 'short' | 'medium' | 'long'

function estimateCost({ type, request }: Call): ReadCost {
  switch (type) {
    case 'queue.stats':
      if (request.atMost === undefined || request.atMost > COUNT_LIMITS.medium) return 'long'
      return request.atMost > COUNT_LIMITS.short ? 'medium' : 'short'
    case 'job.list':
      return maySearch(request) ? 'medium' : 'short'
    case 'topic.describe':
      return request.changes.length === 0 && request.backlogs === null ? 'medium' : 'short'
    case 'backlog.history':
    case 'store.series':
      // One-minute buckets are retained for hours, and larger buckets for days.
      return request.everyMs > 60_000 ? 'medium' : 'short'
    default:
      return 'short'
  }
}

export class LongReads {
  private readonly store: SqliteStoreOptions
  private thread: StoreThread | null = null
  /** True once the client has written. A client that only reads has no urgent calls that a medium read could delay. */
  private isWriter = false

  constructor({ path, namespace }: SqliteStoreOptions) {
    this.store = { path, namespace, readonly: true }
  }

  /**
   * Starts the call in the reader thread, or returns null if the store thread should run it. Every call must pass
   * through here, so that `isWriter` is correct.
   */
  take(call: Call): Promise<Reply<MessageType>> | null {
    this.isWriter ||= !isRead(call.type, call.request)
    const cost = estimateCost(call)
    if (cost === 'short' || (cost === 'medium' && !this.isWriter) || !this.isLarge()) return null
    return this.read(call)
  }

  private isLarge(): boolean {
    try {
      return statSync(this.store.path).size >= LARGE_BYTES
    } catch {
      return false // The store thread reports what is wrong with the file.
    }
  }

  private async read(call: Call): Promise<Reply<MessageType>> {
    this.thread ??= this.spawn()
    return this.thread.call(call)
  }

  private spawn(): StoreThread {
    const ended = (): void => {
      if (this.thread === thread) this.thread = null
    }
    const events = { changed: () => {}, logPinned: () => {}, ended }
    const thread = new StoreThread({ store: this.store, task: 'serve', leaseTables: [], originMs: 0 }, events)
    return thread
  }

  /** Finishes the calls in flight and stops the thread. */
  async close(): Promise<void> {
    await this.thread?.close()
  }
}
