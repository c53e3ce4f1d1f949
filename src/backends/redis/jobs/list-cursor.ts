/**
 * Encodes the cursor of a job listing. With few queues it holds a position in each. Otherwise it holds one creation
 * time and a position in one queue. That is enough, because jobs with the same creation time are ordered by queue.
 *
 * The second form can end with a forecast (see `list-forecast.ts`). The position is complete without it.
 */

import { invalidArgument } from '../../../core/errors.ts'

/** The remaining jobs of the queue have sequences below `before`. */
type QueuePosition = readonly [queue: string, before: number]

/** `createdBy` is the creation time of the job at that position. */
export interface TimePosition {
  readonly createdBy: number
  readonly queue: string
  readonly before: number
}

export type CursorPosition =
  { readonly queues: ReadonlyMap<string, number> } | (TimePosition & { readonly forecast: string })

/** The most characters in a cursor, and the length of the JSON that they encode. */
const CURSOR_LENGTH = 1_000
const JSON_LENGTH = (CURSOR_LENGTH * 3) / 4

const toBase64 = (json: string): string => Buffer.from(json).toString('base64url')

/** Returns null if the positions do not fit. */
export function writeQueuePositions(positions: readonly QueuePosition[]): string | null {
  const json = JSON.stringify(positions)
  return json.length <= JSON_LENGTH ? toBase64(json) : null
}

/** `forecastOf` returns a text of at most `room` characters, or an empty text. */
export function writeTimePosition(next: TimePosition, forecastOf: (room: number) => string): string {
  const position = [next.createdBy, next.queue, next.before]
  const forecast = forecastOf(JSON_LENGTH - JSON.stringify([...position, '']).length)
  return toBase64(JSON.stringify(forecast === '' ? position : [...position, forecast]))
}

/** Throws INVALID_ARGUMENT if this store did not produce the cursor. */
export function readCursor(cursor: string): CursorPosition {
  try {
    const value: unknown = JSON.parse(Buffer.from(cursor, 'base64url').toString('utf8'))
    if (Array.isArray(value)) {
      const [createdBy, queue, before, forecast = ''] = value
      if (value.every(isQueuePosition)) return { queues: new Map(value) }
      if (isCount(createdBy) && isQueuePosition([queue, before]) && typeof forecast === 'string')
        return { createdBy, queue, before, forecast }
    }
  } catch {
    // An unparsable cursor is reported below.
  }
  throw invalidArgument('cursor', 'expected the cursor of the previous page')
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value)
const isQueuePosition = (value: unknown): value is QueuePosition =>
  Array.isArray(value) && value.length === 2 && typeof value[0] === 'string' && isCount(value[1])
