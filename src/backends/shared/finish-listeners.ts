/**
 * Tracks this process's listeners for finished jobs, stream events and live output, and determines which of them a
 * message concerns. A listener is registered under a queue's name, or under a "hint": a name that stands for a stream
 * (`streamHint`), for the live output of a job (`outputHint`) or for its signals (`signalHint`).
 */

import {
  FEED,
  type MessageType,
  outputHint,
  type Reply,
  type Request,
  signalHint,
  streamHint,
} from '../protocol/index.ts'
import { queueOf } from './retention.ts'

export class FinishListeners {
  private readonly listenersByQueue = new Map<string, Set<() => void>>()

  /** True if any queue has a listener. */
  get isAwaited(): boolean {
    return this.listenersByQueue.size > 0
  }

  /** The queues that have a listener. */
  get awaited(): readonly string[] {
    return [...this.listenersByQueue.keys()]
  }

  /** Returns a function that removes the listener. */
  add(queue: string, listener: () => void): () => void {
    const listeners = this.listenersByQueue.get(queue) ?? new Set()
    this.listenersByQueue.set(queue, listeners.add(listener))
    return () => {
      listeners.delete(listener)
      if (listeners.size === 0 && this.listenersByQueue.get(queue) === listeners) this.listenersByQueue.delete(queue)
    }
  }

  /** Calls the listeners of these queues, or of all queues if `queues` is null. */
  notify(queues: Iterable<string> | null): void {
    for (const queue of queues ?? [...this.listenersByQueue.keys()])
      for (const listener of this.listenersByQueue.get(queue) ?? []) listener()
  }
}

const NONE: ReadonlySet<string> = new Set()
/** Feed consumers are woken through the same listeners as result waiters. */
const FEED_HINT = streamHint(FEED)

const hintsFor = (finishedIds: readonly string[]): ReadonlySet<string> =>
  finishedIds.length === 0 ? NONE : new Set(finishedIds.map(queueOf)).add(FEED_HINT)

/** Returns the queues and stream hints that a message may have affected. Null means any. */
export function queuesWithFinishedJobs(type: MessageType, request: object): ReadonlySet<string> | null {
  if (type === 'store.maintain') return null
  if (type === 'stream.publish') return new Set([streamHint((request as Request<typeof type>).stream)])
  if (type === 'queue.purge') return new Set([(request as Request<typeof type>).queue, FEED_HINT])
  if (type === 'job.ackAndClaim') return hintsFor((request as Request<typeof type>).acks.map(({ id }) => id))
  if (type === 'lease.reap') return hintsFor((request as Request<typeof type>).decisions.map(({ id }) => id))
  if (type === 'job.cancel' || type === 'job.remove') return hintsFor((request as Request<typeof type>).ids)
  if (type !== 'dependency.notify') return NONE
  return new Set((request as Request<typeof type>).notifications.map(({ child }) => queueOf(child))).add(FEED_HINT)
}

/** Returns the hints of the streams that a message may have written to. */
export function streamsWritten(type: MessageType, request: object): ReadonlySet<string> {
  const queues = queuesWithFinishedJobs(type, request)
  if (type === 'stream.publish' && queues !== null) return queues
  return queues === null || queues.has(FEED_HINT) ? new Set([FEED_HINT]) : NONE
}

/** Returns the hints of the jobs whose live output a message may have extended. */
export function outputsWritten(type: MessageType, request: object): readonly string[] {
  if (type === 'job.update')
    return (request as Request<'job.update'>).updates.flatMap(({ id, emitted }) => (emitted ? outputHint(id) : []))
  if (type !== 'job.ackAndClaim') return []
  return (request as Request<'job.ackAndClaim'>).acks.flatMap(({ id, update }) =>
    update?.emitted ? outputHint(id) : [],
  )
}

/** Returns the hints of the jobs that a message gave live output or a signal. A job that a signal woke needs no hint. */
export function jobHintsOf(type: MessageType, request: object, reply: unknown): readonly string[] {
  if (type !== 'job.signal') return outputsWritten(type, request)
  const { outcomes } = reply as Reply<typeof type>
  return (request as Request<typeof type>).signals.flatMap(({ id }, index) =>
    outcomes[index] === 'stored' ? signalHint(id) : [],
  )
}

/** Whether a cancellation affects a running job, whose worker must be notified. */
export function cancelsRunningJob({ force }: Request<'job.cancel'>, { outcomes }: Reply<'job.cancel'>): boolean {
  return outcomes.some((outcome) => outcome === 'requested' || (force && outcome === 'cancelled'))
}
