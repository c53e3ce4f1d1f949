// The cost of an idle worker with --jobs machines that wait in an `after`, compared with an empty store. The commands
// include those that scripts run.
import { setTimeout } from 'node:timers/promises'
import { durableActor, handleMachine } from '../../../dist/src/xstate/index.js'
import { measured, open, prove } from '../shared.mjs'
import { session } from './machine.mjs'

export const unit = { name: '× the commands without machines', higherIsBetter: false }
export const defaults = { concurrency: 6, jobs: 100_000, seconds: 30, runs: 1, warmUp: false }
export const extra = {
  commands: { name: 'commands/s', higherIsBetter: false },
  commandsOfNone: { name: 'commands/s without machines', higherIsBetter: false },
  cpu: { name: 'ms of Node CPU/s', higherIsBetter: false },
  cpuOfNone: { name: 'ms of Node CPU/s without machines', higherIsBetter: false },
  serverCpu: { name: 'ms of server CPU/s', higherIsBetter: false },
  serverCpuOfNone: { name: 'ms of server CPU/s without machines', higherIsBetter: false },
}

const BATCH = 1_000
const handlers = [handleMachine(session)]

async function idleCost(hf, { server, seconds, concurrency }) {
  const worker = await hf.worker({ handlers, concurrency })
  // The start of the worker, and the collection of earlier garbage, are not idle costs.
  await setTimeout(seconds * 500)
  const before = await server.allCommands()
  const { nodeCpu, serverCpu } = await measured({ server, jobs: seconds * 1_000 }, () => setTimeout(seconds * 1_000))
  const commands = ((await server.allCommands()) - before) / seconds
  await worker.stop()
  return { commands, cpu: nodeCpu, serverCpu }
}

export async function run(options) {
  const hf = await open(options)
  const none = await idleCost(hf, options)
  for (let from = 0; from < options.jobs; from += BATCH) {
    const length = Math.min(BATCH, options.jobs - from)
    await Promise.all(Array.from({ length }, (_, index) => durableActor(hf, session, from + index).start()))
    await hf.runUntilEmpty({ handlers, concurrency: 100 })
  }
  prove('waiting-machines', (await hf.stats()).counts.scheduled, options.jobs)
  const waiting = await idleCost(hf, options)
  await hf.close()
  const ofNone = { commandsOfNone: none.commands, cpuOfNone: none.cpu, serverCpuOfNone: none.serverCpu }
  return { value: waiting.commands / none.commands, extra: { ...waiting, ...ofNone } }
}
