/**
 * Deletes the blobs that no stored value refers to. One scan of the store does not prove that: the record may not be
 * committed yet, a replay may be copying the reference, or a reader may be about to download the blob. So a sweep only
 * records an unused blob. A later sweep deletes it, if every scan for the length of `grace` has found it unused.
 *
 * The sweeps keep their records under `sweeps/` in the blob store, so any process can continue the work. A lost record
 * only delays a deletion.
 *
 * A copy of the store, such as a restored backup, has the same folder but needs other blobs. So a sweep saves its name
 * in the store before it writes a record. A record with an unknown name comes from another copy, and stops deletion.
 */

import { storeTime } from '../../actors/kernel/store-reads.ts'
import { blobRefOf } from '../../backends/value/blob-ref.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { nonce } from '../../core/random.ts'
import type { ListedBlob } from '../../core/values/blob-store.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { scanStoredValues } from '../codec/stored-values.ts'
import type { BlobContext } from './blob-values.ts'

/** Maps the key of a blob to the time, on the store's clock, at which a sweep first found it unused. */
type UnusedSince = ReadonlyMap<string, number>

/** A sweep reads every record of the namespace, so all processes together run only this many per `grace`. */
const SWEEPS_PER_GRACE = 4
/** Bounds the names that the store collects per interval while the blob store rejects every record. */
const TRIES_MAX = 8
const COPY_SILENCE = { ms: 30 * 86_400_000, gracesMin: 4, gracesMax: 30 } as const
const CONCURRENT_DELETES = 16
/** Sets the time limit for reading a record, whose size is unknown. */
const RECORD_BYTES = 16 * 1024 * 1024

const nameOf = (record: string): string => record.slice(record.lastIndexOf('/') + 1)
const startOf = (record: string): number => Number.parseInt(nameOf(record), 10)
const isOfSweep = (record: string, sweep: string): boolean => nameOf(record).startsWith(sweep)

/** Returns how long the copy of the store that wrote this record must be silent before it counts as gone. */
function silenceLimitMs(record: string): number {
  const graceMs = Number(nameOf(record).split('-')[1])
  return Math.max(COPY_SILENCE.gracesMin * graceMs, Math.min(COPY_SILENCE.gracesMax * graceMs, COPY_SILENCE.ms))
}

export async function sweepBlobs(context: BlobContext): Promise<void> {
  const { folders, clock, random } = context
  const { prefixes } = await folders.read()
  const listed: string[] = []
  for (const prefix of prefixes) for await (const { key } of list(context, `${prefix}sweeps/`)) listed.push(key)
  // This read follows the listing, so that it has the name of every listed sweep of this store.
  const { sweeps, graceMs, resetAt } = await folders.read()
  const startedAt = await storeTime(context)
  const ageOf = (record: string): number => Math.abs(startedAt - startOf(record))
  const isRecent = (record: string): boolean => ageOf(record) < graceMs / SWEEPS_PER_GRACE
  const own = listed.filter((record) => sweeps.some((sweep) => isOfSweep(record, sweep)))
  if (own.some(isRecent) || sweeps.filter(isRecent).length >= TRIES_MAX) return
  const isLive = (record: string): boolean => startOf(record) > resetAt && ageOf(record) < silenceLimitMs(record)
  const foreign = listed.filter((record) => !own.includes(record) && isLive(record))
  const records = listed.filter((record) => !foreign.includes(record))

  const unused = new Map<string, number>()
  for (const prefix of prefixes)
    for await (const { key, modifiedAt } of list(context, `${prefix}values/`)) unused.set(key, modifiedAt)
  if (unused.size === 0) return deleteAll(context, records)
  const newName = `${startedAt}-${Math.ceil(graceMs)}-${nonce(random)}`
  const obsolete = sweeps.filter((sweep) => ageOf(sweep) > graceMs && !own.some((record) => isOfSweep(record, sweep)))
  await folders.addSweep(newName, obsolete)
  // Another copy of the store may know only one of the folders.
  for (const prefix of prefixes) await write(context, `${prefix}sweeps/${newName}-started`, new Map())
  if (foreign.length > 0) {
    const message = 'unused blobs are not deleted, because another copy of this database uses the same blob folder'
    context.warn({ code: 'BLOB_FOLDER_SHARED', records: foreign }, message)
    return deleteAll(context, records)
  }
  const name = `${prefixes[0]}sweeps/${newName}`
  const earlier = await readLatest(context, own)
  await dropReferenced(context, unused)
  const scannedAt = await storeTime(context)

  const isExpired = ([key, modifiedAt]: readonly [string, number]): boolean =>
    startedAt - (earlier.get(key) ?? startedAt) >= graceMs && clock.now() - modifiedAt >= graceMs
  const expired = new Map([...unused].filter(isExpired))
  // A scan can miss a job that is replayed and then removed while it runs. The next scan finds the replay.
  for (const key of await dropReferenced(context, expired)) unused.delete(key)
  const since = new Map([...unused.keys()].map((key) => [key, Math.min(earlier.get(key) ?? scannedAt, scannedAt)]))
  await write(context, `${name}-unused`, since)
  await deleteAll(context, [...records, `${name}-started`, ...expired.keys()])
}

/** Removes the blobs that the store refers to, and returns their keys. */
async function dropReferenced(context: BlobContext, blobs: Map<string, number>): Promise<readonly string[]> {
  const dropped: string[] = []
  for await (const page of scanStoredValues(context)) {
    for (const ref of page.flatMap(({ values }) => values.map(blobRefOf)))
      if (ref !== null && blobs.delete(ref.key)) dropped.push(ref.key)
    if (blobs.size === 0) break
  }
  return dropped
}

async function* list({ store, calls }: BlobContext, prefix: string): AsyncGenerator<ListedBlob> {
  const controller = new AbortController()
  let entries: AsyncIterator<ListedBlob> | undefined
  const next = (signal: AbortSignal): Promise<IteratorResult<ListedBlob>> => {
    entries ??= store.list(prefix, signal)[Symbol.asyncIterator]()
    return entries.next()
  }
  try {
    for (;;) {
      const entry = await calls.run(`list ${prefix}`, 0, next, controller)
      if (entry.done === true) return
      // A blob store that ignores the prefix must not cause the deletion of other data.
      if (entry.value.key.startsWith(prefix)) yield entry.value
    }
  } finally {
    // An interrupted listing may hold an open folder. It may also hang, so the sweep does not wait for its end.
    void Promise.allSettled([entries?.return?.()])
  }
}

async function readLatest({ store, calls }: BlobContext, records: readonly string[]): Promise<UnusedSince> {
  const key = records
    .toSorted((left, right) => startOf(left) - startOf(right))
    .findLast((each) => each.endsWith('-unused'))
  const bytes = key && (await calls.run(`read ${key}`, RECORD_BYTES, (signal) => store.get(key, signal)))
  try {
    return new Map(bytes ? JSON.parse(Buffer.from(bytes).toString()) : [])
  } catch {
    return new Map()
  }
}

function write({ store, calls }: BlobContext, key: string, record: UnusedSince): Promise<void> {
  const bytes = Buffer.from(JSON.stringify([...record]))
  return calls.run(`write ${key}`, bytes.length, (signal) => store.put(key, bytes, signal))
}

/** Tries every key before it rejects, so that one undeletable blob does not retain the others. */
async function deleteAll({ store, calls }: BlobContext, keys: readonly string[]): Promise<void> {
  let firstError: HoldfastError | undefined
  const remove = (key: string): Promise<void> =>
    calls
      .run(`delete ${key}`, 0, (signal) => store.delete(key, signal))
      .catch((error: HoldfastError) => {
        if (error.code === 'CLOSED') throw error
        firstError ??= error
      })
  for (const batch of batchesOf(keys, CONCURRENT_DELETES)) await Promise.all(batch.map(remove))
  if (firstError !== undefined) throw firstError
}
