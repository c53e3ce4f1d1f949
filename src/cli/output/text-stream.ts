/**
 * Prints text that arrives in pieces. A pipe or a file receives the text unchanged. A terminal receives it without
 * control characters other than line breaks and tabs.
 */
import { plainLines } from './text.ts'

const TRAILING_HIGH_SURROGATE = /[\ud800-\udbff]$/

export class TextStream {
  readonly #write: (text: string) => void
  readonly #isTerminal: boolean
  /** The first half of a character whose second half may be in the next piece. */
  #incomplete = ''
  #isAtLineStart = true

  constructor(write: (text: string) => void, { isTerminal }: { readonly isTerminal: boolean }) {
    this.#write = write
    this.#isTerminal = isTerminal
  }

  write(piece: string): void {
    const text = this.#incomplete + piece
    this.#incomplete = TRAILING_HIGH_SURROGATE.test(text) ? text.slice(-1) : ''
    const complete = text.slice(0, text.length - this.#incomplete.length)
    const printed = this.#isTerminal ? plainLines(complete) : complete
    if (printed === '') return
    this.#isAtLineStart = printed.endsWith('\n')
    this.#write(printed)
  }

  /** Prints the text on a line of its own. */
  writeLine(text: string): void {
    this.endLine()
    this.write(`${text}\n`)
  }

  endLine(): void {
    if (!this.#isAtLineStart) this.write('\n')
  }

  /** Leaves a terminal's cursor at the start of a line, for the shell's prompt. */
  close(): void {
    if (this.#isTerminal) this.endLine()
  }
}
