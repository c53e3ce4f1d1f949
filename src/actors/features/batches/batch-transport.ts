/** Carries out the `ctx` calls of a batch. It differs from the transport of a single job only in logs and progress. */

import { encodeValue } from '../../../backends/codec.ts'
import type { TimerHandle } from '../../../core/clock.ts'
import type { JobId, Payload } from '../../../core/job.ts'
import { loggedLine } from '../../../core/values/log-fields.ts'
import { progressBytesMax } from '../../../core/values/value-limits.ts'
import type { JobLogger } from '../../../definitions/job-context.ts'
import type { TakeRequest } from '../../../definitions/named-limit.ts'
import { storedLogLevel } from '../../attempt/attempt.ts'
import { type AttemptOwner, leaseLost } from '../../attempt/attempt-owner.ts'
import { InlineTransport } from '../../attempt/inline-transport.ts'
import { createJobLog } from '../../attempt/job-log.ts'
import { serializeLogLine } from '../../attempt/log-line.ts'
import { Checkpoints } from '../../attempt/steps/checkpoints.ts'
import { LimitTakes } from '../../attempt/steps/limit-takes.ts'

/** A report costs time for each job of the batch, so reports within this interval are merged. */
const PROGRESS_INTERVAL_MS = 250
const RESOLVED = Promise.resolve()

export class BatchTransport extends InlineTransport {
  #log: JobLogger | null = null
  #progress: Payload | null = null
  #progressTimer: TimerHandle = null
  #takes: LimitTakes | null = null

  constructor(
    private readonly batch: AttemptOwner,
    private readonly members: readonly { readonly owner: AttemptOwner }[],
  ) {
    super(batch)
  }

  override get log(): JobLogger {
    this.#log ??= this.#createLog()
    return this.#log
  }

  override progress(value: unknown): Promise<void> {
    const { env, job, isOver } = this.batch
    if (isOver) throw leaseLost(job, 'its batch has ended')
    this.#progress = encodeValue(value, 'progress', progressBytesMax(env.payloadBytesMax))
    if (this.#progressTimer !== null) return RESOLVED
    const stored = this.#report()
    this.#progressTimer = env.timers.set(() => this.flushProgress(), PROGRESS_INTERVAL_MS, true)
    return stored.then(() => undefined)
  }

  override take(requests: readonly TakeRequest[]): Promise<readonly number[]> {
    this.#takes ??= new LimitTakes(new Checkpoints(this.batch, (run) => this.batch.env.timers.defer(run)), null)
    return this.#takes.take(requests, null)
  }

  /** One job lends the slot of the whole batch. The wait extends the timeout of every job. */
  protected override send<T>(call: () => Promise<T>): Promise<T> {
    const transfers = this.members[0]?.owner.transfers
    if (transfers === undefined) return call()
    const sent = transfers.send(call, false)
    for (const { owner } of this.members) void owner.transfers?.waits.runDuring(sent)
    return sent
  }

  protected override isRunning(id: JobId): boolean {
    return this.members.some(({ owner }) => owner.job.id === id)
  }

  flushProgress(): void {
    this.batch.env.timers.clear(this.#progressTimer)
    this.#progressTimer = null
    if (this.#progress !== null) void this.#report()
  }

  /** Never rejects: a job whose lease is lost must not fail the other jobs. */
  #report(): Promise<unknown> {
    const progress = this.#progress as Payload
    this.#progress = null
    const report = async ({ env, job, updates }: AttemptOwner): Promise<void> => {
      const stored = updates.report(progress)
      env.onProgress(job, progress)
      await stored
    }
    const owners = this.members.map(({ owner }) => owner)
    this.batch.activity?.touch()
    return this.waitForStore(Promise.allSettled(owners.filter(canWrite).map(report)))
  }

  /** Storing every line with every job would cost the square of the batch size, so a line must name its job. */
  #createLog(): JobLogger {
    const { env, job } = this.batch
    const owners = new Map<unknown, AttemptOwner>(this.members.map(({ owner }) => [owner.job.id, owner]))
    const child = env.logger.child({ type: job.type, batch_size: owners.size, worker_id: env.workerId })
    return createJobLog(child, storedLogLevel(env), (level, first, second) => {
      const line = loggedLine(first, second)
      const { job_id: id, ...fields } = line.fields
      const owner = owners.get(id)
      if (owner === undefined || !canWrite(owner)) return
      const { attempt } = owner.job
      owner.updates.log(serializeLogLine({ at: env.clock.now(), level, attempt, fields, message: line.message }))
    })
  }
}

const canWrite = ({ isOver, abortedBy }: AttemptOwner): boolean => !isOver && abortedBy?.code !== 'LEASE_LOST'
