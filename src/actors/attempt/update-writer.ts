/**
 * Writes the buffered updates of all attempts of one worker. It batches them into one store call, keeps one call in
 * flight at a time, and writes an attempt's progress and logs at most once per interval. A handler that reports
 * progress 100,000 times therefore causes only a few writes.
 */
import type { AckResult, JobUpdate, LeaseRef } from '../../backends/protocol/index.ts'
import type { TimerHandle } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { ActorServices } from '../kernel/backend-actor.ts'
import { Linger } from '../kernel/linger.ts'
import { updateAlone } from '../kernel/lone-update.ts'
import { AttemptUpdates, STEP_BYTES_MAX, type UpdateOwner, type UploadListener } from './attempt-updates.ts'

/**
 * The minimum time between two writes of one attempt. It is also the longest that an update waits, unless the store is
 * slow.
 */
const INTERVAL_MS = 250
/** The maximum number of updates in one store call. */
export const UPDATES_MAX = 100

type Update = LeaseRef & JobUpdate

export interface UpdateWriterOptions extends ActorServices {
  /** The number of log lines retained per job. 0 turns stored logs off. */
  readonly maxLogLines: number
  /** Returns how long the progress of this many jobs should wait for that of other jobs. By default it does not wait. */
  readonly lingerMs?: (jobs: number) => number
}

export class UpdateWriter implements UpdateOwner {
  readonly maxLogLines: number
  private readonly changedBuffers = new Set<AttemptUpdates>()
  /** Buffers whose write is being retried alone. Their newer updates wait for it. */
  private readonly retrying = new Set<AttemptUpdates>()
  private timer: TimerHandle = null
  private isWriteDeferred = false
  private isWriting = false
  private readonly linger: Linger

  constructor(private readonly options: UpdateWriterOptions) {
    this.maxLogLines = options.maxLogLines
    this.linger = new Linger(options.timers, () => this.write())
  }

  /** Creates the buffer of one attempt. `onLost` is called if the store reports that the lease is lost. */
  open(id: string, token: string, onLost: (error: HoldfastError) => void, uploads?: UploadListener): AttemptUpdates {
    return new AttemptUpdates({ id, token }, this, onLost, uploads)
  }

  mayWrite({ writtenAt }: AttemptUpdates): boolean {
    return this.options.clock.monotonic() - writtenAt >= INTERVAL_MS
  }

  onBufferChanged(updates: AttemptUpdates): void {
    if (this.retrying.has(updates)) return
    if (!this.changedBuffers.has(updates)) {
      updates.changedAt = this.options.clock.monotonic()
      this.changedBuffers.add(updates)
    }
    if (updates.isUrgent) this.writeSoon()
    else this.armTimer()
  }

  onBufferClosed(updates: AttemptUpdates): void {
    this.retrying.delete(updates)
    this.changedBuffers.delete(updates)
  }

  stop(): void {
    this.options.timers.clear(this.timer)
    this.linger.reset()
  }

  /** Defers the write by one tick of the event loop, so that urgent updates share a call. */
  private writeSoon(): void {
    if (this.isWriteDeferred || this.isWriting) return
    this.isWriteDeferred = true
    this.options.timers.defer(() => {
      this.isWriteDeferred = false
      this.write()
    })
  }

  /** Sets the timer for the oldest pending update. */
  private armTimer(): void {
    const [oldest] = this.changedBuffers
    if (this.timer !== null || this.isWriting || oldest === undefined) return
    const waitMs = oldest.changedAt + INTERVAL_MS - this.options.clock.monotonic()
    this.timer = this.options.timers.set(
      () => {
        this.timer = null
        this.write()
      },
      Math.max(1, waitMs),
      true,
    )
  }

  /**
   * A recent update that is not urgent can wait. Most attempts end soon, and then it is sent with the ack at no extra
   * cost.
   */
  private isReady(updates: AttemptUpdates, now: number): boolean {
    return updates.isUrgent || now - updates.changedAt >= INTERVAL_MS / 2
  }

  /** Checkpoints and live output never wait, because a job can write them many times in a row. */
  private lingerMs(): number {
    let reporting = 0
    for (const { isUrgent, steps, output } of this.changedBuffers) {
      if (steps !== null || output !== null || reporting >= UPDATES_MAX) return 0
      if (isUrgent) reporting += 1
    }
    return reporting === 0 ? 0 : (this.options.lingerMs?.(reporting) ?? 0)
  }

  private write(): void {
    if (this.isWriting || this.linger.shouldWait(this.lingerMs())) return
    const now = this.options.clock.monotonic()
    const buffers: AttemptUpdates[] = []
    const batch: Update[] = []
    let bytes = 0
    for (const buffer of this.changedBuffers) {
      if (batch.length >= UPDATES_MAX || bytes > STEP_BYTES_MAX) break
      if (!this.isReady(buffer, now)) continue
      this.changedBuffers.delete(buffer)
      const update = buffer.take()
      if (update === null) continue
      buffer.writtenAt = now
      const uploading = this.options.backend.blobs?.uploadUpdate(update, {
        isWanted: () => this.retrying.has(buffer),
        onFailure: (failure) => buffer.uploads?.onFailure(failure),
      })
      if (uploading != null) {
        buffer.uploads?.onUpdateUploading()
        void this.retryAlone(
          buffer,
          uploading.finally(() => buffer.uploads?.onUpdateUploaded()),
        )
        continue
      }
      buffers.push(buffer)
      batch.push(update)
      for (const { value } of update.steps ?? []) bytes += value.length
      for (const { data } of update.emitted ?? []) bytes += data.length
    }
    if (batch.length === 0) {
      this.armTimer()
      return
    }
    this.isWriting = true
    this.options.backend.ask('job.update', { updates: batch }).then(
      ({ ackResults }) => this.onWritten(buffers, batch, ackResults),
      (error: HoldfastError) => this.onWriteFailed(buffers, batch, error),
    )
  }

  private onWritten(buffers: readonly AttemptUpdates[], batch: readonly Update[], results: readonly AckResult[]): void {
    buffers.forEach((updates, index) => {
      if (results[index] === 'unavailable') void this.retryAlone(updates, batch[index] as Update)
      else reportResult(updates, results[index])
    })
    this.scheduleNextWrite()
  }

  /** Sends a write that the store skipped, or that waits for its blobs. The other attempts keep writing meanwhile. */
  private async retryAlone(updates: AttemptUpdates, update: Update | Promise<Update>): Promise<void> {
    this.retrying.add(updates)
    this.changedBuffers.delete(updates)
    const write = (ready: Update) => updateAlone(this.options, ready)
    await ('then' in update ? update.then(write) : write(update)).then(
      (result) => reportResult(updates, result),
      (error: HoldfastError) => updates.onWriteFailed(error, !error.retryable),
    )
    if (this.retrying.delete(updates)) this.onBufferChanged(updates)
  }

  private onWriteFailed(buffers: readonly AttemptUpdates[], batch: readonly Update[], error: HoldfastError): void {
    const isFinal = !error.retryable
    this.isWriting = false
    buffers.forEach((updates, index) => {
      // One update that the store refuses must not fail the others.
      if (isFinal && batch.length > 1) void this.retryAlone(updates, batch[index] as Update)
      else updates.onWriteFailed(error, isFinal)
    })
    if (error.code === 'CLOSED') return
    this.options.warn({ code: error.code, err: error.message }, 'progress and log lines of jobs could not be stored')
    this.scheduleNextWrite()
  }

  private scheduleNextWrite(): void {
    this.isWriting = false
    for (const updates of this.changedBuffers) {
      if (!updates.isUrgent) continue
      this.writeSoon()
      return
    }
    this.armTimer()
  }
}

function reportResult(updates: AttemptUpdates, result: AckResult | undefined): void {
  if (result === 'applied') updates.onWriteStored()
  else updates.onWriteRefused(leaseLostError(updates.lease.id))
}

const leaseLostError = (id: string): HoldfastError =>
  new HoldfastError('LEASE_LOST', `the lease on job ${id} was lost, so its updates were not stored`, {
    details: { jobId: id },
  })
