/** Creates, updates, lists, pauses, runs and removes schedules. Workers fire their ticks. */
import { fireDue } from '../../actors/schedules/firing.ts'
import { readSchedule, type ScheduleWithRevision } from '../../actors/schedules/read-schedule.ts'
import { searchUnfinished } from '../../actors/schedules/unfinished-runs.ts'
import { requireFeature } from '../../backends/capabilities.ts'
import type { Reply, Request } from '../../backends/protocol/index.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import type { JobDefinition } from '../../core/job.ts'
import { LIMITS, parseInteger, parseText, refuseUnknown } from '../../core/options/config.ts'
import { nonce } from '../../core/random.ts'
import { usesOption } from '../../definitions/deduplication.ts'
import type { JobContract } from '../../definitions/job-definition.ts'
import { parseCron } from '../../schedules/cron.ts'
import { cronText, cronWarning } from '../../schedules/cron-dialect.ts'
import { fired } from '../../schedules/evaluate.ts'
import { occurrenceOf } from '../../schedules/occurrence.ts'
import { checkNames, jobOptionsOf, parseBehaviour, parseTiming, type ScheduleOptions } from '../../schedules/options.ts'
import {
  INITIAL_PROGRESS,
  isSamePart,
  type JobTemplate,
  type Plan,
  readRecord,
  type Schedule,
  toRecord,
} from '../../schedules/schedule.ts'
import { infoOf, type ScheduleInfo } from '../../schedules/schedule-info.ts'
import { type Timing, tickAfter } from '../../schedules/tick.ts'
import type { Engine } from '../../worker/engine.ts'
import { type DefinitionContext, ENQUEUE_OPTIONS, prepareJob, toTarget, validateJob } from '../jobs/enqueue.ts'
import { requireAccepted } from '../jobs/enqueue-errors.ts'
import { createHandle, type JobHandle, type Waiters } from '../jobs/job-handle.ts'

/** The result of `hf.schedule()`. */
export interface Scheduled {
  readonly id: string
  /** `unchanged` means that an identical schedule already existed. */
  readonly outcome: 'created' | 'changed' | 'unchanged'
  /** The next tick in epoch milliseconds, or null if the schedule is paused or has ended. */
  readonly nextAt: number | null
}

export interface ScheduleListOptions {
  /** How many upcoming ticks to compute for each schedule's `next`, up to 100. Default 1. */
  readonly next?: number
}

export interface ScheduleOperationsContext extends Pick<Engine, 'backend' | 'random' | 'logger' | 'warn'> {
  readonly definition: DefinitionContext
  readonly waiters: Waiters
  /** Rejects if a topic job targets an ordinary queue, or an ordinary job targets a topic. */
  readonly checkTopics: (definitions: readonly JobDefinition[]) => Promise<void>
  /** Called with the milliseconds until a tick that the workers may not know about yet. */
  readonly onChanged: (inMs: number) => void
}

/** A change to a schedule. `to: null` removes the schedule, and an absent `to` leaves it unchanged. */
interface ScheduleUpdate<T> {
  readonly to?: Schedule | null
  readonly jobs?: readonly JobDefinition[]
  readonly answer: T
}

const LIST_OPTIONS = new Set(['next'])
const PAGE = 500
const NEXT_MAX = 100
/** Limits the retries after conflicts with other processes. Every tick also updates the schedule. */
const TRIES_MAX = 20
/** The default deadline of a store call. */
const JUST_NOW_MS = 10_000
/** An application may read the clock when it starts and register its schedules this much later. */
const STARTUP_MS = 300_000

export class ScheduleOperations {
  readonly #context: ScheduleOperationsContext

  constructor(context: ScheduleOperationsContext) {
    this.#context = context
  }

  async schedule(id: string, job: JobContract | string, input: unknown, options: ScheduleOptions): Promise<Scheduled> {
    const name = parseId(id)
    this.#requireSchedules()
    checkNames(options, ENQUEUE_OPTIONS)
    const cron = options.cron === undefined ? undefined : await this.#parseCron(name, options.cron)
    const behaviour = parseBehaviour(options, parseTiming(options, 0, cron))
    const template = await this.#template(job, input, options)
    const { answer: reply } = await this.#change<Scheduled>(name, async (found, now) => {
      const timing = timingFrom(found, parseTiming(options, now, cron), [now, this.#context.definition.now()])
      const plan = { ...timing, ...behaviour, job: template }
      const { outcome, schedule } = registered(found, plan, now)
      return {
        ...(outcome !== 'unchanged' && { to: await this.#withUntrackedJobs(name, found, schedule) }),
        answer: { id: name, outcome, nextAt: nextOf(schedule) },
      }
    })
    if (reply.outcome === 'changed')
      this.#context.logger.info({ schedule_id: name, next_at: reply.nextAt }, 'a schedule was changed by this process')
    return reply
  }

  /** Jobs from before overlap was forbidden, or from a removed schedule with this id, also have to finish before the next tick. */
  async #withUntrackedJobs(id: string, found: ScheduleWithRevision | null, schedule: Schedule): Promise<Schedule> {
    const { plan, progress } = schedule
    if (plan.overlap === 'allow' || (found !== null && found.schedule.plan.overlap !== 'allow')) return schedule
    const running = await searchUnfinished(this.#context.backend, id, found?.schedule ?? schedule)
    return { plan, progress: { ...progress, running } }
  }

  /** An ambiguous expression that an earlier release stored for this schedule stays valid, so that an upgraded application still starts. */
  async #parseCron(id: string, value: unknown): Promise<string> {
    const warn = (message: string): void =>
      this.#context.logger.warn({ code: 'SCHEDULE_CRON_AMBIGUOUS', schedule_id: id }, message)
    try {
      const cron = parseCron(value)
      const warning = cronWarning(value)
      if (warning !== null) warn(warning)
      return cron
    } catch (error) {
      const { found } = await readSchedule(this.#context.backend, id)
      const rule = found?.schedule.plan.rule
      if (rule === undefined || !('cron' in rule) || rule.cron !== cronText(value)) throw error
      warn(toFailure(error).message)
      return rule.cron
    }
  }

  async #template(job: JobContract | string, input: unknown, options: ScheduleOptions): Promise<JobTemplate> {
    const { definition: context, checkTopics } = this.#context
    const target = toTarget(job)
    // A schedule tracks its jobs by their ids, so every tick must create a job of its own.
    for (const name of ['unique', 'debounce'] as const)
      if (usesOption(name, target, options))
        throw invalidArgument(
          name,
          `is not supported in a schedule. Pass ${name}: null with overlap: 'skip', or schedule another job whose handler enqueues '${target.type}'`,
        )
    const definition = prepareJob(target, input, jobOptionsOf(options), context)
    if (definition.after !== undefined)
      throw invalidArgument('after', 'is not supported in a schedule. Enqueue dependent jobs from the handler instead')
    await validateJob(target, definition)
    await checkTopics([definition])
    const { id: _id, runAt: _runAt, deadlineAt: _deadlineAt, replayOf: _replayOf, ...template } = definition
    return template
  }

  /** Lists all schedules, ordered by id. */
  async list(options: ScheduleListOptions = {}): Promise<readonly ScheduleInfo[]> {
    this.#requireSchedules()
    refuseUnknown(options, LIST_OPTIONS, 'options')
    const count = options.next === undefined ? 1 : parseInteger(options.next, 'next', 0, NEXT_MAX)
    const all: ScheduleInfo[] = []
    for (let after: string | null = null; ; ) {
      const query: Request<'schedule.list'> = { due: false, after, limit: PAGE }
      const { schedules }: Reply<'schedule.list'> = await this.#context.backend.ask('schedule.list', query)
      all.push(...schedules.map((stored) => infoOf(stored.id, readRecord(stored), count)))
      if (schedules.length < PAGE) return all
      after = schedules.at(-1)?.id ?? null
    }
  }

  async remove(id: string): Promise<boolean> {
    const { answer: reply } = await this.#change(parseId(id), (found) =>
      found === null ? { answer: false } : { to: null, answer: true },
    )
    return reply
  }

  async pause(id: string): Promise<void> {
    await this.#change(parseId(id), (found) => {
      const { plan, progress } = existing(found, id)
      return { ...(!progress.isPaused && { to: { plan, progress: { ...progress, isPaused: true } } }), answer: null }
    })
  }

  async resume(id: string): Promise<void> {
    await this.#change(parseId(id), (found, now) => {
      const { plan, progress } = existing(found, id)
      if (!progress.isPaused) return { answer: null }
      const nextAt = tickAfter(plan, now)
      return {
        to: { plan, progress: { ...progress, nextAt, isPaused: false, isHeld: false, caughtUp: 0 } },
        answer: null,
      }
    })
  }

  /** Enqueues the schedule's job now, without changing its ticks. */
  async run(id: string): Promise<JobHandle> {
    const { backend, random, waiters } = this.#context
    const mark = nonce(random)
    const { answer: reply, isRefused } = await this.#change(parseId(id), (found, now) => {
      const { plan, progress } = existing(found, id)
      const atOnce = { ...plan, jitterMs: 0, job: { ...plan.job, delayMs: 0 } }
      const job = occurrenceOf(atOnce, { scheduleId: id, at: now, now, mark })
      const after = fired(plan, progress, { at: now, ids: [job.id] })
      return { to: { plan, progress: after }, jobs: [job], answer: job }
    })
    // A direct enqueue gives the reason why the queue rejected the job.
    const results = isRefused ? (await backend.ask('job.enqueue', { jobs: [reply] })).results : []
    requireAccepted(results)
    return createHandle({ id: reply.id, deduplicated: false, state: 'queued', isCommitted: true }, waiters)
  }

  /** Fires the ticks that are due at the start of the call. Ticks that become due during the call are not fired. */
  async fireDue(): Promise<number> {
    if (!this.#context.backend.backend.capabilities.schedules) return 0
    let { jobs, due, nowMs: until } = await fireDue(this.#context)
    while (due > 0) {
      const more = await fireDue(this.#context, { until })
      jobs += more.jobs
      due = more.due
    }
    return jobs
  }

  #requireSchedules(): void {
    requireFeature('schedules', this.#context.backend.backend, 'schedules')
  }

  /** Updates a schedule with compare-and-set. After a conflict, it reads the schedule and calls `decide` again. */
  async #change<T>(
    id: string,
    decide: (found: ScheduleWithRevision | null, now: number) => ScheduleUpdate<T> | Promise<ScheduleUpdate<T>>,
  ): Promise<ScheduleUpdate<T> & { readonly isRefused: boolean }> {
    this.#requireSchedules()
    const { backend, random, onChanged } = this.#context
    for (let tries = 0; tries < TRIES_MAX; tries += 1) {
      const { found, nowMs } = await readSchedule(backend, id)
      const update = await decide(found, nowMs)
      const { to, jobs = [] } = update
      if (to === undefined) return { ...update, isRefused: false }
      const record = to === null ? null : toRecord(to, nonce(random), nowMs)
      const change = { id, from: found?.revision ?? null, to: record, jobs }
      const { outcomes } = await backend.ask('schedule.change', { changes: [change] })
      if (outcomes[0] === 'conflict') continue
      if (record !== null && record.checkAt !== null) onChanged(record.checkAt - nowMs)
      return { ...update, isRefused: outcomes[0] === 'refused' }
    }
    throw new HoldfastError('STORE_BUSY', `could not update schedule ${id}: too many concurrent changes. Try again`, {
      details: { id },
    })
  }
}

const parseId = (id: unknown): string => parseText(id, 'id', LIMITS.nameChars)

function existing(found: ScheduleWithRevision | null, id: string): Schedule {
  if (found !== null) return found.schedule
  throw new HoldfastError('SCHEDULE_NOT_FOUND', `there is no schedule ${id}`, { details: { id } })
}

const nextOf = ({ progress }: Schedule): number | null => (progress.isPaused ? null : progress.nextAt)

/**
 * Keeps the stored start of a running schedule if the caller passes the same rule with no start, or with the current time as its
 * start. Otherwise each registration would postpone the next tick, and frequent restarts would stop the schedule.
 *
 * `clocks` has the current time of the store and of this process, which can differ.
 */
function timingFrom(found: ScheduleWithRevision | null, timing: Timing, clocks: readonly number[]): Timing {
  if (found === null) return timing
  const { plan: before, progress } = found.schedule
  const { startAt } = timing
  const continues =
    startAt === null
      ? before.startAt === null
      : clocks.some((now) => startAt <= now && now - startAt < STARTUP_MS) &&
        (before.startAt ?? 0) <= Math.max(...clocks) &&
        progress.nextAt !== null
  const isSameRule = isSamePart(withoutStart(timing.rule), withoutStart(before.rule))
  return continues && isSameRule ? { ...timing, rule: before.rule, startAt: before.startAt } : timing
}

const withoutStart = (rule: Timing['rule']): unknown => ('cron' in rule ? rule : rule.everyMs)

/** A `startAt` of "now" is already in the past when the store is called, but it still counts as the first tick. */
function firstTick(plan: Plan, now: number): number | null {
  const { startAt } = plan
  const isOfNow = startAt !== null && startAt <= now && now - startAt < JUST_NOW_MS
  return tickAfter(plan, isOfNow ? startAt - 1 : now)
}

function registered(
  found: ScheduleWithRevision | null,
  plan: Plan,
  now: number,
): { readonly outcome: Scheduled['outcome']; readonly schedule: Schedule } {
  if (found === null)
    return { outcome: 'created', schedule: { plan, progress: { ...INITIAL_PROGRESS, nextAt: firstTick(plan, now) } } }
  const { plan: before, progress } = found.schedule
  if (isSamePart(plan, before)) return { outcome: 'unchanged', schedule: found.schedule }
  const continues =
    isSamePart([plan.rule, plan.startAt], [before.rule, before.startAt]) &&
    progress.nextAt !== null &&
    progress.nextAt <= (plan.endAt ?? progress.nextAt)
  if (continues) return { outcome: 'changed', schedule: { plan, progress } }
  const hasStarted = before.startAt === null || before.startAt <= now
  const nextAt = hasStarted ? tickAfter(plan, now) : firstTick(plan, now)
  return { outcome: 'changed', schedule: { plan, progress: { ...progress, nextAt, isHeld: false, caughtUp: 0 } } }
}
