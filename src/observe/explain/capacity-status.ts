/** Describes the resources and handler limits that keep workers from starting a job. */
import { type HandlerShortage, type HandlerUsage, limitedHandlerOf } from '../../core/worker-usage.ts'
import type { WorkerInfo } from '../../worker/worker-list.ts'
import { listNames } from './wording.ts'

const WORKERS_DESCRIBED = 3

/** Why one worker cannot start a job. */
export interface WorkerShortage extends HandlerShortage {
  /** The id of the worker. */
  readonly workerId: string
}

/** Returns null if none of the workers lacks anything but a slot. */
export function findShortages(
  workers: readonly WorkerInfo[],
  job: { readonly queue: string; readonly type: string },
): { readonly shortages: readonly WorkerShortage[]; readonly text: string } | null {
  const found = workers.flatMap((worker) => {
    const handler = limitedHandlerOf(worker, job)
    if (handler?.shortage === undefined) return []
    return { shortage: { workerId: worker.id, ...handler.shortage }, text: describe(worker, handler, handler.shortage) }
  })
  if (found.length === 0) return null
  const reasons = listNames(
    found.map(({ text }) => text),
    '; ',
    WORKERS_DESCRIBED,
  )
  const fullCount = workers.length - found.length
  const others = fullCount === 0 ? '' : `; the other ${fullCount === 1 ? 'worker has' : 'workers have'} no free slot`
  return { shortages: found.map(({ shortage }) => shortage), text: `no worker can start it: ${reasons}${others}` }
}

function describe({ id, resources }: WorkerInfo, handler: HandlerUsage, shortage: HandlerShortage): string {
  const { resource, reservedFor, heldBy = [], isLoading, hasLoadFailed } = shortage
  if (hasLoadFailed) return `${id} has failed to load the module of the ${handler.type} handler, and is retrying`
  if (isLoading) return `${id} is loading the module of the ${handler.type} handler`
  if (resource === null) return `on ${id}, the ${handler.type} handler is at its concurrency of ${handler.concurrency}`
  const need = `it needs ${handler.needs?.[resource] ?? 'more'} ${resource}`
  if (reservedFor !== undefined) return `${need}, which ${id} has reserved for a bigger ${reservedFor} job`
  const usage = resources?.find(({ name }) => name === resource)
  if (usage?.used === 0) return `${need}, which ${id} keeps for the module of another handler`
  const holders = heldBy.length === 0 ? '' : ` by ${listNames(heldBy)}`
  return `${need}, and ${id} has ${usage === undefined ? 'too little' : `${usage.used} of ${usage.capacity} in use${holders}`}`
}
