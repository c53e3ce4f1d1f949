/**
 * Stores a receipt (key and job id) for each job that an unfinished step has enqueued. An idempotency key is removed
 * with its job, so with a short retention a retried step would enqueue that job again. Receipts are stored as
 * bookkeeping checkpoints of the enqueuing job instead. A step that finishes quickly never writes any.
 * A published event has a receipt too, with its place instead of a job id.
 *
 * A debounced enqueue replaces the one before it, so its receipt does not prove that its input is the stored one. Each
 * debounce key therefore has a marker among the receipts, which holds the digest of the only input that the step has
 * sent. After a second input, the step sends every enqueue with that key, so that the last one wins.
 */
import type { TimerHandle } from '../../../core/clock.ts'
import { RECEIPTS_HEAD } from '../../../rules/steps/checkpoint.ts'
import type { EnqueueKey } from '../../../rules/steps/key.ts'
import type { Enqueued } from '../attempt-updates.ts'
import type { Checkpoints } from './checkpoints.ts'

/**
 * While a step runs, receipts are written in case the process crashes. The interval doubles, so that a long step needs
 * few checkpoints.
 */
const FLUSH_MS_MIN = 100
const FLUSH_MS_MAX = 5_000
/** The maximum number of receipts in one checkpoint. */
const BATCH_MAX = 1_000
/** The value of a debounce marker once the step has sent different inputs. */
const SEVERAL_INPUTS = ''

export class StepReceipts {
  readonly #checkpoints: Checkpoints
  /** Keys whose receipt is not written yet, by step. */
  readonly #unwritten = new Map<string, Set<string>>()
  readonly #inFlight = new Set<Promise<unknown>>()
  #timer: TimerHandle = null
  #flushMs = FLUSH_MS_MIN
  /** The latest write that has changed a stored marker. */
  #markerWrite: Promise<void> | null = null

  constructor(checkpoints: Checkpoints) {
    this.#checkpoints = checkpoints
  }

  /** Calls `enqueue` unless an earlier call of the step has a receipt for this key. */
  async enqueueOnce(step: string, { key, debounce }: EnqueueKey, enqueue: () => Promise<Enqueued>): Promise<Enqueued> {
    const maySkip = debounce === undefined || this.#markInput(step, debounce.marker, debounce.digest)
    const enqueuedId = this.#checkpoints.cache.receipts.get(key)
    if (maySkip && enqueuedId !== undefined) return { id: enqueuedId, deduplicated: true }
    // The marker is stored first. Otherwise, after a crash, it would vouch for an input that has been replaced.
    const sent = debounce === undefined || this.#markerWrite === null ? enqueue() : this.#markerWrite.then(enqueue)
    const pending = sent.then((job) => {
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

  /** Records a debounced input. Returns true if the step has sent this input before, and no other. */
  #markInput(step: string, marker: string, digest: string): boolean {
    if (!this.#checkpoints.cache.hasSpareBookkeeping) return false
    const earlier = this.#checkpoints.cache.receipts.get(marker)
    if (earlier === undefined) this.#add(step, marker, digest)
    else if (earlier !== digest && earlier !== SEVERAL_INPUTS) {
      const isStored = this.#unwritten.get(step)?.has(marker) !== true
      this.#add(step, marker, SEVERAL_INPUTS)
      if (isStored) this.#markerWrite = this.flush()
    }
    return earlier === digest
  }

  #add(step: string, key: string, value: string): void {
    const { cache, owner } = this.#checkpoints
    if (owner.isOver) return
    cache.receipts.set(key, value)
    this.#unwritten.set(step, (this.#unwritten.get(step) ?? new Set<string>()).add(key))
    if (this.#checkpoints.cache.hasSpareBookkeeping)
      this.#timer ??= owner.env.timers.set(() => void this.flush(), this.#flushMs, true)
  }

  /** Resolves when the enqueues in flight have their receipts, or returns null if there are none. */
  settled(): Promise<unknown> | null {
    return this.#inFlight.size === 0 ? null : Promise.allSettled(this.#inFlight)
  }

  /** Drops the unwritten receipts of a step that has a result, and so will not run again. */
  discard(step: string): void {
    this.#unwritten.delete(step)
  }

  clear(): void {
    this.#checkpoints.owner.env.timers.clear(this.#timer)
    this.#timer = null
    this.#unwritten.clear()
  }

  /** Writes the pending receipts. Returns the last write, or null if there are no receipts or no room for them. */
  flush(): Promise<void> | null {
    const { cache, owner } = this.#checkpoints
    const keys = [...this.#unwritten.values()].flatMap((ofStep) => [...ofStep])
    this.clear()
    this.#flushMs = keys.length === 0 ? FLUSH_MS_MIN : Math.min(2 * this.#flushMs, FLUSH_MS_MAX)
    let written: Promise<void> | null = null
    for (let start = 0; start < keys.length; start += BATCH_MAX) {
      const batch = keys.slice(start, start + BATCH_MAX).map((key) => [key, cache.receipts.get(key)])
      written = this.#checkpoints.writeBookkeeping(RECEIPTS_HEAD, JSON.stringify(batch))
      if (written !== null) continue
      owner.env.warn(
        { code: 'RECEIPTS_FULL', job_id: owner.job.id, type: owner.job.type },
        'a step has enqueued more jobs or published more events than Holdfast can record. If the step runs again, it repeats those events, and the jobs that retention has removed. Split it into several steps',
      )
      break
    }
    return written
  }
}
