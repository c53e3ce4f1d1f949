/** Runs one bounded round of maintenance over all queues. */
import type { JobId } from '../../../core/job.ts'
import { DEFERRED_TYPES_MAX, type QueueType, type Reply, type Request } from '../../protocol/index.ts'
import { countsIn, deadRetentionIn } from '../../shared/retention.ts'
import { expireDeadlines } from '../jobs/ack.ts'
import type { ControlContext } from '../jobs/control.ts'
import { maintainKeys } from '../limits/maintain-keys.ts'
import { listOf, numberOf } from '../reply.ts'
import { maintainSequences } from '../sequences/sequences.ts'
import { BATCH, type RedisSession, serverTimeMs } from '../session.ts'
import { runCalls, type Trim } from './finished-jobs.ts'
import { maintainTypes } from './unknown-types.ts'

/** This many queues share their round trips, so that a distant server still answers within the call's deadline. */
const QUEUES_AT_ONCE = 16
/** The most jobs that `queue_maintain.lua` promotes from each of `scheduled` and `retrying`. */
const PROMOTED_MAX = 500

export async function maintain(
  context: ControlContext,
  request: Request<'store.maintain'>,
  trim: Trim,
): Promise<Reply<'store.maintain'>> {
  const { session, registry } = context
  if (request.isContinuation !== true) trim.restart()
  const round = new Round(context, request, trim)
  const { total, deadlinedIds, unknownTypeIds } = round
  const queues = await registry.listAvailable()
  const pending = [...queues]
  while (pending.length > 0) {
    const count = Math.min(pending.length, QUEUES_AT_ONCE, request.limit)
    const share = Math.floor((request.limit - total.pruned - total.outputsDropped) / count)
    if (!(share > 0)) break
    const batch = pending.splice(0, count)
    const removed = await Promise.all(batch.map((queue) => round.visit(queue, share)))
    // A queue that has used its share later gets the part of the limit that the other queues leave.
    pending.push(...batch.filter((_, index) => (removed[index] ?? 0) >= share))
  }
  const more = pending.length > 0 || round.unfinished.size > 0
  if (!more) await registry.dropUnused(await serverTimeMs(session))
  const deferred = queues.flatMap((queue) => round.deferred.get(queue) ?? [])
  return {
    ...total,
    deadlined: deadlinedIds.length,
    more,
    ...(deadlinedIds.length > 0 && { deadlinedIds: deadlinedIds.sort() }),
    ...(deferred.length > 0 && { deferred: deferred.slice(0, DEFERRED_TYPES_MAX) }),
    ...(unknownTypeIds.length > 0 && { unknownTypeIds }),
    ...session.dependencyQueues.takeFinished(),
  }
}

class Round {
  readonly total = { pruned: 0, outputsDropped: 0, promoted: 0 }
  readonly deadlinedIds: JobId[] = []
  readonly unknownTypeIds: JobId[] = []
  readonly deferred = new Map<string, readonly QueueType[]>()
  /** The queues that had more work after their latest visit. */
  readonly unfinished = new Set<string>()
  /** The queues whose scan for surplus jobs is unfinished. */
  readonly #scanning = new Set<string>()

  constructor(
    private readonly context: ControlContext,
    private readonly request: Request<'store.maintain'>,
    private readonly trim: Trim,
  ) {}

  /** Returns the number of jobs and outputs that it has removed, which is at most `limit`. */
  async visit(queue: string, limit: number): Promise<number> {
    const { request, total, unknownTypeIds } = this
    const { session, onReady } = this.context
    const { pruneUntil = Number.MAX_SAFE_INTEGER } = request
    const reply = await session.runFinishing('queue_maintain', queue, [Math.min(limit, BATCH.acks), pruneUntil])
    const [expired = 0, outputsDropped = 0, promoted = 0, ...flags] = listOf(reply).map(numberOf)
    const [hasMore, hasPassedDeadline, hasParked, isKeyed, hasReleasedFollowUp, hasSequences] = flags.map(
      (flag) => flag === 1,
    )
    if (promoted > 0 || hasReleasedFollowUp) onReady(queue)
    const surplus = await this.#removeSurplus(queue, limit - expired - outputsDropped)
    const pruned = expired + surplus.removed
    total.pruned += pruned
    total.outputsDropped += outputsDropped
    total.promoted += promoted
    let more = hasMore || promoted >= PROMOTED_MAX || surplus.more
    const overdue = hasPassedDeadline ? await expireDeadlines(session, queue, deadRetentionIn(request, queue)) : []
    this.deadlinedIds.push(...overdue)
    // Parked jobs wait for their concurrency key, or for a worker that has a handler for their type.
    const { types, dead } = hasParked
      ? await maintainTypes(session, queue, request, Math.max(0, request.limit - unknownTypeIds.length))
      : { types: [], dead: [] }
    this.deferred.set(queue, types)
    unknownTypeIds.push(...dead)
    more ||= Math.max(overdue.length, dead.length) >= BATCH.deadLetters
    if (isKeyed && (await maintainKeys(session, queue))) more = true
    if (hasSequences && (await maintainSequences(session, queue, onReady))) more = true
    // Dead-lettering a job can unblock the next job of its partition, or the follow-up with its debounce key.
    const hasDeadLettered = overdue.length + dead.length > 0
    if ((session.isTopic(queue) && (await repairTopic(session, queue))) || hasDeadLettered) onReady(queue)
    if (more) this.unfinished.add(queue)
    else this.unfinished.delete(queue)
    return pruned + outputsDropped
  }

  async #removeSurplus(queue: string, limit: number): Promise<{ readonly removed: number; readonly more: boolean }> {
    const { retentionCounts, pruneUntil = Number.MAX_SAFE_INTEGER } = this.request
    const counts = countsIn(retentionCounts, queue)
    // No scan starts while another is unfinished, which bounds the duration of a call and the memory of the scans.
    const mustWait = !this.#scanning.delete(queue) && this.#scanning.size > 0
    if (counts === null) return { removed: 0, more: false }
    if (mustWait) return { removed: 0, more: true }
    const surplus = await runCalls(this.trim.run(queue, counts, limit, pruneUntil))
    if (surplus.more) this.#scanning.add(queue)
    return surplus
  }
}

/** Returns true if a partition had lost its head and can now continue. */
const repairTopic = async (session: RedisSession, topic: string): Promise<boolean> =>
  numberOf(await session.run('topic_repair', topic, [BATCH.leases])) > 0
