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

/** Returns a violation for each part of the fleet that does not work again after the last fault. */
async function recover(holdfast, hf, fleet, window) {
  const [healedAt, deadline, violations] = [Date.now(), now() + RECOVERY_MS, []]
  async function expect(what, check, everyMs = 500) {
    if (!(await poll(check, deadline - now(), everyMs))) violations.push(what)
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
  await expect(
    'unfinished jobs or open dead letters remain',
    async () => {
      await retrying(() => RECOVERIES['redrive all'](hf))
      return (await listJobs(hf)).every(isFinished) && (await openDeadLetters(hf)).length === 0
    },
    1_000,
  )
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
