/**
 * The client's access to one stream. It registers the stream on first use and writes events in publish order.
 * Publishers and consumers also trigger retention, at most once a minute.
 */

import { weightOf } from '../../actors/kernel/backend-actor.ts'
import type { WhenFull } from '../../backends/protocol/index.ts'
import { FEED, type NewEvent, type Request, type Stream } from '../../backends/protocol/index.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { nonce } from '../../core/random.ts'
import { chunksOf } from '../../core/values/chunks.ts'
import type { EventPlace, ParsedStream, UnplacedEvent } from '../../definitions/stream.ts'
import { hashOfKey, PARTITIONS_MAX, partitionOf } from '../../partitions/partition.ts'
import type { Engine } from '../../worker/engine.ts'

export type StreamContext = Pick<Engine, 'backend' | 'clock' | 'random' | 'warn' | 'spans' | 'payloadBytesMax'>

export interface PruneResult {
  /** Number of deleted events. */
  readonly removed: number
  /**
   * For each group that lost unacknowledged events, the number of events that it lost. Empty unless you pass `force`.
   */
  readonly missed: readonly { readonly group: string; readonly events: number }[]
}

const RETENTION_INTERVAL_MS = 60_000
/** Maximum number of events that one store call deletes. */
export const PRUNE_BATCH_SIZE = 10_000

export class StreamLog {
  readonly #options: ParsedStream
  readonly #context: StreamContext
  #opening: Promise<number> | null = null
  /** The partition count with which this process last published, until the stream is found to have another. */
  #publishedCount: number | null = null
  #prunedAt = Number.NEGATIVE_INFINITY
  /** Counts publish calls, to distribute events without a key round-robin across the partitions. */
  #keylessHash: number

  constructor(
    readonly name: string,
    options: ParsedStream,
    context: StreamContext,
  ) {
    this.#options = options
    this.#context = context
    this.#keylessHash = Math.floor(context.random.next() * PARTITIONS_MAX)
  }

  /**
   * Creates the stream if it does not exist, and returns its partition count. Rejects with INVALID_ARGUMENT if the
   * stored count differs from the requested one.
   */
  open(): Promise<number> {
    this.#opening ??= this.#register().catch((error: unknown) => {
      this.#opening = null
      throw error
    })
    return this.#opening
  }

  /** Makes the next operation register the stream again. */
  forget(): void {
    this.#opening = null
  }

  /** Called after this client has deleted the stream. A new partition count then needs no warning. */
  onDeleted(): void {
    this.#publishedCount = null
    this.forget()
  }

  /** Registers the stream again, after it was found to be deleted. Returns its partition count. */
  reopen(): Promise<number> {
    this.forget()
    return this.open()
  }

  async #register(): Promise<number> {
    const { partitions, keep } = this.#options
    if (this.name === FEED) await this.#requireFeed()
    const described = await this.#describe([{ stream: this.name, partitions, keep }])
    const storedCount = described.partitions.length
    this.#warnIfRecreated(storedCount)
    if (partitions !== null && storedCount !== partitions)
      throw invalidArgument('partitions', `the stream ${this.name} has ${storedCount} partitions, not ${partitions}`, {
        stored: storedCount,
      })
    if (isRetainedForever(described)) this.#prunedAt = this.#context.clock.monotonic()
    return storedCount
  }

  async #requireFeed(): Promise<void> {
    if ((await this.find()) !== undefined) return
    const problem = 'the job event feed is disabled. Pass { feed: true } to connect()'
    throw new HoldfastError('INVALID_STATE', problem, { details: { stream: FEED } })
  }

  /** Reads the current state of the stream from the store, without creating the stream. */
  async find(): Promise<Stream | undefined> {
    const { streams } = await this.#context.backend.ask('stream.describe', { changes: [], names: [this.name] })
    if (streams[0] !== undefined && this.#warnIfRecreated(streams[0].partitions.length)) this.forget()
    return streams[0]
  }

  /**
   * Warns and returns true if the partition count has changed since the last publish. The store accepts an event for
   * any partition that exists, so only this comparison reveals an outdated count.
   */
  #warnIfRecreated(partitions: number): boolean {
    const previous = this.#publishedCount
    if (previous === null || previous === partitions) return false
    this.#publishedCount = null
    this.#context.warn(
      { code: 'STREAM_RECREATED', stream: this.name, partitions },
      `the stream ${this.name} was deleted and now has ${partitions} partitions instead of ${previous}. Events that this process has published since then may be out of order for their keys. Stop the publishers before you delete a stream`,
    )
    return true
  }

  /** Like `find`, but creates the stream, also if it was deleted since it was opened. */
  async describe(): Promise<Stream> {
    const partitionCount = await this.open()
    const described = await this.find()
    if (described?.partitions.length === partitionCount) return described
    await this.reopen()
    return this.#describe([])
  }

  async #describe(changes: Request<'stream.describe'>['changes']): Promise<Stream> {
    const { streams } = await this.#context.backend.ask('stream.describe', { changes, names: [this.name] })
    if (streams[0] !== undefined) return streams[0]
    throw new HoldfastError('INTERNAL', `the stream ${this.name} was created but is missing from the store`)
  }

  /** Returns the hash for the next batch of events without a key. */
  nextKeylessHash(): number {
    this.#keylessHash += 1
    return this.#keylessHash
  }

  /** If the application traces, calls `store` in a producer span, with events that carry its context. */
  traced<T>(events: readonly UnplacedEvent[], store: (events: readonly UnplacedEvent[]) => T): T {
    const tracer = this.#context.spans.on
    if (tracer === null || events.length === 0) return store(events)
    return tracer.publish(this.name, events.length, (trace) => store(events.map((event) => ({ ...event, trace }))))
  }

  publish(events: readonly UnplacedEvent[], whenFull?: WhenFull): Promise<readonly EventPlace[]> {
    return this.traced(events, (traced) => this.#publish(traced, whenFull))
  }

  /** A batch above the store's limit is split into several calls. */
  async #publish(
    events: readonly UnplacedEvent[],
    whenFull?: WhenFull,
    isRetry = false,
  ): Promise<readonly EventPlace[]> {
    const keylessHash = this.nextKeylessHash()
    const opening = this.open()
    const partitionCount = await opening
    const partitionedEvents = events.map((event) => ({
      ...event,
      partition: partitionOf(event.key === null ? keylessHash : hashOfKey(event.key), partitionCount),
    }))
    const positions: EventPlace[] = []
    const size = this.#context.backend.backend.limits.enqueueJobs
    for (const batch of chunksOf(partitionedEvents, weightOf, { size })) {
      const stored = await this.#store(batch, whenFull)
      if (stored === null) {
        // The stream was deleted. Concurrent publishes share one new registration.
        if (this.#opening === opening) this.forget()
        if (positions.length === 0 && !isRetry) return this.#publish(events, whenFull, true)
        const problem = `the stream ${this.name} was deleted during the publish; publish the events again`
        throw new HoldfastError('INVALID_STATE', problem, { details: { stream: this.name } })
      }
      positions.push(...stored)
      if (this.#opening === opening) this.#publishedCount = partitionCount
    }
    this.applyRetention()
    return positions
  }

  /** Returns null if the stream or a partition no longer exists. */
  async #store(events: readonly NewEvent[], whenFull?: WhenFull): Promise<readonly EventPlace[] | null> {
    const { backend, random } = this.#context
    const request = { stream: this.name, nonce: nonce(random), resend: false, events, whenFull }
    const { offsets } = await backend.ask('stream.publish', request)
    return offsets === null ? null : events.map(({ partition }, index) => ({ partition, offset: offsets[index] ?? 0 }))
  }

  async prune(
    bounds: Pick<Request<'stream.prune'>, 'through' | 'olderThanMs' | 'events' | 'force'>,
  ): Promise<PruneResult> {
    const { backend } = this.#context
    const missed = new Map<string, number>()
    for (let removed = 0; ; ) {
      const reply = await backend.ask('stream.prune', { stream: this.name, ...bounds, limit: PRUNE_BATCH_SIZE })
      removed += reply.removed
      for (const { group, events } of reply.missed) missed.set(group, (missed.get(group) ?? 0) + events)
      if (!reply.more) return { removed, missed: [...missed].map(([group, events]) => ({ group, events })) }
    }
  }

  /** Applies the stream's retention in the background, unless that was done within the last minute. */
  applyRetention(): void {
    const { clock, warn } = this.#context
    const now = clock.monotonic()
    if (now - this.#prunedAt < RETENTION_INTERVAL_MS) return
    this.#prunedAt = now
    this.pruneOld().catch((error: HoldfastError) => {
      if (error.code !== 'CLOSED') warn({ code: error.code, stream: this.name }, 'old events could not be removed')
    })
  }

  /** Applies the stored retention settings, which another process may have changed. */
  async pruneOld(force = false): Promise<PruneResult> {
    // This runs in the background, so it must not create a deleted stream again.
    const described = await this.find()
    if (described === undefined || isRetainedForever(described)) return { removed: 0, missed: [] }
    const { ageMs: olderThanMs, events } = described.keep
    return this.prune({ through: null, olderThanMs, events, force })
  }
}

const isRetainedForever = ({ keep }: Stream): boolean => keep.ageMs === null && keep.events === null
