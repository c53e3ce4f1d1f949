/**
 * Computes which stream partitions a consumer takes, by rendezvous hashing over the live consumers of its group. The
 * assignment is only a preference. Leases ensure that no two consumers work on the same partition.
 */
import type { StoredWorker } from '../../backends/protocol/index.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { type Member, PartitionOwners } from '../../partitions/owners.ts'
import { loadRendezvous } from '../../partitions/rendezvous.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'

export interface GroupAssignmentOptions {
  readonly backend: BackendActor
  /** The group's name as it appears in heartbeats. */
  readonly group: string
  readonly partitions: number
  /** Returns this consumer, which counts as a member even before its first heartbeat is stored. */
  readonly status: () => Member
}

export class GroupAssignment {
  private readonly options: GroupAssignmentOptions
  private owners: PartitionOwners | null = null

  constructor(options: GroupAssignmentOptions) {
    this.options = options
  }

  /**
   * Returns the partitions assigned to this consumer. Rejects if the store is unavailable, and the caller then keeps
   * its previous assignment.
   */
  async assigned(): Promise<readonly number[]> {
    const { group, partitions, status } = this.options
    this.owners ??= new PartitionOwners(group, await loadRendezvous())
    const others = (await this.workers()).filter((worker) => worker.groups?.includes(group) === true)
    const self = status()
    const members = [self, ...others.filter(({ id }) => id !== self.id)]
    return this.owners.among(members, partitions).flatMap((id, partition) => (id === self.id ? [partition] : []))
  }

  /** If the worker list cannot be read, each consumer assumes that it is alone, and the leases decide. */
  private async workers(): Promise<readonly StoredWorker[]> {
    const request = { forgetAfterMs: DEFAULTS.ownerSilentMs, limit: DEFAULTS.workerListMax }
    try {
      return (await this.options.backend.ask('worker.list', request)).workers
    } catch (error) {
      if ((error as HoldfastError).retryable) throw error
      return []
    }
  }
}
