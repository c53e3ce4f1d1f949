/** The iterator that `hf.watch()` returns. It holds one chunk at a time, and decodes its own copy of each value. */

import { decodeLine, type ParsedChunk } from '../../actors/attempt/live-output/chunk.ts'
import { resultWaits } from '../../actors/attempt/result-waits.ts'
import { invalidArgument } from '../../core/errors.ts'
import { parseFlag, refuseUnknown, show } from '../../core/options/config.ts'
import { COMMIT_WAIT_MS, type Followed } from '../results/progress-feed.ts'
import { parseCursor } from './cursor.ts'
import type { OutputReader } from './output-reader.ts'
import type { Waiter, WatchEnd, WatchedJob } from './watched-job.ts'

const OPTIONS = new Set(['after', 'signal', 'withdrawals'])

/** One value that a handler passed to `ctx.emit`. */
export interface OutputEntry<Value = unknown> {
  /** The emitted value. */
  readonly value: Value
  /** Pass this as `after` to continue with the next entry, in any process. */
  readonly cursor: string
  /**
   * Increases when the handler starts again after a failure, a crash, a snooze or an interruption by a shutdown. A UI
   * should then discard the earlier entries that have no `step`. It stays the same when a job resumes after a wait, or
   * after a shutdown between two steps.
   */
  readonly attempt: number
  /** The name of the step that emitted the value. Not set outside steps. */
  readonly step?: string
  /**
   * Set only with the `withdrawals` option, in an entry whose `value` is undefined. These steps failed or were
   * interrupted, so discard their earlier entries.
   */
  readonly withdrawn?: readonly string[]
}

/** Options of `watch()`. */
export interface WatchOptions {
  /** Starts after the entry with this cursor. By default, the iteration starts at the first entry. */
  readonly after?: string | null | undefined
  /** Adds an entry with `withdrawn` whenever steps withdraw their values. Default false. */
  readonly withdrawals?: boolean | undefined
  /** Stops the iteration, which then rejects with `signal.reason`. */
  readonly signal?: AbortSignal | undefined
}

/** Iterates over the live output of a job, and ends when the job has finished. */
export interface OutputWatch<Value = unknown> extends AsyncIterator<OutputEntry<Value>, void, undefined> {
  /** How the job ended. Null until the iteration has reached the end of the output. */
  readonly state: WatchEnd | null
  /** Ends the iteration, even while `next()` is pending. */
  return(): Promise<IteratorReturnResult<void>>
  [Symbol.asyncIterator](): OutputWatch<Value>
}

type Next = IteratorResult<OutputEntry, void>

const DONE: IteratorReturnResult<void> = { done: true, value: undefined }

/** Returns the entry that follows `position` in the chunk. */
export function entryAfter(position: number, chunk: ParsedChunk): OutputEntry {
  const { start, lines, attempt, steps, stepIndexes, withdrawn } = chunk
  const cursor = String(position + 1)
  if (withdrawn !== undefined) return { value: undefined, cursor, attempt, withdrawn: [...withdrawn] }
  const value = decodeLine(lines[position - start] as string)
  const step = steps?.[stepIndexes?.[position - start] ?? 0]
  return step === undefined ? { value, cursor, attempt } : { value, cursor, attempt, step }
}

/** False for the mark of a suspension, and for a withdrawal that the viewer has not asked for. Each takes a position. */
export const hasEntries = ({ lines, withdrawn }: ParsedChunk, withdrawals: boolean): boolean =>
  lines.length > 0 || (withdrawals && withdrawn !== undefined)

export class Watch implements OutputWatch {
  state: WatchEnd | null = null
  readonly #reader: OutputReader
  readonly #followed: Followed
  readonly #signal: AbortSignal | undefined
  readonly #withdrawals: boolean
  /** The number of the last value that this viewer has, or 0 at the start. */
  #position: number
  #chunk: ParsedChunk | null = null
  /** Null until the first `next()`, so that a watch that is never iterated holds nothing. */
  #job: WatchedJob | null = null
  #waiter: Waiter | null = null
  /** Settles when the pending `next()` has its answer. */
  #waiting: Promise<void> | null = null
  #hasEnded = false

  constructor(reader: OutputReader, followed: Followed, options: WatchOptions) {
    refuseUnknown(options, OPTIONS, 'options')
    const { after, signal } = options
    if (signal !== undefined && !(signal instanceof AbortSignal))
      throw invalidArgument('signal', `expected an AbortSignal; got ${show(signal)}`)
    this.#reader = reader
    this.#followed = followed
    this.#signal = signal
    this.#withdrawals = parseFlag(options.withdrawals, 'withdrawals')
    this.#position = parseCursor(after)
  }

  /** True if `next()` can return an entry without a read. */
  get hasEntry(): boolean {
    return this.#chunk !== null && this.#position < this.#chunk.end
  }

  /** Checks that the job exists and that its output reaches `position`, without waiting for a new value. */
  async verify(position: number): Promise<void> {
    this.#signal?.throwIfAborted()
    const job = this.#join()
    if (!job.reaches(position)) await this.#waitForRead(job, position, true)
  }

  /** Concurrent calls are answered in order. */
  async next(): Promise<Next> {
    try {
      while (!this.#hasEnded) {
        this.#signal?.throwIfAborted()
        if (this.hasEntry) return { done: false, value: entryAfter(this.#position++, this.#chunk as ParsedChunk) }
        this.#waiting ??= this.#fetchNext()
        if (this.#waiting !== null)
          await resultWaits(this.#reader.options.timers).track(this.#followed.id, this.#waiting)
      }
      return DONE
    } catch (error) {
      this.#end()
      throw error
    }
  }

  return(): Promise<IteratorReturnResult<void>> {
    this.#end()
    return Promise.resolve(DONE)
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  /** Loads what follows `#position`. Returns null if it was cached, and otherwise a promise for the read. */
  #fetchNext(): Promise<void> | null {
    const job = this.#job ?? this.#join()
    const cached = job.find(this.#position)
    if (cached !== null) {
      this.#accept(cached)
      return null
    }
    return this.#waitForRead(job, this.#position, false)
  }

  #waitForRead(job: WatchedJob, position: number, isCheck: boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      const stopWaiting = (): void => {
        job.waiters.delete(waiter)
        this.#waiter = null
        this.#waiting = null
      }
      const waiter: Waiter = {
        position,
        isCheck,
        resolve: (next) => {
          stopWaiting()
          if (next !== null && !isCheck) this.#accept(next)
          resolve()
        },
        reject: (error) => {
          stopWaiting()
          reject(error)
        },
      }
      this.#waiter = waiter
      this.#reader.wait(job, waiter)
    })
  }

  /** Applies the job's final state or the next chunk. */
  #accept(next: ParsedChunk | WatchEnd): void {
    if (typeof next === 'string') {
      this.state = next
      this.#end()
    } else if (!hasEntries(next, this.#withdrawals)) this.#position = next.end
    else this.#chunk = next
  }

  #join(): WatchedJob {
    const { id, wasSeen, mayAppear } = this.#followed
    const job = this.#reader.join(id)
    job.wasSeen ||= wasSeen
    if (mayAppear) job.appearsBy = this.#reader.options.clock.monotonic() + COMMIT_WAIT_MS
    this.#job = job
    this.#signal?.addEventListener('abort', this.#onAbort)
    return job
  }

  readonly #onAbort = (): void => {
    this.#waiter?.reject(this.#signal?.reason)
    this.#leave()
  }

  #end(): void {
    this.#hasEnded = true
    this.#chunk = null
    this.#waiter?.resolve(null)
    this.#leave()
  }

  #leave(): void {
    if (this.#job === null) return
    this.#signal?.removeEventListener('abort', this.#onAbort)
    this.#reader.leave(this.#job)
    this.#job = null
  }
}
