/** What a queue does in a few words, and how much somebody should look at it. Pure. */
import type { QueueRow } from '../api.ts'
import { age, count, rate, span } from './parts/format.ts'

export type QueueKind = 'paused' | 'no-worker' | 'crowded' | 'at-limit' | 'growing' | 'works' | 'idle'

export interface QueueState {
  readonly kind: QueueKind
  readonly level: 'bad' | 'warn' | 'good' | 'quiet'
  readonly text: string
}

/** Less than this a second is noise. */
const GROWTH_MIN = 0.05

export function queueState(queue: QueueRow, nowMs: number): QueueState {
  const { policy, counts, ready, workers, growth } = queue
  const waits = ready.count > 0
  const grows = growth !== null && growth > GROWTH_MIN
  if (policy.paused) {
    const since = policy.pause === undefined ? '' : ` for ${age(nowMs - policy.pause.since)}`
    return { kind: 'paused', level: waits ? 'bad' : 'warn', text: `paused${since}` }
  }
  if (waits && workers === 0) return { kind: 'no-worker', level: 'bad', text: 'no live worker' }
  if (waits && queue.isCrowdedOut) return { kind: 'crowded', level: 'warn', text: 'no free slot' }
  if (waits && policy.maxInFlight !== null && counts.running.count >= policy.maxInFlight)
    return { kind: 'at-limit', level: grows ? 'warn' : 'good', text: 'at its limit' }
  if (waits && grows) return { kind: 'growing', level: 'warn', text: `grows by ${rate(growth)} a second` }
  return waits || counts.running.count > 0 || (queue.perSecond ?? 0) > 0
    ? { kind: 'works', level: 'good', text: 'working' }
    : { kind: 'idle', level: 'quiet', text: 'idle' }
}

/** When nothing will be ready any more, as far as that can be told. */
export function doneIn(queue: QueueRow, { kind }: QueueState): string {
  if (queue.ready.count === 0) return '–'
  if (kind === 'paused' || kind === 'no-worker') return 'never'
  if (queue.doneInMs !== null) return queue.doneInMs < 1_000 ? 'at once' : span(queue.doneInMs)
  return queue.growth !== null && queue.growth > GROWTH_MIN ? 'grows' : 'not known'
}

/** Sentences for the page of a queue: what it does, why, and what helps. */
export function queueStory(queue: QueueRow, nowMs: number): string {
  const { policy, ready, oldestReadyMs } = queue
  const state = queueState(queue, nowMs)
  const oldest = oldestReadyMs === null ? '' : `, the oldest for ${span(oldestReadyMs)}`
  const waiting = ready.count === 0 ? 'Nothing waits.' : `${count(ready)} jobs are ready${oldest}.`
  switch (state.kind) {
    case 'paused': {
      const by = policy.pause?.by ? ` by ${policy.pause.by}` : ''
      const why = policy.pause?.reason ? `: “${policy.pause.reason}”` : ''
      return `It is ${state.text}${by}${why}. ${waiting} Nothing starts until somebody resumes it.`
    }
    case 'no-worker':
      return `No live worker takes its jobs. ${waiting} Start one that names this queue.`
    case 'crowded':
      return `Jobs of other queues hold all slots of its workers. ${waiting} More slots help, or workers for this queue alone.`
    case 'at-limit':
      return `As many jobs run as its limit of ${policy.maxInFlight} allows. ${waiting} A higher limit or faster jobs empty it sooner.`
    case 'growing':
      return `More comes than its workers get done: it ${state.text}. ${waiting} More workers or slots help.`
    case 'works':
      if (ready.count === 0) return 'Jobs start as they come, and none waits.'
      return queue.doneInMs === null ? waiting : `${waiting} At this pace they have started in ${span(queue.doneInMs)}.`
    case 'idle':
      return 'Nothing is ready and nothing runs.'
    default:
      return state.kind satisfies never
  }
}
