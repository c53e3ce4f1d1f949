// Embeds texts in batches with PyTorch. Needs Linux or macOS, and `pip install torch numpy`. A GPU is optional.
//   node examples/python-model/app.mjs [PYTHON]
import { connect, defineJob, retry } from 'holdfast'
import { inPython } from 'holdfast/python'

const embed = defineJob('text.embed', { timeout: '1m', retry: retry.onCrash() })

const hf = await connect('memory:')
const texts = ['a durable job queue', 'a durable queue', '', 'fresh bread']
const jobs = await hf.enqueueMany(texts.map((input) => ({ job: embed, input })))
await hf.worker({
  resources: { gpu: ['0'] },
  handlers: [
    inPython(embed, new URL('./model.py', import.meta.url), {
      python: process.argv[2],
      batch: { size: 64 },
      needs: { gpu: 1 },
    }),
  ],
})

// The empty text raises an exception, which fails only its own job.
const first = await jobs[0].result()
for (const [index, job] of jobs.entries()) {
  try {
    const vector = await job.result()
    const similarity = vector.reduce((sum, value, at) => sum + value * first[at], 0)
    console.log(`'${texts[index]}': ${vector.length} floats, similarity ${similarity.toFixed(2)}`)
  } catch {
    console.log((await hf.get(job.id)).lastFailure.stack)
  }
}
await hf.close()
