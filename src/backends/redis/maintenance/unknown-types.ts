/**
 * Maintenance for jobs that were deferred because the claiming worker had no handler for them. It lists their types,
 * and dead-letters jobs whose type has had no handler for too long.
 */
import type { JobId } from '../../../core/job.ts'
import { DEFERRED_TYPES_MAX, type QueueType, type Request } from '../../protocol/index.ts'
import { unknownTypeFailure } from '../../rules.ts'
import { deadRetentionIn } from '../../shared/retention.ts'
import { listOf, textOf } from '../reply.ts'
import { BATCH, type RedisSession } from '../session.ts'

export interface DeferredTypes {
  readonly types: readonly QueueType[]
  readonly dead: readonly JobId[]
}

/** Processes one queue. `left` is the number of jobs that this call may still dead-letter. */
export async function maintainTypes(
  session: RedisSession,
  queue: string,
  request: Request<'store.maintain'>,
  left: number,
): Promise<DeferredTypes> {
  const { known = [], unknown = [], gapMs = Number.MAX_SAFE_INTEGER, deadAfterMs = 0 } = request.types ?? {}
  const typesIn = (all: readonly QueueType[]): readonly string[] =>
    all.filter((each) => each.queue === queue).map(({ type }) => type)
  const knownHere = typesIn(known)
  const args = [
    ...[
      Math.min(left, BATCH.deadLetters),
      deadRetentionIn(request, queue) ?? '',
      DEFERRED_TYPES_MAX,
      gapMs,
      deadAfterMs,
    ],
    ...[knownHere.length, ...knownHere],
    ...typesIn(unknown).flatMap((type) => [type, JSON.stringify(unknownTypeFailure(type))]),
  ]
  const [types, dead] = listOf(await session.end('queue_types', queue, () => args)).map(listOf)
  return {
    types: (types ?? [])
      .map(textOf)
      .sort()
      .map((type) => ({ queue, type })),
    dead: (dead ?? []).map((id) => `${queue}/${textOf(id)}`),
  }
}
