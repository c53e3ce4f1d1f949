/** Reads the times of a queue's finished jobs, and deletes the jobs that exceed a retention count. */

import { Key } from '../../../lua/key-map/keys.ts'
import { FINISHED_PAGE_SIZE, type FinishedPage, type Request } from '../../protocol/index.ts'
import { SET_BACK_MS } from '../../shared/cursor.ts'
import { RetentionByCount } from '../../shared/retention-by-count.ts'
import { listOf, numberOf, optionalNumber } from '../reply.ts'
import { BATCH, type RedisSession } from '../session.ts'

export async function readFinished(
  session: RedisSession,
  { queue, state, after }: Request<'queue.finished'>,
): Promise<FinishedPage> {
  const args = [state, after ?? -1, FINISHED_PAGE_SIZE]
  const reply = await session.runOnJobs('queue_finished', queue, args, (each) => listOf(listOf(each)[2]).length === 0)
  const [now, enqueuedUntil, rows] = listOf(reply)
  const jobs = listOf(rows)
    .map(listOf)
    .map(([seq, finishedAt, expiresAt, isPinned]) => ({
      seq: numberOf(seq),
      finishedAt: numberOf(finishedAt),
      expiresAt: optionalNumber(expiresAt),
      isPinned: isPinned === 1,
    }))
  const next = jobs[FINISHED_PAGE_SIZE - 1]?.seq ?? null
  return { jobs, next, enqueuedUntil: numberOf(enqueuedUntil), nowMs: numberOf(now) }
}

/** A generator that yields promises, and receives their values. */
type Calls<T> = Generator<Promise<unknown>, T, unknown>

function* resultOf<T>(call: Promise<T>): Calls<T> {
  return (yield call) as T
}

export async function runCalls<T>(calls: Calls<T>): Promise<T> {
  let step = calls.next()
  while (step.done !== true) step = calls.next(await step.value)
  return step.value
}

export type Trim = RetentionByCount<Promise<unknown>, unknown>

export const createTrim = (session: RedisSession): Trim =>
  new RetentionByCount<Promise<unknown>, unknown>({
    *boundary({ queue, state, count }) {
      const key = session.keys(queue).key(Key[state])
      const reply = yield* resultOf(session.servers.command('ZRANGE', key, [key, -count - 1, -count - 1, 'WITHSCORES']))
      return optionalNumber(listOf(reply)[1])
    },
    page: (rule, after) => resultOf(readFinished(session, { ...rule, after })),
    *remove({ queue, state }, { after, last, cutoff }, limit, types = []) {
      const args = [state, after, last, cutoff.at, cutoff.seq, SET_BACK_MS, Math.min(limit, BATCH.acks), ...types]
      const [removed, next] = listOf(yield* resultOf(session.runFinishing('queue_trim', queue, args)))
      return { removed: numberOf(removed), after: optionalNumber(next) }
    },
  })
