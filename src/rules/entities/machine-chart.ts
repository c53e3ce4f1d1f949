/** The structure of a machine as plain data. Workers publish it, so that the dashboard needs no application code. */

export interface ChartTransition {
  /** The event descriptor, as in `MachineStep`. */
  readonly on: string
  /** The delay of an `after` in milliseconds, or its name. */
  readonly delay?: number | string
  /** The text for another event that XState generates, such as `done`. */
  readonly label?: string
  /** State ids. */
  readonly targets: readonly string[]
  /** The name of the guard. */
  readonly guard?: string
  /** Set if the transition has neither a target nor an action. It only hides the event from the state's ancestors. */
  readonly isForbidden?: true
}

export interface ChartState {
  /** Unique within the machine. */
  readonly id: string
  /** The name of the state within its parent. */
  readonly key: string
  /** The type of the state, as in XState. */
  readonly type: 'atomic' | 'compound' | 'parallel' | 'final' | 'history'
  /** Set on the initial state of its parent. */
  readonly isInitial?: true
  /** Set on a deep history state. */
  readonly isDeep?: true
  /** The names of the invoked actors. */
  readonly invokes: readonly string[]
  /** The transitions that start at this state. */
  readonly transitions: readonly ChartTransition[]
  /** The child states, in document order. */
  readonly states: readonly ChartState[]
}

export interface ChartMachine {
  /** The state that contains all others. */
  readonly root: ChartState
  /** The child machines, each with the name of its logic and its index in the chart. */
  readonly children: readonly { readonly src: string; readonly index: number }[]
}

/** A machine, followed by all machines that it can start. */
export type MachineChart = readonly ChartMachine[]

/** The member of a machine definition through which a worker gets the chart, without importing XState. */
export interface ChartSource {
  /** Returns the states and transitions as plain data, for the dashboard. */
  toChart(): MachineChart
}

export interface AcceptedEvent {
  /** An event type, or a wildcard such as `card.*`. */
  readonly type: string
  /** True if a guard decides whether the event has an effect. */
  readonly isGuarded: boolean
}

export const allStates = (state: ChartState): readonly ChartState[] => [state, ...state.states.flatMap(allStates)]

export const isWildcard = (descriptor: string): boolean => descriptor === '*' || descriptor.endsWith('.*')

export const matchesEvent = (descriptor: string, type: string): boolean =>
  descriptor === type || (isWildcard(descriptor) && `${type}.`.startsWith(descriptor.slice(0, -1)))

/** A catch-all `*` also matches the events of a later deployment, so it does not show that a machine knows the type. */
export const declaresEvent = (descriptor: string, type: string): boolean =>
  descriptor !== '*' && matchesEvent(descriptor, type)

/** A transition or an `invoke` that one deployment of a machine has and another lacks. An `after` has an event too. */
export type MissingPart = { readonly event: string } | { readonly state: string; readonly invoke: string }

/** Returns how often the machines of a chart declare the part. */
export function countPart(chart: MachineChart, part: MissingPart): number {
  const states = chart.flatMap(({ root }) => allStates(root))
  return 'event' in part
    ? states.flatMap(({ transitions }) => transitions).filter(({ on }) => declaresEvent(on, part.event)).length
    : states.flatMap(({ id, invokes }) => (id === part.state ? invokes : [])).filter((name) => name === part.invoke)
        .length
}

/** False for `always` and for the events that only XState may send. */
export const isSendable = (type: string): boolean => type === 'xstate.route' || !/^(xstate\.|$)/.test(type)

export function eventTypesOf(states: readonly ChartState[]): readonly string[] {
  const transitions = states.flatMap((state) => state.transitions).filter(({ isForbidden }) => !isForbidden)
  return [...new Set(transitions.map(({ on }) => on))].filter(isSendable)
}

/** Returns the events that can have an effect while the states with these ids are active. */
export function acceptedEvents(root: ChartState, active: readonly string[]): readonly AcceptedEvent[] {
  const states = allStates(root).filter((state) => state === root || active.includes(state.id))
  return eventTypesOf(states).flatMap((type) => {
    const outcomes = possibleOutcomes(root, type, active)
    return outcomes.has('handled') ? { type, isGuarded: outcomes.size > 1 } : []
  })
}

type Outcome = 'handled' | 'forbidden' | 'unmatched'

/** Selects transitions as XState does, for every possible result of the guards. */
function possibleOutcomes(state: ChartState, type: string, active: readonly string[]): ReadonlySet<Outcome> {
  let outcomes = new Set<Outcome>(['unmatched'])
  for (const child of state.states.filter(({ id }) => active.includes(id))) {
    const ofChild = [...possibleOutcomes(child, type, active)]
    // One parallel region that handles the event is enough.
    const combine = (left: Outcome) =>
      ofChild.map((right) => (left === 'handled' || right === 'unmatched' ? left : right))
    outcomes = new Set([...outcomes].flatMap(combine))
  }
  if (!outcomes.delete('unmatched')) return outcomes
  const candidates = state.transitions
    .filter(({ on }) => matchesEvent(on, type))
    .sort((a, b) => Number(b.on === type) - Number(a.on === type) || b.on.length - a.on.length)
  for (const { guard, isForbidden } of candidates) {
    outcomes.add(isForbidden ? 'forbidden' : 'handled')
    if (guard === undefined) return outcomes
  }
  return outcomes.add('unmatched')
}
