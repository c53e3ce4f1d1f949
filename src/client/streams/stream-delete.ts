/**
 * Implements `hf.deleteStream()`. The stream's definition is deleted last, so a repeated call finds what an interrupted
 * call left behind.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { readHolder } from '../../actors/streams/holder.ts'
import type { Stream } from '../../backends/protocol/index.ts'
import { HoldfastError } from '../../core/errors.ts'
import { PRUNE_BATCH_SIZE, type StreamLog } from './stream-log.ts'

/** Returns false if the stream does not exist. */
export async function deleteStream(log: StreamLog, backend: BackendActor, force: boolean): Promise<boolean> {
  const described = await log.find()
  if (described === undefined) return false
  if (!force) refuseActiveConsumers(described)
  const { stream, groups } = described
  // Dropping the groups first stops their consumers.
  for (const { group } of groups) await backend.ask('stream.group', { stream, group, changes: [{ kind: 'drop' }] })
  for (let more = true; more; ) {
    await log.prune({ through: null, olderThanMs: null, events: 0, force: true })
    more = (await backend.ask('stream.delete', { stream, limit: PRUNE_BATCH_SIZE })).more
  }
  return true
}

function refuseActiveConsumers({ stream, groups }: Stream): void {
  for (const { group, positions } of groups) {
    const { consumer } = readHolder(positions.find(({ holder }) => holder !== null)?.holder ?? null)
    if (consumer === null) continue
    const problem = `cannot delete the stream ${stream}: consumer ${consumer} of the group ${group} is active. Stop the consumer, or pass force`
    throw new HoldfastError('INVALID_STATE', problem, { details: { stream, group, consumer } })
  }
}
