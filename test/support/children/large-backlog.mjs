// Enqueues, lists, drains and reads a backlog of 8 MiB jobs, and prints the peak memory after each phase.
import { randomBytes } from 'node:crypto'
import { connect, defineJob, handle, retry } from 'holdfast'

const [url, jobs, shape] = process.argv.slice(2)
const BYTES = 8 * 2 ** 20
const SMALL_JOBS = 300
const value = shape === 'bytes' ? randomBytes(BYTES) : 'x'.repeat(BYTES)
const echo = defineJob('echo', { retry: retry.none() })
const hf = await connect(url, { callDeadline: '2m' })
const peakMb = {}
const measure = (phase) => Object.assign(peakMb, { [phase]: Math.round(process.resourceUsage().maxRSS / 1024) })

// Small jobs come first, so that the worker is prefetching when it meets the large ones.
await hf.enqueueMany(Array.from({ length: SMALL_JOBS }, () => ({ job: echo, input: '' })))
const ids = []
while (ids.length < Number(jobs)) ids.push((await hf.enqueue(echo, value)).id)
measure('enqueue')

const { jobs: newest } = await hf.list({ limit: ids.length })
const listed = newest.filter(({ id }, index) => id === ids.at(-1 - index)).length
measure('list')

await hf.runUntilEmpty({ handlers: [handle(echo, (input) => input)], concurrency: 10, lease: '2m' })
measure('drain')

const isWhole = (output) => (shape === 'bytes' ? value.equals(output) : value === output)
const results = await Promise.all(ids.map((id) => hf.result(id, { timeout: '10m' }).then(isWhole)))
measure('results')
await hf.close()
process.stdout.write(JSON.stringify({ listed, whole: results.filter(Boolean).length, peakMb }))
