/**
 * Reconstructs the `jobMachine` transitions of a job from its record, attempts and suspensions, for the lifecycle
 * diagram and the inspector. No store logs transitions, and a record has only its latest `runAt`. An earlier delay is
 * therefore unknown once a retry, a snooze or a suspension has replaced that time.
 */
import {
  type AttemptRecord,
  type Failure,
  isTerminal,
  type JobRecord,
  type JobRelative,
  type JobState,
} from '../../core/job.ts'
import { TRANSITIONS } from '../../core/job-machine.ts'
import type { JobEventType, MachineState } from '../../core/machine-shape.ts'
import { finishedWith, isRetried } from './retried.ts'

export interface JobHistory {
  /** Must be read before the other members. Runs that began later are ignored. */
  readonly job: Pick<JobRecord, 'state' | 'createdAt' | 'runAt' | 'finishedAt' | 'lastFailure'> &
    Partial<Pick<JobRecord, 'leaseEpoch' | 'startedAt' | 'sequence' | 'replayOf'>>
  readonly attempts: readonly AttemptRecord[]
  readonly parents: readonly JobRelative[]
  /** The lease epochs of the runs that ended in a suspension. Those runs are not among the attempts. */
  readonly suspensions: readonly number[]
}

/** A point in the life of a job. `epoch` and `attempt` belong to the latest run, and `failure` is the latest so far. */
export interface Position {
  readonly state: MachineState
  readonly epoch: number
  readonly attempt: number
  readonly failure: Failure | null
}

export interface Move extends Position {
  readonly from: MachineState
  readonly event: JobEventType
  readonly state: JobState
}

export const START: Position = { state: 'new', epoch: -1, attempt: 0, failure: null }

interface Run {
  readonly epoch: number
  /** Null if the job is still in this run, or has finished with it. */
  readonly end: JobEventType | null
  readonly record?: AttemptRecord
}

/** The failure codes of a job that finished while it was still waiting for its parents. */
const PARENT_FAILURE_CODES = new Set(['PARENT_FAILED', 'PARENT_LOST'])

/** Yields the transitions from `position` to the job's current state. Each is legal in the job machine. */
export function* movesOf(history: JobHistory, position: Position = START): Generator<Move> {
  const { job } = history
  const runs = runsOf(history)
  let at = position
  function take(event: JobEventType, changes: Partial<Position> = {}): Move {
    const move = { ...at, ...changes, from: at.state, event, state: TRANSITIONS[at.state][event] as JobState }
    at = move
    return move
  }
  const reach = (state: JobState, changes?: Partial<Position>): readonly Move[] =>
    shortestRoute(at.state, state).map((event) => take(event, changes))

  if (at.state === 'new') for (const state of initialStates(history, runs)) yield* reach(state)
  for (const [index, { epoch, end, record }] of runs.entries()) {
    if (epoch > position.epoch) {
      yield* reach('queued')
      yield take('claim', { epoch, attempt: record?.attempt ?? attemptAfter(runs[index - 1]?.record) })
    }
    if (end !== null && at.state === 'running' && at.epoch === epoch)
      yield take(end, { failure: record?.outcome === 'released' ? at.failure : (record?.failure ?? at.failure) })
  }
  // A delayed job that was due when it finished is shown as having passed through `queued`.
  const wasDue = job.finishedAt !== null && job.runAt <= job.finishedAt
  if (wasDue && (at.state === 'scheduled' || at.state === 'retry_wait')) yield take('due')
  yield* reach(job.state, { failure: job.lastFailure ?? at.failure })
}

/** A release uses no attempt, and a suspension resets the count. */
export const attemptAfter = (previous: AttemptRecord | undefined): number =>
  previous === undefined ? 1 : previous.attempt + Number(previous.outcome !== 'released')

function runsOf({ job, attempts: allAttempts, suspensions }: JobHistory): readonly Run[] {
  const latestEpoch = job.leaseEpoch ?? START.epoch
  const hasBegun = (epoch: number): boolean => isTerminal(job.state) || epoch <= latestEpoch
  const attempts = allAttempts.filter(({ leaseEpoch }) => hasBegun(leaseEpoch))
  const last = attempts.at(-1)
  const final = last !== undefined && isTerminal(job.state) && finishedWith(job, last) ? last : undefined
  // A snooze is stored like any other release, except that it moves `runAt`. A later retry moves that time again.
  const maySnooze =
    attempts.findLast((each) => each !== final && (isRetried(each) || each.outcome === 'released'))?.outcome ===
    'released'
  const endOf = (record: AttemptRecord): Run['end'] => {
    if (record === final) return null
    if (isRetried(record)) return 'retry'
    if (record.outcome === 'crashed') return 'expire'
    return maySnooze && record.failure === null && job.runAt > record.startedAt ? 'wait' : 'release'
  }
  const runs = [
    ...attempts.map((record): Run => ({ epoch: record.leaseEpoch, end: endOf(record), record })),
    ...suspensions.filter(hasBegun).map((epoch): Run => ({ epoch, end: 'wait' })),
  ].sort((a, b) => a.epoch - b.epoch)
  // Only the job's record shows a run that returned before its handler started, or that stored no checkpoint.
  if (final === undefined && latestEpoch > (runs.at(-1)?.epoch ?? START.epoch))
    runs.push({ epoch: latestEpoch, end: job.runAt > (job.startedAt ?? job.runAt) ? 'wait' : 'release' })
  return runs.map((run) => (job.state === 'running' && run === runs.at(-1) ? { ...run, end: null } : run))
}

/** Returns the states before the first run. */
function initialStates({ job, parents }: JobHistory, runs: readonly Run[]): readonly JobState[] {
  const hasRun = runs.length > 0
  const runsLater = job.runAt > job.createdAt
  if (!hasRun && job.state === 'waiting') return ['waiting']
  // The replay of a job with parents can be ready immediately.
  if (parents.length > 0 && (job.replayOf == null || runsLater || (isTerminal(job.state) && !hasRun))) {
    if (hasRun || !isTerminal(job.state) || finishedWhileBlocked(job, parents)) return ['waiting']
    return ['waiting', job.runAt > (job.finishedAt ?? job.runAt) ? 'scheduled' : 'queued']
  }
  const wasPostponed =
    runs.some(({ end }) => end === 'retry' || end === 'wait') || job.runAt > (runs[0]?.record?.startedAt ?? job.runAt)
  if (!runsLater || wasPostponed) return ['queued']
  // A sequence sets `runAt` when it releases a job. Afterwards, that cannot be distinguished from a delay.
  const isDelayed = job.state === 'scheduled' || job.runAt > (job.finishedAt ?? job.runAt)
  return job.sequence === undefined || isDelayed ? ['scheduled'] : ['waiting', 'queued']
}

/** Releasing a job sets its `runAt`, so `runAt === createdAt` means that its parents never released it. */
const finishedWhileBlocked = (job: JobHistory['job'], parents: readonly JobRelative[]): boolean =>
  job.runAt === job.createdAt ||
  PARENT_FAILURE_CODES.has(job.lastFailure?.code ?? '') ||
  parents.some(({ state }) => state !== null && !isTerminal(state))

function shortestRoute(from: MachineState, to: JobState): readonly JobEventType[] {
  const routes = new Map<MachineState, readonly JobEventType[]>([[from, []]])
  for (const [state, route] of routes) {
    if (state === to) return route
    for (const [event, next] of Object.entries(TRANSITIONS[state]))
      if (!routes.has(next)) routes.set(next, [...route, event as JobEventType])
  }
  return []
}
