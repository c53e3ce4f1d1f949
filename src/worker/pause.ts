/** Pauses and resumes one worker. A paused worker claims nothing, but keeps its pools, heartbeats and maintenance. */
import { isAwaitedByHandler } from '../actors/attempt/result-waits.ts'
import type { Dispatcher } from '../actors/dispatch/dispatcher.ts'
import type { MemberRecord } from '../actors/kernel/membership.ts'
import type { WorkerService } from '../actors/worker-service.ts'

interface PauseHost {
  readonly dispatcher: Dispatcher
  readonly services: readonly WorkerService[]
  readonly heartbeatNow: () => void
}

export class Pause {
  /** Resolves when the jobs have finished or the pause has ended. Null unless the worker is paused. */
  #drained: Promise<void> | null = null

  constructor(
    private readonly host: PauseHost,
    startsPaused: boolean,
  ) {
    if (!startsPaused) return
    host.dispatcher.pause()
    this.#drained = Promise.resolve()
  }

  async begin(stopped: Promise<void>, waits: boolean): Promise<void> {
    const { dispatcher } = this.host
    const { inContext, timers } = dispatcher.options.env
    this.#drained ??= inContext(() => this.#drain())
    if (!waits) return
    const drained = this.#drained
    // The caller gets its promise first, so that it can await it.
    await new Promise<void>((resolve) => timers.defer(resolve))
    // A handler would wait for itself.
    if (!(await isAwaitedByHandler(dispatcher.leased))) await Promise.race([drained, stopped])
  }

  end(): void {
    if (this.#drained === null) return
    this.#drained = null
    this.host.dispatcher.resume()
    this.host.heartbeatNow()
  }

  memberFields(): Partial<MemberRecord> {
    return this.host.dispatcher.isPaused ? { isPaused: true, isStopping: true } : {}
  }

  async #drain(): Promise<void> {
    const { dispatcher } = this.host
    dispatcher.pause()
    this.#announce()
    await dispatcher.until(({ isQuiet, jobs }) => isQuiet || !jobs.isDraining)
    if (dispatcher.isPaused) this.#announce()
  }

  #announce(): void {
    for (const service of this.host.services) service.onLeaving?.()
    this.host.heartbeatNow()
  }
}
