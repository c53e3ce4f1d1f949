/**
 * An idempotency key is scoped to the entity, so it also drops a message of another type. The sender of that message
 * must not mistake the first message's reply for its own.
 */
import type { ActorServices, BackendActor } from '../../actors/kernel/backend-actor.ts'
import { invalidArgument } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import { show } from '../../core/options/config.ts'
import { originOf } from '../../core/origin.ts'
import type { JobHandle } from '../jobs/job-handle.ts'

/** Describes the conflict with the job that holds the key. Null means none, and undefined that the job is not visible. */
export async function readKeyConflict(
  id: JobId,
  type: string,
  backend: BackendActor,
): Promise<string | null | undefined> {
  const [holder] = (await backend.ask('job.get', { ids: [id] })).jobs
  if (!holder) return undefined
  const holderType = originOf(holder.metadata)?.entity?.message ?? type
  if (holderType === type) return null
  return `the message ${show(type)} was dropped, because the message ${show(holderType)} of the same entity has its idempotency key. Include the message type in the key`
}

/** Warns about a conflict, and makes `result()` reject. Changes the deduplicated handle at once. Never rejects. */
export async function checkKeyConflict(
  handle: JobHandle,
  type: string,
  { backend, warn }: Pick<ActorServices, 'backend' | 'warn'>,
): Promise<void> {
  let conflict: string | null | undefined
  const check = async (): Promise<void> => {
    if (conflict === undefined) {
      conflict = await readKeyConflict(handle.id, type, backend)
      if (conflict) warn({ code: 'MESSAGE_KEY_REUSED', job_id: handle.id }, conflict)
    }
    if (conflict) throw invalidArgument('idempotencyKey', conflict, { jobId: handle.id })
  }
  const firstCheck = check().catch(() => undefined)
  const readReply = handle.result.bind(handle)
  const result: JobHandle['result'] = async (options) => {
    await firstCheck
    await check()
    // A message from an open transaction becomes visible only during the wait.
    return readReply(options).finally(check)
  }
  Object.defineProperty(handle, 'result', { value: result, configurable: true, writable: true })
  await firstCheck
}
