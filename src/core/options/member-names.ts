/** Lists the members that an object has besides its enumerable ones, for checks that must not miss a restriction. */
import { refuseUnknown, refuseUnknownKeys } from './config.ts'

/** Includes getters, methods and inherited fields. `Object.prototype` is found by name, because Jest has a second one. */
export function memberNames(value: object | null): readonly (string | symbol)[] {
  if (value === null || Object.hasOwn(value, 'isPrototypeOf')) return []
  const ownNames = Reflect.ownKeys(value).filter((name) => name !== 'constructor')
  return [...ownNames, ...memberNames(Object.getPrototypeOf(value))]
}

/** Like `refuseUnknown`, but a getter or an inherited field counts as a key too. A method does not. */
export function refuseUnknownFields(value: unknown, known: ReadonlySet<string>, field: string): void {
  refuseUnknown(value, known, field)
  const unknownFields = memberNames(value as object)
    .filter((name) => typeof name === 'string')
    .filter((name) => !known.has(name) && typeof Reflect.get(value as object, name) !== 'function')
  refuseUnknownKeys(unknownFields, known, field)
}
