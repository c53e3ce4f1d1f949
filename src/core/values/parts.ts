/**
 * Splits a value into the parts that can be stored and the parts that must be dropped. Each object is read once, so
 * shared references cost no time or memory until the parts have been cut to size.
 */
import { types } from 'node:util'
import { holdsCredentials } from './http-objects.ts'
import { elementsMax } from './value-limits.ts'

export type Member = readonly [key: string, part: Part]
type Content =
  | { readonly value: unknown }
  | { readonly whyDropped: string }
  | { readonly items: readonly Part[]; readonly source: object }
  | { readonly members: readonly Member[]; readonly source: object }

/** `size` is the approximate encoded size, and `height` the number of nested levels. */
export type Part = Content & { readonly size: number; readonly height: number }

export interface PartRules {
  readonly bytesMax: number
  /** If true, only JSON values and dates are kept. */
  readonly isJson: boolean
  /** The size of the note that replaces a dropped part. */
  readonly droppedSize: number
  /** Returns the properties of an object, or a value that is stored whole. Throws to drop the object. */
  open(object: object, key: string): { readonly fields: object } | { readonly value: unknown; readonly size: number }
  /** Throws to drop the property. */
  read(owner: object, key: string): unknown
}

/** Leaves room for the levels of the value in which the parts are stored. */
const DEPTH_MAX = 40
const KEYS_MAX = 9_999
const PART_SIZE = 4
/** The number of oversized members of one object that are cut to size. The others are dropped. */
const CUT_MEMBERS_MAX = 3
const TOO_LARGE = 'it is too large for payloadBytesMax'
const TOO_DEEP = `it is nested deeper than ${DEPTH_MAX} levels`

export const isScalar = (value: unknown): boolean =>
  typeof value === 'string' || typeof value === 'boolean' || (typeof value === 'number' && Number.isFinite(value))

export class PartSplitter {
  readonly #known = new Map<object, Part>()
  /** Weighted so that a value within `bytesMax` is also within the limit on elements. */
  readonly #partSize: number

  constructor(private readonly rules: PartRules) {
    this.#partSize = PART_SIZE * Math.ceil(rules.bytesMax / elementsMax(rules.bytesMax))
  }

  /** Never throws. */
  split(value: unknown, key = '', depth = 0): Part {
    if (typeof value === 'string') return this.#leaf(value, value.length)
    if (value === null || value === undefined || isScalar(value)) return this.#leaf(value)
    if (typeof value === 'object') return this.#splitOnce(value, key, depth)
    const isNumeric = typeof value === 'number' || typeof value === 'bigint'
    return isNumeric && !this.rules.isJson ? this.#leaf(value) : this.#drop(`it is a ${typeof value}`)
  }

  /** Drops the largest properties first. A list is never shortened, because its reader could not tell. */
  cut(part: Part, sizeMax: number): Part {
    if (part.size <= sizeMax) return part
    const dropped = this.#drop(TOO_LARGE)
    if (!('members' in part)) return dropped
    const kept = new Map(part.members.map(([key, member]) => [key, member.size > dropped.size ? dropped : member]))
    let room = sizeMax - this.#record(part.source, [...kept]).size
    if (room < 0) return dropped
    let cutCount = 0
    for (const [key, member] of part.members.toSorted(([, left], [, right]) => left.size - right.size)) {
      if (kept.get(key) === member) continue
      const fits = member.size <= room + dropped.size
      if (!fits && (!('members' in member) || ++cutCount > CUT_MEMBERS_MAX)) continue
      const fitted = fits ? member : this.cut(member, room / 2)
      kept.set(key, fitted)
      room -= fitted.size - dropped.size
    }
    return this.#record(part.source, [...kept])
  }

  #leaf(value: unknown, size = 0): Part {
    return { value, size: this.#partSize + size, height: 0 }
  }

  #record(source: object, members: readonly Member[]): Part {
    return {
      source,
      members,
      size: members.reduce((sum, [key, { size }]) => sum + key.length + size, this.#partSize),
      height: members.reduce((max, [, { height }]) => Math.max(max, height + 1), 1),
    }
  }

  #drop(whyDropped: string): Part {
    return { whyDropped, size: (this.rules.droppedSize * this.#partSize) / PART_SIZE, height: 0 }
  }

  #attempt(split: () => Part): Part {
    try {
      return split()
    } catch (error) {
      return this.#drop(types.isNativeError(error) ? String(error.message).slice(0, 200) : 'it cannot be read')
    }
  }

  #splitOnce(object: object, key: string, depth: number): Part {
    const known = this.#known.get(object)
    if (depth + (known?.height ?? 1) > DEPTH_MAX) return this.#drop(TOO_DEEP)
    if (known !== undefined) return known
    if (this.#known.size > this.rules.bytesMax / this.#partSize) return this.#drop(TOO_LARGE)
    this.#known.set(object, this.#drop('it is a circular reference'))
    const part = this.#attempt(() => this.#splitObject(object, key, depth + 1))
    this.#known.set(object, part)
    return part
  }

  #splitObject(object: object, ownKey: string, depth: number): Part {
    const { rules } = this
    if (Array.isArray(object)) return this.#splitList(object, object, depth)
    if (types.isDate(object))
      return Number.isNaN(object.getTime()) ? this.#drop('it is an invalid Date') : this.#leaf(new Date(object))
    if (!rules.isJson && types.isSet(object)) return this.#splitList(object, [...object], depth)
    if (!rules.isJson && types.isMap(object)) return this.#splitList(object, [...object].flat(), depth)
    const opened = rules.open(object, ownKey)
    if ('value' in opened) return this.#leaf(opened.value, opened.size)
    const keys = Object.keys(opened.fields).filter((key) => key !== '__proto__')
    if (keys.length > KEYS_MAX) return this.#drop(`it has more than ${KEYS_MAX} keys`)
    const splitMember = (key: string): Part => {
      const member = rules.read(opened.fields, key)
      return holdsCredentials(ownKey, key, member)
        ? this.#drop('it may hold credentials')
        : this.split(member, key, depth)
    }
    return this.#record(
      object,
      keys.map((key) => [key, this.#attempt(() => splitMember(key))]),
    )
  }

  #splitList(source: object, list: readonly unknown[], depth: number): Part {
    const items: Part[] = []
    let [size, height] = [this.#partSize, 1]
    for (const index of list.keys()) {
      const item = this.#attempt(() => this.split(this.rules.read(list, String(index)), '', depth))
      items.push(item)
      size += item.size
      height = Math.max(height, item.height + 1)
      if (size > this.rules.bytesMax) return this.#drop(TOO_LARGE)
    }
    return { source, items, size, height }
  }
}

/** Returns an array, Set or Map like `source`. The keys and values of a Map alternate in `items`. */
export function joinList(source: object, items: readonly unknown[]): object {
  if (types.isMap(source))
    return new Map(items.flatMap((key, index) => (index % 2 === 0 ? [[key, items[index + 1]]] : [])))
  return types.isSet(source) ? new Set(items) : items
}
