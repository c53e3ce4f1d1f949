/**
 * The order in which a statement locks running jobs. Statements that lock several jobs deadlock unless they all use one
 * order.
 *
 * That order must be the claim order, because claims lock running jobs too. A claim whose snapshot still shows a job as
 * queued locks the job's newest version, finds it running, and keeps the lock until commit. `SKIP LOCKED` does not
 * prevent every wait either: if another claim of the job commits just as it is being skipped, PostgreSQL waits for the
 * session that locked the updated version.
 */
import { tokenEpoch } from '../../../rules.ts'

/** Stably sorts rows by their lease token, `epoch:worker:nonce.ordinal`. Rows without a token come first. */
export function inClaimOrder<T extends { readonly token?: unknown }>(rows: readonly T[]): readonly T[] {
  if (rows.length < 2) return rows
  return rows
    .map((row) => {
      const token = typeof row.token === 'string' ? row.token : ''
      const epoch = tokenEpoch(token) || 0
      const ordinal = Number(token.slice(token.lastIndexOf('.') + 1)) || 0
      return { row, epoch, ordinal }
    })
    .sort((a, b) => a.epoch - b.epoch || a.ordinal - b.ordinal)
    .map(({ row }) => row)
}
