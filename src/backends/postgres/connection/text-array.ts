/**
 * A `text[]` parameter with long elements. The server parses an array literal character by character, which took half
 * of its time for a large input. In the binary format, it copies each element at once.
 */
import { arrayLiteral } from './array-literal.ts'

const TEXT_OID = 25
/** Below this average length, the client builds a literal faster. */
const LONG_TEXT = 1024

export class TextArray {
  private constructor(private readonly texts: readonly (string | null)[]) {}

  /** Returns null if the texts are short. */
  static ifLong(texts: readonly (string | null)[]): TextArray | null {
    let length = 0
    for (const text of texts) length += text?.length ?? 0
    return length > LONG_TEXT * texts.length ? new TextArray(texts) : null
  }

  toLiteral(): string {
    return arrayLiteral(this.texts)
  }

  /** The format of `array_recv`: a header, then the length and the bytes of each element. A null has the length -1. */
  toBinary(): Buffer {
    const { texts } = this
    const header = {
      dimensions: 1,
      hasNulls: Number(texts.includes(null)),
      type: TEXT_OID,
      length: texts.length,
      firstIndex: 1,
    }
    const fields = Object.values(header)
    let size = 4 * (fields.length + texts.length)
    for (const text of texts) size += Buffer.byteLength(text ?? '')
    const bytes = Buffer.allocUnsafe(size)
    let offset = 0
    for (const field of fields) offset = bytes.writeInt32BE(field, offset)
    for (const text of texts) {
      const length = bytes.write(text ?? '', offset + 4)
      offset = bytes.writeInt32BE(text === null ? -1 : length, offset) + length
    }
    return bytes
  }
}
