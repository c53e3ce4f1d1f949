/** Lays out the graph around a job from left to right. The layout library is loaded on first use. */
import type { GraphEdge } from '../../graph-api.ts'

export const NODE_WIDTH = 196
/** An edge ends this far before its node, and its arrowhead fills the gap. */
const ARROW_LENGTH = 8

export interface GraphShape {
  readonly nodes: readonly { readonly key: string; readonly height: number }[]
  readonly edges: readonly Pick<GraphEdge, 'from' | 'to'>[]
}

export interface GraphLayout {
  readonly width: number
  readonly height: number
  /** The top left corner of each node. */
  readonly corners: ReadonlyMap<string, Point>
  /** The SVG path of each edge, by `edgeKey`. */
  readonly paths: ReadonlyMap<string, string>
}

export const edgeKey = ({ from, to }: Pick<GraphEdge, 'from' | 'to'>): string => `${from}\n${to}`

export async function layOutGraph({ nodes, edges }: GraphShape): Promise<GraphLayout> {
  const { Graph, layout } = await import('@dagrejs/dagre')
  const graph = new Graph()
  graph.setGraph({ rankdir: 'LR', nodesep: 14, ranksep: 44, marginx: 14, marginy: 16 })
  graph.setDefaultEdgeLabel(() => ({}))
  for (const { key, height } of nodes) graph.setNode(key, { width: NODE_WIDTH, height })
  // The layout stacks siblings in the reverse order of their edges.
  for (const { from, to } of [...edges].reverse()) graph.setEdge(from, to)
  layout(graph)
  const { width = 0, height = 0 } = graph.graph() as { width?: number; height?: number }
  const fromCentre = (key: string, right: number, down = 0): Point => {
    const { x, y } = graph.node(key) as Point
    return { x: x + right, y: y + down }
  }
  const edgePath = ({ from, to }: GraphShape['edges'][number]): string => {
    const { points } = graph.edge(from, to) as { points: readonly Point[] }
    // An edge between adjacent ranks needs no waypoints.
    const waypoints = points.length > 3 ? points.slice(1, -1) : []
    const end = fromCentre(to, -NODE_WIDTH / 2 - ARROW_LENGTH)
    return curveThrough([fromCentre(from, NODE_WIDTH / 2), ...waypoints, end])
  }
  return {
    width: Math.ceil(width),
    height: Math.ceil(height),
    corners: new Map(nodes.map((node) => [node.key, fromCentre(node.key, -NODE_WIDTH / 2, -node.height / 2)])),
    paths: new Map(edges.map((edge) => [edgeKey(edge), edgePath(edge)])),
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
