/** Marks the edges that a failure has travelled along. */
import type { GraphEdge, GraphNode, JobGraph, NodeStatus } from '../../graph-api.ts'

const hasStatus = (node: GraphNode | undefined, statuses: readonly NodeStatus[]): boolean =>
  statuses.some((status) => (node?.kind === 'group' ? status in node.counts : node?.status === status))

/**
 * The failed path leads from each caller down to its dead-lettered sub-jobs, and from a dead letter to its hook job and
 * to the descendants that it has blocked or cancelled.
 */
export function markFailedPath(nodes: readonly GraphNode[], edges: readonly GraphEdge[]): JobGraph['edges'] {
  const nodesByKey = new Map(nodes.map((node) => [node.key, node]))
  const isDead = (key: string): boolean => hasStatus(nodesByKey.get(key), ['dlq'])
  const failed = new Set<GraphEdge>()
  const continuesAt = (kind: GraphEdge['kind'], end: 'from' | 'to', key: string): boolean =>
    [...failed].some((edge) => edge.kind === kind && edge[end] === key)
  const isFailed = ({ kind, from, to }: GraphEdge): boolean => {
    if (kind === 'invoke') return isDead(to) || continuesAt('invoke', 'from', to)
    if (kind !== 'dependency') return isDead(from)
    const isStopped = hasStatus(nodesByKey.get(to), ['waiting', 'cancelled'])
    return isStopped && (isDead(from) || continuesAt('dependency', 'to', from))
  }
  for (let previousSize = -1; failed.size > previousSize; ) {
    previousSize = failed.size
    for (const edge of edges) if (isFailed(edge)) failed.add(edge)
  }
  return edges.map((edge) => ({ ...edge, isFailed: failed.has(edge) }))
}
