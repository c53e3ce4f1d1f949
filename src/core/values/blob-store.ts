/** The interface of a blob store, and the validation of the `blobs` option of `connect()`. */
import { invalidArgument } from '../errors.ts'
import { parseInteger } from '../options/config.ts'
import { type Duration, parseDuration } from '../time/duration.ts'

/** The settings that every blob store has. */
export interface BlobOptions {
  /** Values that are larger than this many bytes go to the blob store. From 1 KiB to 16 MiB. Default 256 KiB. */
  readonly above?: number
  /**
   * Maintenance deletes an unused blob only after this time. It must be longer than your longest transaction that
   * enqueues a large value. At least 1 second. Default 1 day.
   */
  readonly grace?: Duration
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
  /** Resolves when the blob is durable and every process can read it. A retry passes the same key and bytes. */
  put(key: string, bytes: Uint8Array, signal?: AbortSignal): Promise<void>
  /** Returns the blob. Returns null only if the blob store is available and does not have the key. */
  get(key: string, signal?: AbortSignal): Promise<Uint8Array | null>
  /** Deletes the blob. A missing key is not an error. */
  delete(key: string, signal?: AbortSignal): Promise<void>
  /** Lists the blobs whose keys start with `prefix`, in any order. The prefix ends with `/`. */
  list(prefix: string, signal?: AbortSignal): AsyncIterable<ListedBlob>
}

/** Applies the defaults. Errors refer to the options as `field`. */
export function parseBlobOptions(
  { above = 256 * 1024, grace = '1d' }: BlobOptions,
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
