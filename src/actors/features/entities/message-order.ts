/**
 * An entity handles its messages in the order of their times. Each message has one time: when it was sent, when its timer
 * was due, or when its promise would have settled had it started at once.
 *
 * Timers and results join the sequence late, so the head checks the record for earlier ones. It yields its place to
 * those that have joined, and waits for those that still may.
 */
import type { JobId } from '../../../core/job.ts'
import type { StoredTimer } from '../../../rules/entities/header.ts'
import { orderTimeOf, type Position, timersBefore } from '../../../rules/entities/timers.ts'
import type { LoadedMessage } from './commit.ts'
import type { PromiseRuns } from './promise-runs.ts'
import type { SequenceReader } from './sequence-reader.ts'
import { findTimerMessages } from './timer-messages.ts'

export interface Order {
  /** The waiting messages that come before the head, in order. */
  readonly earlier: readonly JobId[]
  /** The longest that the head must wait for a message that has not joined the sequence. It can be infinite. */
  readonly holdMs: number
  /** The earlier timers that turned out to be cancelled or dead-lettered. */
  readonly endedTimers: readonly StoredTimer[]
}

/** The store's limit for one yield. */
const EARLIER_MAX = 2_000

/** A head with no earlier timer in the record makes no store call. */
export async function readOrder(
  loaded: LoadedMessage,
  head: Position,
  promises: PromiseRuns,
  reader: SequenceReader,
): Promise<Order> {
  const timers = timersBefore(head, loaded.header.timers)
  const timerMessages = timers.length === 0 ? [] : await findTimerMessages(loaded, timers, promises.now, reader)
  if (timerMessages === null) return { earlier: [], holdMs: Number.POSITIVE_INFINITY, endedTimers: [] }
  const earlier = [
    ...promises.messagesBefore(head),
    ...timers.map((timer, index) => ({ id: timerMessages[index], time: orderTimeOf(timer) })),
  ].sort((left, right) => left.time - right.time)
  return {
    earlier: earlier.flatMap(({ id }) => id ?? []).slice(0, EARLIER_MAX),
    holdMs: promises.holdMs(head),
    endedTimers: timers.filter((_, index) => timerMessages[index] === null),
  }
}
