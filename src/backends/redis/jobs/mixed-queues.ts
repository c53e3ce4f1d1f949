/**
 * Handles queues that are shared by workers with different handlers. A claim sends its job types only to queues in
 * which it recently met a job that it cannot handle, so other queues pay nothing for the filter. Such a job is
 * released, and the next claim parks it for workers that handle its type.
 */
import type { Clock } from '../../../core/clock.ts'
import type { Claim, ClaimedJob } from '../../protocol/index.ts'
import { typesIn } from '../../shared/claim-limits.ts'
import { BATCH, chunksOf, type RedisSession } from '../session.ts'
import { sendOtherAcks } from './ack.ts'

/** How long a queue counts as mixed, so that it is not rediscovered every time it drains. */
const MIXED_FOR_MS = 60_000

export class MixedQueues {
  private readonly markedAt = new Map<string, number>()

  constructor(private readonly clock: Clock) {}

  markMixed(queue: string): void {
    this.markedAt.set(queue, this.clock.monotonic())
  }

  /** Returns whether the claim must send its types to this queue. */
  isMixed({ types, omitsHandlers }: Claim, queue: string): boolean {
    if (omitsHandlers === true) return true
    const markedAt = types === undefined ? undefined : this.markedAt.get(queue)
    if (markedAt === undefined) return false
    if (this.clock.monotonic() - markedAt < MIXED_FOR_MS) return true
    this.markedAt.delete(queue)
    return false
  }

  /** The type arguments of `job_claim`. No arguments mean all types, so a claim for no types sends an empty name. */
  typesFor(claim: Claim, queue: string): readonly string[] {
    if (!this.isMixed(claim, queue)) return []
    const types = typesIn(claim, queue) ?? []
    return types.length === 0 ? [''] : types
  }
}

const typeSets = new WeakMap<readonly string[], ReadonlySet<string>>()

/** Returns the claimed jobs whose types the claim does not cover. */
export function unhandledIn(jobs: readonly ClaimedJob[], claim: Claim): readonly ClaimedJob[] {
  const { types } = claim
  if (types === undefined || jobs.length === 0) return []
  let handledTypes = typeSets.get(types)
  if (handledTypes === undefined) {
    handledTypes = new Set(types)
    typeSets.set(types, handledTypes)
  }
  return jobs.filter(({ queue, type }) => !handledTypes.has(type) && !typesIn(claim, queue)?.includes(type))
}

/** Releases jobs to their previous position, without using an attempt. */
export async function releaseJobs(session: RedisSession, queue: string, jobs: readonly ClaimedJob[]): Promise<void> {
  const release = { kind: 'release', durationMs: 0, retentionMs: null, started: false, isUnhandled: true } as const
  for (const chunk of chunksOf(jobs, BATCH.otherAcks)) {
    const acks = chunk.map(({ id, token }) => ({ ...release, id, token }))
    await sendOtherAcks(session, queue, acks)
  }
}

/** Refunds the rate limit tokens that a claim took for jobs that its worker has no handler for. */
export async function refundTokens(
  session: RedisSession,
  queue: string,
  jobs: readonly ClaimedJob[],
  claimedAt: number,
): Promise<void> {
  const idsInQueue = jobs.map(({ id }) => id.slice(queue.length + 1))
  await session.run('key_refund', queue, [claimedAt, ...idsInQueue])
}
