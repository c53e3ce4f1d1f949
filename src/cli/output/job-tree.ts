/** Prints a job and its descendants as a tree, with its parents listed above it. */
import type { Holdfast, JobDetail, JobId, JobRelative, JobState } from '../../index.ts'
import { stateCell } from './explanation.ts'
import type { Output } from './output.ts'

export interface JobNode {
  readonly id: JobId
  /** Null if the job no longer exists. */
  readonly type: string | null
  readonly state: JobState | null
  readonly children: readonly JobNode[]
  /** The number of children that are not listed. */
  readonly more: number
}

export interface JobTree extends JobNode {
  readonly parents: readonly (JobRelative & Pick<JobNode, 'type'>)[]
}

/** The maximum number of jobs in a tree. Each costs a store call, and a larger tree would be unreadable. */
const NODES_MAX = 200

export async function loadTree(store: Holdfast, job: JobDetail): Promise<JobTree> {
  const visitedIds = new Set<JobId>()
  const loadNode = async ({ id, type, state, children }: JobDetail): Promise<JobNode> => {
    visitedIds.add(id)
    const nodes: JobNode[] = []
    for (const { id: child, state: childState } of children?.first ?? []) {
      if (visitedIds.size >= NODES_MAX) break
      // A job with several parents is expanded only where it first appears.
      const childJob = visitedIds.has(child) ? null : await store.get(child)
      const leaf = { id: child, type: null, state: childState, children: [], more: 0 }
      nodes.push(childJob === null ? leaf : await loadNode(childJob))
    }
    return { id, type, state, children: nodes, more: (children?.count ?? 0) - nodes.length }
  }
  const parents = job.parents ?? []
  const parentJobs = await Promise.all(parents.slice(0, NODES_MAX).map(({ id }) => store.get(id)))
  return {
    ...(await loadNode(job)),
    parents: parents.map((parent, index) => ({ ...parent, type: parentJobs[index]?.type ?? null })),
  }
}

export function showTree(output: Output, tree: JobTree): void {
  for (const { id, type, state } of tree.parents)
    output.line('after ', { text: id, style: 'id' }, `  ${type ?? '…'}  `, stateOrMissing(state))
  showNode(output, tree)
}

const stateOrMissing = (state: JobState | null) => (state === null ? 'no longer exists' : stateCell(state))

/** `prefix` starts the node's own line, and `indent` starts the lines of its descendants. */
function showNode(output: Output, node: JobNode, prefix = '', indent = ''): void {
  output.line(prefix, { text: node.id, style: 'id' }, `  ${node.type ?? '…'}  `, stateOrMissing(node.state))
  node.children.forEach((child, index) => {
    const isLast = index === node.children.length - 1 && node.more === 0
    showNode(output, child, `${indent}${isLast ? '└─ ' : '├─ '}`, `${indent}${isLast ? '   ' : '│  '}`)
  })
  if (node.more > 0) output.line({ text: `${indent}└─ and ${node.more} more`, style: 'dim' })
}
