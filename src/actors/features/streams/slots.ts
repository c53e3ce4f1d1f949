/** A first-in, first-out semaphore that limits how many handlers of a consumer run at once. */

export class Slots {
  private readonly waiting: (() => void)[] = []
  running = 0

  constructor(private readonly count: number) {}

  async acquire(): Promise<void> {
    if (this.running < this.count) {
      this.running += 1
      return
    }
    await new Promise<void>((resolve) => this.waiting.push(resolve))
  }

  /** Frees a slot, or passes it directly to the next waiting caller. */
  release(): void {
    const next = this.waiting.shift()
    if (next === undefined) this.running -= 1
    else next()
  }
}
