/** `holdfast workers`: who works on the store, and how lately each was heard of. */
import type { WorkerInfo } from '../../index.ts'
import { type Command, withStore } from '../command.ts'
import type { Cell, Output } from '../output/output.ts'
import { shorten, showNumber, showSpan } from '../output/text.ts'

const NAMES_CHARS = 60

export const workersCommand: Command = {
  name: 'workers',
  usage: 'workers',
  summary: 'list the workers with their queues, their types and their last sign of life',
  options: {},
  words: [0, 0],
  async run(context) {
    const workers = await withStore(context, (store) => store.workers())
    context.output.result({ workers }, () => showWorkers(context.output, workers))
    return 0
  },
}

function showWorkers(output: Output, workers: readonly WorkerInfo[]): void {
  if (workers.length === 0) {
    output.line('No workers. One starts with: holdfast work MODULE')
    return
  }
  const head = ['WORKER', 'IS', 'RUNS', 'HEARD', 'UP', 'LANES', 'TYPES', 'VERSION', 'NODE']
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
    // A consumer has a group of a stream, and no queue.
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
