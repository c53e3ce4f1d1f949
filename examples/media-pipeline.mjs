// Fetches a picture, resizes it to three sizes in threads, and publishes it when all three are done.
// One size fails at first. This delays publishing, but not the other sizes.
// Run: node examples/media-pipeline.mjs
import { connect, defineJob, handle, inThread, retry } from 'holdfast'

process.env.HOLDFAST_LOG ??= 'silent'

const fetchPicture = defineJob('fetch-picture')
const resize = defineJob('resize', { retry: retry.fixed(3, '200ms') })
const publish = defineJob('publish')

const hf = await connect('memory:')
const worker = await hf.worker({
  poll: '50ms',
  handlers: [
    handle(fetchPicture, ({ url }) => ({ url, pixels: new Uint8Array(900 * 600).fill(7) })),
    inThread(resize, new URL('./media-pipeline-handler.mjs', import.meta.url)),
    handle(publish, async (_input, ctx) => (await ctx.parents()).map(({ output }) => output)),
  ],
})
worker.on('retrying', ({ type, attempt, failure }) =>
  console.log(`${type} failed at attempt ${attempt}: ${failure.message}`),
)

const sizes = [100, 300, 600]
const jobs = await hf.enqueueMany([
  { job: fetchPicture, input: { url: 'https://example.org/cat.png' }, as: 'picture' },
  ...sizes.map((width) => ({ job: resize, input: { width }, as: `w${width}`, options: { after: 'picture' } })),
  { job: publish, input: null, options: { after: sizes.map((width) => `w${width}`) } },
])

const last = jobs[jobs.length - 1]
console.log(`${jobs.length} jobs are stored; the last one is ${last.state}`)
for (const { width, height } of await last.result()) console.log(`published ${width} × ${height}`)

await hf.close()
