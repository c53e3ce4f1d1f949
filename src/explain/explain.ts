/**
 * Explains a job from its record and attempts: what happened, why, who owned it, what comes next. Pure, and so worded alike
 * on every store.
 */

import {
  type AttemptRecord,
  type Failure,
  isCancelledWithParent,
  isTerminal,
  type JobId,
  type JobRecord,
  type JobRelative,
  type JobState,
} from '../core/job.ts'
import type { LaneAlias } from '../core/lane-aliases.ts'
import { type Blocker, blockersOf, type ExplainContext, span } from './blockers.ts'
import { wasRetried } from './retried.ts'
import { awaitedOf, fatalText, stepAdvice, stepsText, waitText } from './step-messages.ts'
import type { StepStanding } from './step-status.ts'

/** What will happen, or can be done, next. */
export type NextAction =
  | { readonly kind: 'wait_for_worker' }
  | { readonly kind: 'run_at'; readonly at: number }
  | { readonly kind: 'retry_at'; readonly at: number }
  | {
      readonly kind: 'running'
      readonly workerId: string
      readonly startedAt: number | null
      readonly leaseExpiresAt: number | null
      /** Whether its worker is heard of; `unknown`: it is not among the workers that the store knows. */
      readonly owner: 'alive' | 'silent' | 'unknown'
    }
  | { readonly kind: 'wait_for_parent' }
  /** In `ctx.sleep`, until `at`. */
  | { readonly kind: 'asleep'; readonly name: string; readonly at: number }
  /** In `ctx.waitFor`: it goes on with one of these, or at `at`. */
  | { readonly kind: 'wait_for_signal'; readonly signals: readonly string[]; readonly at: number }
  | { readonly kind: 'replayable' }
  | { readonly kind: 'none' }

export interface ExplainEvent {
  /** Epoch milliseconds on the store's clock. */
  readonly at: number
  readonly kind: 'enqueued' | 'attempt_started' | 'attempt_ended' | 'ended'
  readonly state: JobState | AttemptRecord['outcome']
  readonly attempt: number | null
  readonly workerId: string | null
  readonly durationMs: number | null
  readonly error: Failure | null
  /** How many attempts before this one are no longer kept. */
  readonly omittedBefore?: number
}

export interface Explanation extends LaneAlias {
  readonly jobId: JobId
  readonly type: string
  readonly queue: string
  readonly state: JobState
  readonly attempts: number
  readonly maxAttempts: number
  /** Attempts after the first. */
  readonly retryCount: number
  /** Every worker that held the job, in order of first lease. */
  readonly workers: readonly string[]
  readonly lastWorkerId: string | null
  readonly lastError: Failure | null
  readonly dlqCode: string | null
  readonly replayOf: JobId | null
  /** Of a dead letter: its replay, where that was made with `once`, as dashboard and command line do, and is still kept. */
  readonly replayedAs?: JobRelative
  /** The schedule that made it, and the tick that it is for; null: none did. */
  readonly schedule: { readonly id: string; readonly at: number } | null
  /** Somebody asked for its cancellation while it ran. */
  readonly cancelRequested: boolean
  readonly traceId: string | null
  /** `processingMs` leaves out attempts whose worker was lost, since nobody knows how long they ran, and those that are no longer kept. */
  readonly durations: { readonly totalMs: number; readonly processingMs: number; readonly waitingMs: number }
  readonly nextAction: NextAction
  /** Why it does not run now, the reason to look at first in front; empty when nothing is known to hold it up. */
  readonly blockers: readonly Blocker[]
  /** What a person may do about it; null when nothing is wrong. */
  readonly suggestedAction: string | null
  readonly events: readonly ExplainEvent[]
  /** How many jobs wait for it, or did. */
  readonly children: number
  /** Absent: it has no steps, waits or signals. */
  readonly steps?: StepStanding
  /** One line that says it all. */
  readonly summary: string
}

const SUGGESTIONS: Readonly<Record<string, string>> = {
  MAX_ATTEMPTS_EXCEEDED: 'Look at the last error; when its cause is mended, replay the job.',
  PERMANENT_ERROR: 'The handler said that no retry can help; mend the input or the handler, then replay.',
  PERMANENT: 'The handler said that no retry can help; mend the input or the handler, then replay.',
  PANIC: 'The handler ends its thread; look at its memory use and native modules before replaying.',
  CRASH_LOOP: 'Its workers die or stop renewing while they run it; look at their logs and memory before replaying.',
  DEADLINE_EXCEEDED: 'It came too late; add workers or lengthen the deadline, then replay.',
  HEAD_FAILED:
    'Somebody failed it so that its partition goes on; when its cause is mended, replay it: it runs before what waits there.',
  PARENT_FAILED:
    'Mend what failed first, and replay it with those that were cancelled for it (holdfast replay ID --children).',
  PARENT_LOST: 'A job that it waited for is not kept any more; replay it if it may run all the same.',
  UNKNOWN_JOB_TYPE: 'No live worker had a handler for this type; deploy one, then replay.',
  BAD_PAYLOAD: 'The input does not satisfy the contract; replay with a corrected input.',
  BAD_OUTPUT:
    'The handler returned what its contract does not allow; mend the handler, and mind that its effects have happened.',
  TIMEOUT: 'The handler ran longer than its timeout; make it faster or lengthen the timeout.',
  LEASE_EXPIRED: 'Its worker died or stopped renewing; it runs again by itself.',
}

export function explainJob(job: JobRecord, attempts: readonly AttemptRecord[], context: ExplainContext): Explanation {
  const { nowMs, steps, replayedAs } = context
  const blockers = blockersOf(job, context)
  const processingMs = attempts.reduce(
    (sum, attempt) => sum + inHandlerMs(attempt, nowMs),
    steps?.suspended.processingMs ?? 0,
  )
  const totalMs = Math.max(0, (job.finishedAt ?? nowMs) - job.createdAt)
  const isCause = job.state === 'retry_wait' || job.state === 'queued' || isCancelledWithParent(job)
  const code = job.dlqCode ?? (isCause ? job.lastFailure?.code : undefined)
  const advice = adviceOn(blockers) ?? (code === undefined ? null : (SUGGESTIONS[code] ?? 'Look at the last error.'))
  return {
    jobId: job.id,
    type: job.type,
    queue: job.queue,
    lane: job.queue,
    state: job.state,
    attempts: job.attempts,
    maxAttempts: job.maxAttempts,
    retryCount: Math.max(0, job.attempts - 1),
    workers: [...new Set(attempts.map(({ workerId }) => workerId).filter((id) => id !== ''))],
    lastWorkerId: job.workerId,
    lastError: job.lastFailure,
    dlqCode: job.dlqCode,
    replayOf: job.replayOf,
    ...(replayedAs !== undefined && { replayedAs }),
    schedule: scheduleOf(job),
    cancelRequested: job.cancelRequested,
    traceId: job.traceId,
    durations: { totalMs, processingMs, waitingMs: Math.max(0, totalMs - processingMs) },
    nextAction: nextActionOf(job, context),
    blockers,
    suggestedAction: replayedAs === undefined ? stepAdvice(job, steps, advice) : replayedText(replayedAs),
    children: context.children ?? 0,
    events: eventsOf(job, attempts, context),
    ...(steps !== undefined && { steps }),
    summary: `${summaryOf(job, context, blockers)}${stepsText(steps, nowMs)}${childrenText(job, context)}`,
  }
}

function replayedText({ id, state }: JobRelative): string {
  if (state === 'completed') return `It was replayed as ${id}, which completed; this one can be removed.`
  return `It was replayed as ${id}, which is ${state === 'dlq' ? 'a dead letter too' : state}; look at that one.`
}

const scheduleOf = ({ scheduleId: id, scheduledFor: at }: JobRecord): Explanation['schedule'] =>
  id === null || at === null ? null : { id, at }

/** Nobody knows how long an attempt ran whose worker was lost; only that it was not to its end. */
function inHandlerMs({ startedAt, finishedAt, durationMs }: AttemptRecord, nowMs: number): number {
  if (durationMs !== null) return durationMs
  return finishedAt === null ? Math.max(0, nowMs - startedAt) : 0
}

/** What to do about what holds a job up; kinds that pass by themselves have none. */
const ADVICE: Partial<Readonly<Record<Blocker['kind'], string>>> = {
  paused: 'Resume the queue (holdfast resume QUEUE) when whatever it was paused for is over.',
  no_worker: 'Start a worker for the queue, or look why those that were there have gone (holdfast workers).',
  no_handler: 'Start a worker with a handler for this type; until then the job keeps its place.',
  owner_silent: 'Look at the process and host of the worker; its lease runs out by itself.',
  deadline_passed: 'It came too late; add workers, or lengthen the deadline, and replay it once it is a dead letter.',
  lease_expired: 'Start a worker, or run holdfast maintain; both take it back.',
  busy: 'Add workers or slots if it must start sooner, or look at what runs (holdfast jobs --state running).',
  behind_head:
    'Wait for that job to end; one that cannot can be failed by hand (holdfast topic fail-head), and replayed when its cause is mended.',
  key_limit: 'Wait for the jobs that hold the key, or look at why they take so long.',
}

function adviceOn(blockers: readonly Blocker[]): string | null {
  // Once the lease has run out, the worker that had it matters no more.
  const isFree = blockers.some(({ kind }) => kind === 'lease_expired')
  const left = isFree ? blockers.filter(({ kind }) => kind !== 'owner_silent') : blockers
  return left.map(({ kind }) => ADVICE[kind]).find((advice) => advice !== undefined) ?? null
}

function nextActionOf(job: JobRecord, { workers, steps }: ExplainContext): NextAction {
  switch (job.state) {
    case 'waiting':
      return { kind: 'wait_for_parent' }
    case 'scheduled':
      return whenDue(job.runAt, steps)
    case 'queued':
      return { kind: 'wait_for_worker' }
    case 'running':
      return {
        kind: 'running',
        workerId: job.workerId ?? '',
        startedAt: job.startedAt,
        leaseExpiresAt: job.leaseExpiresAt,
        owner: ownerOf(job, workers),
      }
    case 'retry_wait':
      return { kind: 'retry_at', at: job.runAt }
    case 'dlq':
      return { kind: 'replayable' }
    case 'completed':
    case 'cancelled':
      return { kind: 'none' }
    default:
      return job.state satisfies never
  }
}

function whenDue(at: number, steps: StepStanding | undefined): NextAction {
  if (steps?.waits[0] === undefined) return { kind: 'run_at', at }
  const signals = awaitedOf(steps)
  return signals.length === 0
    ? { kind: 'asleep', name: steps.waits[0].name, at }
    : { kind: 'wait_for_signal', signals, at }
}

function ownerOf({ workerId }: JobRecord, workers: ExplainContext['workers']): 'alive' | 'silent' | 'unknown' {
  const owner = workers?.find(({ id }) => id === workerId)
  if (owner === undefined) return 'unknown'
  return owner.isAlive ? 'alive' : 'silent'
}

/** A job that was let go by its parents has the time of that, one that was retried or has slept the time of that. */
function firstStateOf(
  job: JobRecord,
  attempts: readonly AttemptRecord[],
  { hasParents = false, steps }: ExplainContext,
): JobState {
  const isLater = job.runAt > job.createdAt
  // The replay of one that waited may run at once.
  if (job.state === 'waiting' || (hasParents && (job.replayOf === null || isLater))) return 'waiting'
  return isLater && !wasRetried(job, attempts) && !steps?.suspended.count ? 'scheduled' : 'queued'
}

function eventsOf(
  job: JobRecord,
  attempts: readonly AttemptRecord[],
  context: ExplainContext,
): readonly ExplainEvent[] {
  const blank = { attempt: null, workerId: null, durationMs: null, error: null }
  const state = firstStateOf(job, attempts, context)
  const events: ExplainEvent[] = [{ ...blank, at: job.createdAt, kind: 'enqueued', state }]
  for (const { attempt, workerId, startedAt, finishedAt, durationMs, outcome, failure, omittedBefore } of attempts) {
    const omitted = omittedBefore === undefined ? {} : { omittedBefore }
    events.push({ ...blank, at: startedAt, kind: 'attempt_started', state: 'running', attempt, workerId, ...omitted })
    if (finishedAt !== null)
      events.push({
        at: finishedAt,
        kind: 'attempt_ended',
        state: outcome,
        attempt,
        workerId,
        durationMs,
        error: failure,
      })
  }
  if (isTerminal(job.state)) {
    events.push({
      ...blank,
      at: job.finishedAt ?? job.updatedAt,
      kind: 'ended',
      state: job.state,
      error: job.state === 'dlq' ? job.lastFailure : null,
    })
  }
  return events
}

function summaryOf(job: JobRecord, { nowMs, steps }: ExplainContext, blockers: readonly Blocker[]): string {
  const tries = `attempt ${job.attempts} of ${job.maxAttempts}`
  const where = job.lastFailure?.step === undefined ? '' : ` in step '${job.lastFailure.step}'`
  const error = job.lastFailure === null ? '' : `${job.lastFailure.code}${where}: ${firstLine(job.lastFailure.message)}`
  const inTime = span(Math.max(0, job.runAt - nowMs))
  const first = blockers.find(({ kind }) => kind !== 'not_due')
  const why = first === undefined ? '' : `; ${first.text}`
  switch (job.state) {
    case 'waiting':
      return (blockers.at(-1)?.text ?? 'it waits for its parent to complete').replace('it waits', 'waits')
    case 'scheduled':
      return `${waitText(job, steps, nowMs) ?? `not due yet; becomes ready in ${inTime}`}${why}`
    case 'queued':
      return readySummary(job, error, why)
    case 'running': {
      const cancelled = job.cancelRequested ? '; cancellation was requested' : ''
      return `${tries} runs on ${job.workerId ?? 'a worker'}${cancelled}${why}`
    }
    case 'retry_wait':
      return `${tries} failed with ${error}; runs again in ${inTime}${why}`
    case 'completed':
      return job.attempts <= 1
        ? `completed at the first attempt on ${job.workerId ?? 'a worker'}`
        : `completed at ${tries} on ${job.workerId ?? 'a worker'}`
    case 'cancelled':
      if (isCancelledWithParent(job)) return `cancelled before it ran; ${error}`
      if (steps?.suspended.isLast === true) return 'cancelled while it waited in its handler'
      return job.attempts === 0
        ? 'cancelled before it ran'
        : `cancelled after ${job.attempts} attempt${job.attempts === 1 ? '' : 's'}`
    case 'dlq':
      return (
        fatalText(job, steps) ??
        `dead-lettered with ${job.dlqCode ?? 'no code'} after ${tries}${error === '' ? '' : `; ${error}`}`
      )
    default:
      return job.state satisfies never
  }
}

function readySummary({ queue }: JobRecord, error: string, why: string): string {
  if (error !== '') return `ready to run again after ${error}${why}`
  return why === '' ? `ready; waits for a worker of queue ${queue}` : `ready${why}`
}

function childrenText({ state }: JobRecord, { children = 0 }: ExplainContext): string {
  if (children === 0 || state === 'completed') return ''
  const many = `${children} job${children === 1 ? '' : 's'}`
  if (!isTerminal(state)) return `; ${many} ${children === 1 ? 'waits' : 'wait'} for it`
  return `; ${many} waited for it, and what was cancelled with it can be replayed with it (children)`
}

const firstLine = (text: string): string => text.split('\n', 1)[0] ?? ''
