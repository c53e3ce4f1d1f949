/** Lets a test run handlers that have `needs` without declaring the resources of a worker. */
import { parseResources, type Resources, type ResourceUser, totalNeedsOf } from '../../definitions/resources.ts'

/** Adds the largest need for each resource that `given` omits. Throws INVALID_ARGUMENT if `given` is invalid. */
export function withDefaultResources(handlers: readonly ResourceUser[], given: Resources | undefined): Resources {
  const largest = new Map<string, number>()
  for (const needs of handlers.map(totalNeedsOf))
    for (const [name, amount] of Object.entries(needs)) largest.set(name, Math.max(amount, largest.get(name) ?? 0))
  return { ...Object.fromEntries(largest), ...parseResources(given, 'resources') }
}
