/** The routes about queues and workers. */

import { HoldfastError, invalidArgument } from '../../../core/errors.ts'
import { refuseUnknown } from '../../../core/options/config.ts'
import { quantileIn } from '../../../core/series.ts'
import type { QueueAct, QueueDetail, QueueRow, Queues, Workers } from '../../api.ts'
import type { Board } from '../cache.ts'
import type { Access, Asked, Routes } from '../context.ts'
import type { Requests } from '../idempotent-requests.ts'
import { isOwnQueue, maySee, requireAbility } from '../jobs/job-access.ts'
import { rowOf, shownRecord } from '../jobs/job-view.ts'
import { byQueue, chartsOf, endedIn, failedIn, rounded, stepsUntil, typesIn } from '../overview/series-sum.ts'
import { queueRows, type Situation } from './queue-rows.ts'

export const HOUR_MS = 3_600_000

/** What somebody may see of the queues, with the time of the look. */
export async function situationOf(board: Board, access: Access): Promise<Situation & { readonly lookedAt: number }> {
  const [queues, workers, minutes] = await Promise.all([
    board.queues.latest(),
    board.workers.latest(),
    board.series(HOUR_MS),
  ])
  const policies = await board.policiesOf(queues.value)
  const isShown = ({ queue }: { readonly queue: string }): boolean => isShownTo(access, queue)
  return {
    nowMs: board.now(),
    lookedAt: board.now() - board.ageOf(queues.at),
    queues: queues.value.filter(isShown),
    policies: policies.filter(isShown),
    workers: workersFor(workers.value, access),
    minutes: minutes
      .filter(({ at }) => at > board.now() - HOUR_MS)
      .map(({ at, points }) => ({ at, points: points.filter(isShown) })),
    growth: (queue) => board.ready.growth(queue),
  }
}

/** Those that take a queue that may be seen, without the others. What the dashboard does itself is no queue of the application. */
const workersFor = (workers: Situation['workers'], access: Access): Situation['workers'] =>
  workers
    .map((worker) => ({ ...worker, queues: worker.queues.filter((queue) => isShownTo(access, queue)) }))
    .filter(({ queues, moreQueues }) => queues.length > 0 || (access.queues === null && moreQueues > 0))

export const isShownTo = (access: Access, queue: string): boolean => !isOwnQueue(queue) && maySee(access, queue)

const KNOWN = new Set(['requestId', 'paused', 'reason', 'limits'])

export const queueRoutes = (board: Board, requests: Requests): Routes => ({
  'GET queues': async ({ access }): Promise<Queues> => {
    const situation = await situationOf(board, access)
    return { nowMs: situation.nowMs, queues: queueRows(situation) }
  },
  'GET queues/:queue': (asked): Promise<QueueDetail> => showQueue(board, asked),
  'POST queues/:queue': async (asked) => {
    const queue = queueIn(asked)
    refuseUnknown(asked.body, KNOWN, 'body')
    await requests.once(asked, ['queue', queue], () => actOnQueue(asked, queue))
    board.queues.renew()
    board.policies.renew()
    return { nowMs: board.now(), outcome: 'done' }
  },
  'GET workers': async ({ access, redact }): Promise<Workers> => {
    const [workers, running] = await Promise.all([board.workers.latest(), board.running.latest()])
    const jobs = running.value.filter(({ queue }) => maySee(access, queue))
    return {
      nowMs: board.now(),
      workers: workersFor(workers.value, access).map((worker) => ({
        ...worker,
        jobs: jobs.filter(({ workerId }) => workerId === worker.id).map((job) => rowOf(shownRecord(job, redact))),
      })),
    }
  },
})

function queueIn({ params: { queue = '' }, access }: Asked): string {
  if (maySee(access, queue)) return queue
  throw new HoldfastError('FORBIDDEN', `you may not see queue ${queue}`, { details: { queue } })
}

async function showQueue(board: Board, asked: Asked): Promise<QueueDetail> {
  const queue = queueIn(asked)
  const [situation, usage] = await Promise.all([situationOf(board, asked.access), asked.served.usage(queue)])
  const { nowMs, minutes, workers } = situation
  const row = queueRows({ ...situation, queues: situation.queues.filter((each) => each.queue === queue) })[0]
  const own = byQueue(minutes).get(queue) ?? []
  const steps = stepsUntil(nowMs, 60_000, HOUR_MS)
  return {
    ...{ nowMs, usage, queue: row ?? emptyRow(queue, situation) },
    workers: workers.filter(({ queues }) => queues.includes(queue)),
    types: typesIn(own)
      .map(({ type, numbers }) => ({
        type,
        perSecond: rounded((endedIn(numbers) * 1_000) / HOUR_MS),
        p95Ms: quantileIn(numbers, 'run', 0.95),
        failed: failedIn(numbers),
      }))
      .sort((a, b) => b.perSecond - a.perSecond),
    chart: chartsOf({ buckets: own, steps, knownFrom: minutes[0]?.at ?? null }, nowMs).ended,
  }
}

/** Of a queue that has neither jobs nor a policy. */
function emptyRow(queue: string, situation: Situation): QueueRow {
  const counts = { waiting: 0, scheduled: 0, queued: 0, running: 0, retry_wait: 0, completed: 0, cancelled: 0, dlq: 0 }
  const [row] = queueRows({ ...situation, queues: [{ queue, paused: false, counts, oldestReadyMs: null }] })
  if (row === undefined) throw new HoldfastError('INTERNAL', 'a queue has no row')
  return row
}

async function actOnQueue(asked: Asked, queue: string): Promise<void> {
  const { served, access, told } = asked
  const { paused, reason, limits } = parseAct(asked)
  // Both are asked before anything is done.
  if (paused !== undefined) requireAbility(asked, 'pause')
  if (limits !== undefined) {
    requireAbility(asked, 'limit')
    await served.setPolicy(queue, limits)
    told({ action: 'limit', subject: queue })
  }
  if (paused === undefined) return
  if (paused)
    await served.pause(queue, {
      ...(access.name !== null && { by: access.name }),
      ...(reason !== undefined && { reason }),
    })
  else await served.resume(queue)
  told({ action: paused ? 'pause' : 'resume', subject: queue })
}

function parseAct({ body }: Asked): Omit<QueueAct, 'requestId'> {
  const { paused, reason, limits } = body ?? {}
  if (paused === undefined && limits === undefined) throw invalidArgument('body', 'expected paused or limits')
  if (paused !== undefined && typeof paused !== 'boolean') throw invalidArgument('paused', 'expected true or false')
  if (reason !== undefined && typeof reason !== 'string') throw invalidArgument('reason', 'expected text')
  if (limits !== undefined && (typeof limits !== 'object' || limits === null))
    throw invalidArgument('limits', 'expected an object')
  return {
    ...(paused !== undefined && { paused }),
    ...(reason !== undefined && { reason }),
    ...(limits !== undefined && { limits: { ...limits } }),
  }
}
