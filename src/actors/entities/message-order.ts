/**
 * Keeps an entity's messages in time order. A timer's message and a promise's result join the end of the sequence when a
 * worker gets to them, so a backlog leaves them behind later messages. The head therefore checks the record for anything
 * earlier. It yields its place to earlier messages, and waits for those that have not joined yet.
 */
import { isTerminal, type JobId } from '../../core/job.ts'
import { DELETE_MESSAGE, ERASE_MESSAGE, IDLE_TIMER, type StoredTimer } from '../../entities/header.ts'
import { earliestTime } from '../../entities/machine-clock.ts'
import { isDueBefore, messageIdOf, orderTimeOf } from '../../entities/timers.ts'
import type { LoadedMessage, MessageTime } from './commit.ts'
import { PromiseRuns, type RunSources } from './promise-runs.ts'
import type { SequenceReader } from './sequence-reader.ts'

export interface Order extends MessageTime {
  /** The waiting messages that come before the head, in order. */
  readonly earlier: readonly JobId[]
  /** The longest that the head must wait for a message that has not joined the sequence. It can be infinite. */
  readonly holdMs: number
}

/** The store's limit for one yield. */
const EARLIER_MAX = 2_000

/** `timer` is the timer whose message the head is. A head with nothing earlier in the record makes no store call. */
export async function readOrder(
  loaded: LoadedMessage,
  timer: StoredTimer | undefined,
  now: number,
  sources: RunSources,
): Promise<Order> {
  const { job, address, header } = loaded
  const createdAt = address.sentAt ?? job.createdAt ?? now
  const isDeletion = [DELETE_MESSAGE, ERASE_MESSAGE, IDLE_TIMER].includes(address.message)
  const promises = new PromiseRuns(isDeletion ? [] : (header.tasks ?? []), now)
  if (header.tasks !== undefined) await promises.read(job, address.task?.id, sources)
  // An operator can run a timer early, which must not fire the other timers that are not due yet.
  const time = timer ? Math.min(orderTimeOf(timer), createdAt) : promises.timeOf({ id: job.id, address, createdAt })
  const isFromOutside = timer === undefined && address.run === undefined && address.sentByTask === undefined
  const position = timer === undefined ? -1 : header.timers.indexOf(timer)
  const dueTimers = header.timers.filter((other, index) => {
    // An entity with a waiting message is in use, however long it was idle before.
    if (other.hasEnded || other.name === IDLE_TIMER) return false
    if (isFromOutside) return isDueBefore(other, time)
    return orderTimeOf(other) < time || (orderTimeOf(other) === time && index < position)
  })
  const messageIds = dueTimers.length === 0 ? [] : await findTimerMessages(loaded, dueTimers, now, sources.reader)
  const earlier = [
    ...promises.messages.map((each) => ({ id: each.id, at: promises.timeOf(each) })).filter(({ at }) => at < time),
    ...dueTimers.map((each, index) => ({ id: messageIds?.[index], at: orderTimeOf(each) })),
  ].sort((left, right) => left.at - right.at)
  // A delayed event and a replayed timer continue a machine from the present.
  const isPresent =
    'machine' in loaded.entity && (timer ? job.id !== messageIdOf(timer) && !address.sentAt : address.isDelayed)
  return {
    sentAt: isPresent ? now : Math.max(address.tickAt ?? time, earliestTime(header.clock, isFromOutside)),
    isFromOutside,
    endedTimers: dueTimers.filter((_, index) => messageIds?.[index] === null),
    earlier: messageIds === null ? [] : earlier.flatMap(({ id }) => id ?? []).slice(0, EARLIER_MAX),
    holdMs: messageIds === null ? Number.POSITIVE_INFINITY : promises.holdMs(time, isFromOutside),
  }
}

/**
 * Returns the waiting message of each timer, or null for a timer that was cancelled, dead-lettered or postponed.
 * Returns null instead of the list until the delayed jobs of all timers have run.
 */
async function findTimerMessages(
  { job }: LoadedMessage,
  timers: readonly StoredTimer[],
  now: number,
  reader: SequenceReader,
): Promise<readonly (JobId | null)[] | null> {
  const delayed = timers.filter(({ isTick }) => !isTick)
  const delayedStates = await reader.states(
    job.queue,
    delayed.map(({ id }) => id),
  )
  const postponed = await findPostponed(
    delayed.filter((_, index) => delayedStates[index] === 'scheduled'),
    now,
    reader,
  )
  const unfinished = delayed.filter(
    ({ id }, index) => !isTerminal(delayedStates[index] ?? 'completed') && !postponed.has(id),
  )
  if (unfinished.length > 0) {
    // The timer of a machine that is catching up can be due on the machine's clock, and not yet on the store's.
    await reader.promote(
      unfinished.filter(({ dueAt, lagMs }) => lagMs !== undefined && dueAt > now).map(({ id }) => id),
    )
    return null
  }
  const states = await reader.states(job.queue, timers.map(messageIdOf))
  // A replay, and a message that a 0.7.0 worker has enqueued, have another id.
  const others = states.includes(null) ? await reader.waitingMessages(job) : []
  const otherIds = new Map(others.map(({ id, address }) => [address.timer?.id, id]))
  return timers.map((timer, index) =>
    states[index] === 'waiting' ? messageIdOf(timer) : (otherIds.get(timer.id) ?? null),
  )
}

/** An operator can give the job of a timer a later run time. No message waits for such a timer. */
async function findPostponed(timers: readonly StoredTimer[], now: number, reader: SequenceReader): Promise<Set<JobId>> {
  const dueTimes = new Map(timers.map(({ id, dueAt }) => [id, dueAt]))
  const postponed = new Set<JobId>()
  for await (const { id, runAt, leaseEpoch } of reader.jobs([...dueTimes.keys()]))
    if (leaseEpoch === null && runAt > Math.max(now, dueTimes.get(id) ?? now)) postponed.add(id)
  return postponed
}
