/** `holdfast workers` lists the workers of the store and their last heartbeats. */
import type { WorkerInfo } from '../../index.ts'
import { type Command, withStore } from '../command.ts'
import type { Cell, Output } from '../output/output.ts'
import { shorten, showNumber, showSpan } from '../output/text.ts'

const NAMES_CHARS = 60

export const workersCommand: Command = {
  name: 'workers',
  usage: 'workers',
  summary: 'list workers with their queues, job types and last heartbeat',
  async run(context) {
    const workers = await withStore(context, (store) => store.workers())
    context.output.result({ workers }, () => showWorkers(context.output, workers))
    return 0
  },
}

function showWorkers(output: Output, workers: readonly WorkerInfo[]): void {
  if (workers.length === 0) {
    output.line('No workers. Start one with: holdfast work MODULE')
    return
  }
  const head = ['WORKER', 'STATUS', 'RUNNING', 'HEARTBEAT', 'UPTIME', 'QUEUES', 'TYPES', 'VERSION', 'NODE']
  if (workers.every(({ release }) => release === undefined)) output.table(head, workers.map(rowOf))
  else
    output.table(
      [...head, 'RELEASE'],
      workers.map((worker) => [...rowOf(worker), worker.release ?? '-']),
    )
}

function rowOf(worker: WorkerInfo): readonly Cell[] {
  const { id, concurrency, running, lastBeatMs, startedAt, queues, types, version, nodeVersion } = worker
  return [
    id,
    presenceOf(worker),
    `${showNumber(running)}/${showNumber(concurrency)}`,
    `${showSpan(lastBeatMs)} ago`,
    showSpan(Math.max(0, Date.now() - startedAt)),
    // A stream consumer has a group instead of a queue.
    namesOf([...queues, ...(worker.groups ?? [])], worker.moreQueues),
    namesOf(types, worker.moreTypes),
    version,
    nodeVersion,
  ]
}

function presenceOf({ isAlive, isStopping }: WorkerInfo): Cell {
  if (!isAlive) return { text: 'silent', style: 'red' }
  return isStopping ? { text: 'stopping', style: 'yellow' } : { text: 'live', style: 'green' }
}

function namesOf(names: readonly string[], more: number): string {
  const listed = shorten(names.join(', '), NAMES_CHARS)
  return more === 0 ? listed : `${listed} and ${showNumber(more)} more`
}
