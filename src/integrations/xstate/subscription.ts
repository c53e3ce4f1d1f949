/** Follows the stored states of one instance, for `subscribe`, `on` and `waitFor`. */
import type { Subscription } from 'xstate'
import type { InternalWatch } from '../../client/entities/state-watch.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import type { EmittedEvent, MachineState } from '../../rules/entities/machine-state.ts'

/** A subscription to a durable actor. */
export interface DurableSubscription extends Subscription {
  /** Resolves when the subscription has read the current state, or has ended. It sees the changes after that. */
  readonly ready: Promise<void>
}

/** `state` is undefined while the instance does not exist. The listener must check `isActive` after each `await`. */
export type StateListener = (
  state: MachineState | undefined,
  isActive: () => boolean,
  writtenBy?: JobId,
) => Promise<void>

/** An error of the watch or of the listener ends the subscription. */
export function follow(
  watch: InternalWatch,
  listener: StateListener,
  onError: (error: unknown) => void,
): DurableSubscription {
  let isActive = true
  const first = watch.next()
  const deliverAll = async (): Promise<void> => {
    for (let read = await first; read.done !== true; read = await watch.next())
      await listener(read.value as MachineState | undefined, () => isActive, watch.writtenBy)
  }
  const unsubscribe = (): void => {
    isActive = false
    void watch.return()
  }
  deliverAll().catch((error: unknown) => {
    const wasActive = isActive
    unsubscribe()
    if (wasActive) onError(error)
  })
  return { ready: Promise.allSettled([first]).then(() => undefined), unsubscribe }
}

/** Finds the events that an instance has emitted since the previous state. */
export class EmittedCursor {
  #isFirst = true
  #previous: Pick<MachineState, 'startedBy' | 'emitCount'> | undefined

  /** `onGap` is called if some of the events are no longer stored. */
  constructor(private readonly onGap: (error: HoldfastError) => void) {}

  advance(state: MachineState | undefined): readonly EmittedEvent[] {
    const previous = this.#isFirst ? state : this.#previous
    this.#isFirst = false
    this.#previous = state
    if (state === undefined) return []
    const count = state.emitCount - (previous?.startedBy === state.startedBy ? previous.emitCount : 0)
    const missed = count - state.emitted.length
    if (missed > 0) {
      const problem = `this listener fell behind and missed ${missed} emitted events. For events that must arrive, publish to a stream in an action`
      this.onGap(new HoldfastError('INVALID_STATE', problem, { details: { missed } }))
    }
    return count > 0 ? state.emitted.slice(-count) : []
  }
}
