/** Runs handlers that never await their calls. Prints the state, the failure and the last log line of each job. */
import { connect, defineJob, handle, inThread, retry } from 'holdfast'
import flood from '../handlers/flood.mjs'

const [isolation, maxHeapMb, counts] = process.argv.slice(2)
const hf = await connect('memory:')
const type = defineJob('flood', { retry: retry.none() })
const module = new URL('../handlers/flood.mjs', import.meta.url)
const handler =
  isolation === 'inline' ? handle(type, flood) : inThread(type, module, { isolation, maxHeapMb: Number(maxHeapMb) })
const results = {}
for (const [call, count] of Object.entries(JSON.parse(counts))) {
  const { id } = await hf.enqueue(type, { call, count })
  await hf.runUntilEmpty({ handlers: [handler], concurrency: 1 })
  const { state, lastFailure } = await hf.get(id)
  const { fields } = (await hf.logs(id)).at(-1) ?? {}
  results[call] = [state, lastFailure?.code ?? fields?.code ?? fields?.index ?? null]
}
console.log(`results ${JSON.stringify(results)}`)
await hf.close()
