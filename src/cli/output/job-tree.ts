/** Prints a job with its sub-jobs and descendants as a tree, and lists its caller and parents above it. */
import type { Holdfast, JobDetail, JobId, JobRelative, JobState } from '../../index.ts'
import { stateCell } from './explanation.ts'
import type { Cell, Output } from './output.ts'
import { showNumber } from './text.ts'

export interface JobNode {
  readonly id: JobId
  /** Null if the job no longer exists. */
  readonly type: string | null
  readonly state: JobState | null
  readonly children: readonly JobNode[]
  /** The number of children that are not listed. */
  readonly more: number
  /** The job's `ctx.invoke` and `ctx.invokeMany` calls. Absent if there are none. */
  readonly subJobs?: readonly CallNode[]
}

interface CallNode {
  readonly step: string
  readonly type: string
  readonly jobs: readonly JobNode[]
  /** The number of sub-jobs that are not listed. */
  readonly more: number
}

export interface JobTree extends JobNode {
  readonly parents: readonly (JobRelative & Pick<JobNode, 'type'>)[]
  readonly invokedBy?: Pick<JobNode, 'id' | 'type' | 'state'>
}

/** The maximum number of jobs in a tree. Each costs a store call, and a larger tree would be unreadable. */
const NODES_MAX = 200
const SUB_JOBS_PER_CALL = 10

export async function loadTree(store: Holdfast, job: JobDetail): Promise<JobTree> {
  const visitedIds = new Set<JobId>()
  const loadNodes = async (relatives: readonly JobRelative[]): Promise<readonly JobNode[]> => {
    const nodes: JobNode[] = []
    for (const { id, state } of relatives) {
      if (visitedIds.size >= NODES_MAX) break
      // A job with several parents is expanded only where it first appears.
      const relative = visitedIds.has(id) ? null : await store.get(id)
      visitedIds.add(id)
      nodes.push(relative === null ? { id, type: null, state, children: [], more: 0 } : await loadNode(relative))
    }
    return nodes
  }
  const loadNode = async ({ id, type, state, children }: JobDetail): Promise<JobNode> => {
    const subJobs: CallNode[] = []
    for (const { step, type, ids } of await store.subJobs(id)) {
      const jobs = await loadNodes(ids.slice(0, SUB_JOBS_PER_CALL).map((id) => ({ id, state: null })))
      subJobs.push({ step, type, jobs, more: ids.length - jobs.length })
    }
    const nodes = await loadNodes(children?.first ?? [])
    const more = (children?.count ?? 0) - nodes.length
    return { id, type, state, children: nodes, more, ...(subJobs.length > 0 && { subJobs }) }
  }
  const { parents = [], invokedBy } = job
  const parentJobs = await Promise.all(parents.slice(0, NODES_MAX).map(({ id }) => store.get(id)))
  const caller = invokedBy === undefined ? null : await store.get(invokedBy)
  visitedIds.add(job.id)
  return {
    ...(await loadNode(job)),
    parents: parents.map((parent, index) => ({ ...parent, type: parentJobs[index]?.type ?? null })),
    ...(invokedBy && { invokedBy: { id: invokedBy, type: caller?.type ?? null, state: caller?.state ?? null } }),
  }
}

export function showTree(output: Output, tree: JobTree): void {
  if (tree.invokedBy !== undefined) output.line('invoked by ', ...jobCells(tree.invokedBy))
  for (const parent of tree.parents) output.line('after ', ...jobCells(parent))
  showBranch(output, jobBranch(tree))
}

/** One line of the tree, with the lines below it. */
interface Branch {
  readonly cells: readonly Cell[]
  readonly branches: readonly Branch[]
}

const jobCells = ({ id, type, state }: Pick<JobNode, 'id' | 'type' | 'state'>): readonly Cell[] => [
  { text: id, style: 'id' },
  `  ${type ?? '…'}  `,
  state === null ? 'no longer exists' : stateCell(state),
]

const jobBranches = (nodes: readonly JobNode[], more: number): readonly Branch[] => [
  ...nodes.map(jobBranch),
  ...(more > 0 ? [{ cells: [{ text: `and ${more} more`, style: 'dim' } as const], branches: [] }] : []),
]

const callBranch = ({ step, type, jobs, more }: CallNode): Branch => ({
  cells: [`step '${step}' invokes ${showNumber(jobs.length + more)} × ${type}`],
  branches: jobBranches(jobs, more),
})

function jobBranch(node: JobNode): Branch {
  const { subJobs = [], children, more } = node
  return { cells: jobCells(node), branches: [...subJobs.map(callBranch), ...jobBranches(children, more)] }
}

/** `prefix` starts the branch's own line, and `indent` starts the lines below it. */
function showBranch(output: Output, { cells, branches }: Branch, prefix = '', indent = ''): void {
  output.line(prefix, ...cells)
  branches.forEach((branch, index) => {
    const isLast = index === branches.length - 1
    showBranch(output, branch, `${indent}${isLast ? '└─ ' : '├─ '}`, `${indent}${isLast ? '   ' : '│  '}`)
  })
}
