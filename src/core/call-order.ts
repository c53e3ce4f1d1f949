/**
 * Keeps concurrent calls for the same sequence in the order in which they were made. Without it, an enqueue could
 * overtake an earlier one that still waits for an asynchronous schema, or that needs several store calls.
 */

/** The position of one call among the calls for its sequences. */
export interface CallPosition {
  /** Resolves when the earlier calls have released their positions. Null if there are none. */
  readonly earlier: Promise<unknown> | null
  /** Lets the later calls continue, after the current synchronous code. It may be called more than once. */
  readonly release: () => void
}

export interface Destination {
  readonly queue: string
  readonly sequence?: string | undefined
}

const UNORDERED: CallPosition = { earlier: null, release: () => {} }

export const sequenceId = ({ queue, sequence }: Destination): string => `${queue}\n${sequence}`

export class CallOrder {
  readonly #lastCalls = new Map<string, Promise<unknown>>()

  get isEmpty(): boolean {
    return this.#lastCalls.size === 0
  }

  /** Takes the next position in the sequence of each job. The caller must release it, even after an error. */
  reserve(jobs: readonly Destination[]): CallPosition {
    const ids = jobs.filter(({ sequence }) => sequence !== undefined).map(sequenceId)
    if (ids.length === 0) return UNORDERED
    const earlierCalls = new Set(ids.flatMap((id) => this.#lastCalls.get(id) ?? []))
    const earlier = earlierCalls.size === 0 ? null : Promise.all(earlierCalls)
    let release = UNORDERED.release
    const released = new Promise<void>((resolve) => {
      release = resolve
    })
    const call: Promise<void> = Promise.all([earlier, released]).then(() => {
      for (const id of ids) if (this.#lastCalls.get(id) === call) this.#lastCalls.delete(id)
    })
    for (const id of ids) this.#lastCalls.set(id, call)
    return { earlier, release }
  }

  /**
   * Calls `send` after `validation` and after the earlier calls for the job's sequence, and synchronously if there is
   * nothing to wait for. `send` must pass the job to an ordered channel before its first await.
   */
  send<T>(job: Destination, validation: void | Promise<void>, send: () => Promise<T>): Promise<T> {
    const isBehind = this.#lastCalls.size > 0 && job.sequence !== undefined && this.#lastCalls.has(sequenceId(job))
    if (validation === undefined && !isBehind) return send()
    const { earlier, release } = this.reserve([job])
    const sendNow = (): Promise<T> => {
      release()
      return send()
    }
    return Promise.all([validation, earlier]).then(sendNow).finally(release)
  }
}

/** Returns the sequence key of an entity's messages. The name cannot contain a slash. */
export const sequenceOf = (name: string, key: string): string => `${name}/${key}`
