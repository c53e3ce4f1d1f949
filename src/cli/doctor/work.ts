/**
 * The `doctor` checks of the workload: workers, queues and schedules without a worker, expired leases and dead letters.
 */

import type { SharedReads, Workers } from '../../client/full-health.ts'
import { type Holdfast, type QueuePolicy, type QueueStats, type ScheduleInfo, VERSION } from '../../index.ts'
import { isWaitExpected } from '../../observe/findings/expected-wait.ts'
import {
  describeLoading,
  GRACE_MS,
  isOverdue,
  LOADING_ADVICE,
  serves,
  workersServing,
} from '../../observe/findings/rules.ts'
import { expiredLeaseLevel } from '../../observe/findings/store.ts'
import { showNumber, showSpan } from '../output/text.ts'
import { type Check, note, ok, runCheck, wrong } from './check.ts'

const CLOCK_BACK_MS = 60_000
const PAGES_MAX = 20
/** Enough to skip the test jobs of several concurrent `doctor` runs. */
const NEWEST_MAX = 10
const NAMES_MAX = 5
/** The released name of the queue check, which is part of the `--json` output. */
const QUEUES_CHECK = 'lanes'
/** The queue of the test job. The other checks run concurrently with the write check, so they ignore this queue. */
export const PROBE_QUEUE = 'holdfast.doctor'

/** Runs the checks concurrently, so that an unresponsive store costs only one timeout. `now` is the store's time. */
export function checkWork(store: Holdfast, { workers, queues }: SharedReads, now: number): readonly Promise<Check>[] {
  return [
    runCheck('workers', async () => checkWorkers(await workers)),
    runCheck('versions', async () => checkVersions(await workers)),
    runCheck(QUEUES_CHECK, async () =>
      checkQueues(...(await Promise.all([queues, workers, store.policies().catch(() => [])]))),
    ),
    runCheck('schedules', async () => checkSchedules(await store.schedules(), await workers, now)),
    runCheck('leases', () => checkLeases(store, now)),
    runCheck('newest job', () => checkNewest(store, now)),
    runCheck('dead letters', async () => checkDeadLetters(await queues)),
  ]
}

function checkWorkers(workers: Workers): Check {
  const unresponsive = workers.filter(({ isAlive }) => !isAlive)
  const loading = workers.filter(({ isLoading }) => isLoading).map(({ id }) => id)
  const live = `${showNumber(workers.length - unresponsive.length - loading.length)} live`
  const found =
    loading.length === 0 ? live : `${live}, ${showNumber(loading.length)} still loading (${nameList(loading)})`
  if (unresponsive.length === 0)
    return loading.length === 0 ? ok('workers', found) : note('workers', found, LOADING_ADVICE)
  const text = `${found}, ${showNumber(unresponsive.length)} without a recent heartbeat: ${nameList(unresponsive.map(({ id }) => id))}`
  return note('workers', text, 'these workers crashed, hang or cannot reach the store: check their processes and hosts')
}

function checkVersions(workers: Workers): Check {
  const otherVersions = new Set(
    workers.filter(({ isAlive, version }) => isAlive && version !== VERSION).map((worker) => worker.version),
  )
  if (otherVersions.size === 0) return ok('versions', `holdfast ${VERSION}`)
  const text = `this is holdfast ${VERSION}, but live workers run ${nameList([...otherVersions].sort())}`
  return note('versions', text, 'expected during a rolling upgrade; otherwise run the same version in all processes')
}

/** A paused queue is waiting on purpose, so it only gets a note. */
function checkQueues(allQueues: readonly QueueStats[], workers: Workers, policies: readonly QueuePolicy[]): Check {
  const queues = allQueues
    .filter(({ queue }) => queue !== PROBE_QUEUE)
    .map((stats) => ({
      ...stats,
      policy: policies.find(({ queue }) => queue === stats.queue),
      ready: stats.counts.queued + (stats.due?.scheduled ?? 0) + (stats.due?.retry_wait ?? 0),
    }))
  const waiting = queues.filter((queue) => !queue.paused && queue.ready > 0 && !isWaitExpected(queue))
  const unserved = waiting.filter(({ queue }) => workersServing(queue, workers).length === 0)
  const paused = queues.filter((queue) => queue.paused && queue.ready > 0)
  if (unserved.length > 0) {
    const text = `no live worker for ${nameList(unserved.map(({ queue, ready }) => `${queue} (${showNumber(ready)} ready)`))}`
    const oldestMs = Math.max(...unserved.map(({ oldestReadyMs }) => oldestReadyMs ?? 0))
    const report = oldestMs > GRACE_MS ? wrong : note
    const loading = workers.find((worker) => worker.isLoading && unserved.every(({ queue }) => serves(queue)(worker)))
    return report(
      QUEUES_CHECK,
      `${text}; the oldest job has waited ${showSpan(oldestMs)}${loading ? `; ${describeLoading(loading)}` : ''}`,
      loading ? LOADING_ADVICE : 'start workers for these queues',
    )
  }
  if (paused.length === 0) return ok(QUEUES_CHECK, `${showNumber(queues.length)}, none waiting for a worker`)
  const text = `paused with ready jobs: ${nameList(paused.map(({ queue, ready }) => `${queue} (${showNumber(ready)})`))}`
  return note(QUEUES_CHECK, text, 'run holdfast resume QUEUE when the pause is no longer needed')
}

/** Any live worker fires schedules. If there is one, an overdue tick may just be waiting for the previous run. */
function checkSchedules(schedules: readonly ScheduleInfo[], workers: Workers, now: number): Check {
  const overdue = schedules.filter(({ nextAt }) => nextAt !== null && nextAt < now)
  if (overdue.length === 0 || workers.some(({ isAlive, isLoading }) => isAlive && !isLoading))
    return ok('schedules', `${showNumber(schedules.length)}, none waiting for a worker`)
  const longestMs = Math.max(...overdue.map(({ nextAt }) => now - (nextAt ?? now)))
  const report = overdue.some((schedule) => isOverdue(schedule, now)) ? wrong : note
  const text = `no worker is running, so these schedules are overdue by up to ${showSpan(longestMs)}: ${nameList(overdue.map(({ id }) => id))}`
  return report('schedules', text, 'start a worker for any queue')
}

async function checkLeases(store: Holdfast, now: number): Promise<Check> {
  let running = 0
  let expired = 0
  let longestMs = 0
  let cursor: string | null = null
  for (let page = 0; page < PAGES_MAX; page += 1) {
    const { jobs, cursor: nextCursor } = await store.list({ state: 'running', limit: 500, cursor })
    running += jobs.length
    for (const { leaseExpiresAt } of jobs) {
      const expiredForMs = now - (leaseExpiresAt ?? Number.POSITIVE_INFINITY)
      if (expiredForMs <= 0) continue
      expired += 1
      longestMs = Math.max(longestMs, expiredForMs)
    }
    if (nextCursor === null) break
    cursor = nextCursor
  }
  const found = `${showNumber(running)} running, ${showNumber(expired)} with an expired lease`
  if (expired === 0) return ok('leases', found)
  const advice = 'their workers are gone and the jobs have not been recovered: start a worker, or run holdfast maintain'
  const text = `${found}; the oldest expired ${showSpan(longestMs)} ago`
  return expiredLeaseLevel(longestMs) === 'bad' ? wrong('leases', text, advice) : note('leases', text, advice)
}

async function checkNewest(store: Holdfast, now: number): Promise<Check> {
  const { jobs } = await store.list({ limit: NEWEST_MAX })
  const newest = jobs.find(({ queue }) => queue !== PROBE_QUEUE)
  if (newest === undefined) return ok('newest job', 'none')
  const skewMs = newest.createdAt - now
  const found = new Date(newest.createdAt).toISOString()
  if (skewMs <= CLOCK_BACK_MS) return ok('newest job', found)
  const advice = "the store's clock was set back; check its time settings"
  return wrong('newest job', `${found}, ${showSpan(skewMs)} ahead of the store's clock`, advice)
}

function checkDeadLetters(queues: readonly QueueStats[]): Check {
  const total = queues.reduce((sum, { counts }) => sum + counts.dlq, 0)
  if (total === 0) return ok('dead letters', 'none')
  const open = queues.reduce((sum, { replayed = 0 }) => sum - replayed, total)
  const repair = 'list them with holdfast dlq, fix the cause, then run holdfast redrive ID, or redrive --all'
  const advice = open === total ? repair : `${showNumber(open)} open: ${repair}`
  return note('dead letters', showNumber(total), open === 0 ? 'all were replayed or cancelled' : advice)
}

function nameList(all: readonly string[]): string {
  const listed = all.slice(0, NAMES_MAX).join(', ')
  return all.length > NAMES_MAX ? `${listed} and ${all.length - NAMES_MAX} more` : listed
}
