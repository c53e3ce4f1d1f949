/**
 * Folds the errors of callers and hooks into the error that caused them. Each error keeps its own ID and bulk actions,
 * because replaying a sub-job together with its caller would do the work twice.
 */
import type { CauseInfo } from './job-api.ts'

export interface CauseGroup extends CauseInfo {
  readonly consequences: readonly CauseInfo[]
  /** The number of dead letters, including those of the consequences. */
  readonly total: number
}

/** The largest group comes first. */
export const byFirstCause = (causes: readonly CauseInfo[]): readonly CauseGroup[] =>
  causes
    .filter(({ firstCause }) => firstCause === undefined)
    .map((cause) => {
      const consequences = causes.filter(({ firstCause }) => firstCause === cause.id)
      return { ...cause, consequences, total: consequences.reduce((sum, { count }) => sum + count, cause.count) }
    })
    .sort((a, b) => b.total - a.total)
