/** Lists the members that an object has besides its enumerable ones, for checks that must not miss a restriction. */

/** Includes getters, methods and inherited fields. `Object.prototype` is found by name, because Jest has a second one. */
export function memberNames(value: object | null): readonly (string | symbol)[] {
  if (value === null || Object.hasOwn(value, 'isPrototypeOf')) return []
  const ownNames = Reflect.ownKeys(value).filter((name) => name !== 'constructor')
  return [...ownNames, ...memberNames(Object.getPrototypeOf(value))]
}

/** Returns every name that could hold a setting: the object's keys, and its other members except methods. */
export const fieldNames = (value: object): readonly string[] => [
  ...Object.keys(value),
  ...memberNames(value)
    .filter((name) => typeof name === 'string')
    .filter((name) => typeof Reflect.get(value, name) !== 'function'),
]
