/**
 * Adds topics to ack-and-claim: claims the head (the first job) of each topic partition as well as jobs from ordinary
 * queues, which `claim.ts` handles.
 */

import type { Claim, ClaimedJob, ClaimResult, Request, Throttle } from '../../../protocol/index.ts'
import { ByteLimit, typesIn } from '../../../shared/claim-limits.ts'
import type { QueueClaim } from '../../../sql/limits/queue-claim.ts'
import { type Plan, read } from '../../../sql/plan.ts'
import { unlessLocked } from '../../../sql/skip-locked.ts'
import { type HeadClaimResult, requestedPartitions } from '../../../sql/topics/heads.ts'
import { claimLimited } from '../../limits/claim/claim.ts'
import { ackAndClaimQueues, claimArgs, claimQueues } from './claim.ts'
import { type AckAndClaimRow, readClaimResult } from './claim-result.ts'
import type { ScannedReply } from './scan-position.ts'

export function* ackAndClaim({ acks, claims, resend }: Request<'job.ackAndClaim'>): Plan<ScannedReply> {
  // The acks commit before topics are claimed, so the next job of each partition is already its head. A claim that
  // lists a topic first takes no jobs in this step, and `claimTopics` serves its ordinary queues afterwards.
  const queueClaims = claims.map((claim) => (isTopicFirst(claim) ? { ...claim, limit: 0 } : claim))
  const { claimResults: outcomes, ...acked } = yield* ackAndClaimQueues({ acks, claims: queueClaims, resend })
  const claimResults: ClaimResult[] = []
  for (const [index, queueResult] of outcomes.entries()) {
    const claim = claims[index]
    const isAlreadyLeased = resend && queueResult.jobs.length > 0
    const isComplete = claim?.partitions === undefined || isAlreadyLeased
    claimResults.push(isComplete ? queueResult : yield* claimTopics(claim, queueResult))
  }
  return { ...acked, claimResults }
}

/** Whether the claim lists a topic first and also has ordinary queues, which are then served after the topics. */
function isTopicFirst(claim: Claim): boolean {
  if (claim.partitions === undefined) return false
  const [firstIsTopic, ...laterAreTopics] = claim.queues.map((queue) => requestedPartitions(claim, queue) !== null)
  return firstIsTopic === true && laterAreTopics.includes(false)
}

function* claimTopics(claim: Claim, queueResult: ClaimResult): Plan<ClaimResult> {
  const jobs: ClaimedJob[] = [...queueResult.jobs]
  const unavailable = [...(queueResult.unavailable ?? [])]
  const topicThrottles: Throttle[] = []
  const load = new ByteLimit(claim.bytes)
  for (const { payload } of jobs) load.add(payload.length)
  let { more } = queueResult
  // Ordinals must be unique within the claim, and ordinary queues that are served afterwards start at 0.
  const firstOrdinal = isTopicFirst(claim) ? claim.limit : 0
  for (const queue of claim.queues) {
    if (requestedPartitions(claim, queue) === null) continue
    const requested = load.isFull ? 0 : claim.limit - jobs.length
    // With no capacity left, the only purpose of continuing is to find out whether more jobs are ready.
    if (requested === 0 && more) break
    const queueClaim = { claim, queue, requested, ordinal: firstOrdinal + jobs.length, load }
    const claimed = yield* unlessLocked('claim topic', () => claimTopic(queueClaim), queue)
    if (claimed === null) {
      unavailable.push(queue)
      continue
    }
    jobs.push(...claimed.jobs)
    more ||= claimed.more
    if (claimed.throttle !== null) topicThrottles.push(claimed.throttle)
  }
  const limit = claim.limit - jobs.length
  const hasQueuesLeft = isTopicFirst(claim) && limit > 0 && !load.isFull
  const laterQueues = hasQueuesLeft ? yield* claimQueues({ ...claim, limit, ...load.rest }, []) : null
  // The later claim has the newer throttles of the same ordinary queues.
  const { throttled: earlierThrottles, ...earlier } = queueResult
  const throttled = [...((laterQueues === null ? earlierThrottles : laterQueues.throttled) ?? []), ...topicThrottles]
  const limited = [...new Set([...(earlier.limited ?? []), ...(laterQueues?.limited ?? [])])]
  unavailable.push(...(laterQueues?.unavailable ?? []))
  return {
    ...earlier,
    ...(unavailable.length > 0 && { unavailable }),
    jobs: [...jobs, ...(laterQueues?.jobs ?? [])],
    more: more || laterQueues?.more === true,
    deadlined: [...queueResult.deadlined, ...(laterQueues?.deadlined ?? [])],
    ...(throttled.length > 0 && { throttled }),
    ...(limited.length > 0 && { limited }),
    ...(laterQueues?.queuesToWake !== undefined && { queuesToWake: laterQueues.queuesToWake }),
    ...(laterQueues?.dueBacklogs !== undefined && { dueBacklogs: laterQueues.dueBacklogs }),
  }
}

/** A topic that has limits or is being repartitioned needs a second statement, which locks it. */
function* claimTopic(queueClaim: QueueClaim): Plan<HeadClaimResult> {
  const { claim, queue, requested, ordinal, load } = queueClaim
  const partitions = requestedPartitions(claim, queue)
  const topicArgs = { queue, partitions, types: typesIn(claim, queue) ?? null, bytes: load.rest.bytes ?? null }
  const args = { ...claimArgs(claim, requested, false, ordinal), ...topicArgs }
  const statement = yield* readClaimResult(yield* read<AckAndClaimRow>('partition_head_claim', [args]))
  if (statement.isBlocked) return yield* claimLimited(queueClaim, { mayBeFull: true, partitions })
  for (const { payload } of statement.result.jobs) load.add(payload.length)
  return { jobs: statement.result.jobs, more: statement.result.more, throttle: null }
}
