/** Checks that run before the first write, so that a rejected import leaves both systems unchanged. */
import type { Holdfast } from '../client/client.ts'
import { invalidArgument } from '../core/errors.ts'
import { toQueueName } from './translate-job.ts'

/** Throws if two BullMQ queues would become one Holdfast queue. */
export function requireDistinctQueues(names: readonly string[]): void {
  const sourceByQueue = new Map<string, string>()
  for (const name of names) {
    const queue = toQueueName(name)
    const other = sourceByQueue.get(queue)
    if (other !== undefined) {
      const problem = `the BullMQ queues '${other}' and '${name}' would both become the queue '${queue}'`
      const fix = 'Select only one of them with --queue. To merge them, import the other one afterwards'
      throw invalidArgument('--queue', `${problem}. ${fix}`)
    }
    sourceByQueue.set(queue, name)
  }
}

/** Throws if the store would lose the jobs, because it does not write them to disk. */
export function requireDurableStore({ capabilities }: Holdfast): void {
  if (capabilities.durableJobs) return
  const fix =
    'Use a SQLite file, PostgreSQL, or Redis with appendonly yes and no eviction. For a report, pass --dry-run'
  throw invalidArgument('--url', `the store is not durable, so the imported jobs could be lost. ${fix}`)
}

/** Throws if a target queue is a topic. A topic needs an ordering key, and BullMQ jobs have none. */
export async function requireOrdinaryQueues(store: Holdfast, names: readonly string[]): Promise<void> {
  const topics = new Set((await store.topics()).map(({ topic }) => topic))
  const name = names.find((each) => topics.has(toQueueName(each)))
  if (name === undefined) return
  const problem = `cannot import the BullMQ queue '${name}', because '${toQueueName(name)}' is a topic in Holdfast`
  throw invalidArgument('--queue', `${problem}. Select the other queues with --queue, and let BullMQ finish this one`)
}
