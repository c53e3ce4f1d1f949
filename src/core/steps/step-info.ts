/** Implements `StepInfo`, the argument of a step's function, for inline handlers and for handlers in threads. */

/** Creates its signal on first use, because most step functions never read it. */
export class LazyStepInfo {
  readonly name: string
  readonly key: string
  readonly attempt: number
  readonly #createSignal: () => AbortSignal
  #signal: AbortSignal | null = null

  constructor({ name, key, attempt }: Pick<LazyStepInfo, 'name' | 'key' | 'attempt'>, createSignal: () => AbortSignal) {
    this.name = name
    this.key = key
    this.attempt = attempt
    this.#createSignal = createSignal
  }

  get signal(): AbortSignal {
    this.#signal ??= this.#createSignal()
    return this.#signal
  }
}
