/** Stores the number of ready jobs, so that a backlog has a history even if no dashboard was open. */
import { BACKLOG_RESOLUTIONS, type QueueBacklog } from '../../backends/protocol/index.ts'
import { backlogOf } from '../../backends/shared/due-counts.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { ActorServices, BackendActor } from '../kernel/backend-actor.ts'

const [{ everyMs, queuesMax }] = BACKLOG_RESOLUTIONS
/** A cap applies to every state, so a low one avoids scanning the delayed jobs of queues without a backlog. */
const QUICK_COUNT = 1_000
/** The queues that exceed the quick count share this cap, but each gets at least `perQueueMin`. */
const FULL_COUNT = { total: 2_000_000, perQueueMin: 10_000 } as const

/** Counts nothing if the current minute has a sample. Never rejects, because no job depends on the history. */
export async function sampleBacklog({ backend, warn }: Pick<ActorServices, 'backend' | 'warn'>): Promise<void> {
  try {
    const { samples } = await backend.ask('backlog.history', { everyMs, intervals: 1 })
    if (samples.length === 0) await backend.ask('backlog.record', { backlogs: await countBacklogs(backend) })
  } catch (error) {
    const { code } = error as HoldfastError
    if (code !== 'CLOSED') warn({ code }, 'could not record the number of ready jobs, so its chart may have a gap')
  }
}

async function countBacklogs(backend: BackendActor): Promise<readonly QueueBacklog[]> {
  const count = async (queues: readonly string[] | null, atMost: number): Promise<readonly QueueBacklog[]> =>
    (await backend.ask('queue.stats', { queues, atMost, withoutFinished: true })).queues.map((stats) =>
      backlogOf(stats, atMost),
    )
  const quick = await count(null, QUICK_COUNT)
  const large = quick.filter(({ isCapped }) => isCapped).map(({ queue }) => queue)
  const share = Math.max(FULL_COUNT.perQueueMin, Math.floor(FULL_COUNT.total / large.length))
  const recounted = large.length === 0 ? [] : await count(large, share)
  return [...quick.filter(({ isCapped }) => !isCapped), ...recounted]
    .filter(({ ready }) => ready > 0)
    .sort((a, b) => b.ready - a.ready)
    .slice(0, queuesMax)
}
