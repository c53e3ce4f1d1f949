/**
 * Decides what is stored for a class instance, or for an object with a `toJSON` method. The rules are those of
 * `JSON.stringify`, except that an object which would lose its content is rejected. The codec and handler threads share
 * this file, so that a value is stored in the same way from everywhere.
 */
import { types } from 'node:util'
import { EncryptedValue } from './codec.ts'
import { classNameOf } from './plain-data.ts'
import { isPlainObject } from './type-checks.ts'

/** `replacement` can be any value, and may need a conversion itself. `properties` is a plain object. */
export type ObjectData =
  { readonly replacement: unknown } | { readonly properties: object } | { readonly problem: string }

type Members = Readonly<Record<PropertyKey, unknown>>

/** The problem of a Map or Set that would lose entries. */
export const MERGED_KEYS = 'toJSON returns the same value for several keys of a Map or Set, so entries would be lost'

/** True for an object that is stored as it is. */
export const isPlainData = (value: object): boolean =>
  isPlainObject(value) && typeof (value as Members).toJSON !== 'function'

/** Like JSON, Holdfast ignores a symbol that is not enumerable. Libraries use those to mark objects. */
export function hasSymbolKeys(value: object): boolean {
  const symbols = Object.getOwnPropertySymbols(value)
  return symbols.length > 0 && symbols.some((symbol) => Object.prototype.propertyIsEnumerable.call(value, symbol))
}

/** `key` is the object's key or index in its parent. Throws if a getter or `toJSON` throws. */
export function objectDataOf(value: object, key: string | number): ObjectData {
  const { toJSON, then } = value as Members
  if (typeof then === 'function') return unstorable(value, 'await the promise first')
  if (value instanceof EncryptedValue)
    return unstorable(value, 'connect with the codec that can decode the value, and with its blob store')
  if (typeof toJSON !== 'function')
    return types.isBoxedPrimitive(value) ? { replacement: value.valueOf() } : propertiesOf(value)
  const replacement: unknown = Reflect.apply(toJSON, value, [String(key)])
  // A `toJSON` that returns `this`, or a copy such as `{ ...this }`, must not be called again.
  const isCopy = typeof replacement === 'object' && (replacement as Members | null)?.toJSON === toJSON
  return isCopy ? propertiesOf(replacement as object) : { replacement }
}

function propertiesOf(value: object): ObjectData {
  if (isStream(value) || Symbol.asyncIterator in value) return unstorable(value, 'read its content first')
  const entries = Object.entries(value).filter(([, item]) => typeof item !== 'function')
  if (isBuiltIn(value) || hasSymbolKeys(value) || (entries.length === 0 && mayHideData(value)))
    return unstorable(value, 'its data is not in enumerable properties. Pass plain data, or add a toJSON method')
  const defined = entries.filter(([, item]) => item !== undefined)
  if (losesPrivateData(value, defined.length > 0))
    return unstorable(value, 'it has data in private fields. Pass plain data, or add a toJSON method')
  return { properties: Object.fromEntries(defined) }
}

export const isBuiltIn = (value: object): boolean => Object.prototype.toString.call(value) !== '[object Object]'

/** The getters of a class that use a private field, and whether a method does. Inherited members count too. */
interface PrivateAccess {
  readonly getters: readonly string[]
  readonly inMethod: boolean
}

const NO_ACCESS: PrivateAccess = { getters: [], inMethod: false }
const accessByPrototype = new WeakMap<object, PrivateAccess>()

/** A private field counts as data if a getter exposes it, or if the instance has no other data. */
export function losesPrivateData(value: object, hasPublicData: boolean): boolean {
  const { getters, inMethod } = privateAccessOf(Object.getPrototypeOf(value))
  return getters.length > 0 || (inMethod && !hasPublicData)
}

export const privateGettersOf = (value: object): readonly string[] =>
  privateAccessOf(Object.getPrototypeOf(value)).getters

/** Reflection does not list private fields, so only the source text shows them. Calls of private methods are skipped. */
const usesPrivateField = (member: unknown): boolean =>
  typeof member === 'function' && /\bthis\.#[\w$]+(?![\w$(])/.test(Function.prototype.toString.call(member))

function privateAccessOf(prototype: object | null): PrivateAccess {
  if (prototype === null) return NO_ACCESS
  const known = accessByPrototype.get(prototype)
  if (known !== undefined) return known
  const inherited = privateAccessOf(Object.getPrototypeOf(prototype))
  const members = Object.entries(Object.getOwnPropertyDescriptors(prototype))
  const access = {
    getters: [...inherited.getters, ...members.flatMap(([name, { get }]) => (usesPrivateField(get) ? name : []))],
    inMethod: inherited.inMethod || members.some(([, { value }]) => usesPrivateField(value)),
  }
  accessByPrototype.set(prototype, access)
  return access
}

/** True for a Node stream or an iterator, whose properties are not its content. */
export function isStream(value: object): boolean {
  const { pipe, next, [Symbol.iterator]: iterate, [Symbol.asyncIterator]: iterateAsync } = value as Members
  const isIterator = typeof next === 'function' && typeof (iterate ?? iterateAsync) === 'function'
  return isIterator || (typeof pipe === 'function' && 'emit' in value)
}

/** A closure or a WeakMap can hold data too, which only a method or getter can expose. An empty DTO has neither. */
export function mayHideData(value: object): boolean {
  let each: object | null = value
  for (; each !== null && Object.getPrototypeOf(each) !== null; each = Object.getPrototypeOf(each))
    if (Object.getOwnPropertyNames(each).some((name) => name !== 'constructor')) return true
  return false
}

const unstorable = (value: object, advice: string): ObjectData => ({
  problem: `an instance of ${classNameOf(value)} cannot be serialized; ${advice}`,
})
