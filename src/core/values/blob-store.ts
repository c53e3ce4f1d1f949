/** The interface of a blob store, and the validation of the `blobs` option of `connect()`. */
import { invalidArgument } from '../errors.ts'
import { parseInteger } from '../options/config.ts'
import type { Unset } from '../options/unset.ts'
import { type Duration, parseDuration } from '../time/duration.ts'
import { EncryptedValue } from './codec.ts'

/** The settings that every blob store has. */
export interface BlobOptions {
  /**
   * Values that are larger than this many bytes go to the blob store. From 1 KiB to 16 MiB. Default 256 KiB. A
   * synchronous SQLite transaction stores its values inline, and so does `ctx.transaction` in a thread or process.
   */
  readonly above?: number | Unset
  /**
   * Maintenance deletes an unused blob only after this time. It must be longer than your longest transaction that
   * enqueues a large value, and than the age of any database backup that you may restore. If clients differ, the
   * longest `grace` applies. At least 1 second. Default 7 days. Keep it long for a large store, because maintenance
   * reads every record four times in this period.
   */
  readonly grace?: Duration | Unset
}

/** One entry of a blob store's listing. */
export interface ListedBlob {
  /** The key that was passed to `put`. */
  readonly key: string
  /** When the blob was written, in epoch milliseconds. */
  readonly modifiedAt: number
}

/**
 * Stores large values outside of the job store. A key consists of letters, digits, `_` and `-`, in segments that are
 * separated by `/`. Holdfast treats every rejection as an outage and calls the method again later. `signal` aborts when
 * the call times out or the client closes.
 */
export interface BlobStore extends BlobOptions {
  /** Resolves when the blob is durable and every process can read it. Each key is written only once. */
  put(key: string, bytes: Uint8Array, signal?: AbortSignal): Promise<void>
  /** Returns the blob. Returns null only if the blob store is available and does not have the key. */
  get(key: string, signal?: AbortSignal): Promise<Uint8Array | null>
  /** Deletes the blob. A missing key is not an error. */
  delete(key: string, signal?: AbortSignal): Promise<void>
  /** Lists the blobs whose keys start with `prefix`, in any order. The prefix ends with `/`. */
  list(prefix: string, signal?: AbortSignal): AsyncIterable<ListedBlob>
}

/**
 * Takes the place of a value that is in a blob store and was not loaded, for example because this process lacks the
 * `blobs` option. Like any `EncryptedValue`, it cannot be stored.
 */
export class BlobReference extends EncryptedValue {
  /** The key of the blob. */
  readonly key: string
  /** The size of the encoded value. */
  readonly bytes: number

  constructor(reason: string, key: string, bytes: number) {
    super(reason)
    this.key = key
    this.bytes = bytes
  }

  /** Returns a text with the size and the key. */
  override toJSON(): string {
    return `[blob of ${this.bytes} bytes: ${this.key}]`
  }
}

/** Applies the defaults. Errors refer to the options as `field`. */
export function parseBlobOptions(
  { above = 256 * 1024, grace = '7d' }: BlobOptions,
  field: string,
): { readonly above: number; readonly grace: number } {
  const graceMs = parseDuration(grace, `${field}.grace`)
  if (graceMs < 1_000) throw invalidArgument(`${field}.grace`, `expected at least 1 second, got ${graceMs} ms`)
  return { above: parseInteger(above, `${field}.above`, 1024, 16 * 1024 * 1024), grace: graceMs }
}

export function parseBlobStore(store: BlobStore): BlobStore {
  if ((['put', 'get', 'delete', 'list'] as const).some((method) => typeof store?.[method] !== 'function'))
    throw invalidArgument(
      'blobs',
      "expected an object with put(), get(), delete() and list() methods, such as fileBlobs(folder) from 'holdfast/blobs'",
    )
  parseBlobOptions(store, 'blobs')
  return store
}
