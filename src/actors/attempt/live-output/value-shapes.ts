/**
 * Notices that a deployment has replaced a value in code that a job had already run, which leaves the number of values
 * unchanged. The shape of a value is a hash that ignores words with digits, because times and ids differ in every run.
 */
import { hash } from 'node:crypto'

/** Bounds the size of a suspension mark, and the hashing that a long stream pays for. */
const SHAPES_MAX = 100
const LINE_CHARS_MAX = 1_000

const shapeOf = (line: string): string => {
  const text = line.slice(0, LINE_CHARS_MAX).replace(/[\w.+/=-]+/g, (word) => (/\d/.test(word) ? '0' : word))
  // Masking moves the point at which a long line was cut, so only its start counts.
  return hash('sha256', line.length > LINE_CHARS_MAX ? text.slice(0, 20) : text, 'base64url').slice(0, 6)
}

export class ValueShapes {
  /** The number of ignored values whose shape no earlier run has emitted. */
  unknownCount = 0
  /** Null if the job has emitted too many values, or if a Holdfast version that stores no shapes suspended it. */
  #shapes: Set<string> | null
  #addedCount = 0

  constructor(earlier: readonly string[] | undefined) {
    this.#shapes = earlier === undefined ? null : new Set(earlier)
  }

  /** The field for the next suspension mark. */
  get header(): { readonly shapes?: readonly string[] } {
    return this.#shapes === null ? {} : { shapes: [...this.#shapes] }
  }

  onStored(line: string): void {
    if (this.#shapes === null) return
    this.#addedCount += 1
    if (Math.max(this.#addedCount, this.#shapes.add(shapeOf(line)).size) > SHAPES_MAX) this.#shapes = null
  }

  onIgnored(line: string): void {
    if (this.#shapes?.has(shapeOf(line)) === false) this.unknownCount += 1
  }
}
