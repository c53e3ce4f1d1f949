/** Finds the class instances that would behave differently after they were stored in a state as plain data. */
import { types } from 'node:util'
import { classNameOf } from './plain-data.ts'
import { isError, isPlainObject } from './type-checks.ts'

/** The codec restores a built-in class, or rejects it with a better reason. */
const isNative = (type: unknown): boolean =>
  typeof type === 'function' && Function.prototype.toString.call(type).endsWith('{ [native code] }')

const behaviourByPrototype = new WeakMap<object, boolean>()

/** True if the classes of the application put a method or a getter on this prototype or on one that it inherits from. */
function hasBehaviour(prototype: object | null): boolean {
  if (prototype === null) return false
  let known = behaviourByPrototype.get(prototype)
  if (known === undefined) {
    known =
      !isNative(Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value) &&
      (Reflect.ownKeys(prototype).some((key) => key !== 'constructor') ||
        hasBehaviour(Object.getPrototypeOf(prototype)))
    behaviourByPrototype.set(prototype, known)
  }
  return known
}

/** A method can also be a field that holds an arrow function. */
const hasOwnMethod = (object: object): boolean =>
  Object.values(Object.getOwnPropertyDescriptors(object)).some(
    ({ value, enumerable }) => enumerable && typeof value === 'function',
  )

/** Returns why the object cannot be part of a state unless its class is listed, or null if it can. */
export function lostClassProblem(object: object): string | null {
  const prototype: object | null = Object.getPrototypeOf(object)
  // Every message checks each list and date of its state.
  if (prototype === Array.prototype || prototype === Date.prototype) return null
  if (isPlainObject(object) || isError(object) || types.isUint8Array(object) || object instanceof URL) return null
  const isList = Array.isArray(object) || ArrayBuffer.isView(object)
  if (!hasBehaviour(prototype) && (isList || !hasOwnMethod(object))) return null
  return `an instance of ${classNameOf(object)} would lose its methods and getters. Store plain data, or list the class, and that of any instance that contains it, in the classes option of the definition`
}
