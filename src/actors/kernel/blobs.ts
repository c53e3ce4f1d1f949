/**
 * The engine's view of the `blobs` option, which `client/blobs/` implements. Replies contain references, and only the
 * code that needs a value loads it. A transfer is therefore never part of a store call that several jobs share.
 */
import {
  type Ack,
  type JobUpdate,
  type MessageType,
  OUTPUT_PAGE_BYTES,
  type OutputPage,
  type Reply,
  type Request,
} from '../../backends/protocol/index.ts'
import { blobRefOf, isBlobRef, loadedLength } from '../../backends/value/blob-ref.ts'
import { isUnavailable, isWrapped, unreadableError, withLoadError } from '../../backends/value/envelope.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { Payload } from '../../core/job.ts'
import type { Stopwatch } from '../../core/time/stopwatch.ts'

/** The key settings of this queue record which blob folders belong to the namespace. It has no jobs and is not listed. */
export const BLOB_FOLDERS_QUEUE = 'holdfast.blob-folders'

export interface UploadFailure {
  readonly error: HoldfastError
  /** The size of the values that wait in memory. */
  readonly bytes: number
  /** True if uploads have been failing for longer than the call deadline. */
  readonly isLasting: boolean
}

/** The attempt that an upload belongs to. */
export interface UploadOwner {
  /** The upload is retried for as long as this returns true. */
  isWanted(): boolean
  /** Called after each failed try, and every second while the upload waits for its next try. */
  onFailure(failure: UploadFailure): void
}

/** A `ctx` call of a running handler, such as `ctx.enqueue`, whose values may need an upload. */
export interface UploadCaller {
  /** Identifies the attempt. Its calls stay in order, however long their uploads fail. */
  readonly id: string
  /**
   * Called while the upload keeps failing, as often as `UploadOwner.onFailure`. Returns true to retry it beyond the call
   * deadline.
   */
  onFailure(failure: UploadFailure): boolean
}

/** Also true for a blob that was modified. */
export const isMissingBlob = ({ code, details }: HoldfastError): boolean =>
  code === 'VALUE_UNREADABLE' && details.key !== undefined

/** The methods that upload return null if no value is large enough, and otherwise a copy with references. */
export interface Blobs {
  readonly above: number
  readonly hasCodec: boolean
  /** Runs while this client transfers a blob, or waits to try again. */
  readonly busyTime: Stopwatch
  /** Never rejects. After a failure it returns the reference, and decoding that reference throws the failure. */
  load<Value extends Payload | null>(payload: Value): Promise<Value | Payload>
  /** True if this reference may be stored again, instead of a new upload of the same value. */
  mayReuse(ref: Payload): boolean
  /** Returns the errors of this client's failing transfers, and of a blob that it has recently found missing. */
  problems(): readonly string[]
  /** Rejects with BLOB_UNAVAILABLE after the call deadline. */
  upload<T>(mapValues: (transform: (payload: Payload) => Payload) => T): Promise<T> | null
  uploadAck(ack: Ack, owner: UploadOwner): Promise<Ack> | null
  uploadUpdate<Update extends JobUpdate>(update: Update, owner: UploadOwner): Promise<Update> | null
  /** Uploads the large values of a producer's request, and then sends it. Keeps the order of related requests. */
  send<T extends MessageType>(
    type: T,
    request: Request<T>,
    send: (request: Request<T>) => Promise<Reply<T>>,
  ): Promise<Reply<T>>
  /** Calls `call`, and reports the failing uploads of the requests that it sends to `caller`. */
  sendFor<T>(caller: UploadCaller, call: () => T): T
  /** Deletes unused blobs, unless a process has done so recently. Never rejects. */
  sweep(): Promise<void>
  close(): void
}

interface HasBlobs {
  readonly blobs: Blobs | null
}

type Holder<Field extends string> = Readonly<Record<Field, Payload | null>>

/** Returns the item with its value in place of a reference. See `Blobs.load`. */
export function loadField<Field extends string, Item extends Holder<Field> | null>(
  { blobs }: HasBlobs,
  item: Item,
  field: Field,
): Item | Promise<Item> {
  if (blobs === null || item === null || !isBlobRef(item[field])) return item
  return blobs.load(item[field]).then((value) => ({ ...item, [field]: value }))
}

/** Loads the items in order. Ends the list with the item that brings its size to `bytesMax`. */
export async function loadEach<Field extends string, Item extends Holder<Field>>(
  backend: HasBlobs,
  items: readonly Item[],
  field: Field,
  bytesMax = Number.POSITIVE_INFINITY,
): Promise<readonly Item[]> {
  if (backend.blobs === null || !items.some((item) => isBlobRef(item[field]))) return items
  const loaded: Item[] = []
  let bytes = 0
  let outage: HoldfastError | undefined
  for (const item of items) {
    // During an outage, the remaining blobs are not tried.
    const next: Item =
      outage && isBlobRef(item[field])
        ? { ...item, [field]: withLoadError(item[field] as Uint8Array, outage) }
        : await loadField(backend, item, field)
    if (isUnavailable(next[field])) outage = unreadableError(next[field] ?? '')
    loaded.push(next)
    bytes += loadedLength(item[field] ?? '')
    if (bytes >= bytesMax) break
  }
  return loaded
}

export const loadOutputPage = async (backend: HasBlobs, page: OutputPage): Promise<OutputPage> => ({
  ...page,
  chunks: await loadEach(backend, page.chunks, 'data', OUTPUT_PAGE_BYTES),
})

/** True if the value was stored with a codec that this client lacks. It does not load a blob. */
export function lacksCodecFor({ blobs }: HasBlobs, payload: Payload): boolean {
  const ref = blobRefOf(payload)
  return ref === null ? isWrapped(payload) : ref.form === 'envelope' && blobs?.hasCodec !== true
}
