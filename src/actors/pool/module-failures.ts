/**
 * Tracks the job types whose handler module failed to load even in a fresh thread or process. Such a type is neither
 * claimed nor started during a backoff that doubles with each failure. Its jobs wait in the store without using
 * attempts, and other types continue. Module hosts record the failures. The dispatcher reads them before each claim,
 * and `health()` reports them.
 */
import type { TimerHandle, Timers } from '../../core/clock.ts'
import type { Failure } from '../../core/job.ts'
import type { Handler } from '../../definitions/handler.ts'
import type { HandlerTable } from '../../definitions/handler-table.ts'

const BACKOFF_BASE_MS = 1_000
const BACKOFF_MAX_MS = 30_000

/** One type can have a different module in each queue, so both identify a failure. */
const keyOf = (type: string, module: URL): string => `${type}\n${module.href}`

interface ModuleUse {
  readonly job: { readonly type: string }
  readonly module: URL
}

interface Backoff {
  readonly type: string
  readonly failure: Failure
  readonly failures: number
  /** The backoff timer, or null once the type may be tried again. */
  timer: TimerHandle | null
}

export class ModuleFailures {
  private readonly backoffs = new Map<string, Backoff>()

  /** `onRetry` is called when the backoff of a type ends. */
  constructor(
    private readonly timers: Timers,
    private readonly onRetry: () => void,
  ) {}

  recordFailure({ job: { type }, module }: ModuleUse, failure: Failure): void {
    const previous = this.backoffs.get(keyOf(type, module))
    // Runs that were already in flight do not extend the backoff.
    if (previous !== undefined && previous.timer !== null) return
    const failures = (previous?.failures ?? 0) + 1
    const backoff: Backoff = { type, failure, failures, timer: null }
    const onBackoffElapsed = (): void => {
      backoff.timer = null
      this.onRetry()
    }
    const backoffMs = Math.min(BACKOFF_MAX_MS, BACKOFF_BASE_MS * 2 ** (failures - 1))
    backoff.timer = this.timers.set(onBackoffElapsed, backoffMs, true)
    this.backoffs.set(keyOf(type, module), backoff)
  }

  recordLoaded({ job, module }: ModuleUse): void {
    if (this.backoffs.size === 0) return
    const key = keyOf(job.type, module)
    this.timers.clear(this.backoffs.get(key)?.timer ?? null)
    this.backoffs.delete(key)
  }

  /** Returns the failure that currently blocks the type, or null if its jobs may start. */
  blockedBy(type: string, module: URL): Failure | null {
    if (this.backoffs.size === 0) return null
    const backoff = this.backoffs.get(keyOf(type, module))
    return backoff === undefined || backoff.timer === null ? null : backoff.failure
  }

  /** Returns true if all of these handlers are blocked. */
  blocksAll(handlers: HandlerTable): boolean {
    return this.backoffs.size > 0 && handlers.values().every((handler) => this.blocks(handler))
  }

  blocks(handler: Handler<unknown>): boolean {
    return handler.kind === 'thread' && this.blockedBy(handler.contract.type, handler.module) !== null
  }

  /** The last failure of each type. Each failure has a new entry. */
  get latest(): Iterable<Pick<Backoff, 'type' | 'failure'>> {
    return this.backoffs.values()
  }

  /** One message for each failed type. */
  get problems(): readonly string[] {
    return [...this.backoffs.values()].map(
      ({ type, failure }) => `jobs of type '${type}' are blocked: ${failure.message}`,
    )
  }

  stop(): void {
    for (const { timer } of this.backoffs.values()) this.timers.clear(timer)
    this.backoffs.clear()
  }
}
