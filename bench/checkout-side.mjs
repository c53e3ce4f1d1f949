// The process for one side of `--against`. It runs a scenario on request and stays warm in between.
import { loadScenario, SERVERS } from './options.mjs'

process.on('message', ({ options, server }) => {
  measure(options, server).catch((error) => {
    console.error(error)
    process.exit(1)
  })
})
process.on('disconnect', () => process.exit())

async function measure(options, server) {
  const attached = server && (await (await SERVERS[options.store](options)).attach(server))
  const { run } = await loadScenario(options.scenario)
  const result = await run({ ...options, server: attached })
  await attached?.stop()
  process.send(result)
}
