/**
 * Keeps a batch from starting after another process has paused its queue or one of its keys.
 *
 * A claim returns no paused jobs, but its jobs may then wait for up to an hour. The worker therefore asks the store
 * again before it starts a batch that has waited. One check is in flight at a time, and covers several ready batches.
 */

import type { ClaimedJob, Restrictions } from '../../../backends/protocol/index.ts'
import { warnOfError } from '../../../core/telemetry.ts'
import { groupBy } from '../../../core/values/chunks.ts'
import type { BackendActor } from '../../kernel/backend-actor.ts'
import type { BufferAccess } from './batch-buffer.ts'
import type { OpenBatch } from './open-batch.ts'

/** How long after a claim or a check a batch may start without another check. */
const VALID_MS = 100
/** A check covers one ready batch per slot, and at least this many, so that fast handlers share a round trip. */
const BATCHES_MIN = 32

export class PauseCheck {
  private isInFlight = false

  constructor(private readonly access: BufferAccess) {}

  /** Returns true if the next ready batch may start. Otherwise it starts a check, which ends with `onChange`. */
  allowsNext(now: number): boolean {
    const { buffer, concurrency } = this.access
    const [next] = buffer.ready
    if (next === undefined) return false
    // @guard waiting-batch-checks-pause
    if (now - next.unpausedAt <= VALID_MS) return true
    if (!this.isInFlight) void this.check(buffer.ready.slice(0, Math.max(BATCHES_MIN, concurrency())))
    return false
  }

  private async check(batches: readonly OpenBatch[]): Promise<void> {
    const { env, release, onChange } = this.access
    this.isInFlight = true
    try {
      const has = await readRestrictions(env.backend, batches)
      release(({ job }) => has(job, 'isPaused'))
      const now = env.clock.monotonic()
      for (const batch of batches) batch.unpausedAt = now
    } catch (error) {
      // The next claim checks the pause instead, so a check that always fails cannot block the jobs.
      const unchecked = new Set(batches.flatMap(({ actors }) => actors))
      release((actor) => unchecked.has(actor))
      warnOfError(env.warn, error, 'could not check whether a batch is paused; releasing its jobs')
    }
    this.isInFlight = false
    onChange()
  }
}

/** Returns true if the job's queue or key has the restriction. A queue or key that was not read has none. */
type RestrictionTest = (job: ClaimedJob, restriction: keyof Restrictions) => boolean

/** Reads the pauses and rate limits that apply to the jobs of waiting batches. Sends one message for each queue. */
export async function readRestrictions(backend: BackendActor, batches: readonly OpenBatch[]): Promise<RestrictionTest> {
  const jobs = batches.flatMap(({ actors }) => actors.map(({ job }) => job))
  const readQueue = async ([queue, ofQueue]: readonly [string, readonly ClaimedJob[]]) => {
    const keys = [...new Set(ofQueue.flatMap(({ concurrencyKey }) => concurrencyKey ?? []))]
    const reply = await backend.ask('queue.restrictions', { queue, keys })
    const byKey = new Map<string | undefined, Restrictions | undefined>(
      keys.map((key, index) => [key, reply.keys[index]]),
    )
    return [queue, { ofQueue: reply.queue, byKey }] as const
  }
  const byQueue = new Map(await Promise.all([...groupBy(jobs, ({ queue }) => queue)].map(readQueue)))
  return ({ queue, concurrencyKey }, restriction) => {
    const found = byQueue.get(queue)
    return found?.ofQueue[restriction] === true || found?.byKey.get(concurrencyKey)?.[restriction] === true
  }
}
