/** Operator requests: cancel, promote, remove, purge and health. */

import { HoldfastError } from '../../../core/errors.ts'
import type { JobId, JobState } from '../../../core/job.ts'
import { CancelCode, Flag, PromoteCode, RemoveCode, Source } from '../../../lua/key-map/codes.ts'
import type { CancelOutcome, PromoteOutcome, RemoveOutcome, Reply, Request, SharedReply } from '../../protocol/index.ts'
import { parsePurgeCursor, SET_BACK_MS, toPurgeCursor } from '../../shared/cursor.ts'
import { afterDeletion } from '../archive/buckets.ts'
import { missingRights } from '../connection/rights.ts'
import { registryKey } from '../key.ts'
import { KEYSPACE_VERSION } from '../keyspace.ts'
import type { QueueRegistry } from '../queue-registry.ts'
import { decodeLetter, hasMissing, hasReleased, listOf, numberOf, textOf } from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, moveBatches, type RedisSession, serverTimeMs } from '../session.ts'
import { WAITING_STATE_LETTERS } from './list-queue.ts'

const CANCEL_OUTCOMES: Readonly<Record<string, CancelOutcome | 'damaged'>> = {
  [CancelCode.CANCELLED]: 'cancelled',
  [CancelCode.RETAINED]: 'cancelled',
  [CancelCode.REQUESTED]: 'requested',
  [CancelCode.ALREADY_FINISHED]: 'already_terminal',
  [CancelCode.NOT_FOUND]: 'not_found',
  [CancelCode.CORRUPT]: 'damaged',
}
const PROMOTE_OUTCOMES: Readonly<Record<string, PromoteOutcome | 'damaged'>> = {
  [PromoteCode.PROMOTED]: 'promoted',
  [PromoteCode.INVALID_STATE]: 'invalid_state',
  [PromoteCode.NOT_FOUND]: 'not_found',
  [PromoteCode.CORRUPT]: 'damaged',
}
const FORCE_CANCEL_FAILURE = { code: 'CANCELLED', message: 'cancelled by force while it ran' }

export function unlessCorrupt<T extends string>(outcome: T | 'damaged', id: JobId): T {
  if (outcome !== 'damaged') return outcome as T
  throw new HoldfastError('STORE_CORRUPT', `The stored record of job ${id} is corrupt`, {
    details: { outcome: 'refused', id },
  })
}

/** Collects the damaged jobs of a shared request. In any other request, such a job fails the call. */
export class DamagedJobs {
  readonly #ids: JobId[] = []

  constructor(private readonly isShared = false) {}

  check<T extends string>(outcome: T | 'damaged', id: JobId): T | 'not_found' {
    if (outcome !== 'damaged' || !this.isShared) return unlessCorrupt(outcome, id)
    this.#ids.push(id)
    return 'not_found'
  }

  get reply(): SharedReply {
    return this.#ids.length === 0 ? {} : { skippedIds: this.#ids }
  }
}

/** Calls `onReady` if a cancellation freed a concurrency slot, topic partition or debounce key for another job. */
export async function cancel(
  session: RedisSession,
  { ids, force, retentionMs, dead, isShared }: Request<'job.cancel'>,
  onReady: (queue: string) => void,
): Promise<Reply<'job.cancel'>> {
  const outcomes: CancelOutcome[] = ids.map(() => 'not_found')
  // `1=CODE` makes `job_cancel.lua` dead-letter the jobs by force, with that error code.
  const mode = dead === undefined ? (force ? Flag.ON : Flag.OFF) : `1=${dead.code}`
  const cancelArguments = [mode, retentionMs ?? '', JSON.stringify(dead ?? FORCE_CANCEL_FAILURE)]
  const damaged = new DamagedJobs(isShared)
  let isRetainedByOwner = false
  for (const { queue, chunk, idsInQueue } of moveBatches(ids)) {
    const letters = textOf(
      await session.runOnJobs('job_cancel', queue, [...cancelArguments, ...idsInQueue], hasMissing),
    )
    const hasRetained = letters.includes(CancelCode.RETAINED)
    const hasCancelled = hasRetained || letters.includes(CancelCode.CANCELLED)
    isRetainedByOwner ||= hasRetained
    if (((force || session.isTopic(queue)) && hasCancelled) || hasReleased(letters)) onReady(queue)
    for (const [position, { item, index }] of chunk.entries())
      outcomes[index] = damaged.check(decodeLetter(CANCEL_OUTCOMES, letters[position]), item)
  }
  return {
    outcomes,
    ...damaged.reply,
    ...(isRetainedByOwner && { isRetainedByOwner }),
    ...session.dependencyQueues.takeFinished(),
  }
}

/** Calls `onReady` for each queue that now has a runnable job. */
export async function promote(
  session: RedisSession,
  { ids, keepsWaits, releasedBy, delayedBy, isShared }: Request<'job.promote'>,
  onReady: (queue: string) => void,
): Promise<Reply<'job.promote'>> {
  const outcomes: PromoteOutcome[] = ids.map(() => 'not_found')
  const damaged = new DamagedJobs(isShared)
  for (const { queue, chunk, idsInQueue } of moveBatches(ids)) {
    const jobs = releasedBy ? chunk.map(({ index }, at) => `${idsInQueue[at]}\n${releasedBy[index]}`) : idsInQueue
    const args = [
      ...(keepsWaits ? ['/keep-waits'] : []),
      ...(delayedBy === undefined ? [] : [`/${delayedBy}`]),
      ...jobs,
    ]
    const letters = textOf(await session.runOnJobs('job_promote', queue, args, hasMissing))
    if (letters.includes(PromoteCode.PROMOTED)) onReady(queue)
    for (const [position, { item, index }] of chunk.entries())
      outcomes[index] = damaged.check(decodeLetter(PROMOTE_OUTCOMES, letters[position]), item)
  }
  return { outcomes, ...damaged.reply }
}

export async function expire(
  session: RedisSession,
  { ids, state }: Request<'job.expire'>,
): Promise<Reply<'job.expire'>> {
  for (const { queue, idsInQueue } of moveBatches(ids))
    await session.runOnJobs('job_expire', queue, [state, ...idsInQueue], (reply) => numberOf(reply) === 0)
  return {}
}

export interface ControlContext {
  readonly session: RedisSession
  readonly registry: QueueRegistry
  readonly onReady: (queue: string) => void
}

export async function health(
  session: RedisSession,
  { rights = false, size = false }: Request<'store.health'>,
): Promise<Reply<'store.health'>> {
  const nowMs = await serverTimeMs(session)
  const { version, isCluster, maxmemoryPolicy, isAofEnabled, appendFsync, waitReplicas } = session.servers.facts()
  return {
    nowMs,
    details: {
      version,
      cluster: isCluster,
      maxmemoryPolicy,
      aof: isAofEnabled,
      appendFsync,
      waitReplicas,
      hints: session.servers.isWaiting,
      keyspace: KEYSPACE_VERSION,
      ...(rights ? await missingRights(session) : {}),
      // One node of a cluster holds only a part of the data.
      ...(size && !isCluster ? await usedMemory(session) : {}),
    },
  }
}

async function usedMemory({ servers, namespace }: RedisSession): Promise<{ readonly bytes?: number }> {
  const info = textOf(await servers.command('INFO', registryKey(namespace), ['memory']))
  const bytes = /^used_memory:(\d+)/m.exec(info)?.[1]
  return bytes === undefined ? {} : { bytes: Number(bytes) }
}

// Removes jobs that are not running: by id, or by purging the old jobs of a queue in batches.

const REMOVE_OUTCOMES: Readonly<Record<string, RemoveOutcome>> = {
  [RemoveCode.REMOVED]: 'removed',
  [RemoveCode.RUNNING]: 'running',
  [RemoveCode.TRIGGER_PENDING]: 'pending',
  [RemoveCode.NOT_FOUND]: 'not_found',
}

const lettersOf = (states: readonly JobState[]): string =>
  states.map((state) => WAITING_STATE_LETTERS[state] ?? '').join('')

/** Called after jobs were removed from a queue. `hasReleased` is true if that unblocked a waiting job. */
type OnRemoved = (queue: string, hasReleased: boolean) => void

/** Calls `onRemoved` for each queue, because a client may be waiting for one of the removed jobs. */
export async function remove(
  session: RedisSession,
  { ids, states }: Request<'job.remove'>,
  onRemoved: OnRemoved,
): Promise<Reply<'job.remove'>> {
  const outcomes: RemoveOutcome[] = ids.map(() => 'not_found')
  for (const { queue, items } of groupByQueue(ids, (id) => id)) {
    let isReleased = false
    for (const chunk of chunksOf(items, BATCH.moves)) {
      const args = [states === undefined ? '*' : lettersOf(states), ...chunk.map(({ idInQueue }) => idInQueue)]
      const letters = textOf(await session.runOnJobs('job_remove', queue, args, hasMissing))
      isReleased ||= hasReleased(letters)
      chunk.forEach(({ index }, position) => {
        outcomes[index] = decodeLetter(REMOVE_OUTCOMES, letters[position])
      })
    }
    onRemoved(queue, isReleased)
    await afterDeletion({ session, queue })
  }
  return { outcomes, ...session.dependencyQueues.takeFinished() }
}

/** The indexes that a purge scans, in order, with the job states in each. */
const SOURCES: readonly (readonly [letter: string, states: readonly JobState[]])[] = [
  [Source.FIFO, ['queued']],
  [Source.WAITING_INDEX, ['waiting', 'queued', 'scheduled', 'retry_wait']],
  [Source.COMPLETED, ['completed']],
  [Source.CANCELLED, ['cancelled']],
  [Source.DLQ, ['dlq']],
]

export async function purge(
  session: RedisSession,
  { queue, states, olderThanMs, limit, cursor }: Request<'queue.purge'>,
  onRemoved: OnRemoved,
): Promise<Reply<'queue.purge'>> {
  const { order, after } = parsePurgeCursor(cursor)
  const sources = SOURCES.filter(([, sourceStates]) => sourceStates.some((state) => states.includes(state)))
  const source = sources[order]?.[0]
  if (source === undefined) return { removed: 0, cursor: null }
  const maxJobs = Math.min(limit, source === Source.WAITING_INDEX ? BATCH.moves : BATCH.leases)
  const args = [source, after, maxJobs, olderThanMs, SET_BACK_MS, lettersOf(states)]
  const [removed, lastSequence, isReleased, pendingIds, subJobRows] = listOf(
    await session.runOnJobs('queue_purge', queue, args, (reply) => numberOf(listOf(reply)[0]) === 0),
  )
  if (numberOf(removed) > 0) {
    onRemoved(queue, isReleased === 1)
    await afterDeletion({ session, queue })
  }
  const next = textOf(lastSequence) === '' ? { order: order + 1, after: 0 } : { order, after: numberOf(lastSequence) }
  const pending = listOf(pendingIds).map((idInQueue) => `${queue}/${textOf(idInQueue)}`)
  const subJobs = listOf(subJobRows)
    .map(listOf)
    .map(([idInQueue, trigger]) => ({ id: `${queue}/${textOf(idInQueue)}`, trigger: textOf(trigger) }))
  return {
    removed: numberOf(removed),
    ...(pending.length > 0 && { pending }),
    ...(subJobs.length > 0 && { subJobs }),
    cursor: next.order < sources.length ? toPurgeCursor(next) : null,
    ...session.dependencyQueues.takeFinished(),
  }
}
