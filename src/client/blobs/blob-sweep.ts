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
import { blobRefOf } from '../../backends/value/blob-ref.ts'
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
/** Another copy of the store counts as gone when it has not swept for this many times its `grace`. */
const COPY_GRACES = 30
const CONCURRENT_DELETES = 16
/** Sets the time limit for reading a record, whose size is unknown. */
const RECORD_BYTES = 16 * 1024 * 1024

export async function sweepBlobs(context: BlobContext): Promise<void> {
  const { folders, graceMs, clock, random } = context
  const prefixes = await folders.all()
  if (prefixes.length === 0) return
  const sweeps = `${prefixes[0]}sweeps/`
  const listed: string[] = []
  for await (const { key } of list(context, sweeps)) listed.push(key.slice(sweeps.length))
  const names = await folders.sweeps()
  const startedAt = await storeTime(context)
  const ageOf = (name: string): number => Math.abs(startedAt - Number.parseInt(name, 10))
  const isRecent = (name: string): boolean => ageOf(name) < graceMs / SWEEPS_PER_GRACE
  const own = listed.filter((record) => names.some((name) => record.startsWith(name)))
  if (own.some(isRecent) || names.filter(isRecent).length >= TRIES_MAX) return
  const isLive = (record: string): boolean => ageOf(record) < COPY_GRACES * Number(record.split('-')[1])
  const foreign = listed.filter((record) => !own.includes(record) && isLive(record))
  const toKey = (record: string): string => sweeps + record
  const records = listed.filter((record) => !foreign.includes(record)).map(toKey)

  const unused = new Map<string, number>()
  for (const prefix of prefixes)
    for await (const { key, modifiedAt } of list(context, `${prefix}values/`)) unused.set(key, modifiedAt)
  if (unused.size === 0) return deleteAll(context, records)
  const newName = `${startedAt}-${Math.ceil(graceMs)}-${nonce(random)}`
  const obsolete = names.filter((name) => ageOf(name) > graceMs && !own.some((record) => record.startsWith(name)))
  await folders.addSweep(newName, obsolete)
  const name = toKey(newName)
  await write(context, `${name}-started`, new Map())
  if (foreign.length > 0) {
    const message = 'unused blobs are not deleted, because another copy of this database uses the same blob folder'
    context.warn({ code: 'BLOB_FOLDER_SHARED', records: foreign.map(toKey) }, message)
    return deleteAll(context, records)
  }
  const earlier = await readLatest(context, own.map(toKey))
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

const storeTime = async ({ backend }: BlobContext): Promise<number> =>
  Math.floor((await backend.ask('schedule.list', { due: true, after: null, limit: 1 })).nowMs)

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
  for (;;) {
    const entry = await calls.run(`list ${prefix}`, 0, next, controller)
    if (entry.done === true) return
    // A blob store that ignores the prefix must not cause the deletion of other data.
    if (entry.value.key.startsWith(prefix)) yield entry.value
  }
}

async function readLatest({ store, calls }: BlobContext, records: readonly string[]): Promise<UnusedSince> {
  const key = records.toSorted().findLast((each) => each.endsWith('-unused'))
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

async function deleteAll({ store, calls }: BlobContext, keys: readonly string[]): Promise<void> {
  for (const batch of batchesOf(keys, CONCURRENT_DELETES))
    await Promise.all(batch.map((key) => calls.run(`delete ${key}`, 0, (signal) => store.delete(key, signal))))
}
