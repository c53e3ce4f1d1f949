/** Which partitions of a stream a consumer takes: those that it wins among the live consumers of its group. It is a preference: that no two work on one is the matter of its lease. */
import type { SeenWorker } from '../../backends/protocol/index.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { type Member, PartitionOwners } from '../../partitions/owners.ts'
import { loadRendezvous } from '../../partitions/rendezvous.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'

export interface GroupSharesOptions {
  readonly backend: BackendActor
  /** As beats name it. */
  readonly group: string
  readonly partitions: number
  /** This consumer itself, who counts whether others have heard of it or not. */
  readonly look: () => Member
}

export class GroupShares {
  private readonly options: GroupSharesOptions
  private winners: PartitionOwners | null = null

  constructor(options: GroupSharesOptions) {
    this.options = options
  }

  /** Rejects when nothing can be said: then what was won before stays. */
  async won(): Promise<readonly number[]> {
    const { group, partitions, look } = this.options
    this.winners ??= new PartitionOwners(group, await loadRendezvous())
    const others = (await this.workers()).filter((worker) => worker.groups?.includes(group) === true)
    const self = look()
    const members = [self, ...others.filter(({ id }) => id !== self.id)]
    return this.winners.among(members, partitions).flatMap((id, partition) => (id === self.id ? [partition] : []))
  }

  /** Where the list cannot be read each counts itself alone, and the leases decide. */
  private async workers(): Promise<readonly SeenWorker[]> {
    const request = { forgetAfterMs: DEFAULTS.ownerSilentMs, limit: DEFAULTS.workerListMax }
    try {
      return (await this.options.backend.ask('worker.list', request)).workers
    } catch (error) {
      if ((error as HoldfastError).retryable) throw error
      return []
    }
  }
}
