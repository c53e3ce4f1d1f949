/** Puts the nodes of a graph in reading order, and describes in words how each one is related to its neighbour. */
import type { GraphEdge, GraphNode, JobGraph } from '../../graph-api.ts'

export interface OutlineRow {
  readonly node: GraphNode
  /** The edge by which the node was reached. Null for the current job. */
  readonly edge: JobGraph['edges'][number] | null
  /** The number of edges from the current job. It is negative upstream. */
  readonly depth: number
  /** For example, `Sub-job of video`. */
  readonly relation: string
  /** Names the step or the hook that created the job. */
  readonly caption: string | null
}

const RELATIONS: Readonly<Record<GraphEdge['kind'], readonly [upstream: string, downstream: string, plural: string]>> =
  {
    dependency: ['Parent of', 'Child of', 'Children of'],
    invoke: ['Caller of', 'Sub-job of', 'Sub-jobs of'],
    hook: ['Triggered the hook', 'Hook job of', 'Hook jobs of'],
    member: ['One of', 'One of', 'Some of'],
  }

/** Lists the upstream nodes, farthest first, then the current job, then the downstream nodes depth first. */
export function toOutline({ nodes, edges }: Pick<JobGraph, 'nodes' | 'edges'>): readonly OutlineRow[] {
  const [current] = nodes
  if (current === undefined) return []
  const unlisted = new Map(nodes.slice(1).map((node) => [node.key, node]))
  const captionFor = ({ key }: GraphNode): string | null => {
    const edge = edges.find(({ to, label }) => to === key && label !== null)
    if (edge === undefined) return null
    return edge.kind === 'hook' ? `${edge.label} hook` : `step ${edge.label}`
  }
  const walk = (neighbour: GraphNode, depth: number): Omit<OutlineRow, 'caption'>[] => {
    const isUpstream = depth < 0
    const [near, far] = isUpstream ? (['to', 'from'] as const) : (['from', 'to'] as const)
    const rows = edges.flatMap((edge) => {
      const node = edge[near] === neighbour.key ? unlisted.get(edge[far]) : undefined
      if (node === undefined) return []
      unlisted.delete(node.key)
      const [upstream, downstream, plural] = RELATIONS[edge.kind]
      const words = node.kind === 'group' ? ['Parents of', plural] : [upstream, downstream]
      const name = neighbour.kind === 'group' ? `the ${neighbour.total} jobs` : (neighbour.type ?? 'a job')
      return [{ node, edge, depth, relation: `${words[isUpstream ? 0 : 1]} ${name}` }]
    })
    return rows.flatMap((row) =>
      isUpstream ? [...walk(row.node, depth - 1), row] : [row, ...walk(row.node, depth + 1)],
    )
  }
  const rows = [
    ...walk(current, -1),
    { node: current, edge: null, depth: 0, relation: 'This job' },
    ...walk(current, 1),
  ]
  return rows.map((row) => ({ ...row, caption: captionFor(row.node) }))
}
