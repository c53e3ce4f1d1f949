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
  if (value instanceof EncryptedValue) return unstorable(value, 'connect with the codec that can decode the value')
  if (typeof toJSON !== 'function')
    return types.isBoxedPrimitive(value) ? { replacement: value.valueOf() } : propertiesOf(value)
  const replacement: unknown = Reflect.apply(toJSON, value, [String(key)])
  // A `toJSON` that returns `this`, or a copy such as `{ ...this }`, must not be called again.
  const isCopy = typeof replacement === 'object' && (replacement as Members | null)?.toJSON === toJSON
  return isCopy ? propertiesOf(replacement as object) : { replacement }
}

function propertiesOf(value: object): ObjectData {
  if (isStream(value)) return unstorable(value, 'read its content first')
  const entries = Object.entries(value).filter(([, item]) => typeof item !== 'function')
  const isBuiltIn = Object.prototype.toString.call(value) !== '[object Object]'
  if (isBuiltIn || hasSymbolKeys(value) || (entries.length === 0 && mayHideData(value)))
    return unstorable(value, 'its data is not in enumerable properties. Pass plain data, or add a toJSON method')
  return { properties: Object.fromEntries(entries.filter(([, item]) => item !== undefined)) }
}

function isStream(value: object): boolean {
  const { pipe, next, [Symbol.iterator]: iterate, [Symbol.asyncIterator]: iterateAsync } = value as Members
  const isIterator = typeof next === 'function' && typeof iterate === 'function'
  return isIterator || typeof iterateAsync === 'function' || (typeof pipe === 'function' && 'emit' in value)
}

/** Private fields cannot be detected, but only a method or getter can expose them. An empty DTO has neither. */
function mayHideData(value: object): boolean {
  let each: object | null = value
  for (; each !== null && Object.getPrototypeOf(each) !== null; each = Object.getPrototypeOf(each))
    if (Object.getOwnPropertyNames(each).some((name) => name !== 'constructor')) return true
  return false
}

const unstorable = (value: object, advice: string): ObjectData => ({
  problem: `an instance of ${classNameOf(value)} cannot be serialized; ${advice}`,
})
