/** Keeps a slow or unavailable blob store from failing an attempt. Only the attempts of a client with `blobs` have one. */

import type { Ack } from '../../../backends/protocol/index.ts'
import type { TimerHandle } from '../../../core/clock.ts'
import { HoldfastError } from '../../../core/errors.ts'
import type { Failure } from '../../../core/job.ts'
import { Stopwatch } from '../../../core/time/stopwatch.ts'
import { ackRelease, ackUnreadable } from '../../attempt/attempt.ts'
import { postponeIfUnreadable, type SlotLender, type Transfers } from '../../attempt/attempt-owner.ts'
import type { AckStep, JobActor } from '../../attempt/job-actor.ts'
import type { Blobs, UploadFailure } from '../../kernel/blobs.ts'
import type { FailedUploads } from './failed-uploads.ts'

/** The aborts after which the worker must not hold the job for a whole outage. */
const FINAL_ABORTS: readonly string[] = ['SHUTTING_DOWN', 'JOB_CANCELLED', 'LEASE_LOST']

export class AttemptBlobs implements Transfers {
  readonly waits: Stopwatch
  #creditedMs = 0
  #isAborted = false
  #isUploadingUpdate = false
  #startGrace: (() => void) | null = null

  constructor(
    private readonly blobs: Blobs,
    private readonly owner: JobActor,
    private readonly failedUploads: FailedUploads,
  ) {
    this.waits = new Stopwatch(blobs.busyTime)
  }

  takeCredit(): number {
    const creditMs = Math.ceil(this.waits.monotonic() - this.#creditedMs)
    this.#creditedMs += creditMs
    return creditMs
  }

  onAbort({ code }: HoldfastError): void {
    this.takeSlotBack()
    if (this.#isAborted || !FINAL_ABORTS.includes(code)) return
    this.#isAborted = true
    this.#startGrace?.()
  }

  /**
   * Keeps a failing upload from occupying the slot. A handler that cannot continue is suspended first. Its ack carries
   * the pending checkpoints, so no finished step runs again.
   */
  onFailure(failure: UploadFailure): void {
    const { owner } = this
    const { updates } = owner
    this.failedUploads.report(owner, failure)
    if (owner.isOver) {
      if (this.failedUploads.tryReserve(owner, Math.max(failure.bytes, updates.output?.pendingBytes ?? 0)))
        owner.hooks.leaveSlot?.(owner)
    } else if (failure.isLasting && owner.abortedBy === null) {
      updates.output?.growForOutage()
      if (updates.blocksHandler) postponeIfUnreadable(owner, failure.error)
      else updates.stopWaitingForProgress()
    }
  }

  send<T>(call: () => Promise<T>, isUrgent: boolean): Promise<T> {
    const { slots } = this.owner.hooks
    return slots === undefined ? call() : this.#sendOrLend(slots, call, isUrgent)
  }

  /**
   * While the upload fails, other jobs use the slot, and the call outlasts the outage so that no work is repeated.
   * With `isUrgent`, it fails after the call deadline, and the job is postponed.
   */
  async #sendOrLend<T>(slots: SlotLender, call: () => Promise<T>, isUrgent: boolean): Promise<T> {
    const { owner, blobs } = this
    const { env, job } = owner
    const handler = env.handlers.get(job)
    // A running handler cannot give up its thread or its `needs`, and other job types may be waiting for them.
    const mayOutlast = !isUrgent && handler?.kind === 'inline' && handler.needs === undefined
    let [isPending, hasFailed] = [true, false]
    const onFailure = (failure: UploadFailure): boolean => {
      if (!isPending || owner.isOver || owner.abortedBy !== null) return false
      hasFailed = true
      this.failedUploads.report(owner, failure)
      if (!slots.has(owner) && this.failedUploads.tryReserve(owner, failure.bytes)) slots.lend(owner)
      return mayOutlast && slots.has(owner)
    }
    try {
      const result = await blobs.sendFor({ id: job.token + job.id, onFailure }, call)
      if (hasFailed && slots.has(owner)) await blobs.busyTime.runDuring(slots.waitForSlot(owner))
      return result
    } finally {
      isPending = false
      if (hasFailed && !owner.isOver) {
        slots.takeBack(owner)
        this.failedUploads.remove(owner)
      }
    }
  }

  takeSlotBack(): void {
    const { slots } = this.owner.hooks
    if (slots?.has(this.owner) !== true) return
    slots.takeBack(this.owner)
    this.failedUploads.remove(this.owner)
  }

  onUpdateUploading(): void {
    this.#isUploadingUpdate = true
    if (this.#isAborted) this.#startGrace?.()
  }

  /** A finished attempt keeps its share of the budget until its ack is ready. */
  onUpdateUploaded(): void {
    this.#isUploadingUpdate = false
    if (!this.owner.isOver) this.failedUploads.remove(this.owner)
  }

  ackIfUnavailable({ code, message }: Failure): Ack | null {
    const { env, job, durationMs } = this.owner
    return code === 'BLOB_UNAVAILABLE' ? ackUnreadable(env, job, new HoldfastError(code, message), durationMs) : null
  }

  readonly uploadAck: AckStep = (ack, next) => {
    const { owner } = this
    const finish = (finalAck: Ack | null): void => {
      this.failedUploads.remove(owner)
      next(finalAck)
    }
    this.#keepLease()
    const uploading = ack && this.#upload(ack)
    if (uploading === null) finish(ack)
    else
      uploading.then(
        (uploaded) => finish(uploaded ?? ackRelease(owner.env, owner.job, owner.durationMs)),
        // The codec has failed, or the client is closed. The dispatcher handles both as it does for a small value.
        () => finish(ack),
      )
  }

  /** The lease must last until the remaining values are uploaded, however long the blob store is unavailable. */
  #keepLease(): void {
    this.owner.hooks.keeper.limit(this.owner, null)
  }

  /**
   * Uploads the large values of an ack, or returns null if it has none. The upload outlasts an outage, because the work
   * may be expensive to repeat. Resolves with null if it has not succeeded within `killGrace` of an abort.
   */
  #upload(ack: Ack): Promise<Ack | null> | null {
    let isWanted = true
    const uploading = this.blobs.uploadAck(ack, {
      isWanted: () => isWanted,
      onFailure: (failure) => this.onFailure(failure),
    })
    if (uploading === null) return null
    return this.#withGrace(uploading, () => true).finally(() => {
      isWanted = false
    })
  }

  async waitForOutput(drained: Promise<void>): Promise<boolean> {
    this.#keepLease()
    return (await this.#withGrace(drained, () => this.#isUploadingUpdate)) !== null
  }

  #withGrace<T>(work: Promise<T>, mayGiveUp: () => boolean): Promise<T | null> {
    const { timers, killGraceMs } = this.owner.env
    let timer: TimerHandle = null
    return new Promise<T | null>((resolve, reject) => {
      work.then(resolve, reject)
      this.#startGrace = () => {
        timer ??= timers.set(() => {
          timer = null
          if (mayGiveUp()) resolve(null)
        }, killGraceMs)
      }
      if (this.#isAborted) this.#startGrace()
    }).finally(() => {
      this.#startGrace = null
      timers.clear(timer)
    })
  }
}
