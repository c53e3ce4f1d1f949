/** Keeps a slow or unavailable blob store from failing an attempt. Only the attempts of a client with `blobs` have one. */
import type { Ack } from '../../backends/protocol/index.ts'
import type { TimerHandle } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { Stopwatch } from '../../core/time/stopwatch.ts'
import type { Blobs, UploadFailure } from '../kernel/blobs.ts'
import { type AttemptOwner, postponeIfUnreadable } from './attempt-owner.ts'

/** The aborts after which the worker must not hold the job for a whole outage. */
const FINAL_ABORTS: readonly string[] = ['SHUTTING_DOWN', 'JOB_CANCELLED', 'LEASE_LOST']

/** Lets other jobs use the slot of a running handler. `LentSlots` implements it. */
export interface SlotLender {
  /** True while the slot of the attempt is lent. */
  has(attempt: AttemptOwner): boolean
  lend(attempt: AttemptOwner): void
  /** Resolves when an attempt whose slot is lent has one again. */
  waitForSlot(attempt: AttemptOwner): Promise<void>
  /** Counts the attempt as running again, even if no slot is free. Does nothing unless its slot is lent. */
  takeBack(attempt: AttemptOwner): void
}

export class AttemptBlobs {
  /** Runs while the attempt waits for a call and the client transfers a blob. */
  readonly waits: Stopwatch
  #creditedMs = 0
  #isAborted = false
  #isUploadingUpdate = false
  #startGrace: (() => void) | null = null

  constructor(
    private readonly blobs: Blobs,
    private readonly owner: AttemptOwner,
    private readonly leaveSlot: () => void,
    private readonly slots: SlotLender | undefined,
  ) {
    this.waits = new Stopwatch(blobs.busyTime)
  }

  /** Returns the waiting time that has not been added to the timeout yet, in whole milliseconds. */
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
    const { env, updates } = owner
    env.failedUploads.report(owner, failure)
    if (owner.isOver) {
      if (env.failedUploads.tryReserve(owner, Math.max(failure.bytes, updates.output?.pendingBytes ?? 0)))
        this.leaveSlot()
    } else if (failure.isLasting && owner.abortedBy === null) {
      updates.output?.growForOutage()
      if (updates.blocksHandler) postponeIfUnreadable(owner, failure.error)
      else updates.stopWaitingForProgress()
    }
  }

  /** Runs a `ctx` call that may upload values. */
  send<T>(call: () => Promise<T>, isUrgent: boolean): Promise<T> {
    return this.slots === undefined ? call() : this.#sendOrLend(this.slots, call, isUrgent)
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
      env.failedUploads.report(owner, failure)
      if (!slots.has(owner) && env.failedUploads.tryReserve(owner, failure.bytes)) slots.lend(owner)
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
        env.failedUploads.remove(owner)
      }
    }
  }

  /** Called when the attempt is aborted or over, because the handler no longer waits for its upload. */
  takeSlotBack(): void {
    if (this.slots?.has(this.owner) !== true) return
    this.slots.takeBack(this.owner)
    this.owner.env.failedUploads.remove(this.owner)
  }

  onUpdateUploading(): void {
    this.#isUploadingUpdate = true
    if (this.#isAborted) this.#startGrace?.()
  }

  /** A finished attempt keeps its share of the budget until its ack is ready. */
  onUpdateUploaded(): void {
    this.#isUploadingUpdate = false
    if (!this.owner.isOver) this.owner.env.failedUploads.remove(this.owner)
  }

  /**
   * Uploads the large values of an ack, or returns null if it has none. The upload outlasts an outage, because the work
   * may be expensive to repeat. Resolves with null if it has not succeeded within `killGrace` of an abort.
   */
  upload(ack: Ack): Promise<Ack | null> | null {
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

  /** Waits for the remaining live output. Resolves with false if it still needs an upload `killGrace` after an abort. */
  async waitForOutput(drained: Promise<void>): Promise<boolean> {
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
