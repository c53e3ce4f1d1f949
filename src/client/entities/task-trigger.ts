/**
 * Sends an entity the failure of a task whose job was dead-lettered, cancelled or removed, or whose result message was
 * cancelled or removed. A repeated failure is harmless, because the entity handles only one result per task.
 */

import type { FiredTrigger, TriggerHandler } from '../../actors/features/dependencies/triggers.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { lacksCodecFor } from '../../actors/kernel/blobs.ts'
import { WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { isWrapped } from '../../backends/value/envelope.ts'
import { withHookTrigger } from '../../core/hooks.ts'
import type { Failure, JobDefinition, JobId } from '../../core/job.ts'
import { withOrigin } from '../../core/origin.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { addressed } from '../../definitions/entity.ts'
import { defineJob } from '../../definitions/job-definition.ts'
import { parseHeader } from '../../rules/entities/header.ts'
import { parseTaskTrigger, type TaskAddress } from '../../rules/entities/task.ts'
import { envelopeOf } from '../codec/stored-errors.ts'
import { type HookJobContext, toHookFailure } from '../hooks/hook-job.ts'
import { prepareJob } from '../jobs/enqueue.ts'

interface TaskTriggerContext extends HookJobContext {
  readonly backend: BackendActor
  /** Lets retention delete the jobs that have no other children or triggers. */
  readonly unpin: (ids: readonly JobId[]) => void
}

/** The batch is small because each failure reads a state. */
const BATCH_SIZE = 20

const REMOVED: Failure = { code: 'CANCELLED', message: 'the job was removed' }

export class TaskTrigger implements TriggerHandler {
  constructor(private readonly context: TaskTriggerContext) {}

  async fire(triggers: readonly FiredTrigger[]): Promise<readonly FiredTrigger[]> {
    const failed = triggers.filter(({ state }) => state !== 'completed')
    const postponed = new Set<FiredTrigger>()
    for (const batch of batchesOf(failed, BATCH_SIZE))
      await Promise.all(batch.map(async (trigger) => (await this.#report(trigger)) || postponed.add(trigger)))
    this.context.unpin(triggers.filter((trigger) => !postponed.has(trigger)).map(({ parent }) => parent))
    return [...postponed]
  }

  /** Returns false if the trigger must run again later. */
  async #report({ parent: id, child, state }: FiredTrigger): Promise<boolean> {
    const { backend, warn } = this.context
    const task = parseTaskTrigger(child)
    const { name, address } = task
    const queue = queueOf(id)
    const [record] = (await backend.ask('entity.get', { queries: [{ queue, name, key: address.key }] })).entities
    if (!record || !parseHeader(record.header).tasks?.some((listed) => listed.id === address.task?.id)) return true
    // The task's work has succeeded, so a failure would be untrue. The dead letter keeps the value for a replay.
    if (state === 'dlq' && id !== address.task?.id) {
      const text = `the result of a promise or an approval was dead-lettered, so its machine or chat may keep waiting. Fix the cause, and redrive the job`
      warn({ code: 'TASK_RESULT_DEAD', job_id: id, type: name, queue }, text)
      return true
    }
    // Only a process with the entity's codec can encrypt the message.
    if (lacksCodecFor(backend, record.state)) return false
    const [source = null] = (await backend.ask('job.get', { ids: [id], ...WITHOUT_VALUES })).jobs
    if (source !== null && isWrapped(envelopeOf(toHookFailure(source)))) return false
    const jobs = [this.#failureJob(id, task, source)]
    const [result] = (await backend.ask('job.enqueue', { jobs, whenFull: 'reserve' })).results
    return result?.outcome === 'created' || result?.outcome === 'deduplicated'
  }

  /** The worker applies the settings and the hooks of its own definition. */
  #failureJob(id: JobId, { name, address }: TaskAddress, source: StoredJob | null): JobDefinition {
    const job = prepareJob(
      addressed(defineJob(name, { queue: queueOf(id) }), address),
      { task: address.task?.name, failure: source === null ? REMOVED : toHookFailure(source) },
      { idempotencyKey: `$task/${id}` },
      { ...this.context.definition, middleware: [], payloadBytesMax: Number.MAX_SAFE_INTEGER },
    )
    if (source === null) return job
    const { concurrencyKey, traceId, metadata } = source
    // The source's metadata may name hooks. Its address may have the time of a result, which a failure must not take.
    return withHookTrigger({ ...job, concurrencyKey, traceId, metadata: withOrigin(metadata, { entity: address }) })
  }
}
