/** `holdfast workers` lists the workers of the store and their last heartbeats. */
import type { WorkerInfo } from '../../index.ts'
import { type Command, listCommand } from '../command.ts'
import type { Cell, Output } from '../output/output.ts'
import { shorten, showNumber, showSpan } from '../output/text.ts'

const NAMES_CHARS = 60

export const workersCommand: Command = listCommand({
  name: 'workers',
  summary: 'list workers with their queues, job types and last heartbeat',
  load: (store) => store.workers(),
  show: showWorkers,
  emptyHint: 'Start one with: holdfast work MODULE',
})

function showWorkers(output: Output, workers: readonly WorkerInfo[]): void {
  const headers = ['WORKER', 'STATUS', 'RUNNING', 'HEARTBEAT', 'UPTIME', 'QUEUES', 'TYPES', 'VERSION', 'NODE']
  if (workers.every(({ release }) => release === undefined)) output.table(headers, workers.map(toRow))
  else
    output.table(
      [...headers, 'RELEASE'],
      workers.map((worker) => [...toRow(worker), worker.release ?? '-']),
    )
}

function toRow(worker: WorkerInfo): readonly Cell[] {
  const { id, concurrency, running, lastBeatMs, startedAt, queues, types, version, nodeVersion } = worker
  return [
    id,
    statusCell(worker),
    `${showNumber(running)}/${showNumber(concurrency)}`,
    `${showSpan(lastBeatMs)} ago`,
    showSpan(Math.max(0, Date.now() - startedAt)),
    // A stream consumer has a group instead of a queue.
    nameList([...queues, ...(worker.groups ?? [])], worker.moreQueues),
    nameList(types, worker.moreTypes),
    version,
    nodeVersion,
  ]
}

function statusCell({ isAlive, isStopping }: WorkerInfo): Cell {
  if (!isAlive) return { text: 'silent', style: 'red' }
  return isStopping ? { text: 'stopping', style: 'yellow' } : { text: 'live', style: 'green' }
}

function nameList(names: readonly string[], unlistedCount: number): string {
  const listed = shorten(names.join(', '), NAMES_CHARS)
  return unlistedCount === 0 ? listed : `${listed} and ${showNumber(unlistedCount)} more`
}
