/**
 * Renews leases on behalf of blocked event loops. It checks each lease table several times per lease duration, and
 * renews the overdue leases of a table in one call. If its own thread was paused, for example on a suspended machine,
 * it checks the tables before any other work.
 *
 * This class does not depend on threads. Its host in `workers/` provides the clock, the timers and the store calls.
 */
import type { Clock, TimerHandle, Timers } from '../../core/clock.ts'
import type { LeaseRef, Reply, Request } from '../protocol/index.ts'
import {
  checkEveryMs,
  isAbandoned,
  isAfterGap,
  type LeaseTerms,
  needsBackgroundRenewal,
  retryAfterMs,
} from './lease-policy.ts'
import { LeasePage, type TableLease } from './lease-table.ts'
import { type RenewPartitions, toRenewal } from './partition-leases.ts'

export interface BackgroundRenewerOptions {
  readonly clock: Pick<Clock, 'monotonic'>
  readonly timers: Timers
  /** Renews job leases. Rejects if the renewal may not have been applied, and is then retried. */
  readonly renew: (request: Request<'lease.renew'>, scope: number) => Promise<Reply<'lease.renew'>>
  /** Renews the partition leases of consumers. Without this option, only job leases are renewed. */
  readonly renewPartitions?: RenewPartitions
}

interface Watched {
  readonly terms: LeaseTerms
  readonly scope: number
  readonly pages: LeasePage[]
  /** The marks of the leases that the store refused to renew, keyed by page and slot. */
  readonly refused: Map<string, number>
  checkedAt: number
  isRenewing: boolean
  timer: TimerHandle
}

type Due = readonly { readonly page: LeasePage; readonly place: string; readonly lease: TableLease }[]

export class BackgroundRenewer {
  private readonly tables = new Map<number, Watched>()

  constructor(private readonly options: BackgroundRenewerOptions) {}

  /** Starts watching a lease table, which may already have pages. */
  add(id: number, terms: LeaseTerms, pages: readonly SharedArrayBuffer[], scope = 0): void {
    const watched: Watched = {
      terms,
      scope,
      pages: pages.map((memory) => new LeasePage(memory)),
      refused: new Map(),
      checkedAt: this.options.clock.monotonic(),
      isRenewing: false,
      timer: null,
    }
    this.tables.set(id, watched)
    this.arm(watched, checkEveryMs(terms))
  }

  addPage(id: number, memory: SharedArrayBuffer): void {
    this.tables.get(id)?.pages.push(new LeasePage(memory))
  }

  remove(id: number): void {
    const watched = this.tables.get(id)
    this.tables.delete(id)
    if (watched !== undefined) this.options.timers.clear(watched.timer)
  }

  stop(): void {
    for (const id of [...this.tables.keys()]) this.remove(id)
  }

  /** Renews overdue leases if this thread was paused. The host calls this before other store calls. */
  renewIfPaused(): void {
    if (this.tables.size === 0) return
    const now = this.options.clock.monotonic()
    for (const watched of this.tables.values()) {
      if (isAfterGap(now - watched.checkedAt, watched.terms)) this.check(watched)
    }
  }

  private arm(watched: Watched, waitMs: number): void {
    const { timers } = this.options
    timers.clear(watched.timer)
    watched.timer = timers.set(() => {
      this.arm(watched, checkEveryMs(watched.terms))
      this.check(watched)
    }, waitMs)
  }

  private check(watched: Watched): void {
    const now = this.options.clock.monotonic()
    watched.checkedAt = now
    const due = dueOf(watched, now)
    if (watched.isRenewing || due.length === 0) return
    watched.isRenewing = true
    const leases = due.map(({ lease: { id, token } }) => ({ id, token }))
    this.renew(leases, watched).then(
      (renewed) => {
        watched.isRenewing = false
        due.forEach((each, index) => {
          // The main thread learns about a lost lease or a cancellation from its own next renewal.
          if (renewed[index] === true) each.page.recordRenewal(each.lease, now)
          else watched.refused.set(each.place, each.lease.mark)
        })
        watched.pages[0]?.countBackgroundRenewal()
      },
      () => {
        watched.isRenewing = false
        if (this.isWatched(watched)) this.arm(watched, retryAfterMs(watched.terms))
      },
    )
  }

  /** Returns for each lease whether the store renewed it. */
  private async renew(leases: readonly LeaseRef[], { terms, scope }: Watched): Promise<readonly boolean[]> {
    const { renew, renewPartitions } = this.options
    const { leaseMs, group } = terms
    if (group === undefined) {
      const { outcomes } = await renew({ leases, leaseMs }, scope)
      return outcomes.map((outcome) => outcome === 'renewed' || outcome === 'cancelRequested')
    }
    const reply = await renewPartitions?.({ ...group, changes: leases.map((each) => toRenewal(each, leaseMs)) }, scope)
    return reply?.outcomes.map((outcome) => outcome === 'done') ?? []
  }

  private isWatched(watched: Watched): boolean {
    return [...this.tables.values()].includes(watched)
  }
}

function dueOf({ terms, pages, refused }: Watched, now: number): Due {
  const silentMs = now - (pages[0]?.heartbeatAt ?? now)
  // @guard blocked-worker-stops-renewing
  if (isAbandoned(silentMs, terms)) return []
  return pages.flatMap((page, number) =>
    page.held().flatMap((lease) => {
      const place = `${number} ${lease.slot}`
      const isRefused = refused.get(place) === lease.mark
      return !isRefused && needsBackgroundRenewal(lease, { now, silentMs }, terms) ? [{ page, place, lease }] : []
    }),
  )
}
