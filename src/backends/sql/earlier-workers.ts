/**
 * Keeps `connect()` from applying a breaking migration under running workers. Otherwise the first process of a rolling
 * deploy, or one CLI command, would stop them all. An explicit `migrate()` skips this check.
 *
 * A killed worker leaves its last heartbeat behind, so only a new heartbeat proves that a worker is running. The caller
 * reads the `worker` table, waits for `heartbeatWaitMs`, and reads the table again.
 */
import { HoldfastError } from '../../core/errors.ts'
import type { StoreLabel } from './migration.ts'

/** Workers send a heartbeat every 5 s. This adds a margin, and still fits into the 10 s timeout of `connect()`. */
const HEARTBEAT_GAP_MS_MAX = 6_500

/** A row of the `worker` table. Up to version 0.6.1, the time is in `beat_at`. */
export type HeartbeatRow = { readonly id: string; readonly now: number } & (
  | { readonly heartbeat_at: number }
  | { readonly beat_at: number }
)

const heartbeatAt = (row: HeartbeatRow): number => ('beat_at' in row ? row.beat_at : row.heartbeat_at)

/** Returns the time within which each running worker sends another heartbeat, or 0 if no heartbeat is recent. */
export const heartbeatWaitMs = (rows: readonly HeartbeatRow[]): number =>
  Math.max(0, ...rows.map((row) => HEARTBEAT_GAP_MS_MAX - Math.abs(row.now - heartbeatAt(row))))

/** Throws UNSUPPORTED if a worker has sent a heartbeat between the two reads. */
export function rejectRunningWorkers(
  before: readonly HeartbeatRow[],
  after: readonly HeartbeatRow[],
  { store, details }: StoreLabel,
): void {
  const latest = Math.max(...before.map(heartbeatAt))
  const running = after.find((row) => heartbeatAt(row) > latest)
  if (running === undefined) return
  const message = `${store} needs a breaking migration, but the worker ${running.id} of an earlier release is still running; stop all processes of that release first, or run 'holdfast migrate', after which they fail`
  throw new HoldfastError('UNSUPPORTED', message, { details: { ...details, outcome: 'refused', code: 'NOT_MIGRATED' } })
}
