/** Errors of the calls that take a list of entries. */
import { HoldfastError } from './errors.ts'

/** Adds the position of the invalid entry to an error of a bulk call. */
export function withEntryIndex(field: string, index: number, error: unknown): unknown {
  if (!(error instanceof HoldfastError)) return error
  const details = { ...error.details, index }
  return new HoldfastError(error.code, `${field}[${index}]: ${error.message}`, { details, cause: error })
}
