/** Validates the resources of a worker, and the options with which a handler limits itself or asks for resources. */
import { invalidArgument } from '../core/errors.ts'
import { LIMITS, parseInteger, parseName, parseText, show } from '../core/options/config.ts'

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
  readonly concurrency?: number
  /**
   * The share of the worker's `resources` that each attempt holds, such as `{ cpu: 4, gpu: 1 }`. An amount can have up
   * to three decimal places. A batch holds it once. Default: an attempt needs only a slot.
   */
  readonly needs?: Needs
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

/** Returns only the options that limit the handler. Throws INVALID_ARGUMENT or INVALID_NAME. */
export function parseHandlerOptions({ concurrency, needs = {} }: HandlerOptions, caller: string): HandlerOptions {
  const amounts = parseEntries(needs, `${caller}.needs`, '{ cpu: 4 }')
    .map(([name, value]) => [name, parseAmount(value, `${caller}.needs.${name}`, 'an amount')] as const)
    .filter(([, amount]) => amount > 0)
  return {
    ...(concurrency !== undefined && { concurrency: parseConcurrency(concurrency, `${caller}.concurrency`) }),
    ...(amounts.length > 0 && { needs: Object.freeze(Object.fromEntries(amounts)) }),
  }
}

/** Throws INVALID_ARGUMENT if a worker with these resources could never start a job of this type. */
export function requireResourcesFor(type: string, needs: Needs, resources: Resources): void {
  for (const [name, amount] of Object.entries(needs)) {
    const resource = Object.hasOwn(resources, name) ? resources[name] : undefined
    const field = `resources.${name}`
    const available = resource === undefined ? 0 : sizeOf(resource)
    const details = { type, needs: amount, available }
    if (amount > available) {
      const has = resource === undefined ? 'does not list this resource' : `has only ${available}`
      const problem = `the handler of '${type}' needs ${amount}, but the worker ${has}. Set ${field} to at least ${amount}, lower the need, or run the handler in another worker`
      throw invalidArgument(field, problem, details)
    }
    if (typeof resource !== 'number' && !Number.isInteger(amount)) {
      const problem = `the handler of '${type}' needs ${amount}, but devices are whole. To share a device, list its name once for each user, such as ['0', '0']`
      throw invalidArgument(field, problem, details)
    }
  }
}

/** A machine must handle events while its promises hold all resources, and a named device cannot be shared. */
export function refuseDevices(machine: string, needs: Needs, resources: Resources): void {
  const name = Object.keys(needs).find((each) => typeof resources[each] !== 'number')
  if (name === undefined) return
  const problem = `the machine '${machine}' cannot need a named device, because its events would wait for its promises. Move that work to a job whose handler needs the device, and invoke it with fromJob`
  throw invalidArgument(`needs.${name}`, problem, { type: machine })
}
