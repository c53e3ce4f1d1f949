/**
 * Queues that workers with different handlers share. A claim names its types to the store only where jobs for other workers were met of late:
 * elsewhere their types are seen here, as the jobs are read, and the queue pays nothing. What was met is given back and set aside by the next claim.
 */
import type { Clock } from '../../../core/clock.ts'
import type { Claim, ClaimedJob } from '../../protocol/index.ts'
import { BATCH, chunksOf, localId, type RedisSession } from '../session.ts'
import { otherArguments } from './ack.ts'

/** A queue that is emptied again and again is not to be met anew each time. */
const REMEMBERED_MS = 60_000

export class MixedQueues {
  private readonly clock: Clock
  private readonly metAt = new Map<string, number>()

  constructor(clock: Clock) {
    this.clock = clock
  }

  met(queue: string): void {
    this.metAt.set(queue, this.clock.monotonic())
  }

  /** Whether the claim must name its types there. */
  isMixed({ types }: Claim, queue: string): boolean {
    const at = types === undefined ? undefined : this.metAt.get(queue)
    if (at === undefined) return false
    if (this.clock.monotonic() - at < REMEMBERED_MS) return true
    this.metAt.delete(queue)
    return false
  }

  /** Arguments of `job_claim`; none stand for all types, so one that no job has for no type. */
  typesFor(claim: Claim, queue: string): readonly string[] {
    const { types = [] } = claim
    if (!this.isMixed(claim, queue)) return []
    return types.length === 0 ? [''] : types
  }
}

const setsOf = new WeakMap<readonly string[], ReadonlySet<string>>()

/** What of a grant is for other workers. */
export function strangeIn(jobs: readonly ClaimedJob[], { types }: Claim): readonly ClaimedJob[] {
  if (types === undefined || jobs.length === 0) return []
  let known = setsOf.get(types)
  if (known === undefined) {
    known = new Set(types)
    setsOf.set(types, known)
  }
  const { size } = known
  return size === 0 ? jobs : jobs.filter(({ type }) => !known.has(type))
}

/** Uncharged, and to its place. */
export async function giveBack(session: RedisSession, queue: string, jobs: readonly ClaimedJob[]): Promise<void> {
  for (const part of chunksOf(jobs, BATCH.otherAcks, () => 0)) {
    const args = part.flatMap(({ id, token }) =>
      otherArguments(
        { kind: 'release', id, token, durationMs: 0, keepMs: null, started: false },
        localId(id)?.local ?? '',
      ),
    )
    await session.end('job_ack_and_claim', queue, () => [-1, '', '', 0, 0, 0, 0, 0, part.length, ...args])
  }
}
