/**
 * Encodes the values of an archived job as parts, which are fields of its bucket. Most jobs have only the main part.
 * A value has a part of its own if readers of the others should not load it, or if it expires before its job.
 */
import { createHash } from 'node:crypto'
import { inflateSync } from 'node:zlib'
import { ArchivedDefinition, ArchivePointer, ValueKind } from '../../../lua/key-map/records.ts'
import { corruptRecordError } from '../jobs/record.ts'
import { Compressor } from './compression.ts'

/** Stored values by their `ValueName`. */
export type Values = ReadonlyMap<string, Buffer>

export interface Pointer {
  readonly bucket: string
  /** A letter for each part. */
  readonly letters: string
}

const SHARED_VALUE_BYTES_MAX = 16_384
const POINTER = /^(?:[^|]*\|){5}[^|@]*@(\w+)\.([a-z]*)\|/
const UP_TO_DURATION = /^(?:[^|]*\|){5}[^|@]*/

/** Returns null if the job of this run record is not archived. */
export function pointerOf(run: string | null): Pointer | null {
  const [, bucket, letters = ''] = POINTER.exec(run ?? '') ?? []
  return bucket === undefined ? null : { bucket, letters }
}

/** Does what archive_write.lua does to a run record. `bulk.test.ts` compares the two. */
export function withPointer(run: string, { bucket, letters }: Pointer): string {
  const [before = ''] = UP_TO_DURATION.exec(run) ?? []
  return `${before}@${bucket}.${letters}${run.slice(before.length)}`
}

export function digestOf(pieces: readonly Buffer[]): string {
  const hash = createHash('sha1')
  for (const piece of pieces) hash.update(piece)
  return hash.digest('hex')
}

export function inputOf(definition: Buffer): Buffer {
  const typeEnd = definition.indexOf('\n', definition.indexOf('\n') + 1)
  return definition.subarray(definition.indexOf('\n', typeEnd + 1) + 1)
}

export const isArchivedDefinition = (definition: Buffer): boolean =>
  inputOf(definition).length === 0 && definition.toString('latin1').endsWith(ArchivedDefinition.END)

/** Takes a definition without its input, as `ArchivedDefinition.of` does in Lua. */
export const toArchivedDefinition = (head: string): string => head.slice(0, -1) + ArchivedDefinition.END

/** Turns the definition of an archived job back into an ordinary definition. */
export const withInput = (definition: Buffer, input: Buffer = Buffer.alloc(0)): Buffer =>
  Buffer.concat([definition.subarray(0, -ArchivedDefinition.END.length), Buffer.from('\n'), input])

/** Returns the parts by their letter. The main part always exists, and is the first. */
export async function toParts(
  values: Values,
  hasExpiringOutput: boolean,
  compressor: Compressor,
): Promise<ReadonlyMap<string, Buffer>> {
  const groups = new Map<string, Map<string, Buffer>>([[ArchivePointer.MAIN_PART, new Map()]])
  for (const [name, value] of values) {
    const kind = name.charAt(0)
    const isSeparate =
      kind === ValueKind.CHECKPOINT ||
      kind === ValueKind.LIVE_OUTPUT ||
      (kind === ValueKind.OUTPUT && hasExpiringOutput) ||
      value.length > SHARED_VALUE_BYTES_MAX
    const letter = isSeparate ? kind : ArchivePointer.MAIN_PART
    groups.set(letter, (groups.get(letter) ?? new Map<string, Buffer>()).set(name, value))
  }
  const parts = new Map<string, Buffer>()
  for (const [letter, group] of groups) parts.set(letter, await encodePart(group, compressor))
  return parts
}

/** A part is a zlib stream of `<length> <name>\n<value>` for each value. */
export function encodePart(values: Values, compressor = new Compressor()): Promise<Buffer> {
  const pieces: Buffer[] = []
  for (const [name, value] of values) pieces.push(Buffer.from(`${value.length} ${name}\n`), value)
  return compressor.compress(pieces)
}

/** Throws STORE_CORRUPT. */
export function decodeParts(parts: readonly Buffer[]): Map<string, Buffer> {
  const values = new Map<string, Buffer>()
  for (const plain of parts.map(inflate)) {
    for (let offset = 0; offset < plain.length; ) {
      const start = plain.indexOf('\n', offset) + 1
      const [, length, name] = /^(\d+) (.+)\n$/.exec(plain.toString('latin1', offset, start)) ?? []
      if (name === undefined) throw corruptRecordError('archive')
      offset = start + Number(length)
      values.set(name, plain.subarray(start, offset))
    }
  }
  return values
}

function inflate(part: Buffer): Buffer {
  try {
    return inflateSync(part)
  } catch (cause) {
    throw corruptRecordError('archive', cause)
  }
}
