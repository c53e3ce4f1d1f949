/**
 * Finds the handler of a job. The only handler of a type serves that type in every queue. If a type has several
 * handlers, each serves only the queue of its job definition.
 */
import type { QueueType } from '../backends/protocol/index.ts'
import { HoldfastError } from '../core/errors.ts'
import type { Handler } from './handler.ts'

/** The jobs that a worker can run, in the form of a claim. */
export interface HandledTypes {
  readonly types: readonly string[]
  readonly queueTypes?: readonly QueueType[]
}

export class HandlerTable<Entry extends Pick<Handler, 'contract'> = Handler<unknown>> {
  readonly #entries: readonly Entry[]
  readonly #lone = new Map<string, Entry>()
  readonly #byTypeAndQueue = new Map<string, Map<string, Entry>>()

  /** Throws DUPLICATE_HANDLER if two entries have the same type and queue. */
  constructor(entries: readonly Entry[]) {
    this.#entries = [...entries]
    for (const entry of entries) {
      const { type, queue } = entry.contract
      const byQueue = this.#byTypeAndQueue.get(type) ?? new Map<string, Entry>()
      if (byQueue.has(queue)) {
        const message = `handlers: two handlers for the job type '${type}' in the queue '${queue}'. Remove one, or give their job definitions different queues`
        throw new HoldfastError('DUPLICATE_HANDLER', message, { details: { field: 'handlers', type, queue } })
      }
      this.#byTypeAndQueue.set(type, byQueue.set(queue, entry))
      if (byQueue.size === 1) this.#lone.set(type, entry)
      else this.#lone.delete(type)
    }
  }

  get({ queue, type }: QueueType): Entry | undefined {
    return this.#lone.get(type) ?? this.#byTypeAndQueue.get(type)?.get(queue)
  }

  values(): readonly Entry[] {
    return this.#entries
  }

  /** The types that have a handler in at least one queue. */
  get types(): readonly string[] {
    return [...this.#byTypeAndQueue.keys()]
  }

  /** Returns the jobs that `entries`, which must be in this table, can run. */
  handledBy(entries: readonly Entry[] = this.#entries): HandledTypes {
    const types: string[] = []
    const queueTypes: QueueType[] = []
    for (const { contract } of entries) {
      if (this.#lone.has(contract.type)) types.push(contract.type)
      else queueTypes.push({ queue: contract.queue, type: contract.type })
    }
    return queueTypes.length === 0 ? { types } : { types, queueTypes }
  }
}
