/**
 * Builds and lays out the dependency graph around a job. The layout library is loaded on first use. Graphs with too
 * many nodes are shown as a list.
 */
import type { JobId, JobRelative, JobState } from '../../../core/job.ts'

export const GRAPH_NODES_MAX = 60
export const NODE_SIZE = { width: 216, height: 40 } as const

/** A job with its direct parents and children, taken from one API response. */
export interface Relatives {
  readonly id: JobId
  readonly state: JobState | null
  readonly parents: readonly JobRelative[]
  readonly children: { readonly count: number; readonly first: readonly JobRelative[] }
}

export interface DependencyGraph {
  readonly nodes: ReadonlyMap<JobId, JobState | null>
  /** Each edge goes from a parent to a child. */
  readonly edges: readonly (readonly [JobId, JobId])[]
  /** Jobs whose own parents and children have not been loaded yet. */
  readonly frontier: readonly JobId[]
  /** The number of children that the responses counted but did not list. */
  readonly unlisted: number
}

export function buildDependencyGraph(jobs: readonly Relatives[]): DependencyGraph {
  const nodes = new Map<JobId, JobState | null>()
  const edges = new Map<string, readonly [JobId, JobId]>()
  for (const { id, parents, children } of jobs) {
    for (const relative of [...parents, ...children.first]) nodes.set(relative.id, relative.state)
    for (const parent of parents) edges.set(`${parent.id} ${id}`, [parent.id, id])
    for (const child of children.first) edges.set(`${id} ${child.id}`, [id, child.id])
  }
  // A job's own response has a more recent state than the responses of its relatives.
  for (const { id, state } of jobs) nodes.set(id, state)
  const loaded = new Set(jobs.map(({ id }) => id))
  const unlisted = jobs.reduce((sum, { children }) => sum + Math.max(0, children.count - children.first.length), 0)
  return { nodes, edges: [...edges.values()], frontier: [...nodes.keys()].filter((id) => !loaded.has(id)), unlisted }
}

export interface GraphLayout {
  readonly width: number
  readonly height: number
  readonly nodes: readonly { readonly id: JobId; readonly x: number; readonly y: number }[]
  readonly lines: readonly string[]
}

export async function layOutGraph({ nodes, edges }: Pick<DependencyGraph, 'nodes' | 'edges'>): Promise<GraphLayout> {
  const { Graph, layout } = await import('@dagrejs/dagre')
  const graph = new Graph()
  graph.setGraph({ rankdir: 'LR', nodesep: 12, ranksep: 48, marginx: 4, marginy: 4 })
  graph.setDefaultEdgeLabel(() => ({}))
  for (const id of nodes.keys()) graph.setNode(id, { ...NODE_SIZE })
  for (const [parent, child] of edges) graph.setEdge(parent, child)
  layout(graph)
  const { width = 0, height = 0 } = graph.graph() as { width?: number; height?: number }
  const centreOf = (id: JobId): Point => {
    const { x, y } = graph.node(id) as Point
    return { x, y }
  }
  const edgePath = ([parent, child]: readonly [JobId, JobId]): string => {
    const { points } = graph.edge(parent, child) as { points: readonly Point[] }
    const [from, to] = [centreOf(parent), centreOf(child)]
    // An edge between adjacent ranks needs no waypoints.
    const waypoints = points.length > 3 ? points.slice(1, -1) : []
    return curveThrough([
      { ...from, x: from.x + NODE_SIZE.width / 2 },
      ...waypoints,
      { ...to, x: to.x - NODE_SIZE.width / 2 },
    ])
  }
  return {
    width: Math.ceil(width),
    height: Math.ceil(height),
    nodes: [...nodes.keys()].map((id) => ({ id, ...centreOf(id) })),
    lines: edges.map(edgePath),
  }
}

interface Point {
  readonly x: number
  readonly y: number
}

/** Returns an SVG path that passes horizontally through each point, from left to right. */
const curveThrough = (points: readonly Point[]): string =>
  points
    .map(({ x, y }, index) => {
      const previous = points[index - 1]
      if (previous === undefined) return `M${x} ${y}`
      const midX = (previous.x + x) / 2
      return `C${midX} ${previous.y} ${midX} ${y} ${x} ${y}`
    })
    .join('')
