/**
 * Tracks the slots that were abandoned while their handler was still running: a thread in a native call that cannot be
 * interrupted, a process that the system does not kill, or an inline handler that ignores its signal. A slot counts as
 * lost until its handler finishes after all. Module hosts and handler calls add slots, and the runtime reads the
 * counts.
 */

export interface LostSlot {
  readonly jobId: string
  readonly type: string
  readonly attempt: number
  readonly where: 'inline' | 'thread' | 'process'
}

export type LostSlotListener = (slot: LostSlot, change: 'lost' | 'recovered') => void

export class LostSlots {
  /**
   * The number of lost slots that occupy a thread or a process. It must stay bounded, and is checked before every
   * claim.
   */
  isolatedCount = 0
  count = 0

  constructor(private readonly listener: LostSlotListener = () => undefined) {}

  /** Counts the slot until `handlerFinished` settles. */
  add(slot: LostSlot, handlerFinished: PromiseLike<unknown>): void {
    const isolatedSlots = slot.where === 'inline' ? 0 : 1
    this.count += 1
    this.isolatedCount += isolatedSlots
    this.listener(slot, 'lost')
    const recovered = (): void => {
      this.count -= 1
      this.isolatedCount -= isolatedSlots
      this.listener(slot, 'recovered')
    }
    handlerFinished.then(recovered, recovered)
  }
}
