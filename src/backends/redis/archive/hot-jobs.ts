/**
 * Reads finished jobs that are not archived yet. Lua copies and hashes every string that it touches, so the script
 * returns only the size of a large input or output, and an `HGET` reads it. One `HMGET` per hash reads the values of
 * all plain jobs. The reads need not be atomic, because a write skips a job that has changed since the first.
 */
import { Flag } from '../../../lua/key-map/codes.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { ArchivedDefinition, ValueKind } from '../../../lua/key-map/records.ts'
import type { RedisReply } from '../connection/servers.ts'
import { bufferOf, listOf, numberOf, textOf } from '../reply.ts'
import { BATCH } from '../session.ts'
import type { QueueContext } from './buckets.ts'

export interface HotJob {
  readonly id: string
  readonly run: Buffer
  readonly mayOutputExpire: boolean
  /** Whether the job can be written in bulk (see `size_if_plain` in hot_values.lua). */
  readonly isPlain: boolean
  /** The definition without the input. */
  head: string
  /** The values by their `ValueName`. */
  readonly values: Map<string, Buffer>
  /** The values that were read separately. Nothing else uses their memory. */
  readonly largeValues: Buffer[]
}

export interface HotJobs {
  /** How many of the ids were read or skipped. */
  readonly readCount: number
  readonly jobs: readonly HotJob[]
  /** See values_version.lua. */
  readonly version: string
}

const HEAD_LINES = 3
const LINE_FEED = 0x0a
/** The script reads the values of other jobs in the same order, which becomes their order in a part. */
const PLAIN_VALUES = [
  [ValueKind.INPUT, Key.definitions],
  [ValueKind.OUTPUT, Key.outputs],
  [ValueKind.PROGRESS, Key.progress],
  [ValueKind.LOG, Key.logs],
  [ValueKind.FAILURE, Key.failures],
] as const

export async function readHotJobs(
  context: QueueContext,
  ids: readonly string[],
  jobBytesMin: number,
): Promise<HotJobs> {
  const { session, queue } = context
  const args = [jobBytesMin, BATCH.bytes, session.archivesLargeJobs ? Flag.OFF : Flag.ON, ...ids]
  const [readCount, rows, version] = listOf(await session.run('archive_read', queue, args))
  const found = listOf(rows).map(listOf)
  const jobs = found.map(toJob)
  const plainJobs = jobs.filter(({ isPlain }) => isPlain)
  const reads = jobs.flatMap((job, index) => (job.isPlain ? [] : addValues(context, job, listOf(found[index]?.[3]))))
  await Promise.all([addPlainValues(context, plainJobs), ...reads])
  // The script has counted the head of a plain job as a value.
  const wanted = jobs.filter((job) => splitDefinition(job) && (!job.isPlain || bytesOf(job) >= jobBytesMin))
  return { readCount: numberOf(readCount), jobs: wanted, version: textOf(version) }
}

const toJob = (row: readonly RedisReply[]): HotJob => ({
  id: textOf(row[0]),
  run: bufferOf(row[1]),
  mayOutputExpire: row[2] === 1,
  isPlain: row[3] === undefined,
  head: '',
  values: new Map(),
  largeValues: [],
})

/** A job that has lost a large value ends up without any values. */
async function addValues({ session, queue }: QueueContext, job: HotJob, pairs: readonly RedisReply[]): Promise<void> {
  const largeNames: string[] = []
  for (let index = 0; index < pairs.length; index += 2) {
    const [name, valueOrSize] = [textOf(pairs[index]), pairs[index + 1]]
    if (typeof valueOrSize === 'number') largeNames.push(name)
    else job.values.set(name, bufferOf(valueOrSize))
  }
  const reads = largeNames.map(async (name) => {
    const key = session.keys(queue).key(name === ValueKind.INPUT ? Key.definitions : Key.outputs)
    return { name, value: await session.servers.command('HGET', key, [key, job.id]) }
  })
  for (const { name, value } of await Promise.all(reads)) {
    if (!Buffer.isBuffer(value)) return job.values.clear()
    job.values.set(name, value)
    job.largeValues.push(value)
  }
}

async function addPlainValues({ session, queue }: QueueContext, jobs: readonly HotJob[]): Promise<void> {
  if (jobs.length === 0) return
  const ids = jobs.map(({ id }) => id)
  const reads = PLAIN_VALUES.map(async ([kind, role]) => {
    const key = session.keys(queue).key(role)
    return { kind, column: listOf(await session.servers.command('HMGET', key, [key, ...ids])) }
  })
  for (const { kind, column } of await Promise.all(reads)) {
    column.forEach((value, index) => {
      if (value !== null) jobs[index]?.values.set(kind, bufferOf(value))
    })
  }
}

function bytesOf({ values }: HotJob): number {
  let bytes = 0
  for (const value of values.values()) bytes += value.length
  return bytes
}

/** Replaces the definition by its head and its input. Returns false if it is missing, corrupt or already archived. */
function splitDefinition(job: HotJob): boolean {
  const definition = job.values.get(ValueKind.INPUT)
  if (definition === undefined) return false
  let headBytes = 0
  for (let line = 0; line < HEAD_LINES; line += 1) {
    headBytes = definition.indexOf(LINE_FEED, headBytes) + 1
    if (headBytes === 0) return false
  }
  job.head = definition.toString('utf8', 0, headBytes)
  job.values.set(ValueKind.INPUT, definition.subarray(headBytes))
  return headBytes < definition.length || !job.head.endsWith(ArchivedDefinition.END)
}
