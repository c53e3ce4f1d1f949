/** A promise that tells when somebody waits for it, which may be long after it was made. */
export class Awaited<T> extends Promise<T> {
  /** What follows it are plain promises. */
  static override get [Symbol.species](): PromiseConstructor {
    return Promise
  }

  /** `onAwaited` is called each time. The promise may be left alone: then its rejection ends no process. */
  static of<T>(work: Promise<T>, onAwaited: () => void): Awaited<T> {
    const promise = new Awaited<T>((resolve, reject) => {
      work.then(resolve, (error: unknown) => {
        // Not by its own `then`, which would tell that somebody waits.
        Promise.prototype.then.call(promise, undefined, () => undefined)
        reject(error)
      })
    })
    promise.#onAwaited = onAwaited
    return promise
  }

  #onAwaited: () => void = () => undefined

  // biome-ignore lint/suspicious/noThenProperty: it is what `await` calls
  override then<Kept = T, Caught = never>(
    onFulfilled?: ((value: T) => Kept | PromiseLike<Kept>) | null,
    onRejected?: ((reason: unknown) => Caught | PromiseLike<Caught>) | null,
  ): Promise<Kept | Caught> {
    this.#onAwaited()
    return super.then(onFulfilled, onRejected)
  }
}
