/**
 * Finds the finished jobs that exceed the retention count for their queue and state. It scans every row, which is
 * acceptable for a store meant for tests and small workloads.
 */
import { isTerminal, type TerminalState } from '../../../core/job.ts'
import type { KeepCounts } from '../../protocol/index.ts'
import { countsIn } from '../../shared/retention.ts'
import type { JobRow } from '../jobs/row.ts'

/** Returns the excess rows, which are the oldest of each queue and state. */
export function surplusOf(rows: Iterable<JobRow>, counts: KeepCounts): readonly JobRow[] {
  const groups = new Map<string, JobRow[]>()
  for (const row of rows) {
    if (!isTerminal(row.state)) continue
    const key = `${row.state}\n${row.definition.queue}`
    const group = groups.get(key) ?? []
    groups.set(key, group)
    group.push(row)
  }
  return [...groups.values()].flatMap((group) => {
    const [first] = group
    const most = first === undefined ? null : mostOf(first, counts)
    if (most === null) return []
    return group.sort((a, b) => a.sequence - b.sequence).slice(0, Math.max(0, group.length - most))
  })
}

const mostOf = ({ state, definition }: JobRow, counts: KeepCounts): number | null =>
  countsIn(counts, definition.queue)?.[state as TerminalState] ?? null
