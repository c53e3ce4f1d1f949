/**
 * Why a job does not run now, as a list that an operator can act upon: pure, from the record of the job and what is known of its queue.
 * What is not known is left out, so that no store ever says less than the truth.
 */

import type { QueuePolicy } from '../backends/protocol/index.ts'
import type { JobId, JobRecord, JobRelative, JobState } from '../core/job.ts'
import type { LaneAlias } from '../core/lane-aliases.ts'
import type { WorkerInfo } from '../worker/worker-list.ts'
import type { StepStanding } from './step-status.ts'

/** What the policy of a queue allows and what of it is in use; absent or null: not limited, or not known. */
export interface QueueLimits {
  readonly maxInFlight?: number | null
  readonly inFlight?: number | null
  readonly rate?: { readonly limit: number; readonly perMs: number } | null
  /** Until the rate lets the next job of the queue start; 0 or less: it does now. */
  readonly throttledInMs?: number | null
  readonly maxPerKey?: number | null
  readonly concurrencyKey?: string | null
  readonly keyInFlight?: number | null
  /** Ids of jobs that hold places of the key. */
  readonly holders?: readonly string[] | null
}

/** What is known beside the job itself. */
export interface ExplainContext {
  /** The store's clock. */
  readonly nowMs: number
  /** null: not known. */
  readonly workers: readonly WorkerInfo[] | null
  readonly isPaused: boolean | null
  /** Absent: who paused it, why and when is not known. */
  readonly pause?: QueuePolicy['pause']
  /** Ready jobs of the queue that come first, counted up to `max`; null: not known. */
  readonly ahead: { readonly count: number; readonly max: number } | null
  readonly limits: QueueLimits | null
  /** Of a topic: the job that must end before this one starts; absent: there is none, or it is not known. */
  readonly head?: Head
  /** What a job still waits for; absent: nothing, or it is not known. */
  readonly parents?: readonly JobRelative[]
  /** Of a dead letter; absent: no replay is known. */
  readonly replayedAs?: JobRelative
  /** It was enqueued behind others, whether or not they have ended. */
  readonly hasParents?: boolean
  /** How many jobs wait for this one, or did; absent: none. */
  readonly children?: number
  /** Absent: it has none, or they are not known. */
  readonly steps?: StepStanding
}

/** A job that others of its partition wait for. */
export type Head = Pick<JobRecord, 'id' | 'state' | 'runAt' | 'workerId'>

interface Told {
  /** One sentence for people. */
  readonly text: string
}

/** One reason why a job does not run now, or not on. */
export type Blocker = Told &
  /** Who paused it and why, as they said it, and since when; absent: it was paused by a release that did not keep it. */
  (
    | {
        readonly kind: 'paused'
        readonly queue: string
        /** @deprecated Use `queue`. */
        readonly lane: string
        readonly by?: string | null
        readonly reason?: string | null
        readonly since?: number
      }
    | ({ readonly kind: 'no_worker'; readonly queue: string; readonly lastWorkerId: string | null } & LaneAlias)
    | {
        readonly kind: 'no_handler'
        readonly type: string
        readonly workers: number
        readonly types: readonly string[]
      }
    /** Never given, since a worker claims only types that it knows. Here so that programs that name it compile. */
    | { readonly kind: 'mixed_handlers'; readonly type: string; readonly withHandler: number; readonly without: number }
    | { readonly kind: 'not_due'; readonly at: number; readonly inMs: number }
    /** The jobs that it still waits for; empty: they are not known. */
    | { readonly kind: 'waiting_for_parent'; readonly parents: readonly JobRelative[] }
    | { readonly kind: 'deadline_passed'; readonly at: number }
    | { readonly kind: 'limit'; readonly maxInFlight: number; readonly inFlight: number }
    | { readonly kind: 'rate'; readonly throttledInMs: number }
    | {
        readonly kind: 'key_limit'
        readonly concurrencyKey: string
        readonly maxPerKey: number
        readonly keyInFlight: number
        readonly holders: readonly string[]
      }
    /** All slots of the workers that could run it are taken. */
    | { readonly kind: 'busy'; readonly workers: number; readonly slots: number }
    | { readonly kind: 'behind'; readonly ahead: number; readonly isMore: boolean }
    /** Jobs of a partition run one after the other. */
    | { readonly kind: 'behind_head'; readonly jobId: JobId; readonly state: JobState }
    /** It runs, and its worker has not been heard of. */
    | { readonly kind: 'owner_silent'; readonly workerId: string; readonly lastBeatMs: number }
    /** Its worker is lost, and nobody has taken the job back. */
    | { readonly kind: 'lease_expired'; readonly workerId: string; readonly expiredForMs: number }
  )

const NAMES_MAX = 10
/** Workers look every few seconds; a lease that is over for longer is looked after by nobody. */
const UNREAPED_MS = 1_000

export function blockersOf(job: JobRecord, context: ExplainContext): readonly Blocker[] {
  switch (job.state) {
    case 'waiting':
      return [...deadlinePassed(job, context), parentBlocker(context.parents ?? [])]
    case 'scheduled':
    case 'retry_wait':
      return [
        notDue(job, context),
        ...deadlinePassed(job, context),
        ...queueBlockers(job, context),
        ...headBlockers(context),
      ]
    case 'queued':
      return [
        ...deadlinePassed(job, context),
        ...queueBlockers(job, context),
        ...headBlockers(context),
        // What waits for another job has nothing to do with limits and slots yet.
        ...(context.head === undefined ? limitBlockers(job, context.limits) : []),
        ...(context.head === undefined ? backlogBlockers(job, context) : []),
      ]
    case 'running':
      return ownerBlockers(job, context)
    case 'completed':
    case 'cancelled':
    case 'dlq':
      return []
    default:
      return job.state satisfies never
  }
}

function notDue({ state, runAt }: JobRecord, { nowMs }: ExplainContext): Blocker {
  const inMs = Math.max(0, runAt - nowMs)
  const what = state === 'retry_wait' ? 'its next attempt is due' : 'it is due'
  const when = inMs === 0 ? `${what}, and becomes ready when a worker looks` : `${what} in ${span(inMs)}`
  return { kind: 'not_due', at: runAt, inMs, text: when }
}

function deadlinePassed({ deadlineAt }: JobRecord, { nowMs }: ExplainContext): readonly Blocker[] {
  if (deadlineAt === null || deadlineAt > nowMs) return []
  const text = 'its deadline has passed: the next worker that looks puts it into the dead letters'
  return [{ kind: 'deadline_passed', at: deadlineAt, text }]
}

const serves = (queue: string) => (worker: WorkerInfo) => worker.queues.includes(queue) || worker.moreQueues > 0
const mayHandle = (type: string) => (worker: WorkerInfo) => worker.types.includes(type) || worker.moreTypes > 0

const isTaking = ({ isAlive, isStopping }: WorkerInfo): boolean => isAlive && !isStopping

/** Those that take jobs of the queue. */
const takersOf = (queue: string, workers: readonly WorkerInfo[]): readonly WorkerInfo[] =>
  workers.filter(isTaking).filter(serves(queue))

function pauseBlocker(queue: string, { pause, nowMs }: ExplainContext): Blocker {
  if (pause === undefined) return { kind: 'paused', queue, lane: queue, text: `queue ${queue} is paused` }
  const { by, reason, since } = pause
  const who = by === null ? '' : ` by ${by}`
  const why = reason === null ? '' : `: ${reason}`
  const text = `queue ${queue} has been paused for ${span(Math.max(0, nowMs - since))}${who}${why}`
  return { kind: 'paused', queue, lane: queue, by, reason, since, text }
}

function queueBlockers({ queue, type }: JobRecord, context: ExplainContext): readonly Blocker[] {
  const { isPaused, workers } = context
  const paused: readonly Blocker[] = isPaused === true ? [pauseBlocker(queue, context)] : []
  if (workers === null) return paused
  const takers = takersOf(queue, workers)
  if (takers.length === 0) return [...paused, noWorker(queue, type, workers)]
  return [...paused, ...handlerBlockers(type, takers)]
}

function noWorker(queue: string, type: string, workers: readonly WorkerInfo[]): Blocker {
  const last = workers.find(serves(queue))
  const able = workers.find((worker) => isTaking(worker) && worker.types.includes(type))
  const was =
    last === undefined
      ? ''
      : `; ${last.id} ${last.isAlive ? 'is stopping' : `was last heard of ${span(last.lastBeatMs)} ago`}`
  const elsewhere =
    able === undefined ? '' : `; ${able.id} has a handler for ${type}, but takes jobs of ${names(able.queues)}`
  const text = `no live worker takes jobs of queue ${queue}${was}${elsewhere}`
  return { kind: 'no_worker', queue, lane: queue, lastWorkerId: last?.id ?? null, text }
}

/** One worker with a handler is enough: the others are not given the job. */
function handlerBlockers(type: string, takers: readonly WorkerInfo[]): readonly Blocker[] {
  if (takers.some(mayHandle(type))) return []
  const types = [...new Set(takers.flatMap((worker) => worker.types))].sort()
  const text = `no live worker has a handler for ${type}; ${count(takers.length, 'worker')} of the queue ${takers.length === 1 ? 'has' : 'have'} ${names(types)}`
  return [{ kind: 'no_handler', type, workers: takers.length, types, text }]
}

function limitBlockers({ queue }: JobRecord, limits: QueueLimits | null): readonly Blocker[] {
  if (limits === null) return []
  const { maxInFlight, inFlight, rate, throttledInMs, maxPerKey, concurrencyKey, keyInFlight, holders } = limits
  const found: Blocker[] = []
  if (isGiven(maxInFlight) && isGiven(inFlight) && inFlight >= maxInFlight) {
    const text = `queue ${queue} runs at most ${maxInFlight} at once, and ${inFlight} ${inFlight === 1 ? 'runs' : 'run'}`
    found.push({ kind: 'limit', maxInFlight, inFlight, text })
  }
  if (isGiven(throttledInMs) && throttledInMs > 0) {
    const limit = isGiven(rate) ? `at most ${rate.limit} in ${span(rate.perMs)}` : 'a limited rate'
    const text = `queue ${queue} starts ${limit}; the next may start in ${span(throttledInMs)}`
    found.push({ kind: 'rate', throttledInMs, text })
  }
  if (isGiven(maxPerKey) && isGiven(concurrencyKey) && isGiven(keyInFlight) && keyInFlight >= maxPerKey) {
    const held = holders ?? []
    const by = held.length === 0 ? '' : `, held by ${names(held)}`
    const text = `key ${concurrencyKey} of queue ${queue} allows ${maxPerKey} at once, and ${keyInFlight} ${keyInFlight === 1 ? 'runs' : 'run'}${by}`
    found.push({ kind: 'key_limit', concurrencyKey, maxPerKey, keyInFlight, holders: held, text })
  }
  return found
}

function backlogBlockers({ queue, type }: JobRecord, { ahead, workers }: ExplainContext): readonly Blocker[] {
  const able = takersOf(queue, workers ?? []).filter(mayHandle(type))
  const slots = able.reduce((sum, { concurrency }) => sum + concurrency, 0)
  const isBusy = able.length > 0 && able.every(({ running, concurrency }) => running >= concurrency)
  const found: Blocker[] = []
  if (isBusy) {
    const text = `all ${count(slots, 'slot')} of ${count(able.length, 'live worker')} of the queue ${slots === 1 ? 'is' : 'are'} taken`
    found.push({ kind: 'busy', workers: able.length, slots, text })
  }
  if (ahead !== null && ahead.count > 0) {
    const isMore = ahead.count >= ahead.max
    const many = isMore ? `${ahead.max} or more jobs` : count(ahead.count, 'job')
    found.push({
      kind: 'behind',
      ahead: ahead.count,
      isMore,
      text: `${many} of the queue ${ahead.count === 1 ? 'is' : 'are'} ahead of it`,
    })
  }
  return found
}

function ownerBlockers(job: JobRecord, { nowMs, workers }: ExplainContext): readonly Blocker[] {
  const workerId = job.workerId ?? ''
  const owner = workers?.find(({ id }) => id === workerId)
  const expiredForMs = job.leaseExpiresAt === null ? 0 : nowMs - job.leaseExpiresAt
  const found: Blocker[] = []
  if (owner !== undefined && !owner.isAlive) {
    const then =
      expiredForMs > 0
        ? 'its lease has run out'
        : `its lease runs out in ${span(-expiredForMs)}, then ${job.cancelRequested ? 'the job is cancelled' : 'the job runs again'}`
    const text = `${workerId} was last heard of ${span(owner.lastBeatMs)} ago; ${then}`
    found.push({ kind: 'owner_silent', workerId, lastBeatMs: owner.lastBeatMs, text })
  }
  if (expiredForMs > UNREAPED_MS) {
    const text = `its lease ran out ${span(expiredForMs)} ago, and nobody has taken it back: workers do, and so does holdfast maintain`
    found.push({ kind: 'lease_expired', workerId, expiredForMs, text })
  }
  return found
}

function headBlockers({ head, nowMs }: ExplainContext): readonly Blocker[] {
  if (head === undefined) return []
  const { id: jobId, state } = head
  return [{ kind: 'behind_head', jobId, state, text: `it is behind ${jobId}, which ${whatOf(head, nowMs)}` }]
}

function whatOf({ state, runAt, workerId }: Head, nowMs: number): string {
  const inTime = span(Math.max(0, runAt - nowMs))
  if (state === 'running') return `runs on ${workerId ?? 'a worker'}`
  if (state === 'scheduled') return `is due in ${inTime}`
  if (state === 'retry_wait') return `runs again in ${inTime}`
  return state === 'waiting' ? 'waits for its parent' : 'is ready and has not started'
}

function parentBlocker(parents: readonly JobRelative[]): Blocker {
  const known = parents.map(({ id, state }) => `${id} (${state ?? 'not there'})`)
  const text = known.length === 0 ? 'it waits for its parent to complete' : `it waits for ${names(known)}`
  return { kind: 'waiting_for_parent', parents, text }
}

const isGiven = <T>(value: T | null | undefined): value is T => value !== null && value !== undefined

const count = (number: number, what: string): string => `${number} ${what}${number === 1 ? '' : 's'}`

/** The first few, and how many more there are. */
function names(all: readonly string[]): string {
  const listed = all.slice(0, NAMES_MAX).join(', ')
  return all.length > NAMES_MAX ? `${listed} and ${all.length - NAMES_MAX} more` : listed
}

/** A span as people say it; the same in all texts of an explanation. */
export function span(ms: number): string {
  if (ms < 99_950) return `${Math.round(ms / 100) / 10} s`
  if (ms < 5_970_000) return `${Math.round(ms / 60_000)} min`
  return ms < 172_800_000 ? `${Math.round(ms / 3_600_000)} h` : `${Math.round(ms / 86_400_000)} d`
}
