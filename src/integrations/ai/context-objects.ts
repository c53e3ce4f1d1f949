/** Reads and writes the objects in a tool's context through one interface: each object is a map of members. */
import { EventEmitter } from 'node:events'
import { types } from 'node:util'
import { isError, isPlainObject } from '../../core/values/type-checks.ts'

export type Members = ReadonlyMap<unknown, unknown>

interface Kind<T> {
  is(object: object): boolean
  create(): T
  read(object: T): Iterable<readonly [unknown, unknown]>
  write(object: T, set: Members, removed: readonly unknown[]): void
}

export const isReference = (value: unknown): value is object => Object(value) === value

/** Skips getters, which may have effects. */
const readFields = (object: object): (readonly [string, unknown])[] =>
  Object.entries(Object.getOwnPropertyDescriptors(object)).flatMap(([key, field]) =>
    field.enumerable && 'value' in field ? [[key, field.value] as const] : [],
  )

function writeFields(object: object, set: Members, removed: readonly unknown[]): void {
  for (const key of removed) Reflect.deleteProperty(object, String(key))
  for (const [key, value] of set) {
    // An assignment to `__proto__` would change the prototype.
    const flags = !Object.hasOwn(object, String(key)) && { writable: true, enumerable: true, configurable: true }
    Reflect.defineProperty(object, String(key), { value, ...flags })
  }
}

const readList = (items: readonly unknown[]): (readonly [unknown, unknown])[] => [
  ...items.entries(),
  ['length', items.length],
]

const defineKind = <T extends object>(kind: Kind<T>): Kind<object> => kind

/** The names are stored. */
export const KINDS = {
  array: defineKind<unknown[]>({ is: Array.isArray, create: () => [], read: readList, write: writeFields }),
  object: defineKind<object>({ is: isPlainObject, create: () => ({}), read: readFields, write: writeFields }),
  map: defineKind({
    is: types.isMap,
    create: () => new Map<unknown, unknown>(),
    read: (map) => map,
    write(map, set, removed) {
      for (const key of removed) map.delete(key)
      for (const [key, value] of set) map.set(key, value)
    },
  }),
  set: defineKind({
    is: types.isSet,
    create: () => new Set<unknown>(),
    read: (set) => readList([...set]),
    write(target, set, removed) {
      const items = [...target]
      writeFields(items, set, removed)
      target.clear()
      for (const item of items) target.add(item)
    },
  }),
  date: defineKind({
    is: types.isDate,
    create: () => new Date(0),
    read: (date) => [['time', date.getTime()]],
    write: (date, set) => date.setTime(Number(set.get('time'))),
  }),
  error: defineKind<Error>({
    is: isError,
    create: () => Object.defineProperty(new Error(''), 'name', { writable: true, configurable: true }),
    // The objects of an error can hold a request with its credentials.
    read: (error) => [
      ['name', error.name],
      ['message', error.message],
      ...readFields(error).filter(([, value]) => !isReference(value)),
    ],
    write: writeFields,
  }),
  url: defineKind({
    is: (object) => object instanceof URL,
    create: () => new URL('about:blank'),
    read: (url) => [['href', url.href]],
    write: (url, set) => Object.assign(url, { href: set.get('href') }),
  }),
}

export type KindName = keyof typeof KINDS
const KIND_NAMES = Object.keys(KINDS) as KindName[]

/** Returns undefined for a function or the instance of another class. */
export const kindOf = (object: object): KindName | undefined => KIND_NAMES.find((name) => KINDS[name].is(object))

export const membersOf = (object: object): Members =>
  new Map(ArrayBuffer.isView(object) ? [] : KINDS[kindOf(object) ?? 'object'].read(object))

export const hasAsyncMethod = (object: object): boolean =>
  Object.values(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(object) ?? {})).some(({ value }) =>
    types.isAsyncFunction(value),
  )

/**
 * True for a function, and for an instance such as a database client, whose state belongs to the process. Such an
 * instance leads to a function, a promise or an event emitter. An instance such as a cart leads only to data.
 */
export function isResource(object: object): boolean {
  if (kindOf(object) !== undefined) return false
  const reachable = new Set([object])
  for (const next of reachable) {
    if (typeof next === 'function' || types.isProxy(next) || types.isPromise(next) || next instanceof EventEmitter)
      return true
    for (const member of membersOf(next).values()) if (isReference(member)) reachable.add(member)
  }
  return false
}
