/**
 * Removes the jobs of an entity for `ref.delete({ erase: true })`. This runs while the erase message is the head of the
 * sequence, so every timer and task belongs to the state that is being deleted. The message completes afterwards, and a
 * job is removed only after the jobs that were found through it. The next attempt therefore continues after a crash.
 */

import type { FiredTrigger } from '../../actors/features/dependencies/triggers.ts'
import type { ErasingAttempt } from '../../actors/features/entities/entity-service.ts'
import { loadField } from '../../actors/kernel/blobs.ts'
import { readSteps } from '../../actors/kernel/store-reads.ts'
import { decodeValue } from '../../backends/codec.ts'
import type { ListQuery, StoredJob } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { requireReadable } from '../../backends/value/envelope.ts'
import { HoldfastError } from '../../core/errors.ts'
import { findDueHook } from '../../core/hooks.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import { type FailureHooks, type HookSettings, originOf } from '../../core/origin.ts'
import { needsRecord } from '../../core/trigger.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import type { HookInput } from '../../definitions/failure-hooks.ts'
import { ERASE_MESSAGE } from '../../rules/entities/header.ts'
import { headOf } from '../../rules/steps/checkpoint.ts'
import { type Group, storedCalls, subJobIds } from '../../rules/steps/sub-jobs.ts'
import type { Engine } from '../../worker/engine.ts'
import { eachJob, eachWithTriggers } from '../dependencies/relatives.ts'
import { listPages, UNFINISHED_STATES } from '../jobs/list-pages.ts'
import { attachedGroups } from '../subjobs/sub-job-tree.ts'

type Context = Pick<Engine, 'backend' | 'dependencyResolver' | 'cancelRunning' | 'onFinished'>

const BATCH_SIZE = 100
/** Splits the search of a large queue into short store calls. */
const SCAN_CALL_MS = 20
/** A cancelled job must stay until its sub-jobs have been found, even if retention would delete it at once. */
const CANCELLED_RETENTION_MS = 86_400_000

const waitsFor = (id: JobId): HoldfastError =>
  new HoldfastError(
    'INVALID_STATE',
    `the erasure of an entity waits for a failure hook, a sub-job or a job that has not read its reply (see job ${id}). Let that work finish, or cancel it`,
  )

export class Erasure {
  /** The types of the hook jobs that may have a copy of a message, by queue and type. */
  readonly #hookTypes = new Map<string, HookSettings>()

  constructor(
    private readonly context: Context,
    private readonly attempt: ErasingAttempt,
    private readonly key: string,
  ) {}

  /** Rejects if the message must run again later. */
  async run(hooks: FailureHooks | undefined): Promise<void> {
    this.#addHookTypes(hooks)
    let jobs = await this.#findOwnJobs(null)
    await this.#remove(await this.#findHookJobs())
    do {
      await this.#remove(jobs.finished)
      await this.#stop(jobs.unfinished)
      await this.#remove(jobs.unfinished)
      // A timer or a task may have sent its message in the meantime.
      await this.context.dependencyResolver.flush()
      jobs = await this.#findOwnJobs(UNFINISHED_STATES)
    } while (jobs.unfinished.length > 0)
  }

  #addHookTypes(hooks: FailureHooks = {}): void {
    for (const hook of Object.values(hooks) as HookSettings[]) this.#hookTypes.set(`${hook.queue}/${hook.type}`, hook)
  }

  #scan(query: Pick<ListQuery, 'queue' | 'type' | 'states' | 'metadataHint'>): AsyncGenerator<readonly StoredJob[]> {
    return listPages({ ...query, isOldestFirst: true, timeLimitMs: SCAN_CALL_MS }, this.context.backend)
  }

  async #findOwnJobs(states: ListQuery['states']): Promise<Record<'finished' | 'unfinished', JobId[]>> {
    const { id: eraseId, queue, type } = this.attempt.job
    const found = { finished: [] as JobId[], unfinished: [] as JobId[] }
    let isAfterErase = false
    for await (const page of this.#scan({ queue, type, states, metadataHint: JSON.stringify(this.key) }))
      for (const { id, state, sequence, metadata, startedAt } of page) {
        isAfterErase ||= id === eraseId
        const { entity, hooks } = originOf(metadata) ?? {}
        // An erase message has no data, and its sender may still be waiting for the result.
        if (entity?.key !== this.key || entity.message === ERASE_MESSAGE) continue
        const isFromOutside = sequence !== undefined && entity.timer === undefined && entity.task === undefined
        // A later message can have finished too, by a cancellation or its deadline, but it was never claimed.
        const isLater = !isTerminal(state) || (isAfterErase && startedAt === null)
        if (isFromOutside && isLater) continue
        this.#addHookTypes(hooks)
        found[isTerminal(state) ? 'finished' : 'unfinished'].push(id)
      }
    await this.#requireLease()
    return found
  }

  /** Once the lease is lost, later messages can run, and a scan could return their jobs. */
  async #requireLease(): Promise<void> {
    const { job, abortedBy } = this.attempt
    if (abortedBy !== null) throw abortedBy
    const { states } = await this.context.backend.ask('job.states', { ids: [job.id] })
    if (states[0] !== 'running') throw new HoldfastError('LEASE_LOST', 'the erase message is no longer running')
  }

  /** A hook job can outlive its message or be replayed. Only its input then names the entity. */
  async #findHookJobs(): Promise<readonly JobId[]> {
    const { job } = this.attempt
    const { backend } = this.context
    const sentAt = (await backend.ask('job.get', { ids: [job.id] })).jobs[0]?.createdAt ?? 0
    const found: JobId[] = []
    for (const { queue, type } of this.#hookTypes.values())
      for await (const page of this.#scan({ queue, type, states: null, metadataHint: `"${job.queue}/` })) {
        const ids = page.flatMap(({ id, metadata }) => {
          const sourceId = originOf(metadata)?.hookOf?.id
          return sourceId !== undefined && queueOf(sourceId) === job.queue ? [id] : []
        })
        for await (const hookJob of eachJob(ids, backend)) {
          const { id, payload } = await loadField(backend, hookJob, 'payload')
          requireReadable(payload)
          const input = decodeValue(payload) as HookInput | null | undefined
          if (input?.type !== job.type || input.entity?.key !== this.key) continue
          const [source] = (await backend.ask('job.get', { ids: [input.id] })).jobs
          if (!source || source.createdAt <= sentAt) found.push(id)
        }
      }
    await this.#requireLease()
    return found
  }

  /** Messages are removed without a cancellation, which would run their hook. Force fences a running timer or task. */
  async #stop(unfinishedIds: readonly JobId[]): Promise<void> {
    const { backend, cancelRunning } = this.context
    for (const ids of batchesOf(unfinishedIds, BATCH_SIZE)) {
      await backend.ask('job.remove', { ids, states: ['waiting'] })
      await backend.ask('job.cancel', { ids, force: true, retentionMs: CANCELLED_RETENTION_MS })
      for (const id of ids) cancelRunning(id)
    }
  }

  /** Removes finished jobs together with their hook jobs and attached sub-jobs. */
  async #remove(allIds: readonly JobId[]): Promise<void> {
    const { backend, dependencyResolver, onFinished } = this.context
    for (const batch of batchesOf(allIds, BATCH_SIZE)) {
      if (this.attempt.abortedBy !== null) throw this.attempt.abortedBy
      const ids: JobId[] = []
      const derivedIds: (readonly JobId[])[] = []
      const fired: FiredTrigger[] = []
      for await (const [job, triggers] of eachWithTriggers(batch, backend)) {
        const { id, state } = job
        if (this.#isOfAnotherEntity(job)) continue
        // A hook may undo a payment, so a backlog must not decide whether it runs.
        if (!isTerminal(state)) throw waitsFor(id)
        if (originOf(job.metadata)?.entity !== undefined)
          for (const group of attachedGroups('subjob', triggers)) await this.#requireReplyRead(group)
        const hook = findDueHook({ ...job, children: { ids: triggers } })
        ids.push(id)
        derivedIds.push(
          hook === null ? [] : [hook.id],
          ...attachedGroups('caller', triggers).map((group) => subJobIds(group)),
        )
        fired.push(...triggers.filter(needsRecord).map((child) => ({ parent: id, child, state })))
      }
      if (ids.length === 0) continue
      await dependencyResolver.runTriggers(fired)
      await this.#remove(derivedIds.flat())
      const { outcomes } = await backend.ask('job.remove', { ids })
      const pendingId = ids[outcomes.indexOf('pending')]
      if (pendingId !== undefined) throw waitsFor(pendingId)
      for (const id of ids) onFinished(id)
    }
  }

  /** Until the caller of `ctx.ask` has stored the reply, it would fail without the message, or send it again. */
  async #requireReplyRead({ caller, idPrefix }: Group): Promise<void> {
    const { backend } = this.context
    const { states } = await backend.ask('job.states', { ids: [caller] })
    if (isTerminal(states[0] ?? 'completed')) return
    const checkpoints = await readSteps(caller, backend)
    const call = storedCalls(caller, checkpoints).find(({ group }) => group.idPrefix === idPrefix)
    if (
      call !== undefined &&
      !checkpoints.map(headOf).some(({ name, outcome }) => name === call.name && outcome !== 'open')
    )
      throw waitsFor(caller)
  }

  #isOfAnotherEntity({ queue, type, metadata }: StoredJob): boolean {
    const key = originOf(metadata)?.entity?.key
    const { job } = this.attempt
    return key !== undefined && (key !== this.key || type !== job.type || queue !== job.queue)
  }
}
