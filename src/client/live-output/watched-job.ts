/**
 * The live output of one job as all its viewers in a client share it: recently read chunks, and the viewers that wait
 * for a read. Viewers pull one chunk at a time, so a slow viewer needs no queue. If its next chunk has left the cache,
 * the chunk is read again.
 */
import { type ParsedChunk, parseChunk } from '../../actors/attempt/live-output/chunk.ts'
import type { OutputPage } from '../../backends/protocol/index.ts'
import { HoldfastError } from '../../core/errors.ts'
import { isTerminal, type JobId, type TerminalState } from '../../core/job.ts'
import type { Subscriber } from '../results/job-poller.ts'
import { invalidCursor } from './cursor.ts'

/** The cache is reduced to this size before a page is added. */
const CACHE_BYTES = 2 * 1024 * 1024
/** The approximate memory that a cached chunk and a cached value use in addition to their text. */
const CHUNK_OVERHEAD_BYTES = 200
const LINE_OVERHEAD_BYTES = 32

/** How a watched job ended. `removed` means that the job was deleted, for example by retention. */
export type WatchEnd = TerminalState | 'removed'

export interface Waiter {
  /** The number of the last value that the viewer has. */
  readonly position: number
  /** True if the viewer only needs to know that the output reaches `position`. */
  readonly isCheck: boolean
  /** Null ends the wait without a result. */
  resolve(next: ParsedChunk | WatchEnd | null): void
  reject(error: unknown): void
}

export class WatchedJob implements Subscriber {
  readonly id: JobId
  dueAt: number
  backoffMs: number
  /** A hint of new output takes effect no earlier than this monotonic time. */
  hintsFrom = Number.NEGATIVE_INFINITY
  viewerCount = 0
  /** True once the job is known to have existed. */
  wasSeen = false
  /** Until this monotonic time, a job that was never seen may still be committed. */
  appearsBy = Number.NEGATIVE_INFINITY
  /** The waiting viewers, longest wait first. */
  readonly waiters = new Set<Waiter>()
  /** The chunks by their `start`, in the order in which they were read. */
  readonly #cache = new Map<number, { readonly chunk: ParsedChunk; readonly bytes: number }>()
  #cacheBytes = 0
  /** The number of the last stored value. Null before the first read. */
  #last: number | null = null
  #state: TerminalState | null = null

  constructor(id: JobId, dueAt: number, backoffMs: number) {
    this.id = id
    this.dueAt = dueAt
    this.backoffMs = backoffMs
  }

  get isWaiting(): boolean {
    return this.waiters.size > 0
  }

  /** Returns what follows `position`, or null if that needs a read. */
  find(position: number): ParsedChunk | WatchEnd | null {
    if (this.isAtEnd(position)) return this.#state
    if (!this.reaches(position)) return null
    const aligned = this.#cache.get(position)
    if (aligned !== undefined) return aligned.chunk
    for (const { chunk } of this.#cache.values()) if (chunk.start < position && position < chunk.end) return chunk
    return null
  }

  reaches(position: number): boolean {
    return this.#last !== null && position <= this.#last
  }

  /** True if a viewer at this position has everything that is known to be stored. */
  isAtEnd(position: number): boolean {
    return position === this.#last
  }

  /**
   * Returns the positions to read from: the lowest, whose page serves the most viewers; that of the longest wait, so
   * that new viewers cannot starve it; and the end, so that viewers who catch up do not delay the others.
   */
  positionsToRead(): readonly number[] {
    const positions = Array.from(this.waiters, ({ position }) => position)
    const lowest = positions.reduce((left, right) => Math.min(left, right))
    const atEnd = positions.filter((position) => this.isAtEnd(position))
    return [...new Set([lowest, ...positions.slice(0, 1), ...atEnd.slice(0, 1)])]
  }

  /** Answers the viewers that the page serves. `after` is the position that was read. Throws STORE_CORRUPT. */
  addPage(after: number, { state, last, chunks }: OutputPage): void {
    this.wasSeen = true
    this.#last = Math.max(this.#last ?? 0, last)
    if (isTerminal(state)) this.#state = state
    this.#evict()
    for (const stored of chunks) {
      const chunk = parseChunk(stored)
      if (this.#cache.has(chunk.start)) continue
      const bytes = stored.data.length + CHUNK_OVERHEAD_BYTES + chunk.lines.length * LINE_OVERHEAD_BYTES
      this.#cache.set(chunk.start, { chunk, bytes })
      this.#cacheBytes += bytes
    }
    for (const waiter of this.waiters) {
      const next = this.find(waiter.position)
      if (next !== null || (waiter.isCheck && this.reaches(waiter.position))) waiter.resolve(next)
      else if (waiter.position === after && !this.isAtEnd(after))
        waiter.reject(after > last ? invalidCursor(String(after)) : this.#valuesLost())
    }
  }

  /** Handles the deletion of the job. A viewer ends normally only if it has received every known value. */
  onRemoved(): void {
    for (const waiter of this.waiters) {
      if (!this.reaches(waiter.position + 1)) waiter.resolve('removed')
      else waiter.reject(this.#valuesLost())
    }
  }

  fail(error: unknown): void {
    for (const waiter of this.waiters) waiter.reject(error)
  }

  #valuesLost(): HoldfastError {
    const message = `the live output of job ${this.id} was deleted before all of it was read. Increase the retention of its queue`
    return new HoldfastError('JOB_NOT_FOUND', message, { details: { jobId: this.id } })
  }

  #evict(): void {
    for (const [start, { bytes }] of this.#cache) {
      if (this.#cacheBytes <= CACHE_BYTES) return
      this.#cache.delete(start)
      this.#cacheBytes -= bytes
    }
  }
}
