/**
 * Enqueue receipts, which keep a resend from repeating a job that has finished and been deleted. A sender numbers its
 * jobs in order (see `SendOrder`), and a receipt stores the highest number that a queue has accepted from it.
 */
import type { JobDefinition } from '../../../core/job.ts'
import type { EnqueueResult, SendOrder } from '../../protocol/index.ts'
import { findKeyHolders } from '../deduplication/stored-keys.ts'
import { isForTopic, type Results } from '../limits/enqueue-rate.ts'
import { byQueue, change, defer, type Plan, read } from '../plan.ts'
import { listTopics } from '../topics/topic.ts'

/** The functions of `enqueue.ts` that enqueue new jobs and look up existing ones. */
interface EnqueueSteps {
  enqueue(jobs: readonly JobDefinition[]): Plan<readonly EnqueueResult[]>
  findExisting(jobs: readonly JobDefinition[]): Plan<Results>
}

/** Enqueues the jobs that the store has not received before, and returns all results. It must run in a transaction. */
export function* enqueueOnce(
  jobs: readonly JobDefinition[],
  order: SendOrder,
  { enqueue, findExisting }: EnqueueSteps,
): Plan<readonly EnqueueResult[]> {
  const isReceived = yield* checkReceipts(jobs, order)
  const received = jobs.filter((_, index) => isReceived[index])
  const existing = new Map([...(yield* findKeyHolders(received)), ...(yield* findExisting(received))])
  const newResults = (yield* enqueue(jobs.filter((_, index) => !isReceived[index]))).values()
  const lastNumbers = new Map<string, number>()
  const results = jobs.map((job, index): EnqueueResult => {
    // A received job that no longer exists has finished. Its final state is unknown, so it is reported as completed.
    if (isReceived[index]) return existing.get(job) ?? { outcome: 'created', id: job.id, state: 'completed' }
    const result = newResults.next().value as EnqueueResult
    if (result.outcome === 'created') lastNumbers.set(job.queue, order.firstNumber + index)
    return result
  })
  const receipts = [...lastNumbers].map(([queue, number]) => ({ queue, sender: order.sender, number }))
  // @guard sql-enqueue-stores-receipt
  yield* defer(change('enqueue_receipt_set', receipts))
  return results
}

/** Locks the sender's receipts, and returns for each job whether they cover it. */
function* checkReceipts(jobs: readonly JobDefinition[], { sender, firstNumber }: SendOrder): Plan<readonly boolean[]> {
  const queues = [...new Set(jobs.map(({ queue }) => queue))].sort()
  const rows = yield* read<{ queue: string; number: number }>('enqueue_receipt_lock', byQueue(queues, { sender }))
  const receipts = new Map(rows.map(({ queue, number }) => [queue, number]))
  const isCovered = jobs.map(({ queue }, index) => firstNumber + index <= (receipts.get(queue) ?? -1))
  if (!isCovered.includes(true)) return isCovered
  // A misplaced job was never created, although a later job may have raised the receipt.
  const topics = new Set((yield* listTopics()).map(({ queue }) => queue))
  return jobs.map((job, index) => isCovered[index] === true && isForTopic(job) === topics.has(job.queue))
}
