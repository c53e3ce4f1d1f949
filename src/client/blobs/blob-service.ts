/** Applies the `blobs` option. Only a client with that option loads this folder. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { orderKeys } from '../../actors/kernel/backend-actor.ts'
import { type Blobs, isMissingBlob, type UploadCaller, type UploadOwner } from '../../actors/kernel/blobs.ts'
import { sizeOf } from '../../backends/codec.ts'
import type { Ack, JobUpdate, MessageType, Reply, Request } from '../../backends/protocol/index.ts'
import { blobRefOf } from '../../backends/value/blob-ref.ts'
import { isWrapped, withLoadError } from '../../backends/value/envelope.ts'
import { CallOrder } from '../../core/call-order.ts'
import { HoldfastError } from '../../core/errors.ts'
import { UNSENT_BYTES_MAX } from '../../core/heap.ts'
import type { Payload } from '../../core/job.ts'
import { Stopwatch } from '../../core/time/stopwatch.ts'
import { parseBlobOptions } from '../../core/values/blob-store.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { MESSAGE_VALUES, type MessageValues, mapAck, mapUpdate } from '../codec/message-values.ts'
import type { Transform } from '../codec/stored-errors.ts'
import { BlobCalls, unavailable } from './blob-calls.ts'
import { BlobFolders } from './blob-folders.ts'
import { sweepBlobs } from './blob-sweep.ts'
import { type BlobContext, hasCurrentEncoding, readBlob, type UploadRetries, writeBlob } from './blob-values.ts'
import { type Outage, TransferQueue } from './transfer-queue.ts'
import { UploadBackoff } from './upload-backoff.ts'

/** Returns a copy of something with each of its values transformed, always in the same order. */
type MapValues<T> = (transform: Transform) => T

/** The messages of producers. Requests that have a key in common must reach the store in the order of their calls. */
const ORDER_KEYS: { readonly [T in MessageType]?: (request: Request<T>) => readonly string[] } = {
  'job.enqueue': orderKeys,
  'job.edit': ({ id }) => [id],
  'job.signal': ({ signals }) => signals.map(({ id, name }) => `${id} ${name}`),
  'stream.publish': ({ stream, events }) => events.map(({ partition }) => `${stream} ${partition}`),
}

/** Bounds the encoded copies of a bulk call, and lets other calls take turns with it. */
const UPLOADS_PER_CALL = 4

const totalLength = (values: readonly Payload[]): number => values.reduce((sum, { length }) => sum + length, 0)

/** Errors and log lines have their own small limits, and stay in the store. */
const valuesOnly = (transform: Transform): Transform =>
  Object.assign(transform, { skipsErrors: true, skipsLogs: true } as const)

/** A client that has stopped trying does not learn that a problem is over. Postponed jobs return within this time. */
const REPORT_MS = 360_000

/** A shorter failure is not worth a handler's slot, because the handler would have to wait for a slot again. */
const BRIEF_FAILURE_MS = 500

const callers = new AsyncLocalStorage<UploadCaller | undefined>()

type Client = Omit<BlobContext, 'calls' | 'uploads' | 'downloads' | 'backoff' | 'folders' | 'graceMs'>

export async function openBlobs(client: Client): Promise<Blobs> {
  const { above, grace: graceMs } = parseBlobOptions(client.store, 'blobs')
  const folders = new BlobFolders(client, graceMs)
  await folders.start()
  const calls = new BlobCalls(client)
  const [uploads, downloads] = [new TransferQueue(client, calls), new TransferQueue(client, calls)]
  const backoff = new UploadBackoff(client.timers, uploads)
  return new BlobService({ ...client, calls, uploads, downloads, backoff, folders, graceMs }, above)
}

class BlobService implements Blobs {
  readonly hasCodec: boolean
  readonly busyTime: Stopwatch
  readonly #order = new CallOrder()
  #unsentBytes = 0
  #missing: Pick<Outage, 'error' | 'lastAt'> | null = null
  #sweeping: Promise<void> | null = null

  constructor(
    private readonly context: BlobContext,
    readonly above: number,
  ) {
    this.hasCodec = context.codec !== null
    this.busyTime = new Stopwatch(context.clock)
  }

  async load<Value extends Payload | null>(payload: Value): Promise<Value | Payload> {
    const ref = blobRefOf(payload)
    if (ref === null) return payload
    try {
      const value = await this.busyTime.runDuring(readBlob(this.context, ref))
      if (this.#missing?.error.details.key === ref.key) this.#missing = null
      return value
    } catch (thrown) {
      const error = thrown as HoldfastError
      if (isMissingBlob(error)) this.#missing = { error, lastAt: this.context.clock.monotonic() }
      return withLoadError(payload as Uint8Array, error)
    }
  }

  mayReuse(payload: Payload): boolean {
    const ref = blobRefOf(payload)
    return ref !== null && hasCurrentEncoding(this.context, ref)
  }

  problems(): readonly string[] {
    const { uploads, downloads, clock } = this.context
    return [uploads.outage, downloads.outage, this.#missing].flatMap((each) =>
      each !== null && clock.monotonic() - each.lastAt < REPORT_MS ? [each.error.message] : [],
    )
  }

  upload<T>(mapValues: MapValues<T>, onFailure?: UploadCaller['onFailure']): Promise<T> | null {
    const values = this.#largeValues(mapValues)
    return values.length === 0 ? null : this.#uploadForProducer(values, mapValues, onFailure)
  }

  uploadAck(ack: Ack, owner: UploadOwner): Promise<Ack> | null {
    const uploading = this.#uploadForWorker((transform) => mapAck(ack, transform), owner)
    if (uploading === null || ack.kind !== 'complete' || ack.effects === undefined) return uploading
    const { effects } = ack
    // The entity service recognizes a commit by the identity of its effects.
    return uploading.then((sent) => ({ ...sent, effects: Object.assign(effects, (sent as typeof ack).effects) }))
  }

  uploadUpdate<Update extends JobUpdate>(update: Update, owner: UploadOwner): Promise<Update> | null {
    return this.#uploadForWorker((transform) => mapUpdate(update, transform), owner)
  }

  send<T extends MessageType>(
    type: T,
    request: Request<T>,
    send: (request: Request<T>) => Promise<Reply<T>>,
  ): Promise<Reply<T>> {
    const keys = ORDER_KEYS[type]?.(request)
    if (keys === undefined) return send(request)
    const values: MessageValues<T> = MESSAGE_VALUES[type]
    const caller = callers.getStore()
    const onFailure: UploadCaller['onFailure'] = (failure) => {
      // The callback may start other jobs, which must not inherit this caller.
      const isRetried = caller !== undefined && callers.run(undefined, () => caller.onFailure(failure))
      // The calls of other senders must not wait for a whole outage.
      if (isRetried && failure.isLasting) shared.release()
      return isRetried
    }
    const uploading = this.upload((transform) => values.request?.(request, transform) ?? request, onFailure)
    if (uploading === null && (keys.length === 0 || this.#order.isEmpty)) return send(request)
    const shared = this.#order.reserve(keys.map((sequence) => ({ queue: type, sequence })))
    const own = this.#order.reserve(caller ? keys.map((sequence) => ({ queue: `${type} ${caller.id}`, sequence })) : [])
    const release = (): void => {
      shared.release()
      own.release()
    }
    const sendNow = ([uploaded]: [unknown, unknown, unknown]): Promise<Reply<T>> => {
      release()
      return send((uploaded ?? request) as Request<T>)
    }
    return Promise.all([uploading, shared.earlier, own.earlier]).then(sendNow).finally(release)
  }

  sendFor<T>(caller: UploadCaller, call: () => T): T {
    return callers.run(caller, call)
  }

  sweep(): Promise<void> {
    this.#sweeping ??= sweepBlobs(this.context)
      .catch(({ code, message }: HoldfastError) => {
        if (code !== 'CLOSED') this.context.warn({ code, err: message }, 'unused blobs could not be deleted yet')
      })
      .finally(() => {
        this.#sweeping = null
      })
    return this.#sweeping
  }

  close(): void {
    const { calls, backoff, folders } = this.context
    for (const part of [calls, backoff, folders]) part.close()
  }

  /** A UTF-16 code unit takes one to three bytes. A value that this client cannot decode is copied unchanged. */
  #isLarge(payload: Payload): boolean {
    if (payload.length * 3 <= this.above || isWrapped(payload)) return false
    return payload.length > this.above || sizeOf(payload) > this.above
  }

  #largeValues(mapValues: MapValues<unknown>): readonly Payload[] {
    const values: Payload[] = []
    const collect = (payload: Payload): Payload => {
      if (this.#isLarge(payload)) values.push(payload)
      return payload
    }
    mapValues(valuesOnly(collect))
    return values
  }

  /** The worker bounds the memory of these uploads, with its slots and with `FailedUploads`. */
  #uploadForWorker<T>(mapValues: MapValues<T>, owner: UploadOwner): Promise<T> | null {
    const values = this.#largeValues(mapValues)
    if (values.length === 0) return null
    const bytes = totalLength(values)
    const measureFailure = this.#failureTimer()
    const mayRetry = (error: HoldfastError): boolean => {
      const isLasting = measureFailure() >= this.context.backend.deadlineMs
      if (owner.isWanted()) owner.onFailure({ error, bytes, isLasting })
      return owner.isWanted()
    }
    return this.busyTime.runDuring(this.#replace(values, mapValues, { mayRetry }))
  }

  /** Returns a function to call after each failure of one upload. It returns for how long uploads have been failing. */
  #failureTimer(): () => number {
    const { clock, uploads, backoff } = this.context
    let failingSince = Number.POSITIVE_INFINITY
    return () => {
      const now = clock.monotonic()
      failingSince = Math.min(failingSince, now)
      // During a known outage, each further job would otherwise occupy a slot for the whole deadline.
      return now - Math.min(failingSince, (backoff.isWaiting ? uploads.outage?.since : null) ?? now)
    }
  }

  async #uploadForProducer<T>(
    values: readonly Payload[],
    mapValues: MapValues<T>,
    onFailure?: UploadCaller['onFailure'],
  ): Promise<T> {
    const { clock, backend } = this.context
    const bytes = totalLength(values)
    if (this.#unsentBytes > 0 && this.#unsentBytes + bytes > UNSENT_BYTES_MAX)
      throw new HoldfastError(
        this.context.uploads.outage ? 'BLOB_UNAVAILABLE' : 'OVERLOADED',
        `more than ${UNSENT_BYTES_MAX} bytes, a quarter of the heap, are waiting for the blob store. Await earlier calls first`,
        { details: { outcome: 'notDone', limit: UNSENT_BYTES_MAX } },
      )
    const calledAt = clock.monotonic()
    let startedAt: number | undefined
    const measureFailure = this.#failureTimer()
    // Waiting behind other uploads does not use up the time for retries.
    const retries: UploadRetries = {
      onStart() {
        startedAt ??= clock.monotonic()
      },
      mayRetry(error) {
        const isLasting = clock.monotonic() >= (startedAt ?? calledAt) + backend.deadlineMs
        if (measureFailure() < BRIEF_FAILURE_MS && !isLasting) return true
        return onFailure?.({ error, bytes, isLasting }) === true || !isLasting
      },
    }
    this.#unsentBytes += bytes
    try {
      return await this.busyTime.runDuring(this.#replace(values, mapValues, retries))
    } finally {
      this.#unsentBytes -= bytes
    }
  }

  async #replace<T>(values: readonly Payload[], mapValues: MapValues<T>, retries: UploadRetries): Promise<T> {
    const { clock, graceMs } = this.context
    let firstWrittenAt = Number.POSITIVE_INFINITY
    const write = async (value: Payload): Promise<Payload> => {
      const ref = await writeBlob(this.context, value, retries)
      firstWrittenAt = Math.min(firstWrittenAt, clock.monotonic())
      return ref
    }
    const refs: Payload[] = []
    for (const batch of batchesOf(values, UPLOADS_PER_CALL)) refs.push(...(await Promise.all(batch.map(write))))
    if (clock.monotonic() - firstWrittenAt < graceMs / 2)
      return mapValues(valuesOnly((payload) => (this.#isLarge(payload) ? (refs.shift() as Payload) : payload)))
    // Maintenance could delete the first blob before the record that refers to it is stored.
    const error = unavailable(
      `the uploads of one call took more than half of blobs.grace (${graceMs} ms). Raise that option`,
    )
    if (!retries.mayRetry(error)) throw error
    this.context.warn({ code: error.code, err: error.message }, 'large values are uploaded again')
    return this.#replace(values, mapValues, retries)
  }
}
