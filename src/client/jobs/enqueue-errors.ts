/** What a caller is told when a queue refuses jobs: because of its `enqueueRate`, or since a topic takes other jobs than a queue. */

import type { EnqueueResult } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'

export type AcceptedResult = Exclude<EnqueueResult, { readonly outcome: 'refused' | 'misplaced' }>

/** `isTopic`: an ordinary job was to go to a topic; else one with a key to a queue that is none. */
export const misplaced = (queue: string, isTopic: boolean): HoldfastError =>
  isTopic
    ? invalidArgument('queue', `${queue} is a topic: give the job topic and key, or a contract that has them`, {
        queue,
      })
    : invalidArgument(
        'topic',
        `nobody has registered the topic ${queue}: name it in connect(url, { topics: { '${queue}': { partitions: 8 } } })`,
        { queue },
      )

/** The answer, unless it is a refusal: then that is thrown. */
export function accepted(result: EnqueueResult): AcceptedResult {
  if (result.outcome !== 'created') requireAccepted([result])
  return result as AcceptedResult
}

/**
 * Throws ENQUEUE_RATE_EXCEEDED when one was refused, and INVALID_ARGUMENT when one was misplaced. Entries of a batch count one by one in their order, so those before are stored:
 * `details.stored` has their ids, with null for each that was refused.
 */
export function requireAccepted(results: readonly EnqueueResult[]): void {
  for (const result of results) if (result.outcome === 'misplaced') throw misplaced(queueOf(result.id), result.isTopic)
  const waits = results.filter((result) => result.outcome === 'refused')
  const [first] = waits
  if (first === undefined) return
  const queue = queueOf(first.id)
  const retryAfterMs = Math.max(...waits.map((wait) => wait.retryAfterMs))
  const problem = `queue ${queue} accepts no more jobs for ${retryAfterMs} ms: ${waits.length} of ${results.length} were refused`
  throw new HoldfastError('ENQUEUE_RATE_EXCEEDED', problem, {
    details: {
      queue,
      retryAfterMs,
      refused: waits.length,
      stored: results.map((result) => (result.outcome === 'refused' ? null : result.id)),
    },
  })
}
