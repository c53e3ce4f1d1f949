// DBOS in its fastest setup. Workflows are called in the process that runs them, so they skip the claim and poll that
// our jobs need. A waiting workflow stays in memory, whereas our job is suspended and claimed again.
// Its pool has 20 connections (5 were slower). Finished workflows and their steps stay in its tables.
import { setTimeout as sleep } from 'node:timers/promises'
import { DBOS } from '@dbos-inc/dbos-sdk'
import { peerVersion } from '../setup.mjs'
import { stepRate, wakeTimes } from './measure.mjs'

const POOL = 20
const POLL_MS = 25

export const name = 'dbos'
export const version = peerVersion('@dbos-inc/dbos-sdk')
export const settings = `workflows called directly, without a queue; a pool of ${POOL}, LISTEN/NOTIFY, no tracing, only errors logged; finished workflows are retained`

async function launch({ url }, body) {
  const workflow = DBOS.registerWorkflow(body, { name: 'bench' })
  DBOS.setConfig({
    name: 'bench',
    systemDatabaseUrl: url,
    systemDatabasePoolSize: POOL,
    enableOTLP: false,
    tracingEnabled: false,
    logLevel: 'error',
  })
  await DBOS.launch()
  return workflow
}

const shutDown = () => DBOS.shutdown({ deregister: true })

const runSteps = (options) =>
  stepRate(options, async (effect) => {
    const workflow = await launch(options, async (steps) => {
      for (let index = 0; index < steps; index += 1) await DBOS.runStep(effect, { name: 'step' })
    })
    const runAll = (jobs, steps) => {
      let begun = 0
      const slot = async () => {
        while (begun++ < jobs) await workflow(steps)
      }
      return Promise.all(Array.from({ length: options.concurrency }, slot))
    }
    return { runAll, close: shutDown }
  })

/** Waits until all workflows are waiting. Each workflow records its timeout deadline just before it waits. */
async function untilWaiting({ server, jobs }) {
  const recorded = 'SELECT count(*)::int AS count FROM dbos.operation_outputs'
  do await sleep(POLL_MS)
  while ((await server.query(recorded))[0].count < jobs)
}

const runSignals = (options) =>
  wakeTimes(options, async (woke) => {
    const workflow = await launch(options, async () => woke(await DBOS.recv('go', 3_600)))
    const waiting = await Promise.all(Array.from({ length: options.jobs }, () => DBOS.startWorkflow(workflow)()))
    await untilWaiting(options)
    return {
      signal: (index, value) => DBOS.send(waiting[index].workflowID, value, 'go'),
      close: () => Promise.all(waiting.map((each) => each.getResult())).then(shutDown),
    }
  })

export const run = (options) => (options.scenario === 'signal' ? runSignals(options) : runSteps(options))
