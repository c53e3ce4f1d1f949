/** Makes `instanceof` recognize a public error class across copies of the package, which monorepos often have. */

const hasOrdinaryInstance = Function.prototype[Symbol.hasInstance]

/** `name` is passed separately because minifiers rename classes. Other releases rely on it, so it must never change. */
export function shareIdentity(errorClass: { readonly prototype: Error }, name: string): void {
  const marker = Symbol.for(`holdfast.errorClass.${name}`)
  function hasInstance(this: unknown, value: unknown): boolean {
    if (hasOrdinaryInstance.call(this, value)) return true
    // A subclass inherits this method, and must match only its own instances.
    if (this !== errorClass || typeof value !== 'object' || value === null) return false
    return marker in Object(Object.getPrototypeOf(value))
  }
  Object.defineProperty(errorClass.prototype, marker, { value: true })
  Object.defineProperty(errorClass, Symbol.hasInstance, { value: hasInstance, configurable: true })
}
