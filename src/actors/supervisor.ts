/**
 * The supervisor starts its child actors in order and stops them in reverse order. It restarts an actor that throws. If
 * an actor throws too often within a minute, the supervisor escalates and the whole tree stops.
 */

import type { Clock } from '../core/clock.ts'
import { toFailure } from '../core/failure.ts'
import type { Logger } from '../core/telemetry.ts'
import type { FailureListener } from './kernel/actor.ts'

const RESTARTS_MAX = 3
const WINDOW_MS = 60_000

/** An `Actor`, or the pool, which has no mailbox and replaces its failed threads and processes itself. */
export interface Child {
  readonly name: string
  start(): Promise<void>
  stop(): Promise<void>
  /** Interrupts a `start` that can take long, and releases its resources. */
  cancelStart?(): Promise<void>
  supervise?(listener: FailureListener): void
  restart?(): void
}

export interface SupervisorOptions {
  readonly clock: Clock
  readonly logger: Logger
  /** Called once, when a child exceeds the restart limit. */
  readonly onEscalate: (error: unknown) => void
}

export class Supervisor {
  private children: Child[] = []
  private readonly failureTimes = new Map<string, number[]>()
  private starting: Child | null = null
  private isEscalated = false

  constructor(private readonly options: SupervisorOptions) {}

  /** Starts a child. If that fails, stops the children that were started earlier and rethrows the error. */
  async start(child: Child): Promise<void> {
    this.starting = child
    child.supervise?.((error) => this.onChildFailed(child, error))
    try {
      await child.start()
      this.starting = null
      this.children.push(child)
    } catch (error) {
      this.starting = null
      await this.stop()
      throw error
    }
  }

  /** A child stays listed until it has stopped, so that a concurrent call does not skip it. */
  async stop(): Promise<void> {
    if (this.starting !== null) await this.starting.cancelStart?.()
    for (let child = this.children.at(-1); child !== undefined; child = this.children.at(-1)) {
      await child.stop()
      this.children = this.children.filter((other) => other !== child)
    }
  }

  private onChildFailed(child: Child, error: unknown): void {
    const { name } = child
    const { clock, logger, onEscalate } = this.options
    const now = clock.monotonic()
    const recentFailures = (this.failureTimes.get(name) ?? []).filter((at) => now - at < WINDOW_MS)
    recentFailures.push(now)
    this.failureTimes.set(name, recentFailures)
    logger.error({ err: toFailure(error), actor: name, failures: recentFailures.length }, 'an actor failed')
    if (recentFailures.length <= RESTARTS_MAX) {
      child.restart?.()
      return
    }
    if (this.isEscalated) return
    this.isEscalated = true
    onEscalate(error)
  }
}
