/**
 * Repairs the times that a store wrote while its clock was ahead. The clock mark is reset last, and every step can be
 * repeated, so another process continues if this one dies.
 */
import {
  CLOCK_TOLERANCE_MS,
  type GroupChange,
  type Pause,
  type PauseChange,
  type Reply,
  type StoredSchedule,
} from '../../backends/protocol/index.ts'
import { clockHorizon } from '../../backends/rules.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { nonce, type Random } from '../../core/random.ts'
import { rewind } from '../../rules/schedules/rewind.ts'
import { readRecord, type Schedule, toRecord } from '../../rules/schedules/schedule.ts'
import type { ActorServices, BackendActor } from '../kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../kernel/job-reads.ts'

const PAGE_SIZE = 100

export interface ClockContext extends Pick<ActorServices, 'backend' | 'clock' | 'warn'> {
  readonly random: Random
}

/** Repairs the store if its clock is behind its mark. Returns whether it did. */
export async function repairClock(context: ClockContext, { nowMs, latestMs }: Reply<'clock.mark'>): Promise<boolean> {
  const { backend, clock, warn } = context
  const horizon = clockHorizon(nowMs, clock)
  if (latestMs <= horizon) return false
  const stepMs = latestMs - nowMs
  warn(
    { code: 'CLOCK_CORRECTED', step_ms: stepMs },
    `the store's clock went back by about ${Math.round(stepMs / 1000)} s; repairing the times that it stored in the future`,
  )
  const aheadMs = Math.ceil(horizon - nowMs)
  // A lease or period that ends even later is longer than the step, so the step has at most doubled it.
  const until = latestMs + stepMs + CLOCK_TOLERANCE_MS
  await rewindSchedules(context)
  await repairLimits(backend, horizon)
  await shortenStreamLeases(backend, aheadMs, until)
  // A dead worker would count as alive and keep its partitions. Live workers register again with their next heartbeat.
  const { workers } = await backend.ask('worker.list', {
    forgetAfterMs: -aheadMs,
    limit: DEFAULTS.workerListMax,
    withLoading: true,
  })
  const stoppedWorkerIds = workers.map(({ id }) => id)
  await backend.ask('worker.heartbeat', { workers: [], stoppedWorkerIds, forgetAfterMs: DEFAULTS.workerForgetMs })
  await forEachPage(async (cursor) => (await backend.ask('clock.repair', { aheadMs, until, cursor })).cursor)
  await backend.ask('clock.mark', { repaired: latestMs })
  return true
}

async function forEachPage(visit: (cursor: string | null) => Promise<string | null>): Promise<void> {
  let cursor: string | null = null
  do cursor = await visit(cursor)
  while (cursor !== null)
}

function rewindSchedules(context: ClockContext): Promise<void> {
  const { backend } = context
  return forEachPage(async (after) => {
    const { schedules } = await backend.ask('schedule.list', { due: false, after, limit: PAGE_SIZE })
    await Promise.all(schedules.map(({ id }) => rewindSchedule(context, id)))
    return schedules[PAGE_SIZE - 1]?.id ?? null
  })
}

async function rewindSchedule(context: ClockContext, id: string): Promise<void> {
  const { backend, clock, random } = context
  // On Redis, a read by id also enqueues the jobs that the last tick has left pending.
  const { schedules, nowMs } = await backend.ask('schedule.list', { ids: [id], due: false, after: null, limit: 1 })
  const [stored] = schedules
  const schedule = stored && tryRead(stored)
  if (!stored || !schedule) return
  const horizon = clockHorizon(nowMs, clock)
  const { running, isHeld } = schedule.progress
  // A job that waits for its jitter or delay on the wrong clock would block every tick.
  const { jobs } =
    running.length === 0 ? { jobs: [] } : await backend.ask('job.get', { ids: running, ...WITHOUT_VALUES })
  const ids = jobs.flatMap((job) =>
    job?.state === 'scheduled' && job.createdAt > horizon && job.updatedAt === job.createdAt && job.startedAt === null
      ? job.id
      : [],
  )
  if (ids.length > 0) await backend.ask('job.promote', { ids })
  // Writing a blocked schedule again resets its next check.
  const repaired = rewind(schedule, nowMs, horizon) ?? (isHeld ? schedule : null)
  if (repaired === null) return
  const changes = [{ id, from: stored.revision, to: toRecord(repaired, nonce(random), nowMs) }]
  if ((await backend.ask('schedule.change', { changes })).outcomes[0] === 'conflict') await rewindSchedule(context, id)
}

/** The scheduler reports an unreadable schedule. It must not prevent the other repairs. */
function tryRead(stored: StoredSchedule): Schedule | null {
  try {
    return readRecord(stored)
  } catch {
    return null
  }
}

/** Returns the change that starts a timed pause again if it began beyond the horizon. */
function restartOf(pause: Pause | null | undefined, horizon: number): PauseChange | null {
  if (pause?.until === undefined || pause.since <= horizon) return null
  const { by, reason, since, until } = pause
  return { paused: true, pause: { by, reason, forMs: until - since, mayShorten: true } }
}

async function repairLimits(backend: BackendActor, horizon: number): Promise<void> {
  const { policies } = await backend.ask('queue.policy', { changes: [] })
  for (const { queue, pause } of policies) {
    const restart = restartOf(pause, horizon)
    if (restart !== null) await backend.ask('queue.policy', { changes: [{ queue, ...restart }] })
  }
  const { topics } = await backend.ask('topic.describe', { changes: [], backlogs: [] })
  for (const { queue } of (await backend.ask('queue.stats', { queues: null, atMost: 1 })).queues) {
    if (topics.some(({ topic }) => topic === queue)) continue
    const hasKeyRate = policies.some((policy) => policy.queue === queue && policy.ratePerKey)
    await forEachPage(async (cursor) => {
      const page = await backend.ask('key.list', { queue, keys: null, limit: PAGE_SIZE, cursor })
      // Even an empty change makes the store compute again when the key can start a job.
      const changes = page.keys.flatMap(({ key, pause, override }) =>
        hasKeyRate || pause || override?.rate ? { key, ...restartOf(pause, horizon) } : [],
      )
      if (changes.length > 0) await backend.ask('key.change', { queue, changes })
      return page.cursor
    })
  }
}

/** Renews each lease in its holder's name, for a time in which a live holder renews it again. */
async function shortenStreamLeases(backend: BackendActor, leaseMs: number, until: number): Promise<void> {
  const { streams, nowMs } = await backend.ask('stream.describe', { changes: [], names: null })
  const { workers } = await backend.ask('worker.list', {
    forgetAfterMs: DEFAULTS.workerForgetMs,
    limit: DEFAULTS.workerListMax,
  })
  const longestMs = Math.max(leaseMs, ...workers.map((worker) => (worker.groups?.length ? (worker.leaseMs ?? 0) : 0)))
  for (const { stream, groups } of streams)
    for (const { group, positions } of groups) {
      const changes = positions.flatMap(({ holder, epoch, leaseRemainingMs: remainingMs }, partition): GroupChange[] =>
        holder !== null && remainingMs !== null && remainingMs > longestMs && nowMs + remainingMs <= until
          ? [{ kind: 'hold', partition, holder, epoch, leaseMs: longestMs, from: 'end' }]
          : [],
      )
      if (changes.length > 0) await backend.ask('stream.group', { stream, group, changes })
    }
}
