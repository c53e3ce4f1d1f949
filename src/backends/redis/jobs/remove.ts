/** Removes jobs that are not running: by id, or by purging the old jobs of a queue in batches. */
import type { JobState } from '../../../core/job.ts'
import type { RemoveOutcome, Reply, Request } from '../../protocol/index.ts'
import { cursorAt, placeAt, SET_BACK_MS } from '../../shared/cursor.ts'
import { hasMissing, listOf, meaningOf, numberOf, textOf } from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, type RedisSession } from '../session.ts'

const REMOVED: Readonly<Record<string, RemoveOutcome>> = { m: 'removed', r: 'running', n: 'not_found' }

/** Calls `onEnded` for each queue, because a client may be waiting for one of the removed jobs. */
export async function remove(
  session: RedisSession,
  { ids }: Request<'job.remove'>,
  onEnded: (queue: string) => void,
): Promise<Reply<'job.remove'>> {
  const outcomes: RemoveOutcome[] = ids.map(() => 'not_found')
  for (const { queue, items } of groupByQueue(ids, (id) => id)) {
    for (const chunk of chunksOf(items, BATCH.moves, () => 0)) {
      const args = chunk.map(({ local }) => local)
      const letters = textOf(await session.runNamed('job_remove', queue, args, hasMissing))
      chunk.forEach(({ index }, place) => {
        outcomes[index] = meaningOf(REMOVED, letters[place])
      })
    }
    onEnded(queue)
  }
  return { outcomes }
}

/** The source letters of `job_list.lua`, and the states that each source holds. */
const SOURCES: readonly (readonly [letter: string, states: readonly JobState[]])[] = [
  ['f', ['queued']],
  ['a', ['waiting', 'queued', 'scheduled', 'retry_wait']],
  ['c', ['completed']],
  ['k', ['cancelled']],
  ['d', ['dlq']],
]
const LETTERS: Readonly<Partial<Record<JobState, string>>> = {
  waiting: 'h',
  queued: 'q',
  scheduled: 's',
  retry_wait: 'w',
}

export async function purge(
  session: RedisSession,
  { queue, states, olderThanMs, limit, cursor }: Request<'queue.purge'>,
  onEnded: (queue: string) => void,
): Promise<Reply<'queue.purge'>> {
  const { order, after } = placeAt(cursor)
  const sources = SOURCES.filter(([, there]) => there.some((state) => states.includes(state)))
  const source = sources[order]?.[0]
  if (source === undefined) return { removed: 0, cursor: null }
  const most = Math.min(limit, source === 'a' ? BATCH.moves : BATCH.leases)
  const letters = states.map((state) => LETTERS[state] ?? '').join('')
  const args = [source, after, most, olderThanMs, SET_BACK_MS, letters]
  const [removed, last] = listOf(
    await session.runNamed('queue_purge', queue, args, (reply) => numberOf(listOf(reply)[0]) === 0),
  )
  if (numberOf(removed) > 0) onEnded(queue)
  const next = textOf(last) === '' ? { order: order + 1, after: 0 } : { order, after: numberOf(last) }
  return { removed: numberOf(removed), cursor: next.order < sources.length ? cursorAt(next) : null }
}
