/** Lets callers wait for a condition on a mutable object. Code that changes the object must call `check`. */
export class Watch<T> {
  private readonly subject: T
  private checks: (() => void)[] = []

  constructor(subject: T) {
    this.subject = subject
  }

  /** Resolves as soon as `condition` is true. The condition is checked now and after every change. */
  until(condition: (subject: T) => boolean): Promise<void> {
    if (condition(this.subject)) return Promise.resolve()
    return new Promise((resolve) => {
      const check = (): void => {
        if (condition(this.subject)) resolve()
        else this.checks.push(check)
      }
      this.checks.push(check)
    })
  }

  look(): void {
    if (this.checks.length === 0) return
    const checks = this.checks
    this.checks = []
    for (const check of checks) check()
  }
}
