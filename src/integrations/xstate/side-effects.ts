/** Tracks the actions and the promises that one message starts. */
import type { AnyActorRef, InspectionEvent } from 'xstate'
import type { Delivery } from '../../rules/entities/exchange.ts'
import { callPromise, creationOptionsOf, isRunning, logicOf, onPromiseStart } from './internals.ts'
import { jobTypeOf } from './job-context.ts'
import { kindOf } from './structure.ts'

export class SideEffects {
  #hasAny = false
  /** The input of each new promise. XState deletes it from the snapshot of a stopped promise. */
  readonly #inputs = new Map<AnyActorRef, unknown>()

  inspect(event: InspectionEvent): void {
    const actor = event.actorRef as AnyActorRef
    if (event.type === '@xstate.action' && !event.action.type.startsWith('xstate.')) this.#hasAny = true
    if (event.type !== '@xstate.actor' || creationOptionsOf(actor).snapshot !== undefined) return
    if (kindOf(logicOf(actor)) !== 'promise') return
    onPromiseStart(actor, () => {
      this.#hasAny = true
      if (jobTypeOf(logicOf(actor)) === undefined) this.#inputs.set(actor, actor.getSnapshot().input)
    })
  }

  /**
   * Returns how much later than on the machine's clock the new timers are due. A delay after a side effect, such as the
   * backoff after a request, must really pass. Other timers catch up with the present.
   */
  lagMs({ now, sentAt, lagMs = 0 }: Pick<Delivery, 'now' | 'sentAt' | 'lagMs'>): number {
    return Math.max(0, this.#hasAny ? now - sentAt : Math.min(lagMs, now - sentAt))
  }

  /** A promise that one message starts and stops gets no task. As in XState, it is called, aborted and then ignored. */
  callStoppedPromises(): void {
    for (const [actor, input] of this.#inputs) if (!isRunning(actor)) callAndAbort(actor, input)
  }
}

export function callAndAbort(actor: AnyActorRef, input: unknown): void {
  const controller = new AbortController()
  const call = async (): Promise<unknown> => callPromise(actor, controller.signal, logicOf(actor), input)
  call().catch(() => undefined)
  controller.abort()
}
