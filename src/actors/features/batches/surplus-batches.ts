/**
 * Releases ready batches that wait for a slot. With `byKey`, a worker must claim the jobs of many keys to fill any one
 * batch, so far more batches than it has slots can become ready together.
 *
 * A release is not free: the jobs must be claimed and grouped again. A worker therefore releases batches only for two
 * reasons. Either another worker has free slots for them, or they have kept this worker from claiming for a long time.
 */
import type { StoredWorker } from '../../../backends/protocol/index.ts'
import type { TimerHandle } from '../../../core/clock.ts'
import { groupBy } from '../../../core/values/chunks.ts'
import { mayRun } from '../../../core/worker-handlers.ts'
import { slotsFor } from '../../../core/worker-usage.ts'
import type { BufferAccess } from './batch-buffer.ts'
import type { OpenBatch } from './open-batch.ts'
import { readRestrictions } from './pause-check.ts'

/** How long a ready batch waits for a slot before it is offered to other workers. */
const SHARE_AFTER_MS = 250
/** The interval between checks doubles up to this limit. */
const INTERVAL_MAX_MS = 500
/** A worker claims nothing while batches wait for a slot. This limits the delay for urgent jobs and other queues. */
const HOLD_MAX_MS = 30_000

/** Reads the heartbeats of this worker, and of others that may take its surplus batches. */
export type ListWorkers = () => Promise<readonly StoredWorker[]>

export class SurplusBatches {
  private timer: TimerHandle = null
  private isChecking = false
  private intervalMs = SHARE_AFTER_MS
  /**
   * The uptime in the last heartbeat of each worker that was given a share. A heartbeat still reports free slots after
   * the worker has claimed its share, so each heartbeat counts only once.
   */
  private readonly usedHeartbeats = new Map<string, number>()

  constructor(
    private readonly access: BufferAccess,
    private readonly listWorkers: ListWorkers,
  ) {}

  /** Must be called whenever the ready batches change. The timer runs only while a batch is ready. */
  update(): void {
    const { env, buffer } = this.access
    if (buffer.readyCount === 0) {
      env.timers.clear(this.timer)
      this.timer = null
      this.intervalMs = SHARE_AFTER_MS
      this.usedHeartbeats.clear()
    } else if (this.timer === null && !this.isChecking)
      this.timer = env.timers.set(() => void this.check(), this.intervalMs)
  }

  private async check(): Promise<void> {
    this.timer = null
    this.isChecking = true
    this.intervalMs = Math.min(INTERVAL_MAX_MS, 2 * this.intervalMs)
    // If the store is unavailable, the worker keeps its batches until the next check. Lease renewals report the error.
    await this.releaseSurplus().catch(() => undefined)
    this.isChecking = false
    this.update()
  }

  private async releaseSurplus(): Promise<void> {
    const { env, concurrency, release, onChange } = this.access
    if (this.waitingFor(SHARE_AFTER_MS).length === 0) return
    const workers = await this.listWorkers()
    // The worker keeps one batch per slot. Otherwise slow single jobs could overtake a batch again after each release.
    const heldTooLong = this.waitingFor(HOLD_MAX_MS).slice(concurrency())
    const surplus = [...new Set([...this.shareOf(workers), ...heldTooLong])]
    if (surplus.length === 0) return
    const has = await readRestrictions(env.backend, surplus)
    // A release does not refund rate limit tokens, and the next token may be hours away.
    for (const batch of surplus) batch.hasUsedTokens = batch.actors.some(({ job }) => has(job, 'hasRateLimit'))
    const released = new Set(surplus.flatMap(({ hasUsedTokens, actors }) => (hasUsedTokens ? [] : actors)))
    release((actor) => released.has(actor))
    onChange()
  }

  /** Returns the batches that have waited for a slot for at least `ms` and may be released, oldest first. */
  private waitingFor(ms: number): readonly OpenBatch[] {
    const { env, buffer } = this.access
    const since = env.clock.monotonic() - ms
    return buffer.ready.filter(({ readyAt, hasUsedTokens }) => readyAt <= since && !hasUsedTokens)
  }

  /**
   * Divides the waiting batches in proportion to this worker's slots and the free slots of the other workers. A slot
   * counts only if the handler's `concurrency` and `needs` allow a batch to use it.
   */
  private shareOf(workers: readonly StoredWorker[]): readonly OpenBatch[] {
    const { env, concurrency } = this.access
    const self = { ...workers.find(({ id }) => id === env.workerId), concurrency: concurrency(), running: 0 }
    const otherWorkers = workers.filter(
      ({ id, upMs, isStopping, isPaused }) =>
        id !== env.workerId && !isStopping && !isPaused && this.usedHeartbeats.get(id) !== upMs,
    )
    const groups = groupBy(this.waitingFor(SHARE_AFTER_MS), ({ queue, type }) => `${queue}\n${type}`)
    return [...groups.values()].flatMap((batches) => {
      const ownSlots = slotsFor(self, batches[0]).total
      let slots = ownSlots
      for (const worker of otherWorkers) {
        const { free } = slotsFor(worker, batches[0])
        if (free === 0 || !mayRun(worker, batches[0])) continue
        slots += free
        this.usedHeartbeats.set(worker.id, worker.upMs)
      }
      return batches.slice(Math.floor((batches.length * ownSlots) / Math.max(1, slots)))
    })
  }
}
