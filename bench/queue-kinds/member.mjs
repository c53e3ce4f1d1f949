// A process that holds workers of one library. It outlives them, so that later workers run optimized code.
import { setTimeout as sleep } from 'node:timers/promises'
import { machineTime } from '../machine-time.mjs'
import { SIDES } from './sides.mjs'

const { startWorker } = SIDES[JSON.parse(process.argv[2]).side]
const [runs, stops] = [[], []]

const commands = {
  async startWorker(options) {
    async function handler({ id }) {
      await sleep(options.workMs)
      runs.push({ id, at: machineTime() })
    }
    stops.push(await startWorker(options, handler))
  },
  stopWorkers: () => Promise.all(stops.splice(0).map((stop) => stop())),
}

// A command that fails ends this process, which fails the run.
process.on('message', async ({ id, command, argument }) => {
  await commands[command](argument)
  process.send({ id, runs: runs.splice(0) })
})
process.on('disconnect', () => process.exit())
