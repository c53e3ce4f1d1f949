/**
 * Counts and searches of a large file run in a second thread, on a connection that only reads, so that no claim or enqueue waits for them. It is
 * started by the first of them: a small store, and one that nobody looks at, has none.
 */
import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import type { MessageType, Reply } from '../../protocol/index.ts'
import { isRead } from '../../sql/handlers.ts'
import { maySearch } from '../../sql/jobs/list.ts'
import type { SqliteStoreOptions } from '../store.ts'
import type { Call } from './group-commit.ts'
import { StoreThread } from './thread.ts'

/** A smaller file has about 100,000 jobs at most, which are counted in 10 ms. */
const LARGE_BYTES = 32 * 1024 * 1024
/** Bounds of a count: what takes no time to speak of, and what takes less than the start of a thread. */
const AT_MOST = { short: 1_000, middling: 10_000 } as const

type Length = 'short' | 'middling' | 'long'

function lengthOf({ type, request }: Call): Length {
  switch (type) {
    case 'queue.stats':
      if (request.atMost === undefined || request.atMost > AT_MOST.middling) return 'long'
      return request.atMost > AT_MOST.short ? 'middling' : 'short'
    case 'job.list':
      return maySearch(request) ? 'middling' : 'short'
    case 'topic.describe':
      return request.changes.length === 0 && request.lines === null ? 'middling' : 'short'
    case 'store.series':
      // Minutes are kept for hours, the others for days.
      return request.everyMs > 60_000 ? 'middling' : 'short'
    default:
      return 'short'
  }
}

export class LongReads {
  private readonly store: SqliteStoreOptions
  private thread: StoreThread | null = null
  /** A client that only looks has nothing that could not wait a little. */
  private isWriter = false

  constructor({ path, namespace }: SqliteStoreOptions) {
    this.store = { path: resolve(path), namespace, readonly: true }
  }

  /** Is shown every call. null: it is for the thread of the store. */
  take(call: Call): Promise<Reply<MessageType>> | null {
    this.isWriter ||= !isRead(call.type, call.request)
    const length = lengthOf(call)
    if (length === 'short' || (length === 'middling' && !this.isWriter) || !this.isLarge()) return null
    return this.read(call)
  }

  private isLarge(): boolean {
    try {
      return statSync(this.store.path).size >= LARGE_BYTES
    } catch {
      return false // The thread of the store says what is wrong with the file.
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
    const thread = new StoreThread({ store: this.store, boards: [], originMs: 0 }, events)
    return thread
  }

  /** Finishes what was sent. */
  async close(): Promise<void> {
    await this.thread?.close()
  }
}
