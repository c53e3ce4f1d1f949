/**
 * Tracks the idle connections of Holdfast's own pool, so that one timeout can discard them together. If a NAT has
 * forgotten one connection or its server has vanished, each of the others would otherwise cost a timeout of its own.
 */
import type { Pool, PoolClient } from 'pg'
import type { Clock } from '../../../core/clock.ts'
import { dropConnection } from './driver-socket.ts'

export class IdleConnections {
  private readonly idleSince = new Map<PoolClient, number>()
  private readonly discarded = new WeakSet<PoolClient>()

  constructor(pool: Pool, clock: Clock) {
    pool.on('release', (error, client) => {
      if (!error) this.idleSince.set(client, clock.monotonic())
    })
    pool.on('acquire', (client) => this.idleSince.delete(client))
    pool.on('remove', (client) => this.idleSince.delete(client))
  }

  /** Closes the connections that have been idle since `at`. The others have received a reply since then. */
  discardIdleSince(at: number): void {
    for (const [client, since] of this.idleSince) {
      if (since > at) continue
      this.idleSince.delete(client)
      this.discarded.add(client)
      dropConnection(client)
    }
  }

  /** The pool can still lend such a connection until its socket has reported the close. */
  isDiscarded(client: PoolClient): boolean {
    return this.discarded.has(client)
  }
}
