/**
 * Stores a receipt (key and job id) for each job that an unfinished step has enqueued. An idempotency key is removed
 * with its job, so with a short retention a retried step would enqueue that job again. Receipts are stored as
 * bookkeeping checkpoints of the enqueuing job instead. A step that finishes quickly never writes any.
 */
import type { TimerHandle } from '../../core/clock.ts'
import type { JobId } from '../../core/job.ts'
import { RECEIPTS_HEAD } from '../../steps/checkpoint.ts'
import type { Enqueued } from '../attempt/attempt-updates.ts'
import type { Checkpoints } from './checkpoints.ts'

/**
 * While a step runs, receipts are written in case the process crashes. The interval doubles, so that a long step needs
 * few checkpoints.
 */
const FLUSH_MS_MIN = 100
const FLUSH_MS_MAX = 5_000
/** The maximum number of receipts in one checkpoint. */
const BATCH_MAX = 1_000

export class StepReceipts {
  readonly #checkpoints: Checkpoints
  /** Keys whose receipt is not written yet, by step. */
  readonly #unwritten = new Map<string, string[]>()
  readonly #inFlight = new Set<Promise<unknown>>()
  #timer: TimerHandle = null
  #flushMs = FLUSH_MS_MIN

  constructor(checkpoints: Checkpoints) {
    this.#checkpoints = checkpoints
  }

  /** Calls `enqueue` unless an earlier call of the step has a receipt for this key. */
  async enqueueOnce(step: string, key: string, enqueue: () => Promise<Enqueued>): Promise<Enqueued> {
    const enqueuedId = this.#checkpoints.cache.receipts.get(key)
    if (enqueuedId !== undefined) return { id: enqueuedId, deduplicated: true }
    const pending = enqueue().then((job) => {
      this.#add(step, key, job.id)
      return job
    })
    this.#inFlight.add(pending)
    try {
      return await pending
    } finally {
      this.#inFlight.delete(pending)
    }
  }

  #add(step: string, key: string, id: JobId): void {
    const { cache, owner } = this.#checkpoints
    if (owner.isOver) return
    cache.receipts.set(key, id)
    const keys = this.#unwritten.get(step) ?? []
    keys.push(key)
    this.#unwritten.set(step, keys)
    // Half of the bookkeeping capacity is reserved for the ends of attempts, where receipts matter most.
    if (this.#timer !== null || cache.bookkeepingFullness >= 0.5) return
    this.#timer = owner.env.timers.set(() => this.flush(), this.#flushMs, true)
  }

  /** Resolves when the enqueues in flight have their receipts, or returns null if there are none. */
  settled(): Promise<unknown> | null {
    return this.#inFlight.size === 0 ? null : Promise.allSettled(this.#inFlight)
  }

  /** The step has a result and will not run again. */
  discard(step: string): void {
    this.#unwritten.delete(step)
  }

  clear(): void {
    this.#checkpoints.owner.env.timers.clear(this.#timer)
    this.#timer = null
    this.#unwritten.clear()
  }

  flush(): void {
    const { cache, owner } = this.#checkpoints
    const keys = [...this.#unwritten.values()].flat()
    this.clear()
    this.#flushMs = keys.length === 0 ? FLUSH_MS_MIN : Math.min(2 * this.#flushMs, FLUSH_MS_MAX)
    for (let start = 0; start < keys.length; start += BATCH_MAX) {
      const batch = keys.slice(start, start + BATCH_MAX).map((key) => [key, cache.receipts.get(key)])
      if (this.#checkpoints.writeBookkeeping(RECEIPTS_HEAD, JSON.stringify(batch))) continue
      owner.env.warn(
        { code: 'RECEIPTS_FULL', job_id: owner.job.id, type: owner.job.type },
        'a step has enqueued more jobs than Holdfast can record. If the step runs again, it repeats the jobs that retention has removed. Split it into several steps',
      )
      return
    }
  }
}
