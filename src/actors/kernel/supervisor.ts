/**
 * The supervisor starts its child actors in order and stops them in reverse order. It restarts an actor that throws. If
 * an actor throws too often within a minute, the supervisor escalates and the whole tree stops.
 */
import type { Clock } from '../../core/clock.ts'
import type { Logger } from '../../core/telemetry.ts'
import type { Actor } from './actor.ts'

const RESTARTS_MAX = 3
const WINDOW_MS = 60_000

type Child = Pick<Actor<never>, 'name' | 'start' | 'stop' | 'restart' | 'supervise'>

export interface SupervisorOptions {
  readonly clock: Clock
  readonly logger: Logger
  /** Called once, when a child exceeds the restart limit. */
  readonly onEscalate: (error: unknown) => void
}

export class Supervisor {
  private readonly children: Child[] = []
  private readonly failureTimes = new Map<string, number[]>()
  private isEscalated = false

  constructor(private readonly options: SupervisorOptions) {}

  /** Starts a child. If that fails, stops the children that were started earlier and rethrows the error. */
  async start(child: Child): Promise<void> {
    child.supervise((error) => this.onChildFailed(child, error))
    try {
      await child.start()
      this.children.push(child)
    } catch (error) {
      await this.stop()
      throw error
    }
  }

  async stop(): Promise<void> {
    for (let child = this.children.pop(); child !== undefined; child = this.children.pop()) await child.stop()
  }

  private onChildFailed(child: Child, error: unknown): void {
    const { name } = child
    const { clock, logger, onEscalate } = this.options
    const now = clock.monotonic()
    const recentFailures = (this.failureTimes.get(name) ?? []).filter((at) => now - at < WINDOW_MS)
    recentFailures.push(now)
    this.failureTimes.set(name, recentFailures)
    logger.error({ err: error, actor: name, failures: recentFailures.length }, 'an actor failed')
    if (recentFailures.length <= RESTARTS_MAX) {
      child.restart()
      return
    }
    if (this.isEscalated) return
    this.isEscalated = true
    onEscalate(error)
  }
}
