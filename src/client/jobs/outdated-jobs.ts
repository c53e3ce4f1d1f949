/**
 * Counts the finished jobs that are older than the retention of the live workers. A job's expiry time is fixed when it
 * finishes, so such jobs remain after the retention was shortened.
 */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { PacedReader } from '../../actors/kernel/paced-reader.ts'
import type { FinishedPage, Heartbeat } from '../../backends/protocol/index.ts'
import { TERMINAL_STATES, type TerminalState } from '../../core/job.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { SCHEDULED_JOB_MIN_MS } from '../../definitions/retention.ts'
import { seenWorkers } from '../../worker/worker-list.ts'
import type { Holdfast } from '../client.ts'
import { clientInternals } from '../client-internals.ts'

/** After this time, each remaining queue gets one read per state, and its count is a lower bound. */
const TIME_LIMIT_MS = 10_000

interface AgeLimit {
  readonly queue: string
  readonly state: TerminalState
  readonly ageMs: number
}

export interface OutdatedJobs extends AgeLimit {
  readonly outdated: number
  /** The jobs of this age that other jobs may still need. A purge deletes them too, unless a caller needs them. */
  readonly pinned: number
  readonly isComplete: boolean
}

export async function findOutdatedJobs(store: Holdfast): Promise<readonly OutdatedJobs[]> {
  const { backend, clock } = clientInternals(store).engine
  const { workers } = await seenWorkers(backend)
  const live = workers.filter(({ heartbeatAgoMs }) => heartbeatAgoMs <= DEFAULTS.workerLiveMs)
  const endsAt = clock.monotonic() + TIME_LIMIT_MS
  const reader = new PacedReader(backend)
  const hasTime = (): boolean => clock.monotonic() + reader.waitMs < endsAt
  const found: OutdatedJobs[] = []
  for (const { queue, counts } of (await backend.ask('queue.stats', { queues: null, atMost: 1 })).queues) {
    const own = live.filter(({ queues }) => queues.includes(queue))
    for (const state of TERMINAL_STATES.filter((each) => counts[each] > 0)) {
      const ageMs = Math.max(...own.map((worker) => longestAge(worker, queue, state)))
      if (!Number.isFinite(ageMs)) continue
      const limit = { queue, state, ageMs }
      found.push({ ...limit, ...(await countOutdated(backend, limit, reader, hasTime)) })
    }
  }
  return found.filter(({ outdated }) => outdated > 0)
}

/** A purge cannot select job types, so the longest retention in the queue applies. An unknown one counts as forever. */
function longestAge({ retentionMs, definitions = [] }: Heartbeat, queue: string, state: TerminalState): number {
  const ages = retentionMs?.findLast((each) => (each.queue ?? queue) === queue)
  const ofTypes = definitions
    .filter((each) => state === 'completed' && (each.queue ?? queue) === queue)
    .map(({ retention }) => retention?.completed?.ageMs)
    .filter((ageMs) => ageMs !== undefined)
  return Math.max(...[ages?.[state], ...ofTypes].map((ageMs) => ageMs ?? Infinity))
}

async function countOutdated(
  backend: BackendActor,
  { queue, state, ageMs }: AgeLimit,
  reader: PacedReader,
  hasTime: () => boolean,
) {
  let outdated = 0
  let pinned = 0
  let after: number | null = null
  do {
    const read = (): Promise<FinishedPage> => backend.ask('queue.finished', { queue, state, after })
    const page: FinishedPage = await (after === null ? reader.spend(read) : reader.pace(read))
    const cutoff = page.nowMs - ageMs
    const old = page.jobs.filter(({ finishedAt }) => finishedAt <= cutoff)
    // A job that expires soon may only have the minimum retention of scheduled jobs.
    outdated += old.filter(({ expiresAt }) => (expiresAt ?? Infinity) > page.nowMs + SCHEDULED_JOB_MIN_MS).length
    pinned += old.filter(({ isPinned }) => isPinned).length
    after = page.enqueuedUntil > cutoff ? null : page.next
  } while (after !== null && hasTime())
  return { outdated, pinned, isComplete: after === null }
}
