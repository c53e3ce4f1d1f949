/** Lets a request that comes twice, by a double click or after an answer that was lost, act once: the second is given what the first did. */
import { parseText } from '../../core/options/config.ts'
import type { Asked } from './context.ts'

const REQUEST_ID_CHARS = 128
/** The latest of this process. */
const DONE_MAX = 1_000

export const requestIdOf = ({ body }: Pick<Asked, 'body'>): string =>
  parseText(body?.requestId, 'requestId', REQUEST_ID_CHARS)

export class Requests {
  readonly #done = new Map<string, Promise<unknown>>()

  /** `what`: the same id does something else there. */
  once<T>(asked: Pick<Asked, 'body'>, what: readonly string[], act: () => Promise<T>): Promise<T> {
    const key = JSON.stringify([requestIdOf(asked), ...what])
    const before = this.#done.get(key) as Promise<T> | undefined
    if (before !== undefined) return before
    const acted = act()
    this.#done.set(key, acted)
    // One that failed may be tried again.
    acted.catch(() => this.#done.delete(key))
    for (const oldest of this.#done.keys()) if (this.#done.size > DONE_MAX) this.#done.delete(oldest)
    return acted
  }
}
