/** Shows the memory of each queue on Redis, and reports the keys that are too large to move. */

import type { FullHealth, SharedReads } from '../../client/full-health.ts'
import {
  type MemoryReport,
  type QueueMemory,
  readHiddenMemory,
  readMemoryReports,
} from '../../client/memory-reports.ts'
import { type Holdfast, isHoldfastError } from '../../index.ts'
import { describeError } from '../failure.ts'
import { showBytes, showNumber } from '../output/text.ts'
import { type Check, NOT_MEASURED, note, ok, unchecked } from './check.ts'
import { PROBE_QUEUE } from './work.ts'

const QUEUES_SHOWN = 50
const HIDDEN_ADVICE = {
  limit: "add your plan's limit to the URL of the workers, such as maxmemory=250mb",
  usage: "set a retention that fits your plan (keepCompleted), and watch the usage in your host's console",
} as const
const LARGE_KEY_ADVICE =
  'do not reshard until the key is smaller: drain the backlog, or archive or purge finished jobs (docs/operations/redis.md#large-keys)'

export async function checkMemory(store: Holdfast, health: FullHealth, reads: SharedReads): Promise<readonly Check[]> {
  if (health.store.name !== 'redis') return []
  return [...(await checkLimit(store).catch(unchecked('the memory limit'))), ...(await checkQueues(store, reads))]
}

async function checkLimit(store: Holdfast): Promise<readonly Check[]> {
  const hidden = await readHiddenMemory(store)
  if (hidden === undefined) return []
  const found = 'unknown: the server does not report it, so old jobs are deleted only after it refuses a write'
  return [note(`memory ${hidden}`, found, HIDDEN_ADVICE[hidden])]
}

async function checkQueues(store: Holdfast, reads: SharedReads): Promise<readonly Check[]> {
  let reports: readonly MemoryReport[]
  try {
    reports = await readMemoryReports(store, await reads.queues)
  } catch (error) {
    if (isHoldfastError(error) && error.code === 'STORE_TIMEOUT')
      return [note('memory', `${NOT_MEASURED}: ${describeError(error).line}`, 'run doctor closer to the store')]
    if (isHoldfastError(error) && error.code === 'STORE_UNAVAILABLE') return unchecked('the memory')(error)
    // The commands are optional, and some hosts lack them.
    const found = `${NOT_MEASURED}, which needs MEMORY USAGE and HSTRLEN: ${describeError(error).line}`
    return [note('memory', found, 'grant the Redis user +memory|usage and +hstrlen, if your host offers them')]
  }
  const queues = reports
    .flatMap((report) => report.queues)
    .filter(({ queue }) => queue !== PROBE_QUEUE)
    .sort((a, b) => totalOf(b) - totalOf(a))
  const rest = queues.splice(QUEUES_SHOWN)
  const restBytes = rest.reduce((sum, queue) => sum + totalOf(queue), 0)
  return [
    ...queues.map(({ queue, backlogBytes, historyBytes, otherBytes }) =>
      ok(
        'memory',
        `${queue}: backlog ${showBytes(backlogBytes)}, history ${showBytes(historyBytes)}, other ${showBytes(otherBytes)}`,
      ),
    ),
    ...(rest.length === 0
      ? []
      : [ok('memory', `${showNumber(rest.length)} smaller queue(s): ${showBytes(restBytes)}`)]),
    ...checkKeys(reports),
  ]
}

const totalOf = (queue: QueueMemory): number => queue.backlogBytes + queue.historyBytes + queue.otherBytes

function checkKeys(reports: readonly MemoryReport[]): readonly Check[] {
  const limit = Math.min(...reports.map(({ keyBytesMax }) => keyBytesMax))
  const keys = reports.flatMap((report) => report.keys).sort((a, b) => b.bytes - a.bytes)
  return keys
    .filter(({ bytes }, index) => index === 0 || bytes > limit)
    .map(({ key, bytes }) =>
      bytes > limit
        ? note(
            'key size',
            `${key} has ${showBytes(bytes)}; a key above ${showBytes(limit)} may be too large to move in a Cluster`,
            LARGE_KEY_ADVICE,
          )
        : ok('key size', `the largest key is ${key}, with ${showBytes(bytes)}`),
    )
}
