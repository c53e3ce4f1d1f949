/**
 * Releases up to 0.2.0 called a queue a lane. The old names remain as deprecated aliases in the API, and as keys in stored
 * records. This module converts between the two at those boundaries. All other code says `queue`.
 */

export interface LaneAlias {
  /** @deprecated Use `queue`. */
  readonly lane: string
}

export const withLane = <T extends { readonly queue: string }>(value: T): T & LaneAlias => ({
  ...value,
  lane: value.queue,
})

/** A record as it is stored: with the key `lane` in place of `queue`. */
export type StoredWithLane<T> = Omit<T, 'queue'> & LaneAlias

export const toStored = <T extends { readonly queue: string }>({ queue, ...otherFields }: T): StoredWithLane<T> => ({
  ...otherFields,
  lane: queue,
})

export const fromStored = <T extends LaneAlias>({
  lane,
  ...otherFields
}: T): Omit<T, 'lane'> & { readonly queue: string } => ({
  ...otherFields,
  queue: lane,
})

const OLD_NAMES: ReadonlyMap<string, string> = new Map([
  ['queue', 'lane'],
  ['queues', 'lanes'],
  ['moreQueues', 'moreLanes'],
])
const NEW_NAMES: ReadonlyMap<string, string> = new Map([...OLD_NAMES].map(([name, oldName]) => [oldName, name]))

/** The current name of an option, command, flag, route or query parameter. */
export const currentName = (name: string): string => NEW_NAMES.get(name) ?? name

/** A name followed by its deprecated alias, if it has one. */
export const withAlias = (name: string): readonly string[] => [name, OLD_NAMES.get(name) ?? []].flat()

/** Options with their deprecated names replaced. If both names are set, the current one wins. Other values pass through. */
export function withCurrentNames<T>(options: T): T {
  if (typeof options !== 'object' || options === null) return options
  let renamed = options as Readonly<Record<string, unknown>>
  for (const [oldName, name] of NEW_NAMES) {
    if (!(oldName in renamed)) continue
    const { [oldName]: value, ...otherFields } = renamed
    renamed = { ...otherFields, [name]: otherFields[name] ?? value }
  }
  return renamed as T
}

/** Replaces the deprecated `lane` parameter of a dashboard URL. */
export const withCurrentParams = (query: URLSearchParams): URLSearchParams =>
  new URLSearchParams([...query].map(([name, value]): [string, string] => [currentName(name), value]))

/** The values under these keys belong to the application and are never changed. */
const USER_DATA = new Set(['input', 'output', 'progress', 'metadata', 'meta', 'value', 'fields', 'state'])

/** Adds the deprecated key next to every `queue` key in a JSON response of the CLI or the dashboard. */
export function withLaneKeys<T>(value: T): T {
  if (Array.isArray(value)) return value.map(withLaneKeys) as T
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value
  const entries = Object.entries(value).flatMap(([key, item]) => {
    const copy = USER_DATA.has(key) ? item : withLaneKeys(item)
    return withAlias(key).map((name) => [name, copy])
  })
  return Object.fromEntries(entries)
}
