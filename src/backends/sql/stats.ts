/** How many jobs the lanes have in each state, and how long the oldest that is ready has been so. */
import { JOB_STATES, type JobState } from '../../core/job.ts'
import { dueField } from '../due-counts.ts'
import type { DueCounts, LaneStats, Reply, Request } from '../protocol/index.ts'
import type { HeadRow } from './heads.ts'
import { type Plan, read } from './plan.ts'
import { readState } from './row.ts'
import { allHeads } from './topic.ts'

const noJobs = (): Record<JobState, number> =>
  Object.fromEntries(JOB_STATES.map((state) => [state, 0])) as Record<JobState, number>

const canStart = ({ state, run_at, now }: HeadRow): boolean =>
  state === 'queued' || ((state === 'scheduled' || state === 'retry_wait') && run_at <= now)

export function* stats({ lanes, atMost }: Request<'queue.stats'>): Plan<Reply<'queue.stats'>> {
  const policies = yield* read<{ lane: string; paused: number }>('lane_list', [{}])
  const paused = new Set(policies.filter((policy) => policy.paused === 1).map(({ lane }) => lane))
  const counts = new Map((lanes ?? policies.map(({ lane }) => lane)).map((lane) => [lane, noJobs()]))
  const most = atMost === undefined ? Number.MAX_SAFE_INTEGER : atMost + 1
  const oldestFor = new Map<string, number>()
  const dueIn = new Map<string, DueCounts>()
  for (const { lane, state, jobs, oldest_ms, due } of yield* countRows(lanes, most)) {
    const count = counts.get(lane) ?? noJobs()
    counts.set(lane, count)
    count[readState(state, lane)] += jobs
    if (due > 0) dueIn.set(lane, { scheduled: 0, retry_wait: 0, ...dueIn.get(lane), [state]: due })
    if (oldest_ms !== null) oldestFor.set(lane, Math.max(oldest_ms, oldestFor.get(lane) ?? oldest_ms))
  }
  // Those that are set aside are counted apart, so that there may be more than either count went to.
  for (const count of counts.values()) count.queued = Math.min(count.queued, most)
  // What is ready in a topic are its heads, which are not counted by time.
  for (const [lane, { queued }] of counts) {
    if ((queued === 0 && !dueIn.has(lane)) || oldestFor.has(lane)) continue
    const ages = (yield* allHeads(lane)).filter(canStart).map(({ now, run_at }) => now - run_at)
    if (ages.length > 0) oldestFor.set(lane, Math.max(...ages))
  }
  const all = [...counts].map(([lane, count]): LaneStats => {
    const oldestReadyMs = oldestFor.get(lane) ?? null
    return { lane, paused: paused.has(lane), counts: count, ...dueField(dueIn.get(lane)), oldestReadyMs }
  })
  return { lanes: all.sort((a, b) => (a.lane < b.lane ? -1 : 1)) }
}

interface CountRow {
  readonly lane: string
  readonly state: string
  readonly jobs: number
  readonly oldest_ms: number | null
  readonly due: number
}

/** Several rows may be of one state. What has to be counted one by one is counted up to `most` in each. */
export const countRows = (lanes: readonly string[] | null, most: number): Plan<readonly CountRow[]> =>
  read<CountRow>('stats_count', [{ wanted: lanes === null ? null : JSON.stringify([...new Set(lanes)]), limit: most }])
