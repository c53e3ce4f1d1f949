/**
 * The stored format of live output. A chunk is text: a JSON header, followed by one line per value. Chunks are stored,
 * so the format must stay compatible across versions.
 */
import { decodeValue, encodeValue } from '../../../backends/codec.ts'
import type { OutputChunk } from '../../../backends/protocol/index.ts'
import { requireReadable } from '../../../backends/value/envelope.ts'
import { HoldfastError } from '../../../core/errors.ts'
import type { ResumePoint } from '../../../rules/steps/resume-point.ts'

/** Starts a line with a binary value in Base64. No JSON text starts with this character. */
const BINARY_PREFIX = '!'
const PACK_LINES = 1_000

export interface ChunkHeader {
  readonly attempt: number
  /** The size of the job's live output, up to and including this chunk. */
  readonly totalBytes: number
  /** Set if the chunk's values were emitted inside steps. */
  readonly isInStep?: true
  /** The names of those steps. A stored chunk can lack them. */
  readonly steps?: readonly string[]
  /** For each value, the index of its step in `steps`. Omitted if there is only one step. */
  readonly stepIndexes?: readonly number[]
  /** The position from which this run has stored values of steps. After a crash, the next run checks only those. */
  readonly stepsFrom?: number
  /** Set if the chunk withdraws all earlier values of these steps. It has no values, but uses one value number. */
  readonly withdrawn?: readonly string[]
  /** Set if the chunk is a *mark*, which records a suspension. A mark has no values, but uses one value number. */
  readonly resumeAt?: ResumePoint
  /** In a mark: the number of values outside steps that the handler had emitted. */
  readonly valueCount?: number
  /** In a mark: the shapes of those values (see `value-shapes.ts`). */
  readonly shapes?: readonly string[]
  /** In a mark without `resumeAt`: the number of results that the handler had received. */
  readonly suspendedAfter?: number
}

export interface ParsedChunk extends ChunkHeader {
  /** The `end` of the previous chunk, or 0. The value in `lines[index]` has the number `start + index + 1`. */
  readonly start: number
  readonly end: number
  readonly lines: readonly string[]
}

/** Encodes an emitted value as one line of a chunk. Throws INVALID_PAYLOAD or PAYLOAD_TOO_LARGE. */
export function encodeLine(value: unknown, limitBytes: number): string {
  const payload = encodeValue(value, 'value', limitBytes)
  return typeof payload === 'string' ? payload : BINARY_PREFIX + Buffer.from(payload).toString('base64')
}

export function decodeLine(line: string): unknown {
  return decodeValue(line.startsWith(BINARY_PREFIX) ? new Uint8Array(Buffer.from(line.slice(1), 'base64')) : line)
}

/** Returns the header fields for values with these steps. Parallel steps share a chunk, however they interleave. */
export function stepFields(stepOfEachLine: readonly string[]): Partial<ChunkHeader> {
  if (stepOfEachLine.length === 0) return {}
  const steps = [...new Set(stepOfEachLine)]
  if (steps.length === 1) return { isInStep: true, steps }
  const indexes = new Map(steps.map((step, index) => [step, index]))
  return { isInStep: true, steps, stepIndexes: stepOfEachLine.map((step) => indexes.get(step) ?? 0) }
}

export function formatChunk(header: ChunkHeader, lines: readonly string[]): string {
  return [JSON.stringify(header), ...lines].join('\n')
}

/** Splits a stored chunk into its header and its encoded values. Throws STORE_CORRUPT or VALUE_UNREADABLE. */
export function parseChunk({ end, data }: OutputChunk): ParsedChunk {
  requireReadable(data)
  try {
    const [header = '', ...lines] = (data as string).split('\n')
    return { ...(JSON.parse(header) as ChunkHeader), start: end - Math.max(1, lines.length), end, lines }
  } catch (cause) {
    throw new HoldfastError('STORE_CORRUPT', 'the stored live output of a job cannot be decoded', { cause })
  }
}

/**
 * A list of encoded values that joins them into long strings. A short string of its own costs many times its length.
 */
export class PackedLines {
  #packs: string[] = []
  #lines: string[] = []

  get isEmpty(): boolean {
    return this.#packs.length + this.#lines.length === 0
  }

  push(line: string): void {
    if (this.#lines.push(line) === PACK_LINES) this.#packs.push(this.#lines.splice(0).join('\n'))
  }

  /** Removes all lines, and calls `receive` with each of them in order. */
  drain(receive: (line: string) => void): void {
    for (const pack of this.#packs.splice(0)) for (const line of pack.split('\n')) receive(line)
    for (const line of this.#lines.splice(0)) receive(line)
  }
}
