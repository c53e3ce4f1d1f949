/**
 * Resolves the dependencies between the entries of one `enqueueMany`. It replaces names with ids, detects cycles and
 * sorts parents before their children. It does not touch the store, so nothing has been written when it throws.
 */

import { type HoldfastError, invalidArgument } from '../../core/errors.ts'
import type { JobDefinition, JobId } from '../../core/job.ts'
import { parseName } from '../../core/options/config.ts'
import { extended } from '../../core/values/extended.ts'
import { isJobId } from '../jobs/job-id.ts'

export interface GraphEntry {
  readonly job: JobDefinition
  /** The name by which other entries refer to this one, or null. */
  readonly name: string | null
}

/**
 * Groups of jobs that are stored in order, parents first. A job goes into a later stage if a parent may be
 * deduplicated, because that parent's final id is known only after its stage is stored.
 */
export type Stages = readonly (readonly JobDefinition[])[]

const entryError = (index: number, problem: string): HoldfastError =>
  invalidArgument('after', `requests[${index}]: ${problem}`, { index })

export function toStages(entries: readonly GraphEntry[]): Stages {
  const names = namesOf(entries)
  const jobs = entries.map(({ job }, index) => withParentIds(job, index, names))
  const indexes = new Map(jobs.map(({ id }, index) => [id, index]))
  const children = new Map<JobId, JobId[]>()
  for (const { id, after } of jobs)
    for (const parent of after?.parents ?? []) if (indexes.has(parent)) childrenOf(children, parent).push(id)
  const stages: JobDefinition[][] = []
  // The earliest stage for the children of a job (by job id), and for the next job of a topic key (by that key).
  const minStageAfter = new Map<string, number>()
  for (const index of parentsFirst(jobs, indexes, entries)) {
    const job = jobs[index] as JobDefinition
    const childIds = children.get(job.id)
    const key = job.keyHash === undefined ? null : `${job.queue} ${job.keyHash}`
    let stage = key === null ? 0 : (minStageAfter.get(key) ?? 0)
    for (const parent of job.after?.parents ?? []) stage = Math.max(stage, minStageAfter.get(parent) ?? 0)
    const childStage =
      childIds !== undefined && (job.idempotencyKey !== null || job.deduplication !== undefined) ? stage + 1 : stage
    if (childStage > 0) minStageAfter.set(job.id, childStage)
    // Jobs of one key in a topic run in the order in which they are stored.
    if (key !== null) minStageAfter.set(key, stage)
    const stored = stages[stage] ?? []
    stages[stage] = stored
    stored.push(childIds === undefined ? job : extended(job, { children: job.children?.concat(childIds) ?? childIds }))
  }
  return stages.filter((stage) => stage !== undefined)
}

function childrenOf(children: Map<JobId, JobId[]>, parent: JobId): JobId[] {
  const childIds = children.get(parent) ?? []
  children.set(parent, childIds)
  return childIds
}

function namesOf(entries: readonly GraphEntry[]): ReadonlyMap<string, JobId> {
  const names = new Map<string, JobId>()
  entries.forEach(({ name, job }, index) => {
    if (name === null) return
    parseName(name, `requests[${index}].as`)
    if (names.has(name))
      throw invalidArgument('as', `requests[${index}]: another entry is already named '${name}'`, { index })
    names.set(name, job.id)
  })
  return names
}

function withParentIds(job: JobDefinition, index: number, names: ReadonlyMap<string, JobId>): JobDefinition {
  if (job.after === undefined) return job
  const parents = job.after.parents.map((parent) => {
    const id = names.get(parent) ?? parent
    if (isJobId(id)) return id
    throw entryError(index, `'${parent}' is neither a job id nor the name (as) of an entry`)
  })
  return { ...job, after: { ...job.after, parents: [...new Set(parents)] } }
}

/** Returns the indexes, parents first. An entry moves only if it is in a sequence or an earlier entry depends on it. */
function parentsFirst(
  jobs: readonly JobDefinition[],
  indexes: ReadonlyMap<JobId, number>,
  entries: readonly GraphEntry[],
): readonly number[] {
  // Jobs in a sequence have no parents. They go first, so that a child cannot pull one ahead of its predecessors.
  const isDone = jobs.map(({ sequence }) => sequence !== undefined)
  const order = [...jobs.keys()].filter((index) => isDone[index])
  const nextParentIndex = jobs.map(() => 0)
  for (const [start, { after }] of jobs.entries()) {
    if (isDone[start] === true) continue
    // Fast path: parents are almost always listed before their children.
    if (after === undefined || after.parents.every((parent) => isDone[indexes.get(parent) ?? -1] !== false)) {
      isDone[start] = true
      order.push(start)
      continue
    }
    // Depth-first search with an explicit stack, because a long chain would overflow the call stack.
    const path = [start]
    const onPath = new Set(path)
    for (let current = path.at(-1); current !== undefined; current = path.at(-1)) {
      const parent = jobs[current]?.after?.parents[nextParentIndex[current] as number]
      if (parent === undefined) {
        isDone[current] = true
        order.push(current)
        onPath.delete(current)
        path.pop()
        continue
      }
      nextParentIndex[current] = (nextParentIndex[current] as number) + 1
      const position = indexes.get(parent)
      if (position === undefined || isDone[position] === true) continue
      if (onPath.has(position)) throw cycleError([...path.slice(path.indexOf(position)), position], entries)
      path.push(position)
      onPath.add(position)
    }
  }
  return order
}

function cycleError(path: readonly number[], entries: readonly GraphEntry[]): HoldfastError {
  const names = path.map((index) => entries[index]?.name ?? `requests[${index}]`)
  return entryError(path[0] as number, `dependency cycle: ${names.slice(0, 10).join(' → ')}`)
}
