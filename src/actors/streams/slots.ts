/** A first-in, first-out semaphore that limits how many handlers of a consumer run at once. */

export class Slots {
  private readonly waiting: (() => void)[] = []
  private taken = 0

  constructor(private readonly count: number) {}

  get running(): number {
    return this.taken
  }

  async take(): Promise<void> {
    if (this.taken < this.count) {
      this.taken += 1
      return
    }
    await new Promise<void>((resolve) => this.waiting.push(resolve))
  }

  /** Frees a slot, or passes it directly to the next waiting caller. */
  release(): void {
    const next = this.waiting.shift()
    if (next === undefined) this.taken -= 1
    else next()
  }
}
