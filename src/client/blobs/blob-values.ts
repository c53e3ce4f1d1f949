/** Writes one value to the blob store, or reads it back. Every write has a new key, so a blob never changes. */
import { subtle } from 'node:crypto'
import { sizeOf } from '../../backends/codec.ts'
import { type BlobRef, encodeBlobRef } from '../../backends/value/blob-ref.ts'
import { requireReadable, unwrapPayload, wrapPayload } from '../../backends/value/envelope.ts'
import { delay } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { Payload } from '../../core/job.ts'
import { nonce } from '../../core/random.ts'
import type { BlobStore } from '../../core/values/blob-store.ts'
import { keyIdOf } from '../../core/values/key-header.ts'
import type { Engine } from '../../worker/engine.ts'
import type { ReencryptContext } from '../codec/reencrypt.ts'
import type { BlobCalls } from './blob-calls.ts'
import type { BlobFolders } from './blob-folders.ts'

export interface BlobContext extends ReencryptContext, Pick<Engine, 'namespace' | 'clock' | 'timers' | 'warn'> {
  readonly store: BlobStore
  readonly calls: BlobCalls
  readonly folders: BlobFolders
  readonly graceMs: number
}

/** A read gives up early, because its job can wait in the queue instead of in a slot. */
const READ_TRIES = 3
const BACKOFF = { firstMs: 50, maxMs: 1_000 } as const

/** Hashes on the thread pool. */
const digestOf = async (bytes: Uint8Array): Promise<string> =>
  Buffer.from(await subtle.digest('SHA-256', bytes)).toString('base64')

async function retry<T>(
  { timers, warn }: BlobContext,
  call: () => Promise<T>,
  mayRetry: (tries: number) => boolean,
): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await call()
    } catch (error) {
      const { retryable, code, message } = error as HoldfastError
      if (!retryable || !mayRetry(tries)) throw error
      warn({ code, err: message }, 'the transfer of a large value failed and will be retried')
      await delay(Math.min(BACKOFF.maxMs, BACKOFF.firstMs * 2 ** (tries - 1)), timers)
    }
  }
}

/** Returns the encoded reference. */
export async function writeBlob(context: BlobContext, payload: Payload, mayRetry: () => boolean): Promise<Uint8Array> {
  const { store, calls, folders, codec, random } = context
  const stored = codec === null ? payload : wrapPayload(payload, codec)
  const blob = typeof stored === 'string' ? Buffer.from(stored) : stored
  const sha256 = await digestOf(blob)
  // A failed try may have left a blob that maintenance has already found unused, so its key is not used again.
  const put = async (): Promise<string> => {
    const key = `${await folders.current()}values/${nonce(random)}`
    await calls.run(`write ${key}`, blob.length, (signal) => store.put(key, blob, signal))
    return key
  }
  const ref = { key: await retry(context, put, mayRetry), bytes: sizeOf(codec === null ? blob : payload), sha256 }
  if (codec === null) return encodeBlobRef({ ...ref, form: typeof payload === 'string' ? 'text' : 'binary' })
  const keyId = keyIdOf(blob.subarray(2))
  return encodeBlobRef({ ...ref, form: 'envelope', ...(keyId !== null && { keyId }) })
}

/** Rejects with BLOB_UNAVAILABLE, or with VALUE_UNREADABLE if the blob is missing, changed or cannot be decrypted. */
export async function readBlob(context: BlobContext, { key, bytes, sha256, form }: BlobRef): Promise<Payload> {
  const { store, calls, codec } = context
  const get = () => calls.run(`read ${key}`, bytes, (signal) => store.get(key, signal))
  const blob = await retry(context, get, (tries) => tries < READ_TRIES)
  if (!ArrayBuffer.isView(blob) || (await digestOf(blob)) !== sha256) {
    const reason = `the blob ${key} ${blob ? 'was modified' : 'is missing'}`
    const message = `${reason}. Check that every process uses the same blob store, or restore the blob from a backup`
    throw new HoldfastError('VALUE_UNREADABLE', message, { details: { reason, key, bytes } })
  }
  if (form === 'text') return Buffer.from(blob.buffer, blob.byteOffset, blob.length).toString()
  const payload = codec === null ? blob : unwrapPayload(blob, codec)
  requireReadable(payload)
  return payload
}
