/**
 * Reads and maintains sequences, which run the jobs with one key one at a time, in order. `advance_sequences.lua`
 * explains how they are stored.
 */

import type { JobDefinition } from '../../../core/job.ts'
import { holdsSequence } from '../../../core/origin.ts'
import { SequenceHistory, SequenceHold } from '../../../lua/key-map/records.ts'
import { RECEIPT_RETENTION_MS, type SequenceQuery, type StoredSequence } from '../../protocol/index.ts'
import { listOf, numberOf, optionalNumber, optionalText, textOf } from '../reply.ts'
import { BATCH, type RedisSession, splitJobId } from '../session.ts'
import { rebuildHistory } from './history.ts'

/** Encodes `SequenceHold.argument_fields`. The argument is empty if both fields are. */
export function holdArgument({ queue, metadata, replayOf }: JobDefinition): string {
  const source = replayOf?.startsWith(`${queue}/`) ? replayOf.slice(queue.length + 1) : ''
  if (holdsSequence(metadata)) return `${SequenceHold.IF_DEAD} ${source}`
  return source === '' ? '' : ` ${source}`
}

export async function readSequence(session: RedisSession, query: SequenceQuery): Promise<StoredSequence> {
  const { queue, key, limit, id = '' } = query
  const job = splitJobId(id)
  const args = [key, limit, job?.queue === queue ? job.idInQueue : '']
  const [ids, length, position] = listOf(await session.run('sequence_read', queue, args))
  return {
    ids: listOf(ids).map((idInQueue) => `${queue}/${textOf(idInQueue)}`),
    length: numberOf(length),
    position: optionalNumber(position),
  }
}

/**
 * Repairs one page of sequences, and deletes old receipts (the records that identify a resent enqueue). Calls `onReady`
 * if that unblocked a job. Returns whether there may be more to do.
 */
export async function maintainSequences(
  session: RedisSession,
  queue: string,
  onReady: (queue: string) => void,
): Promise<boolean> {
  const reply = await session.run('sequence_maintain', queue, [BATCH.sequences, RECEIPT_RETENTION_MS])
  const [hasReleased, hasMore, statusReply] = listOf(reply)
  if (hasReleased === 1) onReady(queue)
  const status = optionalText(statusReply) ?? SequenceHistory.COMPLETE
  const isRebuilding = status !== SequenceHistory.COMPLETE && (await rebuildHistory(session, queue, status))
  return hasMore === 1 || isRebuilding
}
