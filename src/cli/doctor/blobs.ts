/** The `doctor` check of the blob store. It writes, reads, lists and deletes a test blob. */
import { randomUUID } from 'node:crypto'
import type { ConnectOptions } from '../../index.ts'
import { describeError } from '../failure.ts'
import { type Check, ok, wrong } from './check.ts'

const NAME = 'blob store'
const PREFIX = 'holdfast-doctor/'
const TIMEOUT_MS = 10_000

export async function checkBlobs(blobs: NonNullable<ConnectOptions['blobs']>): Promise<Check> {
  const key = PREFIX + randomUUID()
  // Every byte value occurs, which exposes a blob store that treats the blob as text.
  const bytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte))
  const failure =
    (await attempt('write', 's3:PutObject', (signal) => blobs.put(key, bytes, signal))) ??
    (await attempt('read', 's3:GetObject', async (signal) => {
      const read = await blobs.get(key, signal)
      if (read === null || !bytes.equals(read)) throw new Error('the blob is missing or has changed')
    })) ??
    (await attempt('list', 's3:ListBucket', async (signal) => {
      for await (const entry of blobs.list(PREFIX, signal))
        if (entry.key === key && Number.isFinite(entry.modifiedAt)) return
      throw new Error('the listing has no entry with its key and modifiedAt')
    }))
  // Even a failed write may have stored the blob.
  const deleteFailure = await attempt('delete', 's3:DeleteObject', (signal) => blobs.delete(key, signal))
  return (
    failure ??
    deleteFailure ??
    (await attempt('confirm the deletion of', 's3:ListBucket', async (signal) => {
      if ((await blobs.get(key, signal)) !== null) throw new Error('get() did not return null')
    })) ??
    ok(NAME, 'a test blob was written, read, listed and deleted')
  )
}

/** Returns null on success. The timeout also applies to a blob store that ignores the signal. */
async function attempt(
  action: string,
  permission: string,
  call: (signal: AbortSignal) => Promise<void>,
): Promise<Check | null> {
  const controller = new AbortController()
  const timer = setTimeout(() => controller.abort(), TIMEOUT_MS)
  const timeout = new Promise((_, reject) => {
    controller.signal.addEventListener('abort', () => reject(new Error(`no response within ${TIMEOUT_MS} ms`)))
  })
  try {
    await Promise.race([timeout, call(controller.signal)])
    return null
  } catch (error) {
    return wrong(
      NAME,
      `could not ${action} a test blob: ${describeError(error).line}`,
      `check that the folder or bucket is reachable, and that this user has access (on S3: ${permission})`,
    )
  } finally {
    clearTimeout(timer)
  }
}
