/**
 * A job, what it waited for and what waits for it, as a graph: who is in it, and where each stands. The layout comes with the first graph that is
 * drawn. What has too many members is a table.
 */
import type { JobId, JobRelative, JobState } from '../../../core/job.ts'

export const FAMILY_DRAWN_MAX = 60
export const MEMBER = { width: 216, height: 40 } as const

/** What one look at a job says about its relatives. */
export interface Kin {
  readonly id: JobId
  readonly state: JobState | null
  readonly parents: readonly JobRelative[]
  readonly children: { readonly count: number; readonly first: readonly JobRelative[] }
}

export interface Family {
  readonly members: ReadonlyMap<JobId, JobState | null>
  /** From what is waited for to what waits. */
  readonly links: readonly (readonly [JobId, JobId])[]
  /** Those of whom nobody has asked yet whom they know. */
  readonly rim: readonly JobId[]
  /** Children that no look has named. */
  readonly unnamed: number
}

export function familyOf(kins: readonly Kin[]): Family {
  const members = new Map<JobId, JobState | null>()
  const links = new Map<string, readonly [JobId, JobId]>()
  for (const { id, parents, children } of kins) {
    for (const relative of [...parents, ...children.first]) members.set(relative.id, relative.state)
    for (const parent of parents) links.set(`${parent.id} ${id}`, [parent.id, id])
    for (const child of children.first) links.set(`${id} ${child.id}`, [id, child.id])
  }
  // What a job says of itself is newer than what others say of it.
  for (const { id, state } of kins) members.set(id, state)
  const asked = new Set(kins.map(({ id }) => id))
  const unnamed = kins.reduce((sum, { children }) => sum + Math.max(0, children.count - children.first.length), 0)
  return { members, links: [...links.values()], rim: [...members.keys()].filter((id) => !asked.has(id)), unnamed }
}

export interface FamilyPicture {
  readonly width: number
  readonly height: number
  readonly members: readonly { readonly id: JobId; readonly x: number; readonly y: number }[]
  readonly lines: readonly string[]
}

export async function drawFamily({ members, links }: Pick<Family, 'members' | 'links'>): Promise<FamilyPicture> {
  const { Graph, layout } = await import('@dagrejs/dagre')
  const graph = new Graph()
  graph.setGraph({ rankdir: 'LR', nodesep: 12, ranksep: 48, marginx: 4, marginy: 4 })
  graph.setDefaultEdgeLabel(() => ({}))
  for (const id of members.keys()) graph.setNode(id, { ...MEMBER })
  for (const [parent, child] of links) graph.setEdge(parent, child)
  layout(graph)
  const { width = 0, height = 0 } = graph.graph() as { width?: number; height?: number }
  const centreOf = (id: JobId): Point => {
    const { x, y } = graph.node(id) as Point
    return { x, y }
  }
  const lineOf = ([parent, child]: readonly [JobId, JobId]): string => {
    const { points } = graph.edge(parent, child) as { points: readonly Point[] }
    const [from, to] = [centreOf(parent), centreOf(child)]
    // A line to the next rank needs no way around others.
    const between = points.length > 3 ? points.slice(1, -1) : []
    return curveThrough([{ ...from, x: from.x + MEMBER.width / 2 }, ...between, { ...to, x: to.x - MEMBER.width / 2 }])
  }
  return {
    width: Math.ceil(width),
    height: Math.ceil(height),
    members: [...members.keys()].map((id) => ({ id, ...centreOf(id) })),
    lines: links.map(lineOf),
  }
}

interface Point {
  readonly x: number
  readonly y: number
}

/** Leaves each point to the right and arrives from the left. */
const curveThrough = (points: readonly Point[]): string =>
  points
    .map(({ x, y }, index) => {
      const before = points[index - 1]
      if (before === undefined) return `M${x} ${y}`
      const half = (before.x + x) / 2
      return `C${half} ${before.y} ${half} ${y} ${x} ${y}`
    })
    .join('')
