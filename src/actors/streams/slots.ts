/** How many handlers of a consumer run at once. Who waits is served in order. */

export class Slots {
  private readonly count: number
  private readonly waiting: (() => void)[] = []
  private taken = 0

  constructor(count: number) {
    this.count = count
  }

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

  /** It goes to the next one who waits. */
  release(): void {
    const next = this.waiting.shift()
    if (next === undefined) this.taken -= 1
    else next()
  }
}
