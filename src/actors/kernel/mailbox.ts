/** A bounded queue of messages. A full mailbox rejects new messages instead of growing or dropping them silently. */
export class Mailbox<M> {
  private items: M[] = []
  private readonly capacity: number

  constructor(capacity: number) {
    this.capacity = capacity
  }

  get size(): number {
    return this.items.length
  }

  /** Adds a message. Returns false if the mailbox is full. */
  put(message: M): boolean {
    if (this.items.length >= this.capacity) return false
    this.items.push(message)
    return true
  }

  /** Removes and returns all messages, in order. */
  takeAll(): readonly M[] {
    const taken = this.items
    this.items = []
    return taken
  }
}
