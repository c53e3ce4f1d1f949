/** Defers the creation of an exported object until its first use. */

const TRAPS = [
  'defineProperty',
  'deleteProperty',
  'get',
  'getOwnPropertyDescriptor',
  'getPrototypeOf',
  'has',
  'ownKeys',
  'preventExtensions',
  'set',
  'setPrototypeOf',
] as const

/** On first use, the returned object takes the prototype and the properties of the result of `create`. */
export function lazyObject(create: () => object): object {
  // `console.log` reads the target of a proxy without running its traps.
  const target: object = Object.create({ [Symbol.for('nodejs.util.inspect.custom')]: fill })
  const handler: ProxyHandler<object> = {}
  function fill(): object {
    const source = create()
    for (const trap of TRAPS) delete handler[trap]
    Object.setPrototypeOf(target, Object.getPrototypeOf(source))
    return Object.assign(target, source)
  }
  for (const trap of TRAPS)
    handler[trap] = (_target: object, ...args: unknown[]) => Reflect.apply(Reflect[trap], null, [fill(), ...args])
  return new Proxy(target, handler)
}
