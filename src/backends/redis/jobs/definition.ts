/**
 * Encodes and decodes the definition of a job in `Key.definitions`. It has four lines: the header that Lua
 * writes and reads (times, sequence, priority), the type, the non-default options as JSON, and the payload prefixed
 * with a letter for its kind.
 */

import type { JobDefinition, Payload } from '../../../core/job.ts'
import { withOrigin } from '../../../core/origin.ts'
import { compactBytes } from '../../../core/values/byte-views.ts'
import { Encoding, Time } from '../../../lua/key-map/records.ts'
import { type FieldsWith, JOB_FIELD_LIST, JOB_FIELDS, type StoredJob } from '../../protocol/index.ts'
import type { PrefixedBytes } from '../connection/servers.ts'
import { valueArgument } from '../value-argument.ts'
import { corruptRecordError, parseJson } from './record.ts'

/** The fields that differ from their defaults. */
type Options = Partial<Pick<JobDefinition, FieldsWith<{ redis: object }>>> & {
  /** The job had checkpoints or signals before its first run. `job_signal.lua` may add this flag later. */
  readonly resumed?: true
  readonly deduplication?: StoredJob['deduplication']
  /** The ids in the queue for `JobOrigin.replaces`. `unique_rules.lua` adds them, and cannot edit the metadata. */
  readonly replaces?: readonly string[]
}

export const metadataOf = ({ metadata = null, replaces }: Options, queue: string): JobDefinition['metadata'] =>
  replaces === undefined ? metadata : withOrigin(metadata, { replaces: replaces.map((id) => `${queue}/${id}`) })

const OPTIONS = JOB_FIELD_LIST.flatMap(([name, { redis }]) =>
  redis === 'separate' ? [] : [{ name: name as keyof Packable, ...redis }],
)

type Packable = Pick<JobDefinition, FieldsWith<{ redis: object }> | 'type' | 'payload' | 'steps'> &
  Pick<Options, 'deduplication'>

/** Returns the options line, which is empty for a job that has only defaults. */
function packOptions(job: Packable): string {
  let options: Record<string, unknown> | null = null
  for (const { name, default: omitted } of OPTIONS) {
    if (job[name] === omitted) continue
    options ??= {}
    options[name] = job[name]
  }
  if (job.deduplication !== undefined) {
    const { kind, key } = job.deduplication
    // Serializing only the key is three times as fast as serializing the two objects.
    if (options === null && job.steps === undefined)
      return `{"deduplication":{"kind":"${kind}","key":${JSON.stringify(key)}}}`
    options ??= {}
    options.deduplication = { kind, key }
  }
  if (job.steps !== undefined) options = { ...options, resumed: true }
  return options === null ? '' : JSON.stringify(options)
}

/** An enqueue omits the header line, which its script adds. */
export function packDefinition(job: Packable, header = ''): string | PrefixedBytes {
  return valueArgument(job.payload, `${header}${job.type}\n${packOptions(job)}\n`)
}

/** Encodes the spec that `enqueue_batch.lua` decodes. It is empty for a job that is queued now at priority 0. */
export function packSpec(job: JobDefinition): string {
  const { concurrencyKey } = job
  if (concurrencyKey === null) return packSpecFields(job)
  return `@${Buffer.byteLength(concurrencyKey)} ${concurrencyKey} ${packSpecFields(job)}`
}

/** The due time of a job that waits for its parents. */
export const NEVER = Number(Time.NEVER)

function packSpecFields(job: JobDefinition): string {
  const { priority, delayMs, deadlineAt, idempotencyKey, after } = job
  const runAt = after === undefined || after.parents.length === 0 ? job.runAt : NEVER
  if (priority === 0 && runAt === null && delayMs === 0 && deadlineAt === null && idempotencyKey === null) return ''
  return `${priority} ${runAt ?? ''} ${runAt === null && delayMs > 0 ? delayMs : ''} ${deadlineAt ?? ''} ${idempotencyKey ?? ''}`
}

/** The parts of a definition that a claim needs. */
export interface ClaimedDefinition
  extends Pick<JobDefinition, 'type' | 'payload' | 'deadlineAt' | 'maxAttempts' | 'maxCrashes'> {
  readonly createdAt: number
  /** The time from which the first attempt could start. */
  readonly runAt: number
  readonly options: Options
}

/** A fully decoded definition. */
interface StoredDefinition extends ClaimedDefinition {
  readonly sequence: number
  readonly priority: number
}

const NO_OPTIONS: Options = Object.freeze({})
const NEWLINE = 10

function payloadOf(bytes: Buffer, from: number): Payload {
  const kind = bytes[from]
  if (kind === Encoding.JSON.charCodeAt(0)) return bytes.toString('utf8', from + 1)
  if (kind === Encoding.BYTES.charCodeAt(0)) return compactBytes(bytes.subarray(from + 1))
  // Listings omit the payload.
  if (kind === Encoding.UNDEFINED.charCodeAt(0) || kind === undefined) return ''
  throw corruptRecordError('definition')
}

const optional = (text: string | undefined): number | null => (text === undefined || text === '' ? null : Number(text))

/** Decodes the parts that a claim needs. Throws STORE_CORRUPT. */
export function unpackClaimed(bytes: Buffer): ClaimedDefinition {
  const headerEnd = bytes.indexOf(NEWLINE)
  const typeEnd = bytes.indexOf(NEWLINE, headerEnd + 1)
  const optionsEnd = bytes.indexOf(NEWLINE, typeEnd + 1)
  if (headerEnd === -1 || typeEnd === -1 || optionsEnd === -1) throw corruptRecordError('definition')
  const header = bytes.toString('latin1', 0, headerEnd)
  const createdAt = Number.parseInt(header, 10)
  if (Number.isNaN(createdAt)) throw corruptRecordError('definition')
  const json = optionsEnd - typeEnd > 1 ? bytes.toString('utf8', typeEnd + 1, optionsEnd) : ''
  const options = json === '' ? NO_OPTIONS : parseJson<Options>(json, 'definition')
  // The last two fields are almost always empty, and then the split can be skipped.
  const [, , , deadline, runAt] = header.endsWith('  ') ? [] : header.split(' ')
  return {
    createdAt,
    runAt: optional(runAt) ?? createdAt,
    deadlineAt: optional(deadline),
    type: bytes.toString('utf8', headerEnd + 1, typeEnd),
    maxAttempts: options.maxAttempts ?? JOB_FIELDS.maxAttempts.redis.default,
    maxCrashes: options.maxCrashes ?? JOB_FIELDS.maxCrashes.redis.default,
    options,
    payload: payloadOf(bytes, optionsEnd + 1),
  }
}

/** Throws STORE_CORRUPT. */
export function unpackDefinition(bytes: Buffer): StoredDefinition {
  const claimed = unpackClaimed(bytes)
  const header = bytes.toString('latin1', 0, bytes.indexOf(NEWLINE))
  const [, sequence = 0, priority = 0] = header.split(' ').map(Number)
  // A spread here was the largest single cost of reading jobs for a move.
  return Object.assign(claimed, { sequence, priority })
}
