/**
 * Serves `ref.watch()`. The workers of the same client report each state that they store. Other states are polled: all
 * watches share their polls, and a finished job in the queue prompts the next one.
 */
import type { RecordListener, WriteObserver, WrittenEntity } from '../../actors/features/entities/entity-service.ts'
import { loadField } from '../../actors/kernel/blobs.ts'
import { isSamePayload } from '../../backends/codec.ts'
import type { EntityAddress, EntityQuery } from '../../backends/protocol/index.ts'
import { isUnavailable } from '../../backends/value/envelope.ts'
import type { JobId, Payload } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import type { AnyEntity } from '../../definitions/entity.ts'
import { parseHeader } from '../../rules/entities/header.ts'
import { loadState, NO_STATE } from '../../rules/entities/state.ts'
import { type DueJobs, JobPoller, type PollContext, type PollLimits, type Subscriber } from '../results/job-poller.ts'

/** A watch that is this many states behind drops the oldest one. */
const UNREAD_MAX = 100
const BACKOFF_FIRST_MS = 20
/** The first interval after a send, or of a new watch, which usually follows a send. A change is then imminent. */
const BACKOFF_AFTER_SEND_MS = 2
const POLL_LIMITS: PollLimits = {
  callGapMs: 2,
  retryDelayMs: 20,
  backoffFactor: 1.5,
  earlyFraction: 0.2,
  queriesMax: 100,
}

/**
 * Iterates over the states of an entity, starting with the current one. A value is undefined while the entity has no
 * state. The iterator always reaches the newest state. It can skip a short-lived state that a worker of another client
 * has stored, and it buffers at most 100 unread states. Leave the loop or call `return()` to stop its polling.
 */
export interface StateWatch<State = unknown> extends AsyncIterator<State | undefined, void, undefined> {
  /** Ends the iteration, even while `next()` is pending. */
  return(): Promise<IteratorReturnResult<void>>
  [Symbol.asyncIterator](): StateWatch<State>
}

export interface WatchServices extends PollContext {
  readonly warn: Warn
}

/** The members of a watch that durable actors need. They reach them through any wrapper around the client. */
export interface InternalWatch extends StateWatch {
  readonly services: WatchServices
  /** The job that stored the state that `next()` has returned last. */
  readonly writtenBy: JobId | undefined
}

export const stateOf = async (entity: AnyEntity, record: WrittenEntity | null): Promise<unknown> =>
  record === null || record.state === NO_STATE
    ? undefined
    : loadState(entity, record.state, parseHeader(record.header).version)

/** Starts with the queue, like a job id, which is how the poller finds the notifications for a watch. */
const watchId = ({ queue, name, key }: EntityAddress): string => `${queue}/${name}/${key}`

class Watch implements InternalWatch, Subscriber {
  readonly id: string
  /** Polling continues while the application processes a state. */
  readonly isWaiting = true
  backoffMs = BACKOFF_AFTER_SEND_MS
  dueAt = 0
  query: EntityQuery
  writtenBy: JobId | undefined
  #phase: 'new' | 'open' | 'ended' = 'new'
  #error: unknown = null
  /** Undefined until the first record has arrived. */
  #latest: WrittenEntity | null | undefined
  #recordCount = 0
  #lastState: Payload | null = null
  readonly #unread: (WrittenEntity | null)[] = []
  readonly #waitingCalls: (() => void)[] = []

  constructor(
    readonly services: WatchServices,
    private readonly poller: JobPoller<Watch>,
    private readonly entity: AnyEntity,
    private readonly address: EntityAddress,
  ) {
    this.id = watchId(address)
    this.query = address
  }

  /**
   * Call this before a read or a write is sent, and pass its record to the returned function. The record is dropped if
   * another one has arrived in between, because that one may be newer.
   */
  expectRecord(): RecordListener {
    const countBefore = this.#recordCount
    return (record) => {
      if (this.#recordCount === countBefore) this.#accept(record)
      else this.poller.pollNow(this.id)
    }
  }

  #accept(record: WrittenEntity | null): void {
    const previous = this.#latest
    if (previous !== undefined && previous?.writtenBy === record?.writtenBy) return
    this.#latest = record
    this.#recordCount += 1
    // The store omits the state from its reply until another job has written the record.
    this.query = { ...this.address, ...(record && { unlessWrittenBy: record.writtenBy }) }
    if (previous !== undefined) this.backoffMs = BACKOFF_FIRST_MS
    this.poller.resetHintBackoff(this.id)
    if (previous !== undefined && isSamePayload(previous?.state ?? NO_STATE, record?.state ?? NO_STATE)) return
    if (this.#unread.push(record) > UNREAD_MAX) this.#unread.shift()
    this.#wakeCalls()
  }

  /** Waits for the blob store while it is unavailable, as the watch does for the store. */
  async #load(stored: WrittenEntity | null): Promise<WrittenEntity | null> {
    for (;;) {
      const record = await loadField(this.services.backend, stored, 'state')
      if (this.#phase !== 'open' || !isUnavailable(record?.state ?? null)) return record
    }
  }

  async next(): Promise<IteratorResult<unknown, void>> {
    if (this.#phase === 'new') {
      this.poller.add(this)
      this.#phase = 'open'
    }
    while (this.#phase === 'open' && this.#unread.length === 0)
      await new Promise<void>((resolve) => this.#waitingCalls.push(resolve))
    try {
      if (this.#error !== null) throw this.#error
      if (this.#phase === 'ended') return { done: true, value: undefined }
      let record = this.#unread.shift() ?? null
      if (this.services.backend.blobs !== null) {
        record = await this.#load(record)
        // Equal states have different references, so only their loaded values can be compared.
        const state = record?.state ?? NO_STATE
        if (this.#phase !== 'open' || isSamePayload(state, this.#lastState)) return await this.next()
        this.#lastState = state
      }
      this.writtenBy = record?.writtenBy
      return { done: false, value: await stateOf(this.entity, record) }
    } catch (error) {
      // A `for await` loop does not call `return()` after a rejection.
      this.#end(null)
      throw error
    }
  }

  async return(): Promise<IteratorReturnResult<void>> {
    this.#end(null)
    return { done: true, value: undefined }
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  fail(error: unknown): void {
    if (this.#phase === 'open') this.#end(error)
  }

  #end(error: unknown): void {
    this.#phase = 'ended'
    this.#error = error
    this.poller.remove(this)
    this.#wakeCalls()
  }

  #wakeCalls(): void {
    for (const wake of this.#waitingCalls.splice(0)) wake()
  }
}

export class StateWatches implements WriteObserver {
  readonly #poller: JobPoller<Watch>

  constructor(private readonly context: WatchServices) {
    this.#poller = new JobPoller(context, { ...POLL_LIMITS, read: (due) => this.#poll(due) })
  }

  open(entity: AnyEntity, key: string): StateWatch {
    return new Watch(this.context, this.#poller, entity, { queue: entity.job.queue, name: entity.name, key })
  }

  expectWrite(address: EntityAddress): readonly RecordListener[] {
    return this.#poller.subscribersOf(watchId(address)).map((watch) => watch.expectRecord())
  }

  /** Polls the watches of this entity promptly. Notifications are spaced out, because they concern the whole queue. */
  afterSend(address: EntityAddress): void {
    for (const watch of this.#poller.subscribersOf(watchId(address))) {
      watch.backoffMs = BACKOFF_AFTER_SEND_MS
      this.#poller.pollBy(watch, this.context.clock.monotonic() + BACKOFF_AFTER_SEND_MS)
    }
  }

  close(): void {
    this.#poller.close()
  }

  async #poll(due: DueJobs<Watch>): Promise<void> {
    for (const watches of batchesOf([...due.values()].flat(), POLL_LIMITS.queriesMax)) {
      const listeners = watches.map((watch) => watch.expectRecord())
      const { entities } = await this.context.backend.ask('entity.get', { queries: watches.map(({ query }) => query) })
      for (const [index, listener] of listeners.entries()) listener(entities[index] ?? null)
    }
  }
}
