/**
 * XState calls a promise when its state is entered. Here a message can stop a promise that still waits for a slot. Its
 * task then runs anyway, from a copy of the state before that message, and the machine ignores its result.
 */
import type { Delivery } from '../../rules/entities/exchange.ts'
import type { Invocation, MachineState } from '../../rules/entities/machine-state.ts'
import { isTooLarge } from './state-size.ts'

const COPIES_MAX = 10

const invokes = ({ invocations }: MachineState, task: string | undefined): boolean =>
  invocations.some(({ name }) => name === task)

/** Returns the copy from which a stopped promise runs, or undefined for any other task. */
export const stoppedStateOf = ({ stopped }: MachineState, task: string | undefined): MachineState | undefined =>
  stopped?.find((copy) => invokes(copy, task))

/** Adds the copies that are still needed to `after`. `surplus` lists the promises for whose copy there is no room. */
export function withStoppedPromises(
  before: MachineState | null,
  after: MachineState,
  { waitingTasks = [], stoppedTasks = [], payloadBytesMax }: Delivery,
): { readonly state: MachineState; readonly surplus: readonly Invocation[] } {
  if (before === null || waitingTasks.length + stoppedTasks.length === 0) return { state: after, surplus: [] }
  const copyFor = (tasks: readonly string[], { stopped: _stopped, ...state }: MachineState): MachineState[] => {
    const invocations = state.invocations.filter(({ name }) => tasks.includes(name) && !invokes(after, name))
    return invocations.length === 0 ? [] : [{ ...state, invocations, steps: [], emitted: [] }]
  }
  const earlier = (before.stopped ?? []).flatMap((copy) => copyFor(stoppedTasks, copy))
  const [added] = copyFor(waitingTasks, before)
  if (added !== undefined && earlier.length < COPIES_MAX) {
    const state = { ...after, stopped: [...earlier, added] }
    // The copies must leave room for the context to grow.
    if (!isTooLarge(state, payloadBytesMax / 2)) return { state, surplus: [] }
  }
  return { state: earlier.length === 0 ? after : { ...after, stopped: earlier }, surplus: added?.invocations ?? [] }
}
