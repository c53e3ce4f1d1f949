/** Sends a client's changes to named limits. Each key has one call in flight, because the store serializes them. */
import type { LimitChange, LimitResult } from '../../../backends/protocol/index.ts'
import { toFailure } from '../../../core/failure.ts'
import { caughtCode } from '../../../core/telemetry.ts'
import type { LimitTarget } from '../../../definitions/named-limit.ts'
import type { ActorServices } from '../../kernel/backend-actor.ts'
import { Merger } from '../../kernel/merger.ts'
import { LimitWaker } from './limit-waker.ts'
import { LimitWatch } from './limit-watch.ts'

const ITEMS_PER_CALL = 200
const WAITING_ITEMS_MAX = 100_000

/** Returns a function for one item. The items that arrive during a call share the next. */
export function mergeItems<Item, Result>(
  call: (items: readonly Item[]) => Promise<readonly Result[]>,
): (item: Item) => Promise<Result> {
  const merger = new Merger<readonly Item[], readonly Result[]>({
    inFlightMax: 1,
    sizeMax: ITEMS_PER_CALL,
    waitingMax: WAITING_ITEMS_MAX,
    size: (items) => items.length,
    join: (requests) => requests.flat(),
    split: (results) => results.map((result) => [result]),
    call,
  })
  return async (item) => (await merger.send([item]))[0] as Result
}

type SendChange = (change: LimitChange) => Promise<LimitResult>

export class LimitCalls {
  readonly watch: LimitWatch
  readonly waker: LimitWaker
  readonly #senders = new Map<string, { readonly send: SendChange; pending: number }>()

  constructor(private readonly services: ActorServices) {
    this.watch = new LimitWatch(services)
    this.waker = new LimitWaker(services, this.watch)
  }

  async send(target: LimitTarget, change: LimitChange): Promise<LimitResult> {
    if (change.kind === 'resume') return this.#resume(target)
    const name = JSON.stringify([target.id, target.windows])
    const sender = this.#senders.get(name) ?? { send: this.#createSender(target), pending: 0 }
    this.#senders.set(name, sender)
    sender.pending += 1
    try {
      return await sender.send(change)
    } finally {
      sender.pending -= 1
      if (sender.pending === 0) this.#senders.delete(name)
    }
  }

  /** Settles or pauses for a grant. It never rejects, because a retry would repeat the call that was paid for. */
  async adjust(target: LimitTarget, change: LimitChange): Promise<void> {
    await this.send(target, change).catch((error: unknown) => {
      const failure = toFailure(error)
      const fields = { code: caughtCode(failure), err: failure.message, limit: target.id }
      this.services.warn(fields, `could not ${change.kind} a named limit`)
    })
  }

  /** Waits for the wake-ups, because the caller may be a command that exits next. */
  async #resume({ id, windows }: LimitTarget): Promise<LimitResult> {
    const reply = await this.services.backend.ask('limit.change', { id, windows, changes: [{ kind: 'resume' }] })
    await this.waker.onReply(id, reply)
    return reply.results[0] as LimitResult
  }

  #createSender({ id, windows }: LimitTarget): SendChange {
    return mergeItems(async (changes) => {
      const reply = await this.services.backend.ask('limit.change', { id, windows, changes })
      void this.waker.onReply(id, reply)
      if (changes.some((change) => change.kind === 'leave' && change.isCancelled)) this.waker.onCancelled(reply)
      return reply.results
    })
  }
}
