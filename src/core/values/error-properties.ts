/**
 * Copies the plain parts of an error's properties. An error often refers to a socket, or to a client with its
 * credentials, so class instances other than errors and HTTP responses are left out. No `toJSON` is called.
 */
import { types } from 'node:util'
import { httpFieldsOf, isSession } from './http-objects.ts'
import { joinList, type Part, type PartRules, PartSplitter } from './parts.ts'
import { isError, isPlainObject } from './type-checks.ts'

export type PropertyLimits = Pick<PartRules, 'bytesMax' | 'isJson'>

const OMITTED_PATHS_MAX = 50

function read(owner: object, key: string): unknown {
  const property = Object.getOwnPropertyDescriptor(owner, key)
  if (property?.get !== undefined || types.isProxy(property?.value)) throw new TypeError('it is computed')
  return property?.value
}

/** The errors of some HTTP clients have a `response` that is not enumerable. */
export const propertyKeysOf = (error: object): string[] => [
  ...new Set([...Object.keys(error), ...(Object.hasOwn(error, 'response') ? ['response'] : [])]),
]

/** Copies descriptors, so that no getter is called. */
function pick(owner: object, keys: readonly string[]): object {
  const picked = {}
  for (const key of keys)
    Object.defineProperty(picked, key, { ...Object.getOwnPropertyDescriptor(owner, key), enumerable: true })
  return picked
}

function fieldsOf(object: object, key: string): object {
  if (isError(object)) return pick(object, ['message', ...propertyKeysOf(object)])
  if (key !== '' && isSession(object)) throw new TypeError('it may hold credentials')
  const fields = isPlainObject(object) ? object : httpFieldsOf(object)
  if (fields === null) throw new TypeError('it is a class instance')
  return fields
}

const isDropped = (part: Part): boolean =>
  'whyDropped' in part || ('items' in part && part.items.length > 0 && part.items.every(isDropped))

/** `omitted` has the paths of the parts that were left out. */
export function copyProperties(
  error: object,
  keys: readonly string[],
  limits: PropertyLimits,
): { readonly data: Record<string, unknown>; readonly omitted: readonly string[] } {
  const open: PartRules['open'] = (object, key) =>
    !limits.isJson && ArrayBuffer.isView(object)
      ? { value: object, size: object.byteLength }
      : { fields: fieldsOf(object, key) }
  const splitter = new PartSplitter({ ...limits, droppedSize: 8, open, read })
  const root = splitter.cut(splitter.split(pick(error, keys)), limits.bytesMax)
  if (isDropped(root)) return { data: {}, omitted: keys.slice(0, OMITTED_PATHS_MAX) }
  const omitted: string[] = []
  const join = (part: Part, path: string): unknown => {
    if ('value' in part) return part.value
    if ('whyDropped' in part || isDropped(part)) {
      if (omitted.length < OMITTED_PATHS_MAX) omitted.push(path.slice(1))
      return null
    }
    if ('items' in part)
      return joinList(
        part.source,
        part.items.map((item, index) => join(item, `${path}[${index}]`)),
      )
    const entries = part.members.map(([key, member]) => [key, join(member, `${path}.${key}`), member] as const)
    return Object.fromEntries(entries.filter(([, , member]) => !isDropped(member)))
  }
  const data = Object.fromEntries(Object.entries(join(root, '') as object).filter(([, value]) => value !== undefined))
  // Users of axios test `error.request` to learn whether the request was sent.
  if (omitted.includes('request')) data.request = {}
  return { data, omitted }
}
