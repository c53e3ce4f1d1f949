/**
 * Keeps a crash from dead-lettering last attempts that only wait for their batch.
 *
 * A store does not know whether a leased job has started, so the worker records it in the job's log. It writes one line
 * when a last attempt has to wait, and another before the batch starts. Other attempts get no lines.
 *
 * Invariant: a handler is never called while the waiting line is, or may become, the last line of the job's lease. If
 * such a lease expires, the reaper releases the job without using an attempt.
 */
import type { JobUpdate, LeaseRef } from '../../../backends/protocol/index.ts'
import { warnOfError } from '../../../core/telemetry.ts'
import { batchesOf } from '../../../core/values/chunks.ts'
import type { JobActor } from '../../attempt/job-actor.ts'
import { serializeLogLine } from '../../attempt/log-line.ts'
import { UPDATES_MAX } from '../../attempt/update-writer.ts'
import { WAITING } from '../../maintenance/waiting-leases.ts'
import type { BufferAccess } from './batch-buffer.ts'
import type { OpenBatch } from './open-batch.ts'

const STARTING = { fields: { code: 'BATCH_STARTING' }, message: 'the batch is starting' }

export class WaitingLog {
  private isWriting = false

  constructor(private readonly access: BufferAccess) {}

  /** Returns true if the next ready batch may start. Otherwise a write is in flight, which ends with `onChange`. */
  allowsNext(freeSlots: number): boolean {
    const [next] = this.access.buffer.ready
    // A steady supply of new jobs would otherwise keep the batch waiting for their lines.
    if (next?.isClearedToStart === true) return true
    this.update(freeSlots)
    return !this.isWriting
  }

  /** Logs which last attempts wait, and which of the waiting ones now have a slot. */
  update(freeSlots: number): void {
    const { buffer } = this.access
    if (this.isWriting || !buffer.hasLastAttempts) return
    const slots = Math.max(0, freeSlots)
    const starting = buffer.ready.slice(0, slots)
    const waiting = [...buffer.ready.slice(slots), ...buffer.opened].flatMap((batch) => batch.markWaiting())
    const resuming = starting.flatMap((batch) => [...batch.loggedAsWaiting])
    // @guard last-attempts-log-their-wait
    if (waiting.length + resuming.length > 0) void this.write(waiting, resuming, starting)
  }

  private async write(
    waiting: readonly JobActor[],
    resuming: readonly JobActor[],
    starting: readonly OpenBatch[],
  ): Promise<void> {
    const { env, release, onChange } = this.access
    this.isWriting = true
    const actors = [...waiting, ...resuming]
    const updates = actors.map((actor, index) => updateOf(actor, index < waiting.length ? WAITING : STARTING))
    const unconfirmed = new Set(actors)
    try {
      for (const batch of batchesOf(updates, UPDATES_MAX)) {
        const { ackResults } = await env.backend.ask('job.update', { updates: batch })
        for (const [index, actor] of actors.splice(0, batch.length).entries())
          if (ackResults[index] === 'applied') unconfirmed.delete(actor)
      }
    } catch (error) {
      warnOfError(env.warn, error, 'could not record whether a batch has started; releasing its last attempts')
    }
    if (unconfirmed.size > 0) release((actor) => unconfirmed.has(actor))
    for (const batch of starting) batch.clearToStart()
    this.isWriting = false
    onChange()
  }
}

function updateOf({ job, env, updates }: JobActor, line: typeof WAITING): LeaseRef & JobUpdate {
  const text = serializeLogLine({ at: env.clock.now(), level: 'debug', attempt: job.attempt, ...line })
  return {
    id: job.id,
    token: job.token,
    progress: null,
    lines: [{ number: updates.nextLineNumber(), text }],
    // The line is needed even if the application has turned stored logs off.
    maxLogLines: Math.max(1, env.updates.maxLogLines),
  }
}
