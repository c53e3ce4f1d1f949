// The cost of an idle worker with --jobs machines that wait in an `after`, compared with an empty store. The commands
// include those that scripts run.
import { execFile } from 'node:child_process'
import { setTimeout } from 'node:timers/promises'
import { promisify } from 'node:util'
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

export async function startMachines(options) {
  const hf = await open(options)
  for (let from = 0; from < options.jobs; from += BATCH) {
    const length = Math.min(BATCH, options.jobs - from)
    await Promise.all(Array.from({ length }, (_, index) => durableActor(hf, session, from + index).start()))
    await hf.runUntilEmpty({ handlers, concurrency: 100 })
  }
  await hf.close()
}

export async function run(options) {
  const hf = await open(options)
  const none = await idleCost(hf, options)
  // Another process starts the machines, so that the idle worker does not collect their garbage.
  const program = `import(${JSON.stringify(import.meta.url)}).then((m) => m.startMachines(JSON.parse(process.argv[1])))`
  await promisify(execFile)(process.execPath, ['-e', program, JSON.stringify({ ...options, server: undefined })])
  prove('waiting-machines', (await hf.stats()).counts.scheduled, options.jobs)
  const waiting = await idleCost(hf, options)
  await hf.close()
  const ofNone = { commandsOfNone: none.commands, cpuOfNone: none.cpu, serverCpuOfNone: none.serverCpu }
  return { value: waiting.commands / none.commands, extra: { ...waiting, ...ofNone } }
}
