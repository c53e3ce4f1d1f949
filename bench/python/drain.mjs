// One run of one queue, in a process of its own: fills the queue, drains it, and prints the jobs per second.
import { randomBytes } from 'node:crypto'
import { BATCH, TEXT, VECTOR_BYTES } from './workload.mjs'

const { side, url, warmup, jobs, inputBytes, ...options } = JSON.parse(process.argv[2])
const queue = await (await import(`./${side}.mjs`)).open(url, options)
for (let count = 0; count < warmup + jobs; count += BATCH)
  await queue.add(Array.from({ length: BATCH }, () => (inputBytes === undefined ? TEXT : randomBytes(inputBytes))))

const elapsedMs = await new Promise((resolve) => {
  let [completed, startedAt] = [0, 0]
  queue.work(() => {
    completed += 1
    if (completed === warmup) startedAt = performance.now()
    if (completed === warmup + jobs) resolve(performance.now() - startedAt)
  })
})
if ((await queue.lastOutputBytes()) !== VECTOR_BYTES) throw new Error('the stored result is not a whole vector')
await queue.close()
console.log((1_000 * jobs) / elapsedMs)
