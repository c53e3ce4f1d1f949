/**
 * Consumes one partition of a stream for one consumer.
 *
 * States:
 * - acquiring: polls until no other consumer holds the partition. A lost lease returns the run to this state.
 * - delivering: reads events, passes them to the handler in order, and acknowledges them.
 * - waiting: there are no events, or the batch is still filling, so the run waits for a hint or the next poll.
 * - stopped: an event has failed for the last time. The run keeps the lease until the group's position is moved.
 * - releasing: sends the last acks and releases the partition.
 */

import type { EventPage, StoredEvent } from '../../../backends/protocol/index.ts'
import { isWrapped, unreadableError } from '../../../backends/value/envelope.ts'
import { HoldfastError } from '../../../core/errors.ts'
import { type BatchEnvironment, type BatchFailure, type BatchResult, BatchRun } from './batch-run.ts'
import {
  afterCrash,
  type CrashRecord,
  crashesOf,
  isQuarantined,
  mayHaveCrashed,
  NO_CRASHES,
  parseCrashRecord,
  withSuspect,
} from './crash-record.ts'
import { EVENTS_MAX, type GroupCalls } from './group-calls.ts'
import { Lease, type LeaseGuard, stoppedHolder } from './lease.ts'
import { Pause } from './partition-wait.ts'

/** Reading pauses above this many unacknowledged events. A crash redelivers at most this many events plus one read. */
const UNACKNOWLEDGED_MAX = 1_000
/** A read after this offset returns no events, only the first and last offset of the partition. */
const PAST_THE_END = Number.MAX_SAFE_INTEGER - 1

export interface PartitionEnvironment extends BatchEnvironment {
  readonly consumer: string
  readonly calls: GroupCalls
  readonly guard: LeaseGuard
  /** Dead-letters an event. Rejects if the dead letter could not be stored. */
  readonly deadLetter: (event: StoredEvent, failure: BatchFailure) => Promise<void>
  readonly onStopped: (failure: BatchFailure) => void
  readonly onMissed: (partition: number, events: number) => void
  /** Called when the previous consumer crashed or lost its lease, with the events after `offset` unacknowledged. */
  readonly onCrashed: (partition: number, offset: number) => void
  readonly onLost: (partition: number) => void
  /** Called when the group was deleted. The consumer must not recreate it. */
  readonly onDropped: () => void
  readonly onProgress: () => void
  readonly onError: (error: HoldfastError) => void
}

export class PartitionRun {
  /** The failure at which the partition is stopped, or null while it runs. */
  stoppedAt: BatchFailure | null = null
  lease: Lease | null = null
  /** Resolves when the last handler has finished and no further handler will start. */
  readonly idle: Promise<void>
  /** Resolves when the partition is released. Never rejects. */
  readonly released: Promise<void>
  private readonly pause: Pause
  private readonly buffer: StoredEvent[] = []
  /** The next read, which is in flight while the handler processes the events of the previous read. */
  private nextRead: Promise<EventPage | null> | null = null
  /** The last offset that was read. */
  private lastReadOffset = 0
  private missed = 0
  /** The oldest event of the batch that is filling, and the monotonic time at which its `maxWait` ends. */
  private partialBatch: { readonly oldest: StoredEvent; readonly until: number } | null = null
  private batch: BatchRun | null = null
  private isStopping = false
  /** The record that narrows down which event crashes consumers (see `crash-record.ts`). */
  private crashRecord: CrashRecord = NO_CRASHES
  /** The crash record that came with the lease. Null once this run has replaced it with its own. */
  private inheritedRecord: CrashRecord | null = null

  constructor(
    readonly partition: number,
    private readonly env: PartitionEnvironment,
  ) {
    this.pause = new Pause(env.timers)
    this.idle = this.run()
    this.released = this.idle.then(() => this.release()).catch(env.onError)
  }

  /** Reports that new events may be available. */
  hint(): void {
    this.pause.hint()
  }

  /** Starts no more batches, and releases the partition when the running handler has finished. */
  end(): void {
    this.isStopping = true
    this.batch?.cancel()
    this.pause.end()
  }

  abort(reason: HoldfastError): void {
    this.batch?.abort(reason)
  }

  /** Stops waiting for the running handler. */
  giveUp(): void {
    this.batch?.giveUp()
  }

  private async run(): Promise<void> {
    const { onError, settings } = this.env
    while (!this.isStopping) {
      try {
        await this.step()
      } catch (error) {
        onError(error as HoldfastError)
        if (!this.isStopping) await this.pause.wait(settings.pollMs)
      }
    }
  }

  private async step(): Promise<void> {
    const { pollMs, batch, maxWaitMs } = this.env.settings
    let { lease } = this
    if (lease === null && (await this.isPartitionFree())) lease = await this.acquire(this.env.consumer)
    if (this.isStopping) return
    if (lease === null) return this.pause.wait(pollMs)
    await this.countCrash(lease)
    if (this.buffer.length < (maxWaitMs === 0 ? 1 : batch)) await this.fillBuffer(lease)
    const [nextEvent] = this.buffer
    if (nextEvent === undefined) {
      if (!this.shouldStop(lease)) await this.pause.wait(pollMs, true)
      return
    }
    if (isWrapped(nextEvent.payload)) return this.waitAtUnreadable(lease, nextEvent)
    const batchSize = isQuarantined(this.crashRecord, nextEvent.offset) ? 1 : batch
    if (maxWaitMs > 0 && this.buffer.length < batchSize) {
      // The store has more events, so the batch can grow without waiting.
      if (this.nextRead !== null || this.shouldStop(lease)) return
      const waitMs = this.remainingWait(nextEvent)
      if (waitMs > 0) return this.pause.wait(Math.min(waitMs, pollMs), true)
    }
    const events = this.buffer.slice(0, batchSize)
    const unreadableIndex = events.findIndex(({ payload }) => isWrapped(payload))
    await this.deliver(lease, unreadableIndex === -1 ? events : events.slice(0, unreadableIndex))
  }

  /**
   * Rewinds to an event that this process cannot decode, and throws, so that `run` reports it and retries after the
   * poll interval. The event is not at fault, so it is neither skipped nor dead-lettered.
   */
  private async waitAtUnreadable(lease: Lease, { offset, payload }: StoredEvent): Promise<never> {
    this.buffer.length = 0
    this.nextRead = null
    this.lastReadOffset = offset - 1
    await lease.flush()
    throw unreadableError(payload)
  }

  /**
   * Returns how much longer a partial batch may wait. The wait counts from the event's timestamp, so that a restart
   * does not begin it again. It is capped at `maxWait`, because the store's clock may be ahead of this one.
   */
  private remainingWait(oldest: StoredEvent): number {
    const { clock, settings } = this.env
    if (this.partialBatch?.oldest !== oldest) {
      const ageMs = Math.max(0, clock.now() - oldest.at)
      this.partialBatch = { oldest, until: clock.monotonic() + settings.maxWaitMs - ageMs }
    }
    return Math.ceil(this.partialBatch.until - clock.monotonic())
  }

  /** Runs once per lease, before the first event. Counts a crash of the previous holder, and records the new holder. */
  private async countCrash(lease: Lease): Promise<void> {
    const { inheritedRecord, partition } = this
    if (inheritedRecord === null) return
    let record = inheritedRecord
    // A run that finds its own record has only lost its lease for a while.
    if (inheritedRecord.heldBy !== null && inheritedRecord.heldBy !== this.crashRecord.heldBy) {
      const { calls, settings, onCrashed } = this.env
      const { first = 1, end = 0 } = (await calls.read({ partition, after: PAST_THE_END })) ?? {}
      const offset = Math.max(lease.info.offset, first - 1)
      const readAheadMax = UNACKNOWLEDGED_MAX + EVENTS_MAX
      record = afterCrash(inheritedRecord, { offset, end, batchSize: settings.batch, readAheadMax })
      if (offset < end) onCrashed(partition, offset)
    } else if (record.suspect !== null) record = withSuspect(record, record.suspect.offset, false)
    await this.storeCrashRecord(lease, { ...record, heldBy: lease.info.epoch })
    this.inheritedRecord = null
  }

  private async storeCrashRecord(lease: Lease, record: CrashRecord): Promise<void> {
    const { partition, epoch } = lease.info
    const outcome = await this.env.calls.changeOne({ kind: 'record', partition, epoch, text: JSON.stringify(record) })
    if (outcome === 'done') this.crashRecord = record
    else lease.lose()
  }

  private shouldStop(lease: Lease): boolean {
    return this.isStopping || lease.isLost
  }

  /** Checks the group before acquiring the partition, because acquiring would recreate a deleted group. */
  private async isPartitionFree(): Promise<boolean> {
    const { calls, consumer, onDropped } = this.env
    const { positions } = await calls.change([])
    if (positions.length === 0) onDropped()
    const position = positions[this.partition]
    return position !== undefined && (position.holder === null || position.holder === consumer)
  }

  /** Acquires the partition. Returns null if another consumer holds it. */
  private async acquire(holder: string): Promise<Lease | null> {
    const { calls, settings, clock, guard, onError } = this.env
    const { partition } = this
    const { leaseMs, from } = settings
    const expiresAt = clock.monotonic() + leaseMs
    // Release this consumer's previous lease first. The new lease gets a new epoch.
    const releasePrevious =
      this.lease === null ? [] : [{ kind: 'free', partition, epoch: this.lease.info.epoch } as const]
    const changes = [...releasePrevious, { kind: 'hold', partition, holder, leaseMs, epoch: null, from } as const]
    const { outcomes, positions } = await calls.change(changes)
    this.lease?.stopBackgroundRenewal()
    const { offset, epoch, crashRecord } = positions[partition] ?? {}
    const isLeased = outcomes.at(-1) === 'done' && offset !== undefined && epoch !== undefined
    if (!isLeased && outcomes.at(-1) !== 'held')
      throw new HoldfastError('INVALID_STATE', `the stream ${calls.stream} no longer exists`)
    this.buffer.length = 0
    if (!isLeased) {
      this.lease = null
      return null
    }
    this.lastReadOffset = offset
    this.nextRead = null
    this.missed = 0
    this.inheritedRecord = parseCrashRecord(crashRecord)
    const info = { partition, epoch, holder, leaseMs, expiresAt, offset }
    this.lease = new Lease(info, { calls, table: guard.table, onError, onLost: (lease) => this.onLeaseLost(lease) })
    return this.lease
  }

  private onLeaseLost(lease: Lease): void {
    if (this.lease !== lease) return
    this.lease = null
    this.buffer.length = 0
    const message = `lost partition ${this.partition} of ${this.env.stream}: another consumer took it, or the group's position was moved`
    // @guard lost-partition-aborts-handler
    this.batch?.abort(new HoldfastError('LEASE_LOST', message, { details: { partition: this.partition } }))
    this.pause.end()
    this.env.onLost(this.partition)
  }

  private async fillBuffer(lease: Lease): Promise<void> {
    if (lease.unacknowledged + this.buffer.length > UNACKNOWLEDGED_MAX) await lease.flush()
    const reading = this.nextRead ?? this.read()
    this.nextRead = null
    const read = await reading
    if (read === null || lease.isLost) return
    this.skipGap(read)
    this.buffer.push(...read.events)
    this.lastReadOffset = read.events.at(-1)?.offset ?? this.lastReadOffset
    if (read.events.length === 0) {
      await lease.flush()
      return
    }
    if (this.lastReadOffset < read.end) {
      this.nextRead = this.read()
      // Avoid an unhandled rejection. The error surfaces when the next `fillBuffer` awaits this read.
      this.nextRead.catch(() => undefined)
    }
    this.env.onProgress()
    // Yield to the event loop. An in-process store and a fast handler would otherwise starve other work.
    await new Promise<void>((resolve) => this.env.timers.defer(resolve))
  }

  private read(): Promise<EventPage | null> {
    this.pause.clearHint()
    return this.env.calls.read({ partition: this.partition, after: this.lastReadOffset })
  }

  /** Skips and reports the events that retention deleted before they were read. */
  private skipGap({ first, end }: EventPage): void {
    const gap = first - 1 - this.lastReadOffset
    if (gap > 0) {
      // @guard consumer-reports-missed-events
      this.missed += gap
      this.lastReadOffset = first - 1
      this.env.onMissed(this.partition, gap)
    }
    // A server that lost acknowledged writes assigns the same offsets again, so rewind to its end.
    this.lastReadOffset = Math.min(this.lastReadOffset, end)
  }

  /** Returns when all events are processed or dead-lettered, or when the lease or this run has ended. */
  private async deliver(lease: Lease, events: readonly StoredEvent[]): Promise<void> {
    const first = events[0]?.offset ?? 0
    const outcome = this.crashLoopAt(first) ?? (await this.runBatch(lease, events))
    if (lease.isLost || outcome === 'interrupted') return
    if (outcome !== 'done') {
      // @guard consumer-stops-at-failed-event
      if (!this.env.settings.skipsPoison) return this.stopAtFailure(outcome)
      // Retry the events one by one, so that only the failing ones are dead-lettered.
      if (events.length > 1) {
        for (const event of events) if (!this.shouldStop(lease)) await this.deliver(lease, [event])
        return
      }
      for (const event of events) await this.env.deadLetter(event, outcome)
    }
    this.buffer.splice(0, events.length)
    this.missed = 0
    lease.acknowledge(events.at(-1)?.offset ?? 0)
    // The stored offset then shows which batch was running, should the process crash again.
    if (mayHaveCrashed(this.crashRecord, first)) await lease.flush()
  }

  /** Returns the final failure of an event that has reached `maxCrashes`, or null if the event may run. */
  private crashLoopAt(offset: number): BatchFailure | null {
    const attempt = crashesOf(this.crashRecord, offset)
    if (attempt < this.env.settings.maxCrashes) return null
    const message = `the consumer crashed or lost its lease ${attempt} times at this event, the last time while no other event ran`
    const failure = { code: 'CRASH_LOOP', message }
    return { partition: this.partition, first: offset, last: offset, attempt, failure, retryInMs: null }
  }

  private async runBatch(lease: Lease, events: readonly StoredEvent[]): Promise<BatchResult> {
    const { partition, missed } = this
    const offset = events[0]?.offset ?? 0
    const recordRunning = (isRunning: boolean): Promise<void> =>
      this.storeCrashRecord(lease, withSuspect(this.crashRecord, offset, isRunning))
    this.batch = new BatchRun(this.env, {
      events,
      partition,
      missed,
      epoch: lease.info.epoch,
      pause: (ms) => this.pause.wait(ms),
      isOver: () => this.shouldStop(lease),
      isStillLeased: () => this.isStillLeased(lease),
      limitLease: (until) => lease.limit(until),
      recordRunning: isQuarantined(this.crashRecord, offset) ? recordRunning : null,
    })
    try {
      return await this.batch.run()
    } finally {
      this.batch = null
    }
  }

  /** Verifies the lease with the store if the process may have been paused for longer than the lease. */
  private async isStillLeased(lease: Lease): Promise<boolean> {
    const now = this.env.clock.monotonic()
    // Synchronous handlers can follow each other without a timer firing in between. `maxBlocked` applies to each.
    this.env.guard.table?.heartbeat(now)
    if (lease.isOverAt(now) && !lease.isLost) lease.applyRenewal(await this.env.calls.changeOne(lease.renewal), now)
    return !this.shouldStop(lease)
  }

  /**
   * Stops at a failed event. The consumer keeps the partition, so that no other consumer retries the same event, and
   * marks itself as stopped in the group's status.
   */
  private async stopAtFailure(failure: BatchFailure): Promise<void> {
    await this.lease?.flush()
    if (this.lease === null) return
    const stoppedLease = await this.acquire(stoppedHolder(this.env.consumer))
    if (stoppedLease === null) return
    // Nothing runs here from now on, so the end of this process does not count against the partition.
    await this.storeCrashRecord(stoppedLease, { ...(this.inheritedRecord ?? NO_CRASHES), heldBy: null })
    this.inheritedRecord = null
    this.stoppedAt = failure
    this.env.onStopped(failure)
    while (!this.shouldStop(stoppedLease)) await this.pause.wait(this.env.settings.leaseMs)
    this.stoppedAt = null
  }

  private async release(): Promise<void> {
    const { lease, partition } = this
    if (lease === null) return
    const { epoch } = lease.info
    await lease.flush()
    lease.stopBackgroundRenewal()
    const text = this.crashRecord.crashes === 0 ? null : JSON.stringify({ ...this.crashRecord, heldBy: null })
    // An inherited record stays as it is, so that the next consumer counts the crash.
    const recordChange = this.inheritedRecord === null ? [{ kind: 'record', partition, epoch, text } as const] : []
    await this.env.calls.outcomesOf([...recordChange, { kind: 'free', partition, epoch }])
    this.lease = null
  }
}
