/** A list of encoded values that joins them into long strings. A short string of its own costs many times its length. */

const PACK_LINES = 1_000

export class PackedLines {
  #packs: string[] = []
  #lines: string[] = []

  get isEmpty(): boolean {
    return this.#packs.length + this.#lines.length === 0
  }

  push(line: string): void {
    if (this.#lines.push(line) === PACK_LINES) this.#packs.push(this.#lines.splice(0).join('\n'))
  }

  /** Removes all lines, and calls `receive` with each of them in order. */
  drain(receive: (line: string) => void): void {
    for (const pack of this.#packs.splice(0)) for (const line of pack.split('\n')) receive(line)
    for (const line of this.#lines.splice(0)) receive(line)
  }
}
