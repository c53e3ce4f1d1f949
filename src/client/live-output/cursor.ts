/** A cursor is the number of a value in a job's live output, as text. */
import { type HoldfastError, invalidArgument } from '../../core/errors.ts'
import { show } from '../../core/options/config.ts'

/** Nine digits exceed the number of values that a job can have, and fit in every store's integer type. */
const CURSOR_PATTERN = /^(?:0|[1-9]\d{0,8})$/

export const invalidCursor = (cursor: unknown): HoldfastError =>
  invalidArgument('after', `expected the cursor of an entry of this job's live output; got ${show(cursor)}`)

/** Returns the number of the last value that the viewer has. Throws INVALID_ARGUMENT. */
export function parseCursor(cursor: unknown): number {
  if (cursor === undefined || cursor === null) return 0
  if (typeof cursor === 'number')
    throw invalidArgument(
      'after',
      `cursors are strings; got the number ${cursor}. Pass the cursor of an entry unchanged`,
    )
  if (typeof cursor !== 'string' || !CURSOR_PATTERN.test(cursor)) throw invalidCursor(cursor)
  return Number(cursor)
}
