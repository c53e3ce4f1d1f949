/**
 * Lets a worker without the schedules' lock step in when the holder does not fire a tick. The holder may be dead or
 * frozen, may not know of a new schedule yet, or may be unable to read one.
 */
import { delay, type TimerHandle } from '../../../core/clock.ts'
import type { ActorServices } from '../../kernel/backend-actor.ts'

/** The holder has this long to start firing, and the same time again to make progress. */
const GRACE_MS = 250
/** A slow store gives the holder more time, because further workers would only slow it down. */
const GRACE_ROUND_TRIPS = 5

interface TickWatchHooks {
  /** Returns a random addition to the grace period. */
  readonly spreadMs: () => number
  /** Called with the time until the next tick, if the holder is doing its work. */
  readonly onNext: (inMs: number) => void
  readonly onStalled: () => void
}

export class TickWatch {
  #timer: TimerHandle = null
  /** On the monotonic clock. */
  #checksAt = 0

  constructor(
    private readonly services: Pick<ActorServices, 'backend' | 'clock' | 'timers'>,
    private readonly hooks: TickWatchHooks,
  ) {}

  /** Checks the tick that is due in `inMs`, unless an earlier check is pending. */
  watch(inMs: number): void {
    const { clock, timers } = this.services
    const waitMs = inMs > 0 ? inMs + GRACE_MS : 0
    const checksAt = clock.monotonic() + waitMs
    if (this.#timer !== null && this.#checksAt <= checksAt) return
    this.stop()
    this.#checksAt = checksAt
    // The heartbeat already reports an unavailable store, and its next reply restarts the watch.
    this.#timer = timers.set(() => void this.#check().catch(() => {}), waitMs, true)
  }

  stop(): void {
    this.services.timers.clear(this.#timer)
    this.#timer = null
  }

  async #check(): Promise<void> {
    const { backend, clock, timers } = this.services
    this.#timer = null
    const readFirstDue = () => backend.ask('schedule.list', { due: true, after: null, limit: 1 })
    const dueAt = this.#checksAt
    let reply = await readFirstDue()
    const [first] = reply.schedules
    if (first !== undefined) {
      const roundTripMs = Math.max(0, clock.monotonic() - dueAt)
      await delay(GRACE_MS + GRACE_ROUND_TRIPS * roundTripMs + this.hooks.spreadMs(), timers, true)
      reply = await readFirstDue()
      if (reply.schedules[0]?.revision === first.revision) return this.hooks.onStalled()
    }
    if (reply.nextInMs !== null) this.hooks.onNext(reply.nextInMs)
  }
}
