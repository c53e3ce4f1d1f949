/** Runs joins whose parents have large outputs. Prints what each join got: a number of outputs, or an error. */
import { connect, defineJob, handle, inThread, retry } from 'holdfast'
import readParents from '../handlers/count-parents.mjs'

const [url, where, shape, parents, joins] = process.argv.slice(2)
const hf = await connect(url)
const part = defineJob('part')
const join = defineJob('join', { retry: retry.none() })
// Both shapes are 0.5 MB of JSON.
const output = shape === 'text' ? 'x'.repeat(500_000) : Array.from({ length: 166_000 }, () => ({}))
const after = await hf.enqueueMany(Array.from({ length: Number(parents) }, () => ({ job: part, input: null })))
await hf.runUntilEmpty({ handlers: [handle(part, () => output)] })
const jobs = await hf.enqueueMany(
  Array.from({ length: Number(joins) }, () => ({ job: join, input: null, options: { after } })),
)
const module = new URL('../handlers/count-parents.mjs', import.meta.url)
await hf.runUntilEmpty({ handlers: [where === 'thread' ? inThread(join, module) : handle(join, readParents)] })
console.log(`results ${JSON.stringify(await Promise.all(jobs.map((job) => job.result())))}`)
await hf.close()
