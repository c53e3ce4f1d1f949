// Shows running jobs in the Stately inspector.
// Run: npm install @statelyai/inspect, then node examples/inspector.mjs
// It opens https://stately.ai/inspect in your browser. With --no-browser it only prints the address.
// Stately's server listens on every interface without authentication. For real jobs, use `holdfast inspect`.
import { createWebSocketInspector } from '@statelyai/inspect'
import { createInspectorServer } from '@statelyai/inspect/server'
import { connect, defineJob, handle, retry } from 'holdfast'

process.env.HOLDFAST_LOG ??= 'silent'
const port = Number(process.env.PORT ?? 8080)
const isShown = !process.argv.includes('--no-browser')
const server = createInspectorServer({ port, autoOpen: isShown })
const inspector = createWebSocketInspector({ url: `ws://localhost:${port}` })

const parcel = defineJob('parcel.deliver', { retry: retry.fixed(3, '1s') })
const hf = await connect('memory:', { inspect: inspector.inspect })

const jobs = await hf.enqueueMany(['Ada', 'Grace', 'Linus'].map((name) => ({ job: parcel, input: { name } })))
await hf.worker({
  handlers: [
    handle(parcel, async ({ name }, { attempt }) => {
      if (name === 'Linus' && attempt === 1) throw new Error('the greeting service is unavailable')
      return `${name} has it at attempt ${attempt}`
    }),
  ],
})
for (const job of jobs) console.log(await job.result())

console.log(`each job is an actor at http://localhost:${port}${isShown ? '; Ctrl-C exits' : ''}`)
if (!isShown) {
  await hf.close()
  inspector.stop()
  server.stop()
  process.exit()
}
