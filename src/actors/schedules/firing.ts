/**
 * Fires schedules whose tick has come: reads them, decides what follows (`src/schedules/`), and stores job and next tick in one step. Any number of
 * processes may do so at once: the store takes it from one of them.
 */
import type { ScheduleChange, StoredSchedule } from '../../backends/protocol/index.ts'
import { toFailure } from '../../core/failure.ts'
import type { JobId } from '../../core/job.ts'
import { nonce, type Random } from '../../core/random.ts'
import type { Warn } from '../../core/telemetry.ts'
import { chunksOf } from '../../core/values/chunks.ts'
import { evaluate, fired, isDue } from '../../schedules/evaluate.ts'
import { occurrenceOf } from '../../schedules/occurrence.ts'
import { readRecord, type Schedule, toRecord } from '../../schedules/schedule.ts'
import { type BackendActor, weightOf } from '../kernel/backend-actor.ts'
import { livingOf } from './unfinished-runs.ts'

export interface FiringContext {
  readonly backend: BackendActor
  readonly random: Random
  readonly warn: Warn
}

export interface FiringQuery {
  /** These whenever they are to be looked at; absent: all whose time has come. */
  readonly ids?: readonly string[]
  /** Ticks after it stay; absent: the store's clock says which have come. */
  readonly until?: number
}

export interface Fired {
  /** Jobs that were made. */
  readonly jobs: number
  /** Schedules that were found due, whoever fired them. */
  readonly due: number
  /** Those of them that wait for a job to end. */
  readonly held: readonly string[]
  readonly nowMs: number
  /** Until somebody has to look again; null: nobody has to. */
  readonly nextInMs: number | null
}

const SCHEDULES_AT_ONCE = 100
/** Of one schedule. */
const TICKS_AT_ONCE = 100

/** A schedule that is due, and what has to end first. */
interface Due extends Schedule {
  readonly id: string
  readonly revision: string
  readonly isBusy: boolean
}

/** One page of them. */
export async function fireDue(context: FiringContext, { ids, until }: FiringQuery = {}): Promise<Fired> {
  const { backend } = context
  const query = { ...(ids !== undefined && { ids }), due: ids === undefined, after: null, limit: SCHEDULES_AT_ONCE }
  const { schedules, nowMs, nextInMs } = await backend.ask('schedule.list', query)
  const now = Math.min(nowMs, until ?? nowMs)
  const due = schedules.flatMap((stored) => dueOf(context, stored, now))
  const busy = await withLiving(backend, due)
  let left = busy
  let jobs = 0
  // A queue may take fewer jobs than there are, or none for now: then the tick waits.
  for (const ticksMax of [Math.min(TICKS_AT_ONCE, backend.backend.limits.enqueueJobs), 1, 0]) {
    const { made, refused } = await fire(context, left, { now, nowMs, ticksMax })
    jobs += made
    left = refused
  }
  const held = busy.filter(({ isBusy }) => isBusy).map(({ id }) => id)
  return { jobs, due: due.length, held, nowMs, nextInMs }
}

/** Nothing for one that cannot be read here: others may. */
function dueOf({ warn }: FiringContext, stored: StoredSchedule, now: number): readonly Omit<Due, 'isBusy'>[] {
  try {
    const schedule = readRecord(stored)
    return isDue(schedule, now) ? [{ ...schedule, id: stored.id, revision: stored.revision }] : []
  } catch (cause) {
    warn(
      { code: 'SCHEDULE_UNREADABLE', schedule_id: stored.id, err: toFailure(cause).message },
      'a schedule cannot be run here',
    )
    return []
  }
}

async function withLiving(backend: BackendActor, schedules: readonly Omit<Due, 'isBusy'>[]): Promise<readonly Due[]> {
  return Promise.all(
    schedules.map(async (schedule) => {
      const { progress } = schedule
      if (progress.running.length === 0) return { ...schedule, isBusy: false }
      const running = await livingOf(backend, progress.running)
      return { ...schedule, progress: { ...progress, running }, isBusy: running.length > 0 }
    }),
  )
}

interface Moment {
  /** Up to which ticks have come. */
  readonly now: number
  readonly nowMs: number
  readonly ticksMax: number
}

async function fire(
  context: FiringContext,
  schedules: readonly Due[],
  moment: Moment,
): Promise<{ readonly made: number; readonly refused: readonly Due[] }> {
  const changes = schedules.flatMap((due) => changeOf(context, due, moment))
  const refused = new Set<string>()
  let made = 0
  const weigh = ({ jobs = [] }: ScheduleChange): number => 1 + jobs.reduce((sum, job) => sum + weightOf(job), 0)
  for (const some of chunksOf(changes, weigh, { size: context.backend.backend.limits.enqueueJobs })) {
    const { outcomes } = await context.backend.ask('schedule.change', { changes: some })
    some.forEach(({ id, jobs = [] }, index) => {
      if (outcomes[index] === 'applied') made += jobs.length
      if (outcomes[index] === 'refused') refused.add(id)
    })
  }
  return { made, refused: schedules.filter(({ id }) => refused.has(id)) }
}

function changeOf({ random, warn }: FiringContext, due: Due, moment: Moment): readonly ScheduleChange[] {
  const { id, revision: from, plan, isBusy } = due
  const { now, nowMs, ticksMax } = moment
  if (ticksMax === 0)
    warn(
      { code: 'SCHEDULE_HELD', schedule_id: id, queue: plan.job.queue, lane: plan.job.queue },
      'a queue takes no job of a schedule, which waits',
    )
  const step = evaluate(due, { now, isBusy, ticksMax })
  if (step === null) return []
  const jobs = step.ticks.map((at) => occurrenceOf(plan, { scheduleId: id, at, now: nowMs }))
  const last = step.ticks.at(-1)
  const ids: readonly JobId[] = jobs.map((job) => job.id)
  const progress = last === undefined ? step.progress : fired(plan, step.progress, { at: last, ids })
  const to = toRecord({ plan, progress }, nonce(random), nowMs)
  const skipped = { queue: plan.job.queue, type: plan.job.type, count: progress.skipped - due.progress.skipped }
  return [{ id, from, to, jobs, ...(plan.overlap === 'skip' && { skipped }) }]
}
