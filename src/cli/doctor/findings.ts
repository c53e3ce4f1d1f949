/** Shows the findings that have no `doctor` check of their own. Only jobs that broken workers leave waiting fail it. */

import { entityAdmin } from '../../client/entities/entity-admin.ts'
import { findStalledJobs, readLastHour, type Workers } from '../../client/full-health.ts'
import { queueRows } from '../../dashboard/server/queues/queue-rows.ts'
import type { Finding, Holdfast } from '../../index.ts'
import { readBlockedJobs } from '../../observe/findings/blocked-jobs.ts'
import { DeadLetterTally } from '../../observe/findings/dead-letters.ts'
import { failedMachines } from '../../observe/findings/failed-machines.ts'
import { notChecked } from '../../observe/findings/finding.ts'
import { workloadFindings } from '../../observe/findings/workload.ts'
import { type Check, note, wrong } from './check.ts'

const NEWEST_DEAD_LETTERS = { state: 'dlq', limit: 500, within: 1_000 } as const
const INSTANCES_MAX = 100_000

/** The names and statuses of the checks for these kinds are part of the `--json` output. */
const HAS_OWN_CHECK: readonly Finding['kind'][] = [
  'clock_skew',
  'lease_expired',
  'paused',
  'no_worker',
  'worker_silent',
]

export async function checkFindings(
  store: Holdfast,
  workers: Promise<Workers>,
  warnings: readonly Finding[],
  nowMs: number,
): Promise<readonly Check[]> {
  const findings = [
    ...warnings,
    ...(await orUnchecked('the workload', readWorkloadFindings(store, workers, warnings, nowMs))),
  ]
  return findings
    .filter(({ kind }) => !HAS_OWN_CHECK.includes(kind))
    .map(({ kind, level, subject, text, advice }) =>
      (kind === 'jobs_stalled' && level === 'bad' ? wrong : note)(kind, `${subject}: ${text}`, advice),
    )
}

const orUnchecked = (what: string, read: Promise<readonly Finding[]>): Promise<readonly Finding[]> =>
  read.catch((error: unknown) => [notChecked(what, error)])

async function readWorkloadFindings(
  store: Holdfast,
  allWorkers: Promise<Workers>,
  aboutStore: readonly Finding[],
  nowMs: number,
): Promise<readonly Finding[]> {
  const [stats, workers, topics, schedules] = await Promise.all([
    store.queues(),
    allWorkers,
    store.topics(),
    store.schedules(),
  ])
  const [lastHour] = await Promise.allSettled([readLastHour(store, nowMs)])
  const shared = { nowMs, workers, minutes: lastHour.status === 'fulfilled' ? lastHour.value : [] }
  const queues = queueRows({ ...shared, queues: stats, policies: [], growth: () => null })
  const reads = [
    orUnchecked('for blocked jobs', readBlockedJobs(store, { ...shared, queues: stats, aboutStore })),
    lastHour.status === 'fulfilled'
      ? orUnchecked('for stalled jobs', findStalledJobs(store, { ...shared, queues: stats }))
      : [notChecked('the recent attempts', lastHour.reason)],
    orUnchecked('for stuck machines', readStuckMachines(store)),
    orUnchecked('for failed machines', readFailedMachines(store)),
  ]
  const aboutJobs = (await Promise.all(reads)).flat()
  return workloadFindings({ ...shared, aboutJobs, queues, topics, schedules, pausedKeys: [], leasedBy: () => 0 })
}

async function readStuckMachines(store: Holdfast): Promise<readonly Finding[]> {
  const { jobs, cursor } = await store.list(NEWEST_DEAD_LETTERS)
  const tally = new DeadLetterTally()
  for (const each of await entityAdmin(store).blockingMachines(jobs)) tally.add(each)
  return tally.findings(cursor === null)
}

async function readFailedMachines(store: Holdfast): Promise<readonly Finding[]> {
  const admin = entityAdmin(store)
  const findings: Finding[] = []
  for (const kind of await admin.machineKinds()) {
    const selection = await admin.select(kind, undefined, undefined, 'error')
    const { entities, cursor } = await selection.search({ limit: 500 }, (looked) => looked < INSTANCES_MAX)
    findings.push(...failedMachines(kind, entities.length, cursor === null))
    if (entities.length === 0 && cursor !== null)
      findings.push(notChecked(`all instances of ${kind.name}`, null, kind.queue))
  }
  return findings
}
