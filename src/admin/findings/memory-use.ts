/** Adds what uses the memory to the finding about a full Redis, because purging history does not shrink a backlog. */
import type { QueueMemory, QueueStats } from '../../backends/protocol/index.ts'
import { JOB_STATES } from '../../core/job.ts'
import { showBytes } from '../../observe/explain/wording.ts'
import type { Finding } from '../api.ts'
import type { DashboardCache } from '../cache.ts'

/** Measuring a queue takes dozens of commands, so only the queues with the most jobs are measured. */
const MEASURED_MAX = 5
const MORE_MEMORY = 'You can also add memory. holdfast doctor measures every queue.'

interface MemoryUse {
  readonly bytes: number
  readonly what: string
  readonly advice: string
}

const isShortOfSpace = ({ kind }: Finding): boolean => kind === 'store_full' || kind === 'store_nearly_full'
const jobCount = ({ counts }: QueueStats): number => JOB_STATES.reduce((sum, state) => sum + counts[state], 0)

/** Only a viewer of all queues gets these findings. Other stores do not measure their queues, and cost no read. */
export async function withMemoryUse(
  findings: readonly Finding[],
  cache: Pick<DashboardCache, 'memoryOf'>,
  queues: readonly QueueStats[],
): Promise<readonly Finding[]> {
  if (!findings.some(isShortOfSpace)) return findings
  const measured = queues.toSorted((a, b) => jobCount(b) - jobCount(a)).slice(0, MEASURED_MAX)
  const uses: MemoryUse[] = []
  for (const stats of measured) {
    const memory = await cache.memoryOf(stats.queue)
    if (memory === null) return findings
    uses.push(...usesOf(memory, stats))
  }
  const [largest] = uses.sort((a, b) => b.bytes - a.bytes)
  if (largest === undefined) return findings
  const scope = queues.length > measured.length ? `the ${measured.length} queues with the most jobs` : 'the queues'
  const text = `among ${scope}, most memory goes to ${largest.what} (about ${showBytes(largest.bytes)})`
  const advice = `${largest.advice} ${MORE_MEMORY}`
  // The message of a refused write continues with a general remedy, which may not apply.
  return findings.map((each) =>
    isShortOfSpace(each) ? { ...each, text: `${each.text.split('; ')[0]}; ${text}`, advice } : each,
  )
}

function usesOf({ queue, backlogBytes, historyBytes, otherBytes }: QueueMemory, { counts }: QueueStats): MemoryUse[] {
  const state = counts.cancelled > counts.completed ? 'cancelled' : 'completed'
  const history =
    counts.dlq > counts[state]
      ? `Most are dead letters. Delete those that you do not need to redrive (holdfast purge ${queue} --state dlq).`
      : `Delete them (holdfast purge ${queue} --state ${state}) and shorten their retention (${state === 'completed' ? 'keepCompleted' : 'keepCancelled'}).`
  return [
    {
      bytes: backlogBytes,
      what: `the unfinished jobs of ${queue}`,
      advice: `Let workers drain the queue, or cancel the jobs that are not needed (holdfast cancel --all --queue ${queue}) and purge them.`,
    },
    { bytes: historyBytes, what: `the finished jobs of ${queue}`, advice: history },
    {
      bytes: otherBytes,
      what: `the entities, limits and undelivered events of ${queue}`,
      advice: 'Delete the entities that are no longer needed (holdfast entities).',
    },
  ]
}
