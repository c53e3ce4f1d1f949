/**
 * The supervisor starts its child actors in order and stops them in reverse order. It restarts an actor that throws. If
 * an actor throws too often within the policy's window, the supervisor escalates and the whole tree stops.
 */
import type { Clock } from '../../core/clock.ts'
import type { Logger } from '../../core/telemetry.ts'
import type { Actor } from './actor.ts'

export interface RestartPolicy {
  readonly restartsMax: number
  readonly windowMs: number
}

const RESTART_POLICY: RestartPolicy = { restartsMax: 3, windowMs: 60_000 }

type Child = Pick<Actor<never>, 'name' | 'start' | 'stop' | 'restart' | 'supervise'>

export interface SupervisorOptions {
  readonly clock: Clock
  readonly logger: Logger
  readonly policy?: RestartPolicy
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
    child.supervise((actor, error) => this.onChildFailed(child, actor.name, error))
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

  private onChildFailed(child: Child, name: string, error: unknown): void {
    const { clock, logger, policy = RESTART_POLICY, onEscalate } = this.options
    const now = clock.monotonic()
    const recentFailures = (this.failureTimes.get(name) ?? []).filter((at) => now - at < policy.windowMs)
    recentFailures.push(now)
    this.failureTimes.set(name, recentFailures)
    logger.error({ err: error, actor: name, failures: recentFailures.length }, 'an actor failed')
    if (recentFailures.length <= policy.restartsMax) {
      child.restart()
      return
    }
    if (this.isEscalated) return
    this.isEscalated = true
    onEscalate(error)
  }
}
