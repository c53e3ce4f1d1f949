/** The time of the message at the head of a sequence: first to order it, and then for its handler. */

import type { StoredTask, StoredTimer } from '../../../rules/entities/header.ts'
import {
  afterPromise,
  afterTimer,
  type ClockReading,
  earliestTime,
  isRepeatedPromise,
  isTooFarBehind,
  LATE_MS,
} from '../../../rules/entities/machine-clock.ts'
import { isAwaited, messageIdOf, orderTimeOf, type Position } from '../../../rules/entities/timers.ts'
import type { LoadedMessage } from './commit.ts'
import type { PromiseRuns } from './promise-runs.ts'
import type { SequenceReader } from './sequence-reader.ts'

interface Reading extends ClockReading {
  /** See `Delivery`. */
  readonly lagMs: number
}

/** `timer` is the timer whose message this is. */
export function positionOf(loaded: LoadedMessage, timer: StoredTimer | undefined, promises: PromiseRuns): Position {
  const { job, address } = loaded
  const createdAt = address.sentAt ?? job.createdAt ?? promises.now
  if (timer !== undefined) {
    // An operator can run a timer early, which must not fire the other timers that are not due yet.
    const time = Math.min(orderTimeOf(timer), createdAt)
    return { time, timer, chain: 'machine' in loaded.entity ? afterTimer(timer) : {} }
  }
  const sender = promiseOf(loaded)
  if (sender === undefined) return { time: createdAt, chain: null }
  return { time: promises.timeOf({ id: job.id, address, createdAt }), chain: afterPromise(sender) }
}

/** Returns the promise whose result or event this is. A result without `run`, as of `fromJob`, counts as sent from outside. */
function promiseOf({ address: { run, task, sentByTask }, header }: LoadedMessage): StoredTask | undefined {
  return header.tasks?.find(({ id, isStopped }) => !isStopped && id === (run === undefined ? sentByTask : task?.id))
}

/** Call it when nothing comes before the message any more. */
export async function readClock(
  loaded: LoadedMessage,
  head: Position,
  now: number,
  reader: SequenceReader,
): Promise<Reading> {
  const { entity, job, address, header } = loaded
  const { time, timer, chain } = head
  const sentAt = Math.max(address.tickAt ?? time, earliestTime(header.clock))
  const reading = { sentAt, handledAt: now, chain, mustSkip: false, lagMs: 0 }
  if (!('machine' in entity)) return reading
  const isReplayedTimer = timer !== undefined && job.id !== messageIdOf(timer)
  if (isReplayedTimer && address.sentAt !== undefined) return reading
  if (isReplayedTimer || address.isDelayed) return { ...reading, sentAt: now }
  if (chain === null) return reading
  if (isTooFarBehind(header.clock)) return { ...reading, mustSkip: true, lagMs: now - sentAt }
  const lagMs = timer === undefined ? (job.createdAt ?? now) - sentAt : (timer.lagMs ?? 0)
  return { ...reading, lagMs, ...(await readSkip(loaded, head, now, reader)) }
}

/** Applies the rules of `machine-clock.ts` that depend on the waiting messages. */
async function readSkip(
  loaded: LoadedMessage,
  { time, timer, chain }: Position,
  now: number,
  reader: SequenceReader,
): Promise<Partial<Reading>> {
  const promise = promiseOf(loaded)
  if (promise === undefined ? now - time <= LATE_MS : !isRepeatedPromise(promise)) return {}
  if (promise?.chain?.skippedTo !== undefined) return { mustSkip: true }
  // A skip can reorder timers, which is not worth it until the chain is late by a whole delay.
  const keepsOrder = timer !== undefined && (timer.setAt === undefined || now - time < timer.dueAt - timer.setAt)
  const others = loaded.header.timers.filter((other) => other !== timer && isAwaited(other))
  if (others.some(({ dueAt }) => keepsOrder || dueAt < now)) return {}
  if (!(await reader.hasWaitingMessages(loaded.job))) return { mustSkip: true }
  if (timer === undefined || timer.dueAt - time <= LATE_MS || timer.dueAt > now) return {}
  if ((await reader.waitingMessages(loaded.job)).some(({ createdAt }) => createdAt < timer.dueAt)) return {}
  return { sentAt: timer.dueAt, lagMs: 0, chain: { ...chain, skippedTo: timer.dueAt } }
}
