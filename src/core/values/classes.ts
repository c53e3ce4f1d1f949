/** The `classes` option of entities and machines: stores the instances of listed classes as markers, and restores them. */

import { isDeepStrictEqual } from 'node:util'
import { HoldfastError, invalidArgument } from '../errors.ts'
import { toFailure } from '../failure.ts'
import { refuseUnknown, show } from '../options/config.ts'
import type { Method } from '../options/method.ts'
import type { Unset } from '../options/unset.ts'
import { isRestoredByCodec, type MapMember, mapObjects } from './map-objects.ts'
import { classNameOf } from './plain-data.ts'
import { isPlainObject } from './type-checks.ts'

/** A class. Its constructor may be private. */
interface AnyClass {
  /** The name of the class. */
  readonly name: string
  /** The prototype of its instances. */
  readonly prototype: object
}

/** An entry of the `classes` option that sets how a class is stored. */
export interface StoredClass {
  /** The class. */
  readonly class: AnyClass
  /** The name that is stored. Set it if a minifier or a refactoring can rename the class. Default: its own name. */
  readonly name?: string | Unset
  /** Returns the data to store for an instance. */
  encode?: Method<(instance: unknown) => unknown> | Unset
  /** Creates an instance from the result of `encode`. */
  decode?: Method<(data: unknown) => unknown> | Unset
}

export type ClassesOption = readonly (AnyClass | StoredClass)[]
export type ListedClass = StoredClass & { readonly name: string }

const CLASS_MARKER = 'holdfast$class'
const ENTRY_OPTIONS = new Set(['class', 'name', 'encode', 'decode'])
/** Matches private members, their compiled forms, a WeakMap keyed by the instance, and a built-in base class. */
const HIDDEN_STATE = /\bthis\.#|_(class_?)?private_?(field|get|add|method)|\.get\(this\)|\[native code\]/i

function parseEntry(given: unknown, index: number): ListedClass {
  const field = `classes[${index}]`
  const entry: StoredClass = typeof given === 'function' ? { class: given } : Object(given)
  if (typeof entry.class !== 'function' || Object(entry.class).prototype === undefined)
    throw invalidArgument(field, `expected a class, or { class, encode, decode }; got ${show(given)}`)
  refuseUnknown(entry, ENTRY_OPTIONS, field)
  const type = Object(entry.class)
  const { name = type.name, encode, decode } = entry
  if (typeof name !== 'string' || name === '') throw invalidArgument(field, 'has no name. Pass { class, name }')
  if (typeof encode === 'function' && typeof decode === 'function') return { ...entry, name }
  if (encode !== undefined || decode !== undefined)
    throw invalidArgument(field, 'encode and decode must both be functions')
  if (typeof type.fromJSON !== 'function' || typeof type.prototype.toJSON !== 'function') return { class: type, name }
  return { class: type, name, encode: (instance) => Object(instance).toJSON(), decode: (data) => type.fromJSON(data) }
}

export function parseClasses(option: unknown): readonly ListedClass[] {
  if (!Array.isArray(option)) throw invalidArgument('classes', `expected an array of classes; got ${show(option)}`)
  const classes = option.map(parseEntry)
  for (const entry of classes) {
    const { name } = entry
    if (classes.some((other) => other.name === name && other.class !== entry.class))
      throw invalidArgument('classes', `two classes are named ${show(name)}. Pass { class, name } for one of them`)
    if (entry.encode === undefined && hidesState(entry.class.prototype))
      throw invalidArgument('classes', cannotRestore(name, 'it has private members or a built-in base class'))
  }
  return classes
}

/** Reflection does not list private members, so only the source text shows them. */
function hidesState(prototype: object): boolean {
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return false
  const members = Object.values(Object.getOwnPropertyDescriptors(prototype)).map(({ value, get }) => get ?? value)
  const isHiding = (member: unknown): boolean =>
    typeof member === 'function' && HIDDEN_STATE.test(Function.prototype.toString.call(member))
  return members.some(isHiding) || hidesState(Object.getPrototypeOf(prototype))
}

const cannotRestore = (name: string, reason: string): string =>
  `an instance of ${name} cannot be restored: ${reason}. List it in the classes option as { class, encode, decode }`

/** The clones of a class such as Decimal share one prototype, and differ in the `constructor` of each instance. */
export function findClass(classes: readonly ListedClass[], object: object): ListedClass | undefined {
  if (classes.length === 0) return undefined
  const bases = classes.filter((entry) => Object.prototype.isPrototypeOf.call(entry.class.prototype, object))
  return bases.find((entry) => entry.class === object.constructor) ?? bases[0]
}

const construct = (entry: ListedClass, value: unknown): unknown => Reflect.construct(Object(entry.class), [value])

/** Number and date libraries parse their own JSON text, which outlasts changes to their internal fields. */
function toText(entry: ListedClass, instance: object): string | undefined {
  try {
    const text: unknown = Object(instance).toJSON?.()
    return typeof text === 'string' && isDeepStrictEqual(construct(entry, text), instance) ? text : undefined
  } catch {
    return undefined
  }
}

function toFields(entry: ListedClass, instance: object): object {
  const fields = Reflect.ownKeys(instance).map((key) => {
    const { value, enumerable, get } = Object.getOwnPropertyDescriptor(instance, key) as PropertyDescriptor
    if (key === 'constructor' && value === entry.class) return [key, null]
    if (typeof key === 'string' && enumerable && get === undefined && typeof value !== 'function') return [key, value]
    throw new TypeError(`its property ${String(key)} is not plain data`)
  })
  return Object.fromEntries(fields)
}

function toContent(entry: ListedClass, instance: object): readonly ['value' | 'fields', unknown] {
  const prototype: unknown = Object.getPrototypeOf(instance)
  if (entry.encode !== undefined) {
    const value = entry.encode(instance)
    const copy = Object(entry.decode?.(value))
    if (Object.getPrototypeOf(copy) === prototype && isDeepStrictEqual(entry.encode(copy), value))
      return ['value', value]
    throw new TypeError('decoding its data gives a different object')
  }
  if (prototype !== entry.class.prototype) throw new TypeError(`its subclass ${classNameOf(instance)} is not listed`)
  const text = toText(entry, instance)
  return text === undefined ? ['fields', toFields(entry, instance)] : ['value', text]
}

/** The marked data that was already searched. Many instances can share the same data. */
const checked = new WeakSet<object>()

function requireNoInstance(marked: unknown): void {
  mapObjects(marked, (object) => {
    if (checked.has(object)) return object
    if (!isRestoredByCodec(object))
      throw new TypeError(`it contains an instance of ${classNameOf(object)} that is not listed or refers to itself`)
    checked.add(object)
    return undefined
  })
}

/** Returns undefined unless the object's class is listed. Throws INVALID_PAYLOAD if it could not be restored. */
export function markInstance(classes: readonly ListedClass[], object: object, map: MapMember): object | undefined {
  const entry = findClass(classes, object)
  if (entry === undefined) return undefined
  try {
    const [form, content] = toContent(entry, object)
    const marked = map(content)
    requireNoInstance(marked)
    return { [CLASS_MARKER]: entry.name, [form]: marked }
  } catch (cause) {
    if (cause instanceof HoldfastError) throw cause
    const details = { field: 'classes', class: entry.name }
    throw new HoldfastError('INVALID_PAYLOAD', cannotRestore(entry.name, toFailure(cause).message), { details, cause })
  }
}

/** Returns undefined unless the object is a marker. Throws ENTITY_MISMATCH, because another deployment can restore it. */
export function restoreInstance(classes: readonly ListedClass[], object: object, map: MapMember): unknown {
  if (!(CLASS_MARKER in object) || !isPlainObject(object)) return undefined
  const { [CLASS_MARKER]: name, value, fields } = Object(object)
  const entry = classes.find((each) => each.name === name)
  const content = map(fields ?? value)
  try {
    if (entry === undefined) throw new TypeError('the classes option does not list it')
    if (fields === undefined) return entry.decode === undefined ? construct(entry, content) : entry.decode(content)
    if (entry.decode !== undefined && hidesState(entry.class.prototype))
      throw new TypeError('it was stored before the class had private members. List the earlier class under this name')
    const properties = { ...Object(content), ...(fields.constructor === null && { constructor: entry.class }) }
    return Object.create(entry.class.prototype, Object.getOwnPropertyDescriptors(properties))
  } catch (cause) {
    const problem = `cannot restore a stored instance of ${show(name)}: ${toFailure(cause).message}`
    throw new HoldfastError('ENTITY_MISMATCH', problem, { details: { field: 'classes' }, cause })
  }
}
