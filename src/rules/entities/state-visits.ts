/** Selects the instances of a machine by state and entry time. It needs only their headers, so it needs no codec. */
import type { EntityMessage } from '../../core/job.ts'
import type { EntityHeader } from './header.ts'
import type { ChartState } from './machine-chart.ts'
import type { MachineSummary, StateVisit } from './machine-state.ts'

export type VisitCondition = NonNullable<EntityMessage['condition']>

export interface StateFilter {
  readonly matches: (id: string) => boolean
  /** Epoch milliseconds, or infinity. */
  readonly enteredBefore: number
}

/** A header without `visits` has entered no state after its last handler, so no instance matches too early. */
export const summaryOf = ({ machine, activeAt }: EntityHeader): MachineSummary | undefined =>
  machine && { ...machine, visits: machine.visits ?? machine.states.map(() => ({ at: activeAt })) }

export const visitOf = (machine: MachineSummary | undefined, state: string): StateVisit | undefined =>
  machine?.visits?.[machine.states.indexOf(state)]

export function findVisit(
  machine: MachineSummary | undefined,
  { matches, enteredBefore }: StateFilter,
): (StateVisit & { readonly state: string }) | undefined {
  for (const state of machine?.states.filter(matches) ?? []) {
    const visit = visitOf(machine, state)
    if (visit !== undefined && visit.at < enteredBefore) return { ...visit, state }
  }
  return undefined
}

/** The estimated time of a visit can become earlier, and a later visit has a later time or another step. */
export function meetsCondition(
  machine: MachineSummary | undefined,
  { state, at, step, token }: VisitCondition,
): boolean {
  const visit = visitOf(machine, state)
  if (visit === undefined || machine?.status !== 'active') return false
  return visit.at <= at && visit.step === step && !visit.handled?.includes(token)
}

/** Matches the end of a state's id or of its path, which differ for a custom id. `#id` matches only that id. */
export function stateMatcher(name: string, roots: readonly ChartState[]): StateFilter['matches'] {
  if (name.startsWith('#')) return (id) => id === name.slice(1)
  const endsWithName = (path: string): boolean => `.${path}`.endsWith(`.${name}`)
  const idsBelow = ({ states }: ChartState, parentPath: string): readonly string[] =>
    states.flatMap((state) => {
      const path = `${parentPath}.${state.key}`
      return [...(endsWithName(path) ? [state.id] : []), ...idsBelow(state, path)]
    })
  const ids = new Set(roots.flatMap((root) => idsBelow(root, root.key)))
  return (id) => ids.has(id) || endsWithName(id)
}
