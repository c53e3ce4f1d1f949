/**
 * Copies the properties of a stored error. An error often refers to a socket, or to a client's settings with their
 * credentials. A value is therefore copied only if all of it is small, plain data. No getter or `toJSON` is called.
 */
import { types } from 'node:util'
import { isPlainObject } from './type-checks.ts'

export const NOT_COPIED = Symbol('not copied')

const DEPTH_MAX = 8
/** The approximate JSON size of all copies. A larger limit could make the value that holds the error too large. */
const CHARS_MAX = 8_000
const PART_CHARS = 4

export const isScalar = (value: unknown): boolean =>
  typeof value === 'string' || typeof value === 'boolean' || (typeof value === 'number' && Number.isFinite(value))

export class ExactCopier {
  #charsLeft = CHARS_MAX

  /** Returns a copy of an own property, or NOT_COPIED. */
  copyProperty(owner: object, key: string, depth = 0): unknown {
    const property = Object.getOwnPropertyDescriptor(owner, key)
    if (property === undefined || !('value' in property) || key === '__proto__') return NOT_COPIED
    const { value } = property
    const charsBefore = this.#charsLeft
    this.#charsLeft -= PART_CHARS + key.length + (typeof value === 'string' ? value.length : 0)
    const copy = this.#charsLeft < 0 ? NOT_COPIED : this.#copy(value, depth)
    if (copy === NOT_COPIED) this.#charsLeft = charsBefore
    return copy
  }

  #copy(value: unknown, depth: number): unknown {
    if (value === null || value === undefined || isScalar(value)) return value
    if (typeof value !== 'object' || types.isProxy(value) || depth >= DEPTH_MAX) return NOT_COPIED
    if (types.isDate(value)) return Number.isNaN(value.getTime()) ? NOT_COPIED : new Date(value)
    return Array.isArray(value) || isPlainObject(value) ? this.#copyContainer(value, depth) : NOT_COPIED
  }

  #copyContainer(value: object, depth: number): unknown {
    const [copy, keys] = Array.isArray(value) ? [[], value.keys()] : [{}, Object.keys(value)]
    for (const key of keys) {
      const item = this.copyProperty(value, String(key), depth + 1)
      if (item === NOT_COPIED) return NOT_COPIED
      Reflect.set(copy, key, item)
    }
    return copy
  }
}
