/** Returns a view of an object that lacks one member. Its methods still see the member, as if it had been renamed. */
export function without<T extends object>(target: T, member: string): T {
  return new Proxy(target, {
    has: (_, key) => key !== member && key in target,
    get(_, key) {
      const value: unknown = key === member ? undefined : Reflect.get(target, key)
      return typeof value === 'function' && key !== 'constructor' ? value.bind(target) : value
    },
  })
}
