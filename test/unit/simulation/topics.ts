/**
 * Makes one simulated queue a topic keyed by customer. A partition runs one job at a time, in enqueue order. Like
 * limits, topics use a separate random stream and are checked from the facts alone.
 */
import { hashOfKey, partitionOf } from '#dist/src/partitions/partition.js'
import { SeededRandom } from '../../support/simulation/random.ts'
import { collect, type Violation } from './checkers.ts'
import type { FactOf, Run } from './history.ts'
import { endedBy, replay } from './ledger.ts'

export interface SimulatedTopic {
  readonly queue: string
  readonly partitions: number
  /** A new partition count, and the time of the resize. */
  readonly change: { readonly at: number; readonly partitions: number } | null
}

const STREAM = 2 ** 34
const CUSTOMERS = 5

/** Returns null if no queue is a topic. */
export function planTopic(seed: number, queues: readonly string[], untilMs: number): SimulatedTopic | null {
  const random = new SeededRandom(seed + STREAM)
  if (!random.chance(0.3)) return null
  const [queue, partitions] = [random.pick(queues), random.pick([1, 2, 3, 8])]
  const change = { at: random.integer(0, untilMs), partitions: random.pick([1, 2, 4, 6]) }
  return { queue, partitions, change: random.chance(0.3) ? change : null }
}

/** The customer of the job that a call enqueues. */
export const customerOf = (ref: string | null): string => `customer-${Number(ref?.slice(1)) % CUSTOMERS}`

/** I6: Only the first unfinished job of a partition starts. With a resize, the same holds per customer. */
export function checkOrder(run: Run, { queue, partitions, change }: SimulatedTopic): Violation[] {
  const lineOf = ({ ref }: FactOf<'enqueue'>): string =>
    change === null ? String(partitionOf(hashOfKey(customerOf(ref)), partitions)) : customerOf(ref)
  return collect('I6', (report) => {
    const lines = new Map<string, string[]>()
    const lineOfJob = new Map<string, string[]>()
    replay(run.facts, (fact, before) => {
      if (fact.kind === 'enqueue' && fact.queue === queue && fact.outcome === 'created' && before.phase === 'absent') {
        const line = lines.get(lineOf(fact)) ?? []
        lines.set(lineOf(fact), line)
        lineOfJob.set(fact.job, line)
        line.push(fact.job)
      }
      const line = lineOfJob.get(fact.job)
      if (line === undefined) return
      if (fact.kind === 'grant' && line[0] !== fact.job && fact.token !== before.held)
        report(fact.at, fact.job, `started before ${line[0] ?? 'nobody'} had ended, which was enqueued before it`)
      if (endedBy(fact) !== null && line.includes(fact.job)) line.splice(line.indexOf(fact.job), 1)
    })
  })
}
