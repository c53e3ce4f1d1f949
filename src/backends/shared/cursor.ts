/**
 * Cursors for stores that give jobs a sequence number. A list cursor is the sequence number of the last job returned. A
 * purge cursor also names the index that is being scanned.
 */
import { invalidArgument } from '../../core/errors.ts'

/** Returns the sequence number below which a page starts. Throws INVALID_ARGUMENT for a malformed cursor. */
export function sequenceBefore(cursor: string | null): number {
  if (cursor === null) return Number.MAX_SAFE_INTEGER
  if (/^\d{1,16}$/.test(cursor)) return Number(cursor)
  throw invalidArgument('cursor', 'expected the cursor of the previous page', { outcome: 'refused' })
}

/** The position of a purge, which scans several indexes (for example, one per state) in sequence. */
export interface PurgePosition {
  /** The number of the index that is being scanned. */
  readonly order: number
  /** The scan continues after this sequence number. */
  readonly after: number
}

export const toPurgeCursor = ({ order, after }: PurgePosition): string => `${order}.${after}`

export function parsePurgeCursor(cursor: string | null): PurgePosition {
  const [, order, after] = /^(\d)\.(\d{1,16})$/.exec(cursor ?? '0.0') ?? []
  if (order === undefined)
    throw invalidArgument('cursor', 'expected the cursor of the previous batch', { outcome: 'refused' })
  return { order: Number(order), after: Number(after) }
}

/**
 * The allowance for the store's clock being set back. A job cannot finish before it was enqueued, so a purge can stop
 * at the first job that was enqueued more than this long after its cutoff.
 */
export const SET_BACK_MS = 3_600_000
