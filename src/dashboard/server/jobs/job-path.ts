/**
 * Reconstructs the `jobMachine` transitions of a job from its record and attempts. A record has only one `runAt`, so an
 * initial `scheduled` state cannot be recovered if the job was later retried or if it first waited for parents.
 */
import { type AttemptRecord, isTerminal, type JobRecord, type JobRelative, type JobState } from '../../../core/job.ts'
import { finishedWith, isRetried, wasRetried } from '../../../explain/retried.ts'
import type { StepStanding } from '../../../explain/step-status.ts'
import type { Transition } from '../../job-api.ts'

type JobFields = Pick<JobRecord, 'state' | 'createdAt' | 'runAt' | 'finishedAt' | 'lastFailure'>
type StatePair = readonly [from: JobState | null, to: JobState]

/** The failure codes of a job that finished while it was still waiting for its parents. */
const PARENT_FAILURE_CODES = new Set(['PARENT_FAILED', 'PARENT_LOST'])
/** The states of a run that ends in a sleep or in a wait for a signal. */
const SUSPENSION_STATES = ['queued', 'running', 'scheduled'] as const

/**
 * Returns each transition with the number of times that the job took it. In the last parameter, `count` is the number
 * of suspensions, and `isLast` is true if the latest run ended in one.
 */
export function transitionsOf(
  job: JobFields,
  attempts: readonly AttemptRecord[],
  parents: readonly JobRelative[] = [],
  { count, isLast }: Omit<StepStanding['suspended'], 'processingMs'> = { count: 0, isLast: false },
): readonly Transition[] {
  const statesBeforeSuspension: JobState[] = parents.length > 0 ? ['waiting'] : []
  const states = count === 0 ? initialStates(job, attempts, parents) : statesBeforeSuspension
  // Transitions are only counted, so only the last suspension has to be in the right position.
  for (let remaining = count - Number(isLast); remaining > 0; remaining -= 1) states.push(...SUSPENSION_STATES)
  for (const [index, attempt] of attempts.entries()) {
    for (let omitted = attempt.omittedBefore ?? 0; omitted > 0; omitted -= 1)
      states.push('queued', 'running', 'retry_wait')
    states.push('queued', 'running')
    if (index < attempts.length - 1 || !finishedWith(job, attempt)) states.push(...statesAfter(attempt))
  }
  if (isLast) states.push(...SUSPENSION_STATES)
  const lastState = states.at(-1)
  // A delayed job that was due when it finished is shown as having passed through `queued`.
  const wasDue = job.finishedAt !== null && job.runAt <= job.finishedAt
  if (isTerminal(job.state) && wasDue && (lastState === 'scheduled' || lastState === 'retry_wait'))
    states.push('queued')
  return countTransitions([...states, job.state])
}

function initialStates(
  job: JobFields,
  attempts: readonly AttemptRecord[],
  parents: readonly JobRelative[],
): JobState[] {
  if (parents.length > 0 || job.state === 'waiting') {
    const isBlocked = attempts.length === 0 && (job.state === 'waiting' || finishedWhileBlocked(job, parents))
    return isBlocked ? ['waiting'] : ['waiting', job.state === 'scheduled' ? 'scheduled' : 'queued']
  }
  return job.runAt > job.createdAt && !wasRetried(job, attempts) ? ['scheduled'] : ['queued']
}

/**
 * True if the job finished while it waited for its parents. Releasing a job sets its `runAt`, so `runAt === createdAt`
 * means that it was never released.
 */
const finishedWhileBlocked = (
  { state, createdAt, runAt, lastFailure }: JobFields,
  parents: readonly JobRelative[],
): boolean =>
  isTerminal(state) &&
  (runAt === createdAt ||
    PARENT_FAILURE_CODES.has(lastFailure?.code ?? '') ||
    parents.some((parent) => parent.state !== null && !isTerminal(parent.state)))

const statesAfter = (attempt: AttemptRecord): readonly JobState[] => (isRetried(attempt) ? ['retry_wait'] : ['queued'])

/** Counts the transitions between consecutive states, ignoring repeats of the same state. */
function countTransitions(states: readonly JobState[]): readonly Transition[] {
  const transitions = new Map<string, Transition>()
  const pairs = states
    .map((to, index): StatePair => [states[index - 1] ?? null, to])
    .filter(([from, to]) => from !== to)
  for (const [from, to] of pairs) {
    const key = `${from} ${to}`
    transitions.set(key, { from, to, times: (transitions.get(key)?.times ?? 0) + 1 })
  }
  return [...transitions.values()]
}
