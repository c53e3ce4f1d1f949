/**
 * Assigns the resources that a thread or process holds until it exits: named devices, such as GPUs, and the amounts
 * that handlers list in `holds`. An attempt that needs such a resource for itself leases it until it ends.
 *
 * The dispatcher never starts more attempts than the resources allow. A request therefore has to wait only for threads
 * or processes that hold a resource without using it. The pool ends those, the longest unused first.
 *
 * A request can list the devices on which its module has failed to load. It gets those last.
 */
import {
  fromUnits,
  holdsOf,
  type Needs,
  type Resources,
  type ResourceUser,
  totalNeedsOf,
  toUnits,
} from '../../definitions/resources.ts'

export interface Device {
  readonly resource: string
  readonly name: string
}

export interface DeviceLease {
  readonly needs: Needs
  /** The names of the devices, by resource. */
  readonly names: Readonly<Record<string, readonly string[]>>
  readonly devices: readonly Device[]
  /** Set while the holder does not use the devices. It makes the holder exit. */
  evict: (() => void) | null
  /** True once the holder is about to release the devices. */
  isEnding: boolean
}

export interface DevicePreference {
  /** The devices on which the module has failed to load, the latest last. */
  readonly failed: readonly Device[]
  /** True if the request waits for a better device, even if a failed one is free. */
  readonly isStrict: boolean
}

const ANY_DEVICE: DevicePreference = { failed: [], isStrict: false }

/** A name can be listed several times, and all its entries are the same hardware. */
export const isSameDevice = (left: Device, right: Device): boolean =>
  left.resource === right.resource && left.name === right.name

/** Devices with a lower rank are tried first. */
const rankOf = (device: Device, { failed }: DevicePreference): number =>
  failed.findLastIndex((other) => isSameDevice(device, other))

interface DeviceRequest {
  readonly needs: Needs
  readonly preference: DevicePreference
  readonly onGranted: (lease: DeviceLease) => void
}

const unitsIn = (users: Iterable<{ readonly needs: Needs }>, resource: string): number =>
  [...users].reduce((sum, { needs }) => sum + (Object.hasOwn(needs, resource) ? toUnits(needs[resource] ?? 0) : 0), 0)

function select(needs: Needs, matches: (resource: string) => boolean): Needs | null {
  const entries = Object.entries(needs).filter(([name]) => matches(name))
  return entries.length === 0 ? null : Object.fromEntries(entries)
}

export class DevicePool {
  /** The total units of each amount that a handler holds. Other amounts concern only the dispatcher. */
  readonly #amounts = new Map<string, number>()
  #devices: readonly Device[] = []
  /** Ordered by the time at which each lease last became idle. */
  readonly #leases = new Set<DeviceLease>()
  readonly #requests = new Set<DeviceRequest>()
  #settledWaiters: (() => void)[] = []

  constructor(resources: Resources, handlers: readonly ResourceUser[] = []) {
    for (const name of handlers.flatMap((handler) => Object.keys(holdsOf(handler))))
      if (typeof resources[name] === 'number') this.#amounts.set(name, 0)
    this.resize(resources)
  }

  isDevice(name: string): boolean {
    return this.#devices.some(({ resource }) => resource === name)
  }

  /** Returns what each thread or process of the handler must lease, or null. */
  footprintOf(handler: ResourceUser): Needs | null {
    const devices = select(totalNeedsOf(handler), (name) => this.isDevice(name))
    return select({ ...holdsOf(handler), ...devices }, () => true)
  }

  /** Returns what each attempt of the handler must lease, or null. Only an inline attempt has devices of its own. */
  attemptNeedsOf({ needs = {}, isolation }: ResourceUser): Needs | null {
    return select(needs, (name) => this.#amounts.has(name) || (isolation === undefined && this.isDevice(name)))
  }

  /** Returns how much of an amount is leased, or null if no handler holds it. */
  leasedOf(resource: string): number | null {
    return this.#amounts.has(resource) ? fromUnits(unitsIn(this.#leases, resource)) : null
  }

  /** Calls `onGranted` when the devices are free, possibly at once. Returns a function that withdraws the request. */
  request(needs: Needs, onGranted: DeviceRequest['onGranted'], preference = ANY_DEVICE): () => void {
    const request = { needs, preference, onGranted }
    this.#requests.add(request)
    this.#assign()
    return () => this.#requests.delete(request)
  }

  /** True if a request would be granted at once, without taking a device from another request. */
  isAvailable(needs: Needs): boolean {
    return this.#requests.size === 0 && this.#pickFree(needs, ANY_DEVICE) !== null
  }

  /** Returns how many devices of each resource such a request would refuse, although they are free or about to be. */
  refusedOf(needs: Needs, preference: DevicePreference): Needs {
    const refusedCount = (resource: string): number => {
      const accepted = this.#acceptedOf(resource, needs, preference)
      return this.#unclaimedOf(resource).filter((device) => !accepted.includes(device)).length
    }
    return Object.fromEntries(Object.keys(needs).map((resource) => [resource, refusedCount(resource)]))
  }

  /** True if `needs` could get a device that is not among `failed`. */
  hasUntried(needs: Needs, failed: readonly Device[]): boolean {
    const isUntried = (device: Device): boolean => !failed.some((other) => isSameDevice(device, other))
    return this.#devices.some((device) => Object.hasOwn(needs, device.resource) && isUntried(device))
  }

  /** Records that the holder does not use its devices. `evict` may be called at once. */
  markIdle(lease: DeviceLease, evict: () => void): void {
    if (!this.#leases.delete(lease)) return
    lease.evict = evict
    this.#leases.add(lease)
    this.#assign()
  }

  release(lease: DeviceLease): void {
    this.#leases.delete(lease)
    this.#assign()
  }

  /** True if `resize` has removed one of the devices. The holder must not start another job. */
  isWithdrawn({ devices }: DeviceLease): boolean {
    return devices.some((device) => !this.#devices.includes(device))
  }

  resize(resources: Resources): void {
    for (const name of this.#amounts.keys()) this.#amounts.set(name, toUnits(resources[name] as number))
    // A name can be listed several times. Entries that are in use are kept first, also if they were removed earlier.
    const known = [...new Set([...this.#heldDevices(), ...this.#devices])]
    const keep = (resource: string, name: string): Device => {
      const index = known.findIndex((device) => device.resource === resource && device.name === name)
      return (index < 0 ? undefined : known.splice(index, 1)[0]) ?? { resource, name }
    }
    this.#devices = Object.entries(resources).flatMap(([resource, names]) =>
      typeof names === 'number' ? [] : names.map((name) => keep(resource, name)),
    )
    this.#assign()
  }

  /** Resolves when no removed device or amount is held any more. */
  whenSettled(): Promise<void> {
    return new Promise((resolve) => {
      this.#settledWaiters.push(resolve)
      this.#assign()
    })
  }

  #heldDevices(): readonly Device[] {
    return [...this.#leases].flatMap(({ devices }) => devices)
  }

  #freeDevices(): readonly Device[] {
    const held = new Set(this.#heldDevices())
    return this.#devices.filter((device) => !held.has(device))
  }

  /** The devices that are free, or whose holder is about to release them. */
  #unclaimedOf(resource: string): readonly Device[] {
    const staying = new Set([...this.#leases].flatMap(({ devices, isEnding }) => (isEnding ? [] : devices)))
    return this.#devices.filter((device) => device.resource === resource && !staying.has(device))
  }

  /** A strict request accepts only the best devices, but always as many as it needs. */
  #acceptedOf(resource: string, needs: Needs, preference: DevicePreference): readonly Device[] {
    const devices = this.#devices.filter((device) => device.resource === resource)
    if (!preference.isStrict) return devices
    const ranks = devices.map((device) => rankOf(device, preference)).sort((left, right) => left - right)
    const worst = ranks[(needs[resource] ?? 0) - 1] ?? Number.POSITIVE_INFINITY
    return devices.filter((device) => rankOf(device, preference) <= worst)
  }

  /** Spreads holders over the devices if a name is listed several times. */
  #pickFree(needs: Needs, preference: DevicePreference): readonly Device[] | null {
    const [held, free] = [this.#heldDevices(), this.#freeDevices()]
    const picked: Device[] = []
    const holdersOf = (device: Device): number =>
      [...held, ...picked].filter((other) => isSameDevice(device, other)).length
    const byPreference = (left: Device, right: Device): number =>
      rankOf(left, preference) - rankOf(right, preference) || holdersOf(left) - holdersOf(right)
    for (const [resource, count] of Object.entries(needs)) {
      const total = this.#amounts.get(resource)
      if (total !== undefined && unitsIn(this.#leases, resource) + toUnits(count) > total) return null
      if (total !== undefined) continue
      const accepted = this.#acceptedOf(resource, needs, preference)
      for (let index = 0; index < count; index += 1) {
        const [best] = free.filter((device) => accepted.includes(device) && !picked.includes(device)).sort(byPreference)
        if (best === undefined) return null
        picked.push(best)
      }
    }
    return picked
  }

  /** The callbacks may call this pool again, so the state is reread after each of them. */
  #assign(): void {
    for (const request of this.#requests) {
      const devices = this.#pickFree(request.needs, request.preference)
      if (devices === null) continue
      const names = Object.keys(request.needs)
        .filter((resource) => this.isDevice(resource))
        .map((resource) => [resource, devices.filter((device) => device.resource === resource).map(({ name }) => name)])
      const lease = { needs: request.needs, names: Object.fromEntries(names), devices, evict: null, isEnding: false }
      this.#requests.delete(request)
      this.#leases.add(lease)
      request.onGranted(lease)
    }
    for (const lease of this.#leases) {
      if (lease.evict === null || lease.isEnding || !(this.isWithdrawn(lease) || this.#isWanted(lease))) continue
      lease.isEnding = true
      lease.evict()
    }
    if (this.#settledWaiters.length > 0 && this.#isSettled)
      for (const resolve of this.#settledWaiters.splice(0)) resolve()
  }

  get #isSettled(): boolean {
    if ([...this.#leases].some((lease) => this.isWithdrawn(lease))) return false
    return [...this.#amounts].every(([resource, total]) => unitsIn(this.#leases, resource) <= total)
  }

  #isWanted(lease: DeviceLease): boolean {
    const isAwaitedBy = ({ needs, preference }: DeviceRequest, device: Device): boolean => {
      const accepted = this.#acceptedOf(device.resource, needs, preference)
      const obtainable = this.#unclaimedOf(device.resource).filter((other) => accepted.includes(other))
      return accepted.includes(device) && obtainable.length < (needs[device.resource] ?? 0)
    }
    return (
      Object.keys(lease.needs).some((resource) => this.#shortageOf(resource) > 0) ||
      [...this.#requests].some((request) => lease.devices.some((device) => isAwaitedBy(request, device)))
    )
  }

  /** Returns how much more the requests need than is free or about to become free. */
  #shortageOf(resource: string): number {
    const total = this.#amounts.get(resource)
    if (total !== undefined)
      return unitsIn([...this.#requests, ...[...this.#leases].filter(({ isEnding }) => !isEnding)], resource) - total
    const requested = [...this.#requests].reduce((sum, { needs }) => sum + (needs[resource] ?? 0), 0)
    return requested === 0 ? 0 : requested - this.#unclaimedOf(resource).length
  }
}
