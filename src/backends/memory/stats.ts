/** Counts the jobs of the memory store by lane and state. */
import { dueField } from '../due-counts.ts'
import type { LaneStats } from '../protocol/index.ts'
import type { Lane } from './lane.ts'
import { noJobs } from './ledger.ts'
import { TopicRow } from './topic.ts'

/** `wanted` null: all lanes. */
export function statsOf(wanted: readonly string[] | null, lanes: ReadonlyMap<string, Lane>, now: number): LaneStats[] {
  return [...new Set(wanted ?? lanes.keys())].sort().map((name) => {
    const lane = lanes.get(name)
    if (lane === undefined) return { lane: name, paused: false, counts: noJobs(), oldestReadyMs: null }
    let readyFrom = (lane.topic ?? lane.ledger).readyFrom()
    const due = { scheduled: 0, retry_wait: 0 }
    for (const row of lane.dueRows(now)) {
      due[row.state === 'retry_wait' ? 'retry_wait' : 'scheduled'] += 1
      const canStart = !(row instanceof TopicRow) || row.line.head === row
      if (canStart) readyFrom = Math.min(readyFrom, row.runAt)
    }
    return {
      lane: name,
      paused: lane.pause !== null,
      counts: lane.ledger.counts(),
      ...dueField(due),
      oldestReadyMs: Number.isFinite(readyFrom) ? now - readyFrom : null,
    }
  })
}
