/** The limits of a worker that can change while it runs, and the validation of `worker.resize()`. */
import type { CapacityLimits } from '../actors/features/admission/capacity.ts'
import { invalidArgument } from '../core/errors.ts'
import { refuseUnknown, show } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import type { Handler } from '../definitions/handler.ts'
import {
  parseConcurrency,
  parseResources,
  type Resources,
  requireResourcesFor,
  sizeOf,
  totalNeedsOf,
  toUnits,
} from '../definitions/resources.ts'
import type { WorkerSettings } from './engine.ts'

/** The limits that `resize` can change. */
export type WorkerSize = CapacityLimits

/** Options of `worker.resize()`. Everything that is omitted keeps its current value. */
export interface ResizeOptions {
  /** Maximum number of handlers that run concurrently. */
  readonly concurrency?: number | Unset
  /** The new amounts or devices of some of the worker's `resources`. Each must still cover the needs of every handler. */
  readonly resources?: Resources | Unset
  /**
   * The new `concurrency` of handlers, by job type or entity name. Null removes the limit. If a type has one handler per
   * queue, each of them gets this limit.
   */
  readonly handlers?: Readonly<Record<string, number | null>> | Unset
}

const OPTIONS = new Set(['concurrency', 'resources', 'handlers'])

export function initialSize({ concurrency, resources, handlers }: WorkerSettings): WorkerSize {
  const limited = handlers
    .values()
    .flatMap((handler) => (handler.concurrency ? [[handler, handler.concurrency] as const] : []))
  return { concurrency, resources, handlerLimits: new Map(limited) }
}

/** Returns how many attempts of a handler the worker can run at once. */
export function maxRunning({ concurrency, resources, handlerLimits }: WorkerSize, handler: Handler<unknown>): number {
  const byNeeds = Object.entries(totalNeedsOf(handler)).map(([name, amount]) =>
    Math.floor(toUnits(sizeOf(resources[name] ?? 0)) / toUnits(amount)),
  )
  return Math.min(handlerLimits.get(handler) ?? concurrency, ...byNeeds)
}

/** Returns the size after the change. Throws INVALID_ARGUMENT, so an invalid call changes nothing. */
export function resized(size: WorkerSize, options: ResizeOptions, { handlers }: WorkerSettings): WorkerSize {
  refuseUnknown(options, OPTIONS, 'options')
  const { concurrency = size.concurrency, handlers: limitsByType = {} } = options
  const changed = parseResources(options.resources, 'resources')
  refuseUnknownNames(changed, Object.keys(size.resources), 'resources')
  for (const [name, value] of Object.entries(changed)) {
    const expected = typeof size.resources[name] === 'number' ? 'an amount' : 'an array of device names'
    if (typeof value !== typeof size.resources[name])
      throw invalidArgument(`resources.${name}`, `expected ${expected}, as at the worker's start; got ${show(value)}`)
  }
  const resources = { ...size.resources, ...changed }
  refuseUnknownNames(limitsByType, handlers.types, 'handlers')
  const handlerLimits = new Map(size.handlerLimits)
  for (const handler of handlers.values()) {
    const { type } = handler.contract
    requireResourcesFor(type, handler, resources)
    const limit = Object.hasOwn(limitsByType, type) ? limitsByType[type] : undefined
    if (limit === null) handlerLimits.delete(handler)
    else if (limit !== undefined) handlerLimits.set(handler, parseConcurrency(limit, `handlers.${type}`))
  }
  return { concurrency: parseConcurrency(concurrency, 'concurrency'), resources, handlerLimits }
}

function refuseUnknownNames(values: unknown, known: readonly string[], field: 'resources' | 'handlers'): void {
  const subject = field === 'resources' ? 'resource' : 'job type'
  if (typeof values !== 'object' || values === null || Symbol.iterator in values)
    throw invalidArgument(field, `expected an object with a value for each ${subject}; got ${show(values)}`)
  const unknown = Object.keys(values).find((name) => !known.includes(name))
  if (unknown === undefined) return
  const has = known.length === 0 ? 'none' : known.slice(0, 20).join(', ')
  throw invalidArgument(`${field}.${unknown}`, `the worker has no such ${subject}; it has ${has}`)
}
