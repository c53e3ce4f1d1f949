/** Counts the jobs of the memory store by lane and state. */
import type { LaneStats } from '../protocol/index.ts'
import type { Lane } from './lane.ts'
import { noJobs } from './ledger.ts'

/** `wanted` null: all lanes. */
export function statsOf(wanted: readonly string[] | null, lanes: ReadonlyMap<string, Lane>, now: number): LaneStats[] {
  return [...new Set(wanted ?? lanes.keys())].sort().map((name) => {
    const lane = lanes.get(name)
    if (lane === undefined) return { lane: name, paused: false, counts: noJobs(), oldestReadyMs: null }
    const readyFrom = (lane.topic ?? lane.ledger).readyFrom()
    return {
      lane: name,
      paused: lane.pause !== null,
      counts: lane.ledger.counts(),
      oldestReadyMs: Number.isFinite(readyFrom) ? now - readyFrom : null,
    }
  })
}
