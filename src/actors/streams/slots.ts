/** A first-in, first-out semaphore that limits how many handlers of a consumer run at once. */

export class Slots {
  private readonly waiting: (() => void)[] = []
  private inUse = 0

  constructor(private readonly count: number) {}

  get running(): number {
    return this.inUse
  }

  async acquire(): Promise<void> {
    if (this.inUse < this.count) {
      this.inUse += 1
      return
    }
    await new Promise<void>((resolve) => this.waiting.push(resolve))
  }

  /** Frees a slot, or passes it directly to the next waiting caller. */
  release(): void {
    const next = this.waiting.shift()
    if (next === undefined) this.inUse -= 1
    else next()
  }
}
