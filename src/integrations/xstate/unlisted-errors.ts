/**
 * Makes `error instanceof CardDeclined` true for a restored error whose class the definition does not list. Only the
 * `instanceof` itself has the class. A subclass of `Error` inherits `Symbol.hasInstance` from it, so that method is
 * defined while the machine synchronously handles a message with such an error. No other job can run in between.
 */
const ordinaryHasInstance = Function.prototype[Symbol.hasInstance]

/** Returns the name of the object's class, followed by those of its base classes. */
export function classNamesOf(object: object): readonly unknown[] {
  const prototype: object | null = Object.getPrototypeOf(object)
  return prototype === null ? [] : [prototype.constructor?.name, ...classNamesOf(prototype)]
}

/** Two libraries can each have an `APIError`, so the base classes must match too, as far as they are known. */
function hasLostClass(error: object, lostNames: readonly string[], { name, prototype }: ErrorConstructor): boolean {
  if (!lostNames.includes(name)) return false
  if (!Object.prototype.isPrototypeOf.call(Object.getPrototypeOf(error), prototype)) return false
  const names = [...new Set([name, ...classNamesOf(prototype)])].filter(Boolean)
  return lostNames.slice(lostNames.indexOf(name)).every((lost, index) => lost === names[index])
}

export class UnlistedErrors {
  /** The names of the classes that each restored error has lost. */
  readonly #names = new WeakMap<object, readonly string[]>()
  #hasErrors = false
  #isHandling = false
  #isInstalled = false

  namesOf(error: object): readonly string[] | undefined {
    return this.#names.get(error)
  }

  add(error: Error, names: readonly string[]): void {
    this.#names.set(error, names)
    this.#hasErrors = true
    if (this.#isHandling) this.#install()
  }

  recognizeDuring<Result>(handle: () => Result): Result {
    this.#isHandling = true
    if (this.#hasErrors) this.#install()
    try {
      return handle()
    } finally {
      if (this.#isInstalled) Reflect.deleteProperty(Error, Symbol.hasInstance)
      this.#isHandling = false
      this.#isInstalled = false
    }
  }

  /** Does nothing if the application has defined the method itself, or has frozen `Error`. */
  #install(): void {
    if (Object.hasOwn(Error, Symbol.hasInstance)) return
    const names = this.#names
    function hasInstance(this: ErrorConstructor, value: object): boolean {
      if (ordinaryHasInstance.call(this, value)) return true
      // The error gets the prototype too, because the code that follows may call a method of the class.
      return hasLostClass(value, names.get(value) ?? [], this) && Reflect.setPrototypeOf(value, this.prototype)
    }
    this.#isInstalled = Reflect.defineProperty(Error, Symbol.hasInstance, { value: hasInstance, configurable: true })
  }
}
