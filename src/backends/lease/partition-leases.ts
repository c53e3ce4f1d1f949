/** Lets the lease thread renew leases on stream partitions, by giving them the shape of job leases. */
import type { GroupChange, LeaseRef, Reply, Request } from '../protocol/index.ts'

export type RenewPartitions = (request: Request<'stream.group'>, scope: number) => Promise<Reply<'stream.group'>>

interface PartitionLease {
  readonly partition: number
  readonly holder: string
  readonly epoch: number
}

export const toLeaseRef = ({ partition, holder, epoch }: PartitionLease): LeaseRef => ({
  id: holder,
  token: `${partition} ${epoch}`,
})

/** The renewal names the epoch, so it cannot take back a partition that was released or taken over. */
export function toRenewal({ id: holder, token }: LeaseRef, leaseMs: number): GroupChange {
  const [partition = 0, epoch = 0] = token.split(' ').map(Number)
  // `from` is required, but has no effect: a renewal never creates the group.
  return { kind: 'hold', partition, holder, leaseMs, epoch, from: 'start' }
}
