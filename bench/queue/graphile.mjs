// Adapts Graphile Worker to the common queue interface. It deletes completed jobs.
import { Logger, makeWorkerUtils, run } from 'graphile-worker'
import { peerVersion } from '../setup.mjs'

export const version = peerVersion('graphile-worker')

// By default it writes two lines to the console for each job.
const logger = new Logger(() => () => {})

/** Returns an `open` function whose worker uses the settings from `settingsFor(concurrency)`. */
export function graphile(settingsFor) {
  return async ({ url, concurrency }) => {
    const worker = { connectionString: url, logger, ...settingsFor(concurrency) }
    // This also migrates the database.
    const utils = await makeWorkerUtils({ preset: { worker } })
    return {
      add: (input) => utils.addJob('noop', input),
      addMany: (inputs, queueNameOf) =>
        utils.addJobs(inputs.map((payload) => ({ identifier: 'noop', payload, queueName: queueNameOf?.(payload) }))),
      waiting: () => count(utils),
      work: async (slots, handler) => work({ ...worker, ...settingsFor(slots), concurrentJobs: slots }, handler),
      close: () => utils.release(),
    }
  }
}

async function count(utils) {
  const { rows } = await utils.withPgClient((client) =>
    client.query('SELECT count(*)::int AS count FROM graphile_worker._private_jobs'),
  )
  return rows[0].count
}

function work(worker, handler) {
  let runner
  return {
    async start() {
      runner = await run({ preset: { worker }, taskList: { noop: handler }, noHandleSignals: true })
      runner.promise.catch((error) => console.error('graphile-worker:', error))
    },
    stop: () => runner?.stop(),
  }
}
