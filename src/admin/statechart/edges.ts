/** Turns the transitions of a chart into labelled edges, and ranks sibling states so that most edges point down. */
import { allStates, type ChartState, type ChartTransition } from '../../rules/entities/machine-chart.ts'

export interface Edge {
  readonly key: string
  readonly transition: ChartTransition
  /** The states from the root down to the source. */
  readonly source: readonly ChartState[]
  readonly target: readonly ChartState[]
  /** The index at which both paths first differ. */
  readonly depth: number
}

const UNITS = Object.entries({ d: 86_400_000, h: 3_600_000, min: 60_000, s: 1_000 })

/** A delay is part of the machine's definition, so it is never rounded. */
export function eventLabel({ on, label, delay }: ChartTransition): string {
  if (typeof delay !== 'number') return delay === undefined ? (label ?? on) : `after ${delay}`
  const [unit, ms] = UNITS.find(([, size]) => delay >= size && delay % size === 0) ?? ['ms', 1]
  return `after ${delay / ms} ${unit}`
}

/** Identifies an edge by the fields that a recorded step has. */
export const edgeKey = (source: string, on: string, target = source): string => JSON.stringify([source, on, target])

/** Returns the states from the root down to each state, by its id. */
export function pathsOf(root: ChartState): ReadonlyMap<string, readonly ChartState[]> {
  const paths = new Map([[root.id, [root]]])
  for (const state of allStates(root))
    for (const child of state.states) paths.set(child.id, [...(paths.get(state.id) ?? []), child])
  return paths
}

/** Returns one edge per target, except for the transitions that stay in their state. */
export function edgesOf(root: ChartState): readonly Edge[] {
  const paths = pathsOf(root)
  const edges = new Map<string, Edge>()
  for (const [id, source] of paths)
    for (const transition of source.at(-1)?.transitions ?? [])
      for (const targetId of transition.targets.filter((each) => each !== id)) {
        const [key, target] = [edgeKey(id, transition.on, targetId), paths.get(targetId) ?? []]
        const depth = source.filter((state, index) => state === target[index]).length
        edges.set(key, { key, transition: merge(edges.get(key)?.transition, transition), source, target, depth })
      }
  return [...edges.values()]
}

/** A step does not record its guard, so transitions that differ only by their guard share an edge. */
function merge(first: ChartTransition | undefined, second: ChartTransition): ChartTransition {
  if (first?.guard === undefined) return first ?? second
  return second.guard === undefined ? second : { ...first, guard: `${first.guard} or ${second.guard}` }
}

/** Returns the rank of each state among its siblings. Connected siblings never share a rank. */
export function rankStates(root: ChartState, edges: readonly Edge[]): ReadonlyMap<ChartState, number> {
  const successors = new Map(allStates(root).map((state) => [state, [] as ChartState[]]))
  for (const { source, target, depth } of edges) {
    const [from, to] = [source[depth], target[depth]]
    if (from && to) successors.get(from)?.push(to)
  }
  const ranks = new Map<ChartState, number>()
  const finished: ChartState[] = []
  const visit = (state: ChartState): void => {
    if (ranks.has(state)) return
    ranks.set(state, 0)
    successors.get(state)?.forEach(visit)
    finished.push(state)
  }
  const states = [...successors.keys()]
  for (const state of [...states.filter(({ isInitial }) => isInitial), ...states]) visit(state)
  // In reverse postorder, only an edge that closes a cycle leads to an earlier state.
  const earlier = new Set<ChartState>()
  for (const state of finished.reverse()) {
    earlier.add(state)
    for (const next of successors.get(state) ?? [])
      if (!earlier.has(next)) ranks.set(next, Math.max(ranks.get(next) ?? 0, (ranks.get(state) ?? 0) + 1))
  }
  return ranks
}
