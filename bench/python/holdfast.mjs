// Runs the model with `inPython()`, and otherwise with default settings.
import { connect, defineJob } from '../../dist/src/index.js'
import { inPython } from '../../dist/src/integrations/python/python.js'
import { BATCH } from './workload.mjs'

const job = defineJob('embed')

export async function open(url, { python, model }) {
  const hf = await connect(url)
  let last
  return {
    async add(inputs) {
      last = (await hf.enqueueMany(inputs.map((input) => ({ job, input })))).at(-1)
    },
    async work(onCompleted) {
      const file = new URL(`${model}.py`, import.meta.url)
      const handler = inPython(job, file, { python, batch: { size: BATCH }, needs: { gpu: 1 } })
      const worker = await hf.worker({ resources: { gpu: ['0'] }, handlers: [handler] })
      worker.on('completed', onCompleted)
    },
    lastOutputBytes: async () => (await last.result()).byteLength,
    close: () => hf.close(),
  }
}
