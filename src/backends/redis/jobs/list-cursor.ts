/**
 * Encodes the cursor of a job listing. With few queues it holds a position in each. Otherwise it holds one creation
 * time and a position in one queue. That is enough, because jobs with the same creation time are ordered by queue.
 */
import { invalidArgument } from '../../../core/errors.ts'

/** The remaining jobs of the queue have sequences below `before`. */
export type QueuePlace = readonly [queue: string, before: number]

/** `createdBy` is the creation time of the job at that position. */
export interface TimePosition {
  readonly createdBy: number
  readonly queue: string
  readonly before: number
}

export type ListPlace = { readonly queues: ReadonlyMap<string, number> } | TimePosition

/** A cursor that would be longer than this many characters uses the time-based form. */
const CURSOR_LENGTH = 1_000

const encoded = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64url')

export function writeCursor(places: readonly QueuePlace[], next: TimePosition): string {
  const exact = places.length * 4 > CURSOR_LENGTH ? null : encoded(places)
  return exact !== null && exact.length <= CURSOR_LENGTH ? exact : encoded([next.createdBy, next.queue, next.before])
}

/** Throws INVALID_ARGUMENT if this store did not produce the cursor. */
export function readCursor(cursor: string): ListPlace {
  try {
    const value: unknown = JSON.parse(Buffer.from(cursor, 'base64url').toString('utf8'))
    if (Array.isArray(value)) {
      const [createdBy, queue, before] = value
      if (value.every(isPlace)) return { queues: new Map(value) }
      if (isCount(createdBy) && isPlace([queue, before])) return { createdBy, queue, before }
    }
  } catch {
    // An unparsable cursor is reported below.
  }
  throw invalidArgument('cursor', 'expected the cursor of the previous page')
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value)
const isPlace = (value: unknown): value is QueuePlace =>
  Array.isArray(value) && value.length === 2 && typeof value[0] === 'string' && isCount(value[1])
