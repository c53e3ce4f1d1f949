/**
 * Where a page of a list ends: a place in each queue while there are few, else one moment for all of them. Jobs of one moment are listed by queue, so that
 * a moment and a place in one queue say it of every other.
 */
import { invalidArgument } from '../../../core/errors.ts'

/** What is left of a queue comes before this sequence. */
export type QueuePlace = readonly [queue: string, before: number]

/** `madeBy`: when the job at that place was made. */
export interface Moment {
  readonly madeBy: number
  readonly queue: string
  readonly before: number
}

export type ListPlace = { readonly queues: ReadonlyMap<string, number> } | Moment

/** Beyond so many characters a cursor names a moment. */
const CURSOR_LENGTH = 1_000

const encoded = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64url')

export function writeCursor(places: readonly QueuePlace[], next: Moment): string {
  const exact = places.length * 4 > CURSOR_LENGTH ? null : encoded(places)
  return exact !== null && exact.length <= CURSOR_LENGTH ? exact : encoded([next.madeBy, next.queue, next.before])
}

/** Throws INVALID_ARGUMENT for what no page of this store ended with. */
export function readCursor(cursor: string): ListPlace {
  try {
    const value: unknown = JSON.parse(Buffer.from(cursor, 'base64url').toString('utf8'))
    if (Array.isArray(value)) {
      const [madeBy, queue, before] = value
      if (value.every(isPlace)) return { queues: new Map(value) }
      if (isCount(madeBy) && isPlace([queue, before])) return { madeBy, queue, before }
    }
  } catch {
    // Falls through: whatever it is, no page of this store ended with it.
  }
  throw invalidArgument('cursor', 'expected the cursor of the page before')
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value)
const isPlace = (value: unknown): value is QueuePlace =>
  Array.isArray(value) && value.length === 2 && typeof value[0] === 'string' && isCount(value[1])
