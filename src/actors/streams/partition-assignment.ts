/**
 * Computes which stream partitions a consumer takes, by rendezvous hashing over the live consumers of its group. The
 * assignment is only a preference. Leases ensure that no two consumers work on the same partition.
 */

import { DEFAULTS } from '../../core/options/config.ts'
import { type Member, PartitionOwners } from '../../partitions/owners.ts'
import { loadRendezvous } from '../../partitions/rendezvous.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'
import { listWorkers } from '../kernel/store-reads.ts'

export interface GroupAssignmentOptions {
  readonly backend: BackendActor
  /** The group's name as it appears in heartbeats. */
  readonly group: string
  readonly partitions: number
  /** Returns this consumer, which counts as a member even before its first heartbeat is stored. */
  readonly status: () => Member
}

export class GroupAssignment {
  private owners: PartitionOwners | null = null

  constructor(private readonly options: GroupAssignmentOptions) {}

  /**
   * Returns the partitions assigned to this consumer. Rejects if the store is unavailable, and the caller then keeps
   * its previous assignment.
   */
  async assigned(): Promise<readonly number[]> {
    const { group, partitions, status } = this.options
    this.owners ??= new PartitionOwners(group, await loadRendezvous())
    // If the worker list cannot be read, each consumer assumes that it is alone, and the leases decide.
    const { workers } = await listWorkers(this.options.backend, DEFAULTS.ownerSilentMs)
    const others = workers.filter((worker) => worker.groups?.includes(group) === true)
    const self = status()
    const members = [self, ...others.filter(({ id }) => id !== self.id)]
    return this.owners.among(members, partitions).flatMap((id, partition) => (id === self.id ? [partition] : []))
  }
}
