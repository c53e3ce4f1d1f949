/**
 * Removes old jobs from a queue in bounded batches. It scans every row, which is acceptable for a store meant for tests
 * and small workloads.
 */
import { isTerminal } from '../../../core/job.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import { cursorAt, placeAt } from '../../shared/cursor.ts'
import type { JobRow } from './row.ts'

export interface Purging {
  readonly now: number
  readonly remove: (row: JobRow) => unknown
}

export function purge(
  rows: Iterable<JobRow>,
  { queue, states, olderThanMs, limit, cursor }: Request<'queue.purge'>,
  { now, remove }: Purging,
): Reply<'queue.purge'> {
  const { after } = placeAt(cursor)
  const isOld = ({ state, updatedAt, createdAt }: JobRow): boolean =>
    now - (isTerminal(state) ? updatedAt : createdAt) >= olderThanMs
  let removed = 0
  for (const row of rows) {
    const { definition, sequence, state } = row
    if (sequence <= after || definition.queue !== queue || state === 'running' || !states.includes(state)) continue
    if (!isOld(row)) continue
    if (removed >= limit) return { removed, cursor: cursorAt({ order: 0, after: sequence - 1 }) }
    remove(row)
    removed += 1
  }
  return { removed, cursor: null }
}
