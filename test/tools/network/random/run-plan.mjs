// Runs the workload under the faults of one plan, waits until the fleet has recovered, and judges the records.
import { mkdirSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { openDeadLetters, RECOVERIES } from '../../../support/shop/operator.mjs'
import { now } from '../../stress/journal.mjs'
import { CONNECT_OPTIONS, limitsOf } from '../../stress/workload.mjs'
import { retrying } from '../retrying.mjs'
import { poll } from '../wait.mjs'
import { applyFaults } from './faults.mjs'
import { isFinished } from './feature-rules.mjs'
import { defineFeatures, defineProbe, TABLES } from './features.mjs'
import { Fleet } from './fleet.mjs'
import { judge, overlaps } from './judge.mjs'
import { decide } from './orders.mjs'
import { listJobs, readRun } from './records.mjs'

const FOLDER = '/run/journals'
/** Covers the longest documented recovery: the reaper ends a vanished transaction, and its job then runs again. */
const RECOVERY_MS = 90_000
/** A saturated machine drains slowly, so the wait continues for this long after a job has finished, up to a limit. */
const DRAIN_MS = { idle: 30_000, extraMax: 150_000 }
/** The producers continue for this long after the last fault, so that damage to later jobs shows. */
const CALM_MS = 6_000
/** After its last job, a store can still have a message to relay or a hook to enqueue. Maintenance finds it at the latest. */
const RELAY_MS = 75_000

async function prepare(holdfast, store) {
  const hf = await holdfast.connect(store.url, CONNECT_OPTIONS)
  const { maxInFlight, maxPerKey, burst, perSecond } = limitsOf(0)
  await hf.setPolicy('capped', { maxInFlight, maxPerKey })
  await hf.setPolicy('rated', { rate: { limit: perSecond, per: '1s', burst } })
  await hf.schedule('tick', defineFeatures(holdfast).tick, null, { every: '1s' })
  await hf.close()
  await store.query?.(TABLES)
  mkdirSync(FOLDER)
}

/** Redrives the dead letters until every job has finished. Returns false if the time runs out. */
async function drain(hf, deadline) {
  let [end, finishedBefore] = [deadline, 0]
  async function isDrained() {
    await retrying(() => RECOVERIES['redrive all'](hf))
    const jobs = await listJobs(hf)
    const finished = jobs.filter(isFinished).length
    if (finished > finishedBefore) end = Math.min(deadline + DRAIN_MS.extraMax, Math.max(end, now() + DRAIN_MS.idle))
    finishedBefore = finished
    return finished === jobs.length && (await openDeadLetters(hf)).length === 0
  }
  do if (await poll(isDrained, end - now(), 1_000)) return true
  while (now() < end)
  return false
}

/** Returns a violation for each part of the fleet that does not work again after the last fault. */
async function recover(holdfast, hf, fleet, window) {
  const [healedAt, deadline, violations] = [Date.now(), now() + RECOVERY_MS, []]
  async function expect(what, check) {
    if (!(await poll(check, deadline - now(), 500))) violations.push(what)
  }
  await sleep(CALM_MS)
  for (const producer of fleet.producers) producer.send('stop')
  for (const { host } of fleet.workers) {
    const { id } = await retrying(() => hf.enqueue(defineProbe(holdfast, host.name), null))
    await expect(`${host.name} runs no jobs`, async () => (await hf.get(id)).state === 'completed')
  }
  await expect('the schedule has stopped', async () =>
    (await listJobs(hf, { queue: 'tick' })).some(({ scheduledFor }) => scheduledFor > healedAt),
  )
  await retrying(() => hf.unschedule('tick'))
  for (const producer of fleet.producers)
    await expect(`${producer.host.name} cannot enqueue`, () => producer.events('finished').length > 0)
  // A failover can lose a signal or a cancellation like any other write. An order must not need any other one again.
  for (const producer of fleet.producers)
    for (const decision of producer.events('decided'))
      if (overlaps(window, { ...decision, pid: producer.pid })) await retrying(() => decide(hf, decision))
  if (!(await drain(hf, deadline))) violations.push('unfinished jobs or open dead letters remain')
  return violations
}

export async function runPlan({ entry, store, mayLoseIn }, faults) {
  const holdfast = await import(entry)
  await prepare(holdfast, store)
  const fleet = new Fleet({ entry, url: store.url, poolUrl: store.poolUrl, folder: FOLDER })
  await fleet.start()
  const failover = await applyFaults(faults, store, fleet)
  const window = mayLoseIn.includes(failover?.kind) ? { ...failover, isSharded: store.isSharded } : null

  const hf = await retrying(() => holdfast.connect(store.url, CONNECT_OPTIONS))
  const unrecovered = await recover(holdfast, hf, fleet, window)
  const judgeNow = async () => judge(await readRun(holdfast, hf, { store, fleet, folder: FOLDER }), window)
  const isRelayed = async () => (await judgeNow()).broken.every(({ rule }) => rule !== 'entities' && rule !== 'hooks')
  await poll(isRelayed, RELAY_MS, 3_000)
  if (unrecovered.length === 0) await poll(async () => (await listJobs(hf)).every(isFinished), CALM_MS, 1_000)
  const result = await judgeNow()
  if (unrecovered.length > 0) result.broken.push({ rule: 'recovery', violations: unrecovered })
  if (fleet.exits.length > 0) result.broken.push({ rule: 'exit', violations: fleet.exits })
  return { ...result, failover: failover?.kind, windowMs: window && window.to - window.from }
}
