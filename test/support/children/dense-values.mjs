// Runs jobs whose inputs take far more memory than their encoding, or the reverse. Prints each outcome and its CPU time.
import { connect, defineJob, handle } from 'holdfast'

const LIMIT = 2 ** 24
const list = (length, make) => Array.from({ length }, make)
const nest = (length, wrap) => list(length).reduce(wrap, {})
class Pair {
  constructor(inner) {
    this.left = inner
    this.right = inner
  }
}

const CASES = {
  'tiny elements': () => new Array(LIMIT / 2 - 1).fill(1),
  'nested objects': () => list(50_000, () => nest(50, (a) => ({ a }))),
  'one shared object': () => new Array(5_000_000).fill({}),
  'shared references': () => nest(40, (inner) => [inner, inner]),
  'shared instances': () => nest(40, (inner) => new Pair(inner)),
  'shared text': () => new Array(1_000).fill('x'.repeat(LIMIT / 2)),
  'shared bytes': () => new Array(1_000).fill(Buffer.alloc(LIMIT / 2)),
  'control characters': () => `€${'\0'.repeat(LIMIT - 9)}`,
  'huge text': () => 'x'.repeat(400e6),
  'most numbers': () => new Array(2 ** 20).fill(1),
  'most objects': () => list(2 ** 19, () => ({})),
  'most dates': () => new Array(2 ** 19).fill(new Date(0)),
  'most text': () => 'x'.repeat(LIMIT - 2),
}

const count = defineJob('count')
async function run(input, options) {
  const hf = await connect('memory:', options)
  try {
    const job = await hf.enqueue(count, input)
    await hf.runUntilEmpty({ handlers: [handle(count, ({ length }) => length)] })
    return await job.result()
  } catch (error) {
    return `${error.code} ${error.details.reason ?? 'bytes'}`
  } finally {
    await hf.close()
  }
}

const [outcomes, cpuMs] = [{}, {}]
async function measure(name, input, options) {
  const before = process.cpuUsage()
  outcomes[name] = await run(input, options)
  const { user, system } = process.cpuUsage(before)
  cpuMs[name] = Math.round((user + system) / 1_000)
}
for (const [name, make] of Object.entries(CASES)) await measure(name, make())
await measure('with payloadBytesMax', new Array(2 ** 21).fill(1), { payloadBytesMax: LIMIT })
process.stdout.write(JSON.stringify({ outcomes, cpuMs }))
