/**
 * Passes triggers to the handler of their kind. A trigger is work that must follow a finished job, such as enqueuing
 * its failure hook. The store records it as a child of that job (see `core/trigger.ts`).
 */
import type { Dependency } from '../../../backends/protocol/index.ts'
import type { JobId, TerminalState } from '../../../core/job.ts'
import { type Warn, warnOfError } from '../../../core/telemetry.ts'
import { parseTrigger, type TriggerKind } from '../../../core/trigger.ts'
import { groupBy } from '../../../core/values/chunks.ts'

/** A trigger of a finished job. `parent` is the job, and `child` is the id of the trigger. */
export interface FiredTrigger extends Dependency {
  /** A job that was removed before it finished counts as cancelled. */
  readonly state: TerminalState
}

/** A trigger whose job is past its retention. */
export interface ExpiringTrigger extends Dependency {
  readonly finishedAgoMs: number
}

export interface TriggerHandler {
  /**
   * Runs the triggers, and returns those that must run again later. A trigger runs at least once, and may run in several
   * processes at the same time. This method must therefore be idempotent.
   */
  fire(triggers: readonly FiredTrigger[]): Promise<readonly FiredTrigger[]>
  /** Returns the triggers that still need the record of their job. Without this method, none does. */
  retain?(triggers: readonly ExpiringTrigger[]): Promise<readonly ExpiringTrigger[]>
  /**
   * A job can also wait for a trigger id as if it were a parent. Only the handler can release such a job, with
   * `dependency.notify`. This method is called when the job's poll is due.
   */
  poll?(waits: readonly { readonly parent: string; readonly child: JobId }[]): Promise<void>
}

export type TriggerHandlers = Readonly<Partial<Record<TriggerKind, TriggerHandler>>>

/** The methods never reject, so that a trigger that keeps failing cannot block other triggers or child jobs. */
export class Triggers {
  readonly #handlers: TriggerHandlers
  readonly #warn: Warn

  constructor(handlers: TriggerHandlers, warn: Warn) {
    this.#handlers = handlers
    this.#warn = warn
  }

  /** Returns the triggers that did not run. */
  fire(triggers: readonly FiredTrigger[]): Promise<readonly FiredTrigger[]> {
    return this.#dispatch(triggers, 'child', (handler, group) => handler.fire(group))
  }

  /** Returns the triggers that still need the record of their job. */
  retain(triggers: readonly ExpiringTrigger[]): Promise<readonly ExpiringTrigger[]> {
    return this.#dispatch(triggers, 'child', async (handler, group) => (await handler.retain?.(group)) ?? [])
  }

  async poll(waits: readonly Dependency[]): Promise<void> {
    await this.#dispatch(waits, 'parent', async (handler, group) => {
      await handler.poll?.(group)
      return []
    })
  }

  /** Returns the items that the handlers return, and all items whose handler failed or is unknown. */
  async #dispatch<Item extends Dependency>(
    items: readonly Item[],
    triggerField: keyof Dependency,
    call: (handler: TriggerHandler, group: readonly Item[]) => Promise<readonly Item[]>,
  ): Promise<readonly Item[]> {
    const groups = groupBy(items, (item) => parseTrigger(item[triggerField]).kind)
    const remaining: Item[] = []
    for (const [kind, group] of groups) {
      const handler = this.#handlers[kind as TriggerKind]
      try {
        remaining.push(...(handler === undefined ? group : await call(handler, group)))
      } catch (thrown) {
        warnOfError(this.#warn, thrown, 'could not process finished jobs; the reaper will retry', { trigger: kind })
        remaining.push(...group)
      }
    }
    return remaining
  }
}
