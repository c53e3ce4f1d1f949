/**
 * Creates one LeaseKeeper for the worker's lease duration, and one for each other duration that its job types set. If
 * no job type sets a duration, the worker uses its single keeper directly.
 *
 * A claim leases all jobs for the worker's duration. Right after the claim, one renewal per duration changes the leases
 * to the duration of their type. Until that succeeds, a lease has the worker's duration, so no keeper renews less often
 * than the worker's own keeper.
 */

import type { Handler } from '../../definitions/handler.ts'
import type { JobActor } from '../attempt/job-actor.ts'
import { LeaseKeeper, type LeaseKeeperOptions } from './lease-keeper.ts'

/** The lease keeper interface that the rest of the worker uses. */
export type Keeper = Pick<
  LeaseKeeper,
  | 'hold'
  | 'drop'
  | 'limit'
  | 'verifyClaim'
  | 'afterGap'
  | 'renewNow'
  | 'actors'
  | 'hasBackgroundRenewer'
  | 'blocks'
  | 'longestBlockMs'
>

export interface KeepersOptions extends Omit<LeaseKeeperOptions, 'terms'> {
  readonly leaseMs: number
  readonly maxBlockedMs: number
  /** Lease durations by handler, for the job definitions whose duration differs from `leaseMs`. */
  readonly typeLeases: ReadonlyMap<Handler<unknown>, number>
}

/** Returns the combined `keeper` for the worker to use, and the individual `keepers` to start and stop. */
export function makeKeepers({ leaseMs, maxBlockedMs, typeLeases, ...shared }: KeepersOptions): {
  readonly keeper: Keeper
  readonly keepers: readonly LeaseKeeper[]
} {
  const defaultKeeper = new LeaseKeeper({ ...shared, terms: { leaseMs, paceMs: leaseMs, maxBlockedMs } })
  if (typeLeases.size === 0) return { keeper: defaultKeeper, keepers: [defaultKeeper] }
  const byDuration = new Map<number, LeaseKeeper>()
  const byHandler = new Map<Handler<unknown>, LeaseKeeper>()
  for (const [handler, typeLeaseMs] of typeLeases) {
    const terms = { leaseMs: typeLeaseMs, paceMs: Math.min(typeLeaseMs, leaseMs), maxBlockedMs }
    // All keepers share one event loop, so only the worker's own keeper reports blocks.
    const keeper = byDuration.get(typeLeaseMs) ?? new LeaseKeeper({ ...shared, terms, onBlocked: () => undefined })
    byDuration.set(typeLeaseMs, keeper)
    byHandler.set(handler, keeper)
  }
  return { keeper: new TypeKeepers(defaultKeeper, byHandler), keepers: [defaultKeeper, ...byDuration.values()] }
}

class TypeKeepers implements Keeper {
  private readonly keepers: readonly LeaseKeeper[]
  /** The jobs claimed since the last `verifyClaim`, grouped by the keeper that must change their lease duration. */
  private readonly adopted: ReadonlyMap<LeaseKeeper, JobActor[]>

  constructor(
    private readonly defaultKeeper: LeaseKeeper,
    private readonly byHandler: ReadonlyMap<Handler<unknown> | undefined, LeaseKeeper>,
  ) {
    const typeKeepers = [...new Set(byHandler.values())]
    this.keepers = [defaultKeeper, ...typeKeepers]
    this.adopted = new Map(typeKeepers.map((keeper) => [keeper, []]))
  }

  hold(actor: JobActor): void {
    const keeper = this.keeperFor(actor)
    keeper.hold(actor)
    this.adopted.get(keeper)?.push(actor)
  }

  drop(actor: JobActor): void {
    this.keeperFor(actor).drop(actor)
  }

  limit(actor: JobActor, untilMs: number | null): void {
    this.keeperFor(actor).limit(actor, untilMs)
  }

  /** Called after all jobs of a claim were passed to `hold`, and before any of them starts. */
  verifyClaim(claimedAt: number): void {
    for (const [keeper, actors] of this.adopted) keeper.adopt(actors.splice(0))
    for (const keeper of this.keepers) keeper.verifyClaim(claimedAt)
  }

  afterGap(now?: number): Promise<void> | null {
    const renewals = this.keepers.map((keeper) => keeper.afterGap(now)).filter((renewal) => renewal !== null)
    return renewals.length === 0 ? null : Promise.all(renewals).then(() => undefined)
  }

  async renewNow(): Promise<void> {
    await Promise.all(this.keepers.map((keeper) => keeper.renewNow()))
  }

  get actors(): readonly JobActor[] {
    return this.keepers.flatMap(({ actors }) => actors)
  }

  get hasBackgroundRenewer(): boolean {
    return this.keepers.every(({ hasBackgroundRenewer }) => hasBackgroundRenewer)
  }

  get blocks(): number {
    return this.defaultKeeper.blocks
  }

  get longestBlockMs(): number {
    return this.defaultKeeper.longestBlockMs
  }

  private keeperFor({ job, env }: JobActor): LeaseKeeper {
    return this.byHandler.get(env.handlers.get(job)) ?? this.defaultKeeper
  }
}
