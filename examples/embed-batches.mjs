// Embeds texts in batches of 64 in a thread, then finds the text that is closest to a query.
// Each text is its own job with its own result. The model is a small local stand-in.
// Run: node examples/embed-batches.mjs
import { connect, defineJob, inThread } from 'holdfast'

process.env.HOLDFAST_LOG ??= 'silent'

const embed = defineJob('embed')
const texts = Array.from({ length: 254 }, (_, index) => `Order ${index} has left the warehouse`)
texts.push('How to reset a forgotten password', '???')

const hf = await connect('memory:')
const jobs = await hf.enqueueMany(texts.map((text) => ({ job: embed, input: { text } })))

const module = new URL('./embed-batches-handler.mjs', import.meta.url)
await hf.worker({ handlers: [inThread(embed, module, { batch: { size: 64, maxWait: '20ms' } })], concurrency: 2 })

const embedded = []
for (const [index, job] of jobs.entries()) {
  try {
    embedded.push({ text: texts[index], ...(await job.result({ timeout: '1m' })) })
  } catch {
    console.log(`"${texts[index]}" failed alone: ${(await hf.get(job.id)).lastFailure.message}`)
  }
}
const largest = Math.max(...embedded.map(({ batchSize }) => batchSize))
console.log(`embedded ${embedded.length} of ${texts.length} texts in batches of up to ${largest}`)

// A single job waits at most 20 ms for others, and then runs in a batch of its own.
const query = await (await hf.enqueue(embed, { text: 'I forgot my password' })).result({ timeout: '1m' })
const similarity = ({ vector }) => vector.reduce((sum, value, index) => sum + value * query.vector[index], 0)
const [closest] = embedded.sort((one, other) => similarity(other) - similarity(one))
console.log(`closest to the query: ${closest.text}`)

await hf.close()
