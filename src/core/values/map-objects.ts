/** Copies a value while replacing some of its objects, such as class instances with markers that can be stored. */
import { types } from 'node:util'
import { VALUE_DEPTH_MAX } from './inspection.ts'
import { isPlainObject } from './type-checks.ts'

export type MapMember = (member: unknown) => unknown
export type Replace = (object: object, map: MapMember) => unknown

/** Precedes an application's key that Holdfast or XState would otherwise read as a marker. */
const ESCAPE = 'holdfast$:'

const isContainer = (value: object): boolean =>
  Array.isArray(value) || isPlainObject(value) || types.isMap(value) || types.isSet(value)

export const isRestoredByCodec = (value: object): boolean =>
  isContainer(value) ||
  types.isDate(value) ||
  types.isAnyArrayBuffer(value) ||
  ArrayBuffer.isView(value) ||
  value instanceof URL

/**
 * Replaces each object for which `replace` returns a result. Shared references stay shared, so the copy is no larger
 * than the original, however large its encoding would be.
 */
export function mapObjects(root: unknown, replace: Replace, copies = new Map<object, unknown>()): unknown {
  const ancestors = new Set<object>()
  const map = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value
    if (copies.has(value)) return copies.get(value)
    // The codec reports a cycle or deep nesting, with its path.
    if (ancestors.has(value) || ancestors.size > VALUE_DEPTH_MAX) return value
    ancestors.add(value)
    const copy = replace(value, map) ?? (isContainer(value) ? mapMembers(value, map) : value)
    ancestors.delete(value)
    copies.set(value, copy)
    return copy
  }
  return map(root)
}

function mapMembers(container: object, map: MapMember): object {
  if (Array.isArray(container)) return container.map(map)
  if (types.isSet(container)) return new Set([...container].map(map))
  if (types.isMap(container)) return new Map([...container].map(([key, member]) => [map(key), map(member)]))
  // The spread keeps symbol keys, so that the codec rejects them.
  const copy: Record<string, unknown> = { ...container }
  for (const key of Object.keys(copy)) copy[key] = map(copy[key])
  return copy
}

/** Returns undefined if no key changes. */
function renameKeys(object: object, rename: (key: string) => string, map: MapMember): unknown {
  if (!isPlainObject(object) || Object.keys(object).every((key) => rename(key) === key)) return undefined
  return Object.fromEntries(Object.entries(object).map(([key, member]) => [rename(key), map(member)]))
}

const escapeKey = (key: string): string => (/^\$?holdfast\$|^xstate\$\$type$/.test(key) ? ESCAPE + key : key)
const unescapeKey = (key: string): string => (key.startsWith(ESCAPE) ? key.slice(ESCAPE.length) : key)

/** An object with `toJSON` stays as it is, because the codec calls that method, which may hide the other members. */
export const escapeKeys: Replace = (object, map) =>
  'toJSON' in object && typeof object.toJSON === 'function' ? object : renameKeys(object, escapeKey, map)

export const unescapeKeys: Replace = (object, map) => renameKeys(object, unescapeKey, map)
