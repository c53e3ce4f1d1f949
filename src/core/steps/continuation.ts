/** Tells whether the running code continues directly from a step result, without I/O or a timer in between. */

/** Captured early, because fake timers may replace it. */
const { nextTick } = process

export class Continuation {
  #openResults = 0

  get isDirect(): boolean {
    return this.#openResults > 0
  }

  /** Call this when a result is delivered. A tick that a microtask requests runs after all other microtasks. */
  begin(): void {
    this.#openResults += 1
    void Promise.resolve().then(() =>
      nextTick(() => {
        this.#openResults -= 1
      }),
    )
  }
}
