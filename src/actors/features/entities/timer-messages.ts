/** Finds the messages of due timers. A timer's message joins the sequence only when its delayed job has run. */
import { isTerminal, type JobId } from '../../../core/job.ts'
import type { StoredTimer } from '../../../rules/entities/header.ts'
import { messageIdOf } from '../../../rules/entities/timers.ts'
import type { LoadedMessage } from './commit.ts'
import type { SequenceReader } from './sequence-reader.ts'

/**
 * Returns the waiting message of each timer, or null for a timer that was cancelled, dead-lettered or postponed.
 * Returns null instead of the list until the delayed jobs of all timers have run.
 */
export async function findTimerMessages(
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
  // A waiting message can have another id, for example if it is a replay.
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
