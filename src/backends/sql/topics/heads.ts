/** Reads the head (the first job) of a topic's partitions. Only a head can start. */
import type { Claim, ClaimedJob, Throttle } from '../../protocol/index.ts'
import type { JobRow } from '../jobs/row.ts'
import type { Candidate } from '../limits/queue-claim.ts'
import { type Plan, read } from '../plan.ts'

export interface HeadRow
  extends Candidate,
    Pick<JobRow, 'id' | 'state' | 'created_at' | 'updated_at' | 'worker_id' | 'lease_epoch'> {
  readonly partition_queue: number
  readonly token: string | null
  readonly now: number
}

export interface HeadClaimResult {
  readonly jobs: readonly ClaimedJob[]
  readonly more: boolean
  readonly throttle: Throttle | null
}

/** Returns the partitions that the claim requests, or null if the claim does not treat the queue as a topic. */
export const requestedPartitions = ({ partitions }: Claim, queue: string): readonly number[] | null =>
  partitions !== undefined && Object.hasOwn(partitions, queue) ? (partitions[queue] ?? null) : null

export const readHeads = (queue: string, partitionQueues: readonly number[]): Plan<readonly HeadRow[]> =>
  read<HeadRow>(
    'partition_head_list',
    partitionQueues.map((partition_queue) => ({ queue, partition_queue })),
  )
