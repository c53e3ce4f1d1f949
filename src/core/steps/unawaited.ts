/** Finds a forgotten `await`: the calls of one run that nobody has waited for. The loser of a race was waited for. */
import { Awaited } from './awaited.ts'

const NAMES_MAX = 10

export class Unawaited {
  /** Names of the steps that have lost a race. */
  readonly lost = new Set<unknown>()
  readonly #calls = new Set<{ readonly name: string }>()

  get names(): readonly string[] {
    return [...this.#calls].slice(0, NAMES_MAX).map(({ name }) => name)
  }

  /** Gives what takes it off the list. */
  add(name: unknown): () => void {
    const call = { name: typeof name === 'string' ? name : typeof name }
    this.#calls.add(call)
    return () => void this.#calls.delete(call)
  }

  /** Of a step that went well nothing is lost, awaited or not. */
  step<T>(name: unknown, answer: Promise<T>): Promise<T> {
    const forget = this.add(name)
    answer.then(forget, () => undefined)
    return Awaited.of(answer, (interest) => {
      forget()
      if (interest === 'lost') this.lost.add(name)
      else this.lost.delete(name)
    })
  }
}
