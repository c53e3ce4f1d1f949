/** Cursors of stores that number their jobs: of a page, the sequence of the last job shown; of a purge, which order it is in and how far. */
import { invalidArgument } from '../../core/errors.ts'

/** The sequence before which a page begins. Throws INVALID_ARGUMENT for a cursor that no page of such a store ended with. */
export function sequenceBefore(cursor: string | null): number {
  if (cursor === null) return Number.MAX_SAFE_INTEGER
  if (/^\d{1,16}$/.test(cursor)) return Number(cursor)
  throw invalidArgument('cursor', 'expected the cursor of the page before', { outcome: 'refused' })
}

/** A purge goes through one order of jobs after the other, such as those of a state. */
export interface Place {
  readonly order: number
  /** The sequence behind which it goes on. */
  readonly after: number
}

export const cursorAt = ({ order, after }: Place): string => `${order}.${after}`

export function placeAt(cursor: string | null): Place {
  const [, order, after] = /^(\d)\.(\d{1,16})$/.exec(cursor ?? '0.0') ?? []
  if (order === undefined)
    throw invalidArgument('cursor', 'expected the cursor of the step before', { outcome: 'refused' })
  return { order: Number(order), after: Number(after) }
}

/**
 * Whoever was enqueued later than this has not ended earlier, so that a purge need not look at what comes behind. The clock of the store may
 * have been set back by as much meanwhile.
 */
export const SET_BACK_MS = 3_600_000
