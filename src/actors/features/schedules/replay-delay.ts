/**
 * Applies a schedule's `overlap` option to replays of its jobs. Before a replay starts, the worker appends it to the
 * schedule's list of unfinished jobs. Later ticks then see the replay, and the replay waits for the earlier jobs in the
 * list.
 */

import type { Ack, ClaimedJob } from '../../../backends/protocol/index.ts'
import { isHoldfastError } from '../../../core/errors.ts'
import { toFailure } from '../../../core/failure.ts'
import type { JobId } from '../../../core/job.ts'
import { originOf } from '../../../core/origin.ts'
import { nonce } from '../../../core/random.ts'
import { toRecord } from '../../../rules/schedules/schedule.ts'
import type { JobActor, StartGate } from '../../attempt/job-actor.ts'
import { ackDelay } from '../../attempt/start-gates.ts'
import type { FiringContext } from './firing.ts'
import { readSchedule } from './read-schedule.ts'
import { findUnfinishedJobs } from './unfinished-runs.ts'

const DELAY_MS = { min: 1_000, max: 30_000 }
/** The delay grows to this fraction of the time that the replay has already waited. */
const BACKOFF_FRACTION = 0.25
/** Ticks and other replays change the schedule at the same time. */
const TRIES_MAX = 3

export const waitForEarlierRuns: StartGate = (actor) => {
  const origin = originOf(actor.job.metadata)?.schedule
  return origin?.replayedAt === undefined ? null : delayReplay(actor, origin.id, origin.replayedAt)
}

async function delayReplay(actor: JobActor, scheduleId: string, replayedAt: number): Promise<Ack | null> {
  const { env, job } = actor
  const delayMs = await registerAndGetDelay(env, job, scheduleId, replayedAt).catch((error: unknown) => {
    // Only a later Holdfast version can read this schedule, so waiting would never end.
    if (isHoldfastError(error) && error.code === 'UNSUPPORTED') return 0
    env.warn(
      { code: 'SCHEDULE_REPLAY_DELAYED', schedule_id: scheduleId, job_id: job.id, err: toFailure(error).message },
      'could not check whether a replay overlaps other jobs of its schedule; the check will be repeated',
    )
    return DELAY_MS.min
  })
  return delayMs === 0 ? null : ackDelay(actor, delayMs)
}

async function registerAndGetDelay(
  context: FiringContext,
  job: ClaimedJob,
  scheduleId: string,
  replayedAt: number,
): Promise<number> {
  const { backend, random } = context
  for (let tries = 0; tries < TRIES_MAX; tries += 1) {
    const { found, nowMs } = await readSchedule(backend, scheduleId)
    if (found === null || found.schedule.plan.overlap === 'allow') return 0
    const { plan, progress } = found.schedule
    const position = progress.running.indexOf(job.id)
    const isListed = position !== -1
    const earlierIds = isListed ? progress.running.slice(0, position) : progress.running
    const earlierRuns = await findUnfinishedJobs(backend, earlierIds)
    if (!isListed) {
      const to = toRecord({ plan, progress: { ...progress, running: [...earlierRuns, job.id] } }, nonce(random), nowMs)
      const changes = [{ id: scheduleId, from: found.revision, to }]
      if ((await backend.ask('schedule.change', { changes })).outcomes[0] !== 'applied') continue
    }
    // A partition runs one job at a time anyway. A suspended replay would block the jobs that it waits for.
    const isInTopic = plan.job.keyHash !== undefined && plan.job.queue === job.queue
    const blockingCount = isInTopic ? 0 : await countBlocking(context, earlierRuns, job.id)
    if (blockingCount === 0) return 0
    // Back off during a long wait, and spread out the checks of a bulk replay.
    const backoffMs = Math.round((nowMs - replayedAt) * BACKOFF_FRACTION)
    return Math.min(DELAY_MS.max, Math.max(blockingCount * DELAY_MS.min, backoffMs))
  }
  return DELAY_MS.min
}

/** Jobs that wait for parents or in a sequence do not count, because they may be waiting for this replay. */
async function countBlocking(
  { backend }: FiringContext,
  earlierRuns: readonly JobId[],
  replay: JobId,
): Promise<number> {
  const ids = earlierRuns.filter((id) => id !== replay)
  if (ids.length === 0) return 0
  const { states } = await backend.ask('job.states', { ids })
  return states.filter((state) => state !== 'waiting').length
}
