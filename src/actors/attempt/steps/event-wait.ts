/**
 * The worker's side of `ctx.waitForEvent`. An event reaches a subscribed job as a signal. The wait also reads the event
 * itself when it opens and when it expires, because the event may precede the subscription, and the signal may be late.
 */
import type { StoredSignal } from '../../../backends/protocol/index.ts'
import type { JobId } from '../../../core/job.ts'
import { RECEIPTS_HEAD } from '../../../rules/steps/checkpoint.ts'
import type { Checkpoints } from './checkpoints.ts'
import type { EventService } from './event-service.ts'

/** Stored signals are numbered from 1. */
export const UNSTORED_SIGNAL = 0

export class EventWait {
  /** The event, if this run has read it and it was sent in time. */
  found: StoredSignal | null = null

  /** `until` is the expiry of the wait on the store's clock. */
  constructor(
    private readonly checkpoints: Checkpoints,
    private readonly signal: string,
    private readonly until: number,
  ) {}

  async subscribe(): Promise<void> {
    const { checkpoints, signal, until } = this
    if (checkpoints.findSignal(signal, until) !== null) return
    await this.refresh()
    if (this.found !== null || checkpoints.time.seenMs >= until) return
    checkpoints.requireActive()
    const id: JobId = checkpoints.owner.job.id
    await checkpoints.retryWhileUnavailable(() => this.#events.subscribe({ id, signal, until }))
    // A sender reads the subscriptions after it has stored the event, so one of the two sees the other.
    await this.refresh()
  }

  async refresh(): Promise<void> {
    const event = await this.checkpoints.retryWhileUnavailable(() => this.#events.read(this.signal))
    if (event !== null && event.at <= this.until) this.found = { ...event, name: this.signal, number: UNSTORED_SIGNAL }
  }

  get #events(): EventService {
    return this.checkpoints.owner.env.eventService
  }
}

/** Consumes the signal of a wait that has ended without it, so that it does not count against the job's limit. */
export function discardLateEvent(checkpoints: Checkpoints, name: string): void {
  const signal = checkpoints.findSignal(name)
  if (signal !== null) void checkpoints.writeBookkeeping(RECEIPTS_HEAD, '[]', signal.number)
}
