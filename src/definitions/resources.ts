/** Validates the resources of a worker, and the options with which a handler limits itself or asks for resources. */
import { invalidArgument } from '../core/errors.ts'
import { LIMITS, parseInteger, parseName, parseText, show } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'

/**
 * Resources by name. A number is an amount, such as `cpu: 8`. An array lists named devices, such as `gpu: ['0', '1']`.
 */
export type Resources = Readonly<Record<string, number | readonly string[]>>

/** How much of each resource one attempt needs. For named devices, it is the number of devices. */
export type Needs = Readonly<Record<string, number>>

/** Limits how many jobs of one handler a worker runs at once. The worker leaves other jobs in the store. */
export interface HandlerOptions {
  /**
   * Maximum number of attempts of this handler that one worker runs at once. A batch counts as one. Default: only the
   * worker's `concurrency` applies.
   */
  readonly concurrency?: number | Unset
  /**
   * The share of the worker's `resources` that each attempt holds, such as `{ cpu: 4, gpu: 1 }`. An amount can have up
   * to three decimal places. A batch holds it once. Default: an attempt needs only a slot.
   */
  readonly needs?: Needs | Unset
}

export const HANDLER_OPTIONS = ['concurrency', 'needs'] as const
export const NO_RESOURCES: Resources = Object.freeze({})

/** Amounts are counted in thousandths, so that sums of fractions such as 0.1 are exact. */
const UNITS_PER_AMOUNT = 1_000
const AMOUNT_MAX = 1e12
const RESOURCES_MAX = 32
const DEVICES_MAX = 256

export const toUnits = (amount: number): number => Math.round(amount * UNITS_PER_AMOUNT)
export const fromUnits = (units: number): number => units / UNITS_PER_AMOUNT

/** Returns an amount, or the number of devices. */
export const sizeOf = (resource: Resources[string]): number =>
  typeof resource === 'number' ? resource : resource.length

function parseEntries(value: unknown, field: string, example: string): readonly (readonly [string, unknown])[] {
  if (typeof value !== 'object' || value === null || Symbol.iterator in value)
    throw invalidArgument(field, `expected an object such as ${example}; got ${show(value)}`)
  const entries = Object.entries(value).filter(([, entry]) => entry !== undefined)
  if (entries.length > RESOURCES_MAX)
    throw invalidArgument(field, `expected at most ${RESOURCES_MAX} resources`, { max: RESOURCES_MAX })
  for (const [name] of entries) parseName(name, field)
  return entries
}

function parseAmount(value: unknown, field: string, expected: string): number {
  const isInRange = typeof value === 'number' && value >= 0 && value <= AMOUNT_MAX
  if (isInRange && (value === 0 || toUnits(value) > 0)) return fromUnits(toUnits(value))
  const problem = `expected ${expected} from 0.001 to ${AMOUNT_MAX}, or 0; got ${show(value)}`
  throw invalidArgument(field, problem, { min: 0, max: AMOUNT_MAX })
}

/** A device index such as 0 is accepted as its text. */
function parseDevices(devices: readonly unknown[], field: string): readonly string[] {
  if (devices.length > DEVICES_MAX)
    throw invalidArgument(field, `expected at most ${DEVICES_MAX} devices`, { max: DEVICES_MAX })
  const names = Array.from(devices, (device) =>
    parseText(Number.isInteger(device) ? String(device) : device, field, LIMITS.nameChars),
  )
  return Object.freeze(names)
}

/** Throws INVALID_ARGUMENT or INVALID_NAME naming the resource. */
export function parseResources(resources: unknown, field: string): Resources {
  if (resources === undefined) return NO_RESOURCES
  const entries = parseEntries(resources, field, `{ cpu: 8, gpu: ['0', '1'] }`).map(([name, value]) => [
    name,
    Array.isArray(value)
      ? parseDevices(value, `${field}.${name}`)
      : parseAmount(value, `${field}.${name}`, 'an array of device names, or an amount'),
  ])
  return Object.freeze(Object.fromEntries(entries))
}

export const parseConcurrency = (value: unknown, field: string): number =>
  parseInteger(value, field, 1, LIMITS.concurrency)

/** Returns null if no amount is above 0. Throws INVALID_ARGUMENT or INVALID_NAME. */
export function parseNeeds(needs: unknown, field: string, example: string): Needs | null {
  const amounts = parseEntries(needs === undefined ? {} : needs, field, example)
    .map(([name, value]) => [name, parseAmount(value, `${field}.${name}`, 'an amount')] as const)
    .filter(([, amount]) => amount > 0)
  return amounts.length === 0 ? null : Object.freeze(Object.fromEntries(amounts))
}

/** Returns only the options that limit the handler. Throws INVALID_ARGUMENT or INVALID_NAME. */
export function parseHandlerOptions({ concurrency, needs: given }: HandlerOptions, caller: string): HandlerOptions {
  const needs = parseNeeds(given, `${caller}.needs`, '{ cpu: 4 }')
  return {
    ...(concurrency !== undefined && { concurrency: parseConcurrency(concurrency, `${caller}.concurrency`) }),
    ...(needs !== null && { needs }),
  }
}

export interface ResourceUser {
  readonly needs?: Needs | undefined
  readonly isolation?: { readonly holds: Needs | null }
}

export const holdsOf = ({ isolation }: ResourceUser): Needs => isolation?.holds ?? {}

/** Returns what a running attempt occupies: its own `needs`, and the `holds` of its thread or process. */
export function totalNeedsOf(handler: ResourceUser): Needs {
  const total = new Map(Object.entries(handler.needs ?? {}))
  for (const [name, amount] of Object.entries(holdsOf(handler)))
    total.set(name, fromUnits(toUnits(amount + (total.get(name) ?? 0))))
  return Object.fromEntries(total)
}

/** Throws INVALID_ARGUMENT if a worker with these resources could never start a job of this type. */
export function requireResourcesFor(type: string, handler: ResourceUser, resources: Resources): void {
  for (const [name, amount] of Object.entries(totalNeedsOf(handler))) {
    const need = `needs ${amount}${Object.hasOwn(holdsOf(handler), name) ? ' including its holds' : ''}`
    const resource = Object.hasOwn(resources, name) ? resources[name] : undefined
    const field = `resources.${name}`
    const available = resource === undefined ? 0 : sizeOf(resource)
    const details = { type, needs: amount, available }
    if (amount > available) {
      const has = resource === undefined ? 'does not list this resource' : `has only ${available}`
      const problem = `the handler of '${type}' ${need}, but the worker ${has}. Set ${field} to at least ${amount}, lower the need, or run the handler in another worker`
      throw invalidArgument(field, problem, details)
    }
    if (typeof resource !== 'number' && !Number.isInteger(amount)) {
      const problem = `the handler of '${type}' ${need}, but devices are whole. To share a device, list its name once for each user, such as ['0', '0']`
      throw invalidArgument(field, problem, details)
    }
  }
}

/** A machine must handle events while its promises hold all resources, and cannot exceed devices or `holds`. */
export function refuseDevices(machine: string, handler: ResourceUser, resources: Resources): void {
  if (handler.isolation?.holds) {
    const problem = `the machine '${machine}' cannot hold resources, because its events would wait for its promises. Move that work to a job whose handler holds them, and invoke it with fromJob`
    throw invalidArgument('holds', problem, { type: machine })
  }
  const name = Object.keys(handler.needs ?? {}).find((each) => typeof resources[each] !== 'number')
  if (name === undefined) return
  const problem = `the machine '${machine}' cannot need a named device, because its events would wait for its promises. Move that work to a job whose handler needs the device, and invoke it with fromJob`
  throw invalidArgument(`needs.${name}`, problem, { type: machine })
}
