/** Counts the jobs of the memory store by queue and state. */

import type { QueueStats } from '../../protocol/index.ts'
import { dueField } from '../../shared/due-counts.ts'
import { activePause } from '../../shared/key-flow.ts'
import { TopicRow } from '../topics/topic.ts'
import { zeroCounts } from './job-index.ts'
import type { Queue } from './queue.ts'

/** A null `selected` selects all queues. */
export function countJobsByQueue(
  selected: readonly string[] | null,
  queues: ReadonlyMap<string, Queue>,
  now: number,
): QueueStats[] {
  return [...new Set(selected ?? queues.keys())].sort().map((name) => {
    const queue = queues.get(name)
    if (queue === undefined) return { queue: name, paused: false, counts: zeroCounts(), oldestReadyMs: null }
    let readyFrom = (queue.topic ?? queue.index).readyFrom()
    const due = { scheduled: 0, retry_wait: 0 }
    for (const row of queue.dueRows(now)) {
      due[row.state === 'retry_wait' ? 'retry_wait' : 'scheduled'] += 1
      const canStart = !(row instanceof TopicRow) || row.partitionQueue.head === row
      if (canStart) readyFrom = Math.min(readyFrom, row.runAt)
    }
    return {
      queue: name,
      paused: activePause(queue.pause, now) !== null,
      counts: queue.index.counts(),
      ...dueField(due),
      oldestReadyMs: Number.isFinite(readyFrom) ? now - readyFrom : null,
    }
  })
}
