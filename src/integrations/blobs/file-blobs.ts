/** A blob store in a folder. Each blob is one file, whose relative path is the key. */
import { randomUUID } from 'node:crypto'
import { mkdir, open, opendir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseText, refuseUnknown } from '../../core/options/config.ts'
import { type BlobOptions, type BlobStore, type ListedBlob, parseBlobOptions } from '../../core/values/blob-store.ts'
import { isKey, parseKey } from './blob-key.ts'
import { shareWithGroup } from './group-access.ts'

/**
 * Returns a blob store that keeps large values in `folder`, which it creates if necessary. Every process must see the
 * same folder, so use a shared volume if they run on several machines. If the folder is group-writable, all users of
 * its group can share it.
 */
export function fileBlobs(folder: string | URL, options: BlobOptions = {}): BlobStore {
  refuseUnknown(options, new Set(['above', 'grace']), 'fileBlobs')
  const isFileUrl = folder instanceof URL && folder.protocol === 'file:'
  const root = resolve(isFileUrl ? fileURLToPath(folder) : parseText(folder, 'fileBlobs.folder', 4096))
  const pathOf = (key: string): string => join(root, parseKey(key))
  async function* list(prefix: string): AsyncIterable<ListedBlob> {
    for await (const entry of (await opendir(pathOf(prefix)).catch(nullIfMissing)) ?? []) {
      const key = prefix + entry.name
      if (!isKey(key)) continue
      const stats = await stat(pathOf(key)).catch(nullIfMissing)
      if (entry.isDirectory()) yield* list(`${key}/`)
      else if (stats !== null) yield { key, modifiedAt: stats.mtimeMs }
    }
  }
  return Object.freeze({
    ...parseBlobOptions(options, 'fileBlobs'),
    put: async (key, bytes, signal) => writeDurably(root, pathOf(key), bytes, signal),
    async get(key, signal) {
      const bytes = await readFile(pathOf(key), { signal }).catch(nullIfMissing)
      // Folders are never deleted. If the folder is missing too, the volume is not mounted, which is an outage.
      if (bytes === null) await stat(dirname(pathOf(key)))
      return bytes
    },
    delete: async (key) => rm(pathOf(key), { force: true }),
    list,
  } satisfies BlobStore)
}

function nullIfMissing(error: NodeJS.ErrnoException): null {
  if (error.code === 'ENOENT') return null
  throw error
}

async function writeDurably(root: string, path: string, bytes: Uint8Array, signal?: AbortSignal): Promise<void> {
  const firstCreated = await mkdir(dirname(path), { recursive: true })
  // The temporary name is a valid key, so maintenance lists and deletes a file that a crash leaves behind.
  const temporary = `${path}-${randomUUID()}`
  try {
    await writeFile(temporary, bytes, { signal, flush: true })
    const hasCreatedRoot = firstCreated !== undefined && firstCreated.length <= root.length
    await shareWithGroup(hasCreatedRoot ? dirname(firstCreated) : root, temporary)
    await rename(temporary, path)
  } catch (error) {
    await rm(temporary, { force: true })
    throw error
  }
  // A new name survives a power failure only after its folder is flushed. Windows cannot flush a folder.
  if (process.platform === 'win32') return
  for (let created = path; created.length >= (firstCreated ?? path).length; created = dirname(created)) {
    const parent = await open(dirname(created))
    await parent.sync().finally(() => parent.close())
  }
}
