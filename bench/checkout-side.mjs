// The process for one side of `--against`. It runs a scenario on request and stays warm in between.
import { SERVERS } from './options.mjs'
import { loadScenario } from './scenarios.mjs'

let attached

process.on('message', ({ options, server }) => {
  measure(options, server).catch((error) => {
    console.error(error)
    process.exit(1)
  })
})
process.on('disconnect', () => process.exit())

async function measure(options, server) {
  if (server !== undefined) attached ??= await (await SERVERS[options.store](options)).attach(server)
  const { run } = await loadScenario(options.scenario)
  process.send(await run({ ...options, server: attached }))
}
