/**
 * Type checks that also accept values from another realm. Jest runs Holdfast in its own realm, where the errors of Node's
 * modules and the messages from threads fail `instanceof` and have a different `Object.prototype`.
 */
import { types } from 'node:util'

export function isError(value: unknown): value is Error {
  try {
    return types.isNativeError(value) || value instanceof Error
  } catch {
    // `instanceof` throws for a revoked proxy.
    return false
  }
}

/** True for an object literal of any realm, and for an object without a prototype. */
export function isPlainObject(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value)
  return prototype === Object.prototype || prototype === null || Object.getPrototypeOf(prototype) === null
}
