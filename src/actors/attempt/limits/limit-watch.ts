/**
 * The takes that wait in this process: in a worker slot, or in `hf.take`. Another process cannot reach them, so they
 * share one periodic read of their limit's record.
 */
import type { LimitTicket } from '../../../backends/protocol/index.ts'
import { compareRanks, limitStateAt } from '../../../backends/shared/limit-record.ts'
import type { TimerHandle } from '../../../core/clock.ts'
import type { ActorServices } from '../../kernel/backend-actor.ts'

/** Well below the time for which a woken waiter's units are held. */
const READ_MS = 500

interface Watched {
  readonly sleepers: Map<() => void, LimitTicket>
  timer: TimerHandle
}

export class LimitWatch {
  readonly #limits = new Map<string, Watched>()

  constructor(private readonly services: ActorServices) {}

  /** Resolves after `ms`, or when the ticket is woken. Until then, `stops` has a function that ends the sleep. */
  sleep(id: string, ticket: LimitTicket, ms: number, stops: Set<() => void>, signal?: AbortSignal): Promise<void> {
    const { timers } = this.services
    const watched = this.#limits.get(id) ?? { sleepers: new Map(), timer: null }
    if (watched.sleepers.size === 0) this.#readLater(id, watched)
    this.#limits.set(id, watched)
    return new Promise((resolve) => {
      const wake = (): void => {
        if (!watched.sleepers.delete(wake)) return
        timers.clear(timer)
        stops.delete(wake)
        signal?.removeEventListener('abort', wake)
        resolve()
        if (watched.sleepers.size > 0) return
        timers.clear(watched.timer)
        this.#limits.delete(id)
      }
      // A timer can fire up to a millisecond early, which would cost another call.
      const timer = timers.set(wake, ms + 1)
      watched.sleepers.set(wake, ticket)
      stops.add(wake)
      signal?.addEventListener('abort', wake)
    })
  }

  /** Returns true if the ticket's take waits in this process. */
  notify(id: string, { rank, epoch }: LimitTicket, isWoken: boolean): boolean {
    for (const [wake, ticket] of this.#limits.get(id)?.sleepers ?? []) {
      if (compareRanks(ticket.rank, rank) !== 0 || ticket.epoch !== epoch) continue
      if (isWoken) wake()
      return true
    }
    return false
  }

  #readLater(id: string, watched: Watched): void {
    watched.timer = this.services.timers.set(() => void this.#read(id, watched), READ_MS, true)
  }

  async #read(id: string, watched: Watched): Promise<void> {
    const sleepers = [...watched.sleepers]
    // Each take reports an outage itself, when its own timer fires.
    const reply = await this.services.backend.ask('limit.list', { id, limit: 1 }).catch(() => null)
    const { list, at } = limitStateAt(reply?.records[0]?.state ?? null, reply?.nowMs ?? 0)
    // The process with the timer has stopped, and there may be no reaper. Any take replaces the missing call.
    if (list !== undefined && at > list.dueAt + READ_MS) sleepers[0]?.[0]()
    for (const [wake, ticket] of reply === null ? [] : sleepers) {
      const group = list?.groups.find((each) => each.id === ticket.group)
      if (!group?.waiting || compareRanks(ticket.rank, group.next) < 0) wake()
    }
    if (watched.sleepers.size > 0) this.#readLater(id, watched)
  }
}
