/**
 * Limits Holdfast's unanswered requests for a connection of the application's pool. `pg` cannot withdraw a request, and
 * one that is connecting to a vanished server keeps its place in the pool long after Holdfast has given up on it.
 * Further requests therefore wait here, where they can be withdrawn, and one place remains for the application.
 *
 * The limit would starve Holdfast in a pool that is merely busy. A connection that is returned intact shows that the pool
 * works, so all waiting requests then join its queue.
 */
import type { Pool, PoolClient } from 'pg'

export type OnConnection = (error: Error | undefined, client: PoolClient | undefined) => void

export class PoolRequests {
  /** All stores that use a pool share its limit. */
  private static readonly byPool = new WeakMap<Pool, PoolRequests>()
  private readonly waiting = new Set<OnConnection>()
  private readonly unanswered = new Set<OnConnection>()
  private readonly abandoned = new Set<OnConnection>()
  private isWatchingReleases = false

  private constructor(private readonly pool: Pool) {}

  static of(pool: Pool): PoolRequests {
    const requests = PoolRequests.byPool.get(pool) ?? new PoolRequests(pool)
    PoolRequests.byPool.set(pool, requests)
    return requests
  }

  connect(onConnection: OnConnection): void {
    this.waiting.add(onConnection)
    this.sendWaiting()
  }

  /** If the pool already has the request, it still answers. */
  withdraw(onConnection: OnConnection): void {
    this.waiting.delete(onConnection)
    if (this.unanswered.has(onConnection)) this.abandoned.add(onConnection)
    this.watchReleases()
  }

  /** A request that an idle connection will answer opens no connection, so it needs no place. */
  private get hasRoom(): boolean {
    const { options, idleCount, waitingCount } = this.pool
    const { size } = this.unanswered
    return size === 0 || !(size >= options.max - 1) || idleCount > waitingCount
  }

  private sendWaiting(isPoolWorking = false): void {
    for (const onConnection of this.waiting) {
      if (!isPoolWorking && !this.hasRoom) break
      this.waiting.delete(onConnection)
      this.send(onConnection)
    }
    this.watchReleases()
  }

  /** The pool calls back in the middle of its own bookkeeping. */
  private sendWaitingSoon(isPoolWorking = false): void {
    if (this.waiting.size > 0) queueMicrotask(() => this.sendWaiting(isPoolWorking))
  }

  /** An abandoned request suggests an outage, unless the pool has a queue in which it was merely slow. */
  private readonly onRelease = (error: unknown): void =>
    this.sendWaitingSoon(!error && (this.abandoned.size === 0 || this.pool.waitingCount > 0))

  private send(onConnection: OnConnection): void {
    this.unanswered.add(onConnection)
    const answer: OnConnection = (error, client) => {
      this.unanswered.delete(onConnection)
      this.abandoned.delete(onConnection)
      this.sendWaitingSoon()
      onConnection(error, client)
    }
    try {
      this.pool.connect(answer)
    } catch (error) {
      // The driver throws if it cannot parse the pool's settings or read its certificates.
      answer(error as Error, undefined)
    }
  }

  /** Listens only while requests wait, so that no listener remains on the application's pool. */
  private watchReleases(): void {
    const hasWaiting = this.waiting.size > 0
    if (hasWaiting === this.isWatchingReleases) return
    this.isWatchingReleases = hasWaiting
    if (hasWaiting) this.pool.on('release', this.onRelease)
    else this.pool.removeListener('release', this.onRelease)
  }
}
