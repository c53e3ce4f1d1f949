/**
 * Reads finished jobs that are not archived yet. Lua copies and hashes every string that it touches, so the script
 * returns only the size of a large input or output, and a plain `HGET` reads it. The two reads need not be atomic,
 * because `archive_write.lua` skips a job that has changed since the first.
 */
import { Flag } from '../../../lua/key-map/codes.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { ValueKind } from '../../../lua/key-map/records.ts'
import type { RedisReply } from '../connection/servers.ts'
import { bufferOf, listOf, numberOf, textOf } from '../reply.ts'
import { BATCH } from '../session.ts'
import type { QueueContext } from './buckets.ts'
import { isArchivedDefinition } from './parts.ts'

export interface HotJob {
  readonly id: string
  readonly run: Buffer
  readonly mayOutputExpire: boolean
  /** The values by their `ValueName`. The input is the whole definition. */
  readonly values: Map<string, Buffer>
  /** The values that were read separately. Nothing else uses their memory. */
  readonly largeValues: Buffer[]
}

export interface HotJobs {
  /** How many of the ids were read or skipped. */
  readonly readCount: number
  readonly jobs: readonly HotJob[]
  readonly swapCount: string
}

const HEAD_LINES = 3

export async function readHotJobs(
  context: QueueContext,
  ids: readonly string[],
  jobBytesMin: number,
): Promise<HotJobs> {
  const { session, queue } = context
  const args = [jobBytesMin, BATCH.bytes, session.archivesLargeJobs ? Flag.OFF : Flag.ON, ...ids]
  const [readCount, rows, swapCount] = listOf(await session.run('archive_read', queue, args))
  const jobs = await Promise.all(listOf(rows).map((row) => toJob(context, listOf(row))))
  return { readCount: numberOf(readCount), jobs: jobs.filter((job) => job !== null), swapCount: textOf(swapCount) }
}

/** Returns null if a large value has changed or is corrupt. */
async function toJob({ session, queue }: QueueContext, row: readonly RedisReply[]): Promise<HotJob | null> {
  const [id, run, mayOutputExpire, pairs] = [textOf(row[0]), bufferOf(row[1]), row[2] === 1, listOf(row[3])]
  const job: HotJob = { id, run, mayOutputExpire, values: new Map(), largeValues: [] }
  const largeNames: string[] = []
  for (let index = 0; index < pairs.length; index += 2) {
    const [name, valueOrSize] = [textOf(pairs[index]), pairs[index + 1]]
    if (typeof valueOrSize === 'number') largeNames.push(name)
    else job.values.set(name, bufferOf(valueOrSize))
  }
  const reads = largeNames.map(async (name) => {
    const key = session.keys(queue).key(name === ValueKind.INPUT ? Key.definitions : Key.outputs)
    return { name, value: await session.servers.command('HGET', key, [key, id]) }
  })
  for (const { name, value } of await Promise.all(reads)) {
    if (!Buffer.isBuffer(value) || (name === ValueKind.INPUT && !isHotDefinition(value))) return null
    job.values.set(name, value)
    job.largeValues.push(value)
  }
  return job
}

/** Another process may have archived the job. If it also moves the job back, the write cannot notice either change. */
function isHotDefinition(definition: Buffer): boolean {
  for (let line = 0, end = -1; line < HEAD_LINES; line += 1) {
    end = definition.indexOf('\n', end + 1)
    if (end === -1) return false
  }
  return !isArchivedDefinition(definition)
}
