/** The behaviour that Holdfast needs from every blob store. */
import { createHash } from 'node:crypto'
import type { BlobStore, ListedBlob } from 'holdfast/blobs'
import { expect, it } from 'vitest'

/** Bytes that are the same in every run, and do not repeat or compress. */
export const bytesOf = (length: number): Buffer => createHash('shake128', { outputLength: length }).digest()

export const isSame = (actual: Uint8Array | null, expected: Buffer): boolean =>
  actual !== null && expected.equals(actual)

async function listed(blobs: BlobStore, prefix: string, signal?: AbortSignal): Promise<ListedBlob[]> {
  const entries = []
  for await (const entry of blobs.list(prefix, signal)) entries.push(entry)
  return entries
}

export const keysOf = async (blobs: BlobStore, prefix: string, signal?: AbortSignal): Promise<string[]> =>
  (await listed(blobs, prefix, signal)).map(({ key }) => key).sort()

/** `open` returns an empty blob store. */
export function blobStoreContract(open: () => BlobStore): void {
  const small = bytesOf(100)

  it.each([0, 1, 256 * 1024 + 1, 9 * 1024 * 1024])('returns %i bytes from the middle of a buffer', async (length) => {
    const blobs = open()
    const bytes = bytesOf(length + 6).subarray(3, -3)
    await blobs.put('a/b', new Uint8Array(bytes.buffer, bytes.byteOffset, length))
    expect(isSame(await blobs.get('a/b'), bytes)).toBe(true)
  })

  it('stores one whole blob when retries of a write overlap', async () => {
    const blobs = open()
    const bytes = bytesOf(600_000)
    await Promise.all([1, 2, 3].map(() => blobs.put('a/b', bytes)))
    expect(isSame(await blobs.get('a/b'), bytes)).toBe(true)
    expect(await keysOf(blobs, 'a/')).toEqual(['a/b'])
  })

  it('deletes only the given key, accepts a missing key, and returns null afterwards', async () => {
    const blobs = open()
    for (const key of ['a/b', 'a/bc']) await blobs.put(key, small)
    for (const key of ['a/b', 'a/b', 'never/written']) await blobs.delete(key)
    expect(await blobs.get('a/b')).toBeNull()
    expect(await keysOf(blobs, 'a/')).toEqual(['a/bc'])
  })

  it('lists every depth of a prefix, and nothing of its neighbours', async () => {
    const blobs = open()
    expect(await keysOf(blobs, 'a/')).toEqual([])
    for (const key of ['a/1', 'a/b/c/D_-2', 'ab/3', 'b/a/4']) await blobs.put(key, small)
    expect(await keysOf(blobs, 'a/')).toEqual(['a/1', 'a/b/c/D_-2'])
    expect(await keysOf(blobs, 'a/b/')).toEqual(['a/b/c/D_-2'])
  })

  it('does not report a blob as older than it is', async () => {
    const blobs = open()
    // File times come from a clock that advances only with each kernel tick.
    const before = Date.now() - 50
    await blobs.put('a/b', small)
    const [entry] = await listed(blobs, 'a/')
    expect(entry?.modifiedAt).toBeGreaterThanOrEqual(before)
    expect(entry?.modifiedAt).toBeLessThanOrEqual(Date.now() + 1_000)
  })

  it('lists each blob once while the listed blobs are deleted', async () => {
    const blobs = open()
    const keys = Array.from({ length: 16 }, (_, index) => `a/${index % 3}/${index}`).sort()
    await Promise.all(keys.map((key) => blobs.put(key, small)))
    const seen = []
    for await (const { key } of blobs.list('a/')) {
      seen.push(key)
      await blobs.delete(key)
    }
    expect(seen.sort()).toEqual(keys)
    expect(await keysOf(blobs, 'a/')).toEqual([])
  })

  it('rejects aborted transfers and stores nothing for them', async () => {
    const blobs = open()
    await blobs.put('a/b', small)
    await expect(blobs.put('a/c', small, AbortSignal.abort())).rejects.toMatchObject({ name: 'AbortError' })
    await expect(blobs.get('a/b', AbortSignal.abort())).rejects.toMatchObject({ name: 'AbortError' })
    expect(await keysOf(blobs, 'a/')).toEqual(['a/b'])
  })

  it.each(['', '../a', '/a', 'a//b', 'a?b'])('rejects the key %j', async (key) => {
    const blobs = open()
    const calls = [blobs.put(key, small), blobs.get(key), blobs.delete(key), keysOf(blobs, `${key}/`)]
    await Promise.all(calls.map((call) => expect(call).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' })))
  })
}
