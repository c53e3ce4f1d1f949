/**
 * The way that a job went through `jobMachine`, as far as its record and attempts tell. Two things they do not: that a job was `scheduled` before it was
 * retried, since its time is then that of the retry, or after it had waited for others. Pure.
 */
import { type AttemptRecord, isTerminal, type JobRecord, type JobRelative, type JobState } from '../../../core/job.ts'
import { endedWith, isRetried, wasRetried } from '../../../explain/retried.ts'
import type { StepStanding } from '../../../explain/step-status.ts'
import type { Move } from '../../job-api.ts'

type Told = Pick<JobRecord, 'state' | 'createdAt' | 'runAt' | 'finishedAt' | 'lastFailure'>
type Step = readonly [from: JobState | null, to: JobState]

/** What ends a job before it is let go by its parents. */
const BY_PARENTS = new Set(['PARENT_FAILED', 'PARENT_LOST'])
/** A run that ends in a sleep, or in a wait for a signal. */
const SUSPENDED = ['queued', 'running', 'scheduled'] as const

export function wayOf(
  job: Told,
  attempts: readonly AttemptRecord[],
  parents: readonly JobRelative[] = [],
  { count, isLast }: Omit<StepStanding['suspended'], 'processingMs'> = { count: 0, isLast: false },
): readonly Move[] {
  const states: JobState[] = count === 0 ? beginning(job, attempts, parents) : parents.length > 0 ? ['waiting'] : []
  // Moves are only counted, so of its waits the last alone needs its true place.
  for (let left = count - Number(isLast); left > 0; left -= 1) states.push(...SUSPENDED)
  for (const [index, attempt] of attempts.entries()) {
    for (let omitted = attempt.omittedBefore ?? 0; omitted > 0; omitted -= 1)
      states.push('queued', 'running', 'retry_wait')
    states.push('queued', 'running')
    if (index < attempts.length - 1 || !endedWith(job, attempt)) states.push(...behind(attempt))
  }
  if (isLast) states.push(...SUSPENDED)
  const at = states.at(-1)
  const isInTime = job.finishedAt !== null && job.runAt <= job.finishedAt
  if (isTerminal(job.state) && isInTime && (at === 'scheduled' || at === 'retry_wait')) states.push('queued')
  return counted([...states, job.state])
}

function beginning(job: Told, attempts: readonly AttemptRecord[], parents: readonly JobRelative[]): JobState[] {
  if (parents.length > 0 || job.state === 'waiting') {
    const isHeld = attempts.length === 0 && (job.state === 'waiting' || endedHeld(job, parents))
    return isHeld ? ['waiting'] : ['waiting', job.state === 'scheduled' ? 'scheduled' : 'queued']
  }
  return job.runAt > job.createdAt && !wasRetried(job, attempts) ? ['scheduled'] : ['queued']
}

/** A job that is let go gets the time of that as its own. */
const endedHeld = ({ state, createdAt, runAt, lastFailure }: Told, parents: readonly JobRelative[]): boolean =>
  isTerminal(state) &&
  (runAt === createdAt ||
    BY_PARENTS.has(lastFailure?.code ?? '') ||
    parents.some((parent) => parent.state !== null && !isTerminal(parent.state)))

const behind = (attempt: AttemptRecord): readonly JobState[] => (isRetried(attempt) ? ['retry_wait'] : ['queued'])

/** States that follow themselves are one stay. */
function counted(states: readonly JobState[]): readonly Move[] {
  const moves = new Map<string, Move>()
  const steps = states.map((to, index): Step => [states[index - 1] ?? null, to]).filter(([from, to]) => from !== to)
  for (const [from, to] of steps) {
    const key = `${from} ${to}`
    moves.set(key, { from, to, times: (moves.get(key)?.times ?? 0) + 1 })
  }
  return [...moves.values()]
}
