/** Lets callers wait for a condition on a mutable object. Code that changes the object must call `check`. */
export class Watch<T> {
  private waiters: (() => void)[] = []

  constructor(private readonly subject: T) {}

  /** Resolves as soon as `condition` is true. The condition is checked now and after every change. */
  until(condition: (subject: T) => boolean): Promise<void> {
    if (condition(this.subject)) return Promise.resolve()
    return new Promise((resolve) => {
      const evaluate = (): void => {
        if (condition(this.subject)) resolve()
        else this.waiters.push(evaluate)
      }
      this.waiters.push(evaluate)
    })
  }

  check(): void {
    if (this.waiters.length === 0) return
    const waiters = this.waiters
    this.waiters = []
    for (const evaluate of waiters) evaluate()
  }
}
