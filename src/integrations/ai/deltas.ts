/** Joins the deltas of an answer, so that its checkpoint and its live output are about as large as its text. */
import { isDeepStrictEqual } from 'node:util'
import type { Part } from './sdk.ts'

/** The longest time that a delta waits for the next ones. */
const HOLD_MS = 250
/** Deltas wait until they add this share to the text, so the start of an answer appears token by token. */
const GROWTH = 1 / 32

/** A chunk of the page's stream has its own field for the input of a tool. */
const deltaField = (part: Part): string => ('inputTextDelta' in part ? 'inputTextDelta' : 'delta')
const deltaOf = (part: Part): string | undefined => part[deltaField(part)] as string | undefined

export class JoinedParts {
  readonly parts: Part[] = []
  /** The positions of the deltas since the last other part. Parallel tool calls interleave their deltas. */
  readonly #open = new Map<string, number>()

  add(part: Part): void {
    const key = `${part.type} ${part.id ?? part.toolCallId}`
    const index = this.#open.get(key) ?? -1
    const earlier = this.parts[index]
    const delta = deltaOf(part)
    const { providerMetadata = earlier?.providerMetadata } = part
    if (delta === undefined) {
      this.#open.clear()
      this.parts.push(part)
    } else if (earlier !== undefined && isDeepStrictEqual(providerMetadata, earlier.providerMetadata))
      this.parts[index] = { ...earlier, [deltaField(part)]: deltaOf(earlier) + delta }
    else this.#open.set(key, this.parts.push(part) - 1)
  }
}

/** Passes the parts of an answer on in order, with fewer and longer deltas. */
export class DeltaBuffer {
  #held = new JoinedParts()
  #chars = 0
  #sentChars = 0
  #timer: NodeJS.Timeout | undefined
  #sent: Promise<void> = Promise.resolve()

  constructor(private readonly send: (part: Part) => Promise<void>) {}

  async add(part: Part): Promise<void> {
    this.#held.add(part)
    const delta = deltaOf(part)
    this.#chars += delta?.length ?? 0
    if (delta === undefined || this.#chars >= this.#sentChars * (1 + GROWTH)) return await this.flush()
    // The next flush rejects with the same error.
    this.#timer ??= setTimeout(() => this.flush().catch(() => undefined), HOLD_MS)
  }

  flush(): Promise<void> {
    clearTimeout(this.#timer)
    this.#timer = undefined
    for (const part of this.#held.parts) this.#sent = this.#sent.then(() => this.send(part))
    this.#held = new JoinedParts()
    this.#sentChars = this.#chars
    return this.#sent
  }
}
