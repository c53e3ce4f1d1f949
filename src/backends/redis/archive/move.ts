/** Moves the values of finished jobs into a queue's archive, and back. */
import { freeBytes } from '../../../core/values/byte-views.ts'
import { Flag } from '../../../lua/key-map/codes.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { ValueKind } from '../../../lua/key-map/records.ts'
import type { RedisArgument } from '../connection/servers.ts'
import { bufferOf, numberOf, optionalText } from '../reply.ts'
import { BATCH } from '../session.ts'
import { auditBucket, type QueueContext, readBucket, runOnBucket } from './buckets.ts'
import { Compressor } from './compression.ts'
import { type HotJob, type HotJobs, readHotJobs } from './hot-jobs.ts'
import { missingValues } from './lookup.ts'
import { decodeParts, digestOf, inputOf, pointerOf, toParts } from './parts.ts'

/** Smaller values take less memory where they are. */
export const JOB_BYTES_MIN = 128
/** A bucket is named after the run records of its jobs. Two batches with the same name would only share a bucket. */
const BUCKET_NAME_CHARS = 10

export interface MoveContext extends QueueContext {
  /** Set while a client of a release without the archive may still be connected (see `MovedMark`). */
  readonly leavesMarks?: boolean
  /** Called between batches, because a page of large jobs takes long. The move stops if it returns false. */
  readonly proceed?: () => Promise<boolean>
}

/** Skips the jobs that are unfinished, archived or too small. Returns the number of jobs that it has moved. */
export async function archiveJobs(
  context: MoveContext,
  idsInQueue: readonly string[],
  jobBytesMin = JOB_BYTES_MIN,
): Promise<number> {
  const readFrom = (start: number): Promise<HotJobs> | null =>
    start < idsInQueue.length ? readHotJobs(context, idsInQueue.slice(start, start + BATCH.leases), jobBytesMin) : null
  let [offset, movedCount] = [0, 0]
  let batch = await readFrom(offset)
  while (batch !== null) {
    offset += batch.readCount
    // One large job fills a batch, so round trips limit the rate. The next read therefore overlaps this write.
    const [next, writtenCount] = await Promise.all([readFrom(offset), writeBucket(context, batch)])
    movedCount += writtenCount
    if (next !== null && (await context.proceed?.()) === false) break
    batch = next
  }
  return movedCount
}

async function writeBucket(context: MoveContext, { jobs, swapCount }: HotJobs): Promise<number> {
  if (jobs.length === 0) return 0
  const bucket = digestOf(jobs.map(({ run }) => run)).slice(0, BUCKET_NAME_CHARS)
  const args: RedisArgument[] = [bucket, context.leavesMarks ? Flag.ON : Flag.OFF, swapCount]
  const compressor = new Compressor()
  for (const job of jobs) args.push(...(await toWriteArguments(job, compressor)))
  const movedCount = numberOf(await runOnBucket(context, 'archive_write', bucket, args))
  // Only a reply proves that the socket no longer needs the parts.
  freeBytes([...jobs.flatMap(({ largeValues }) => largeValues), ...args.filter((each) => Buffer.isBuffer(each))])
  return movedCount
}

async function toWriteArguments(
  { id, run, mayOutputExpire, values }: HotJob,
  compressor: Compressor,
): Promise<readonly RedisArgument[]> {
  const definition = bufferOf(values.get(ValueKind.INPUT))
  const input = inputOf(definition)
  const head = definition.toString('utf8', 0, definition.length - input.length)
  const otherNames = [...values.keys()].filter((name) => name !== ValueKind.INPUT).join()
  const parts = await toParts(values.set(ValueKind.INPUT, input), mayOutputExpire, compressor)
  return [id, run.toString(), head, otherNames, [...parts.keys()].join(''), ...parts.values()]
}

/** Returns the number of jobs that it has moved back. A job that changes meanwhile stays in the bucket. */
export async function restoreBucket(context: QueueContext, bucket: string): Promise<number> {
  const { session, queue } = context
  const partByField = await readBucket(context, bucket)
  const runs = session.keys(queue).key(Key.runs)
  const restore = async (id: string): Promise<boolean> => {
    const pointer = pointerOf(optionalText(await session.servers.command('HGET', runs, [runs, id])))
    if (pointer?.bucket !== bucket) return false
    const parts = [...pointer.letters].flatMap((letter) => partByField.get(letter + id) ?? [])
    if (parts.length < pointer.letters.length) throw missingValues(context, id, bucket)
    const args = [bucket, id, digestOf(parts), ...[...decodeParts(parts)].flat()]
    return (await runOnBucket(context, 'archive_restore', bucket, args)) === 1
  }
  const ids = new Set([...partByField.keys()].map((field) => field.slice(1)))
  const outcomes = await Promise.all([...ids].map(restore))
  await auditBucket(context, bucket)
  return outcomes.filter(Boolean).length
}
